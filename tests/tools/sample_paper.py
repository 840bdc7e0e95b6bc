"""Write the demo's paper and pictures of its pages to docs/: `make picture`."""

import contextlib
import re
import tempfile
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pypdfium2
from PIL import Image

from bot.cli import demo_group
from bot.cli.common import open_group
from bot.domain.whitepaper import PUBLISHED
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from bot.domain.whitepaper.markup.bookkeeping import split_comment
from bot.domain.whitepaper.markup.gfm import to_gfm
from bot.services.whitepaper.editions import snapshot_for_operator
from storage import migrate
from storage.common.database import open_database
from templates.whitepaper.documents import publications
from templates.whitepaper.documents.drafts import PaperDraft, build_draft
from templates.whitepaper.documents.graphics.figures import render_for_readers

from support.paths import IMAGES, ROOT

PAPER = ROOT / "docs" / "sample-paper.md"
NOW = datetime(2026, 11, 16, 9, tzinfo=UTC)
GAP = 12
TEAM = "TSAMPLE"
IMAGE_PREFIX = "sample-paper-"
NOTICE = (
    "> Convenor generated this paper from [the demo's](demo.md) fictional group. "
    "The text is model-written.\n\n"
)
IMAGE = re.compile(r"(?<=\]\()[\w-]+\.png")


def build_edition(folder: Path) -> PaperDraft:
    """Return the demo's paper as it would be published."""
    url = f"sqlite:///{folder / 'convenor.db'}"
    migrate.upgrade(url)
    with contextlib.closing(open_database(url)) as database:
        demo_group.seed(database, lambda: NOW, team_id=TEAM)
    with open_group(url, None) as (database, group):
        snapshot = snapshot_for_operator(database, group.id)
    paper = replace(snapshot.paper, status=PUBLISHED, version="1.0")
    return build_draft(
        replace(snapshot, paper=paper), as_of=NOW.date(), draw=render_for_readers
    )


def for_github(draft: str) -> str:
    """Return a draft in GitHub's dialect, without what only an import needs."""
    text, _ = split_comment(to_gfm(draft))
    text = IMAGE.sub(rf"{IMAGES.name}/{IMAGE_PREFIX}\g<0>", text)
    return NOTICE + text


def draw_pages(edition, kind, indexes, name: str) -> None:
    """Render pages of a publication side by side."""
    (data,) = publications.files(edition, kind, [], forms=[ExportFormat.PDF]).values()
    with pypdfium2.PdfDocument(data) as pdf:
        pages = [pdf[index].render().to_pil() for index in indexes]
    width, height = pages[0].size
    size = (len(pages) * (width + GAP) + GAP, height + 2 * GAP)
    image = Image.new("RGB", size, "lightgrey")
    for column, page in enumerate(pages):
        image.paste(page, (GAP + column * (width + GAP), GAP))
    image.save(IMAGES / name, optimize=True)


def main() -> None:
    with tempfile.TemporaryDirectory() as name:
        edition = build_edition(Path(name))
    PAPER.write_text(for_github(edition.markdown), "utf-8")
    for image in edition.pictures:
        (IMAGES / f"{IMAGE_PREFIX}{image.name}").write_bytes(image.content)
    # The cover, the summary and a page of practices.
    draw_pages(edition, PublicationKind.REPORT, (0, 2, 8), "paper.png")
    draw_pages(edition, PublicationKind.BOOKLET, (2, 3), "fact-sheets.png")


if __name__ == "__main__":
    main()
