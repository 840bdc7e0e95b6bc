"""A picture is stored once, and only for as long as something needs it."""

from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from io import BytesIO
from zipfile import ZipFile

import docx
import pytest
import sqlalchemy as sa
from PIL import Image

from bot.domain.practices.images import pasted_name
from bot.domain.whitepaper.editions import ExportFormat
from bot.domain.whitepaper.paper_import.reimport import Loss, LossKind
from bot.services.practices import images
from bot.services.whitepaper import editions, publishing
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.paper_import import undo as import_undo
from bot.uploads.whitepaper import save_export_base
from storage import migrate
from storage.common import archives
from storage.common.database import open_database
from storage.tables import metadata
from templates.practices.image_files import shrink_image
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.export import export

from support.paper.edited_group import next_draft, open_group, preview_file
from support.paper.photos import grainy_photo

pytestmark = pytest.mark.extended

FIRST, SECOND, THIRD = (grainy_photo(seed, (120, 90)) for seed in range(3))


@pytest.fixture
def paper(database):
    paper = open_group(database, recommendations=0)
    set_picture(paper, FIRST)
    next_draft(paper)
    return paper


def set_picture(paper, content, number=1):
    if content:
        paper.do(images.save, paper.chair, number=number, alt="A ward", content=content)
    else:
        paper.do(images.remove, paper.chair, number=number)


def current(paper):
    return paper.do(images.get_image, paper.chair, number=1).content


def copies(paper, content):
    """Count the values in the whole database that are these bytes."""
    columns = (column for table in metadata.sorted_tables for column in table.c)
    binary = [column for column in columns if isinstance(column.type, sa.LargeBinary)]
    with paper.group.database.read() as session:
        return sum(session.scalars(sa.select(c)).all().count(content) for c in binary)


def exported(paper, form=ExportFormat.DOCX, version=""):
    edition, pictures = paper.do(editions.get_edition, version=version)
    return export(edition, form, pictures=pictures).content


def built(paper):
    snapshot, as_of = paper.do(editions.load_snapshot)
    return build_draft(snapshot, as_of=as_of)


def publish(paper):
    snapshot, as_of, _ = paper.do(publishing.prepare_publication, paper.chair)
    draft = build_draft(snapshot, as_of=as_of)
    request = publishing.PublishRequest(
        edition=draft.edition, practices=range(1, 9), pictures=draft.pictures
    )
    return paper.do(publishing.publish, paper.chair, publication=request).version


def with_picture(word_file, content):
    """Exchange the picture, as Word's *Change Picture* does."""
    file = BytesIO()
    with ZipFile(BytesIO(word_file)) as old, ZipFile(file, "w") as new:
        for name in old.namelist():
            new.writestr(name, content if "media/" in name else old.read(name))
    return file.getvalue()


def import_picture(paper, word_file, content):
    preview = preview_file(paper, "draft.docx", with_picture(word_file, content))
    paper.apply_import(preview, paper.chair)
    return preview.import_id


def assert_no_change(paper, word_file):
    plan = preview_file(paper, "draft.docx", word_file).plan
    assert plan.changes_nothing
    assert not plan.generated
    assert not plan.losses


def test_editions_and_practices_share_one_copy(paper):
    set_picture(paper, FIRST, number=2)
    next_draft(paper)
    set_picture(paper, None, number=2)

    assert copies(paper, FIRST) == 1
    assert current(paper) == FIRST


@pytest.mark.parametrize("new", [None, SECOND], ids=["removed", "replaced"])
def test_old_picture_is_deleted_and_its_drafts_import_as_no_change(paper, new):
    earlier_export = exported(paper)

    set_picture(paper, new)

    assert_no_change(paper, earlier_export)
    assert_no_change(paper, exported(paper))
    assert copies(paper, FIRST) == 0


def test_pictures_with_the_same_description_import_as_no_change(paper):
    set_picture(paper, SECOND, number=2)
    next_draft(paper)

    assert_no_change(paper, exported(paper))


@pytest.mark.parametrize("number", [1, 2])
def test_same_picture_in_two_practices_is_two_pictures(paper, number):
    paper.do(images.save, paper.chair, number=2, alt="A clinic", content=FIRST)
    next_draft(paper)
    word_file = exported(paper)
    assert_no_change(paper, word_file)

    set_picture(paper, SECOND, number=number)

    assert_no_change(paper, word_file)


def test_draft_from_the_command_line_brings_no_replaced_picture_back(paper):
    paper.write("outlook", "This draft is no edition.")
    draft = built(paper)
    save_export_base(paper.group.database, paper.group.sig.id, draft.markdown)
    word_file = export(draft.edition, ExportFormat.DOCX, pictures=draft.pictures)
    assert preview_file(
        paper, "a.docx", with_picture(word_file.content, THIRD)
    ).plan.changes
    paper.group.clock.advance(days=1)

    set_picture(paper, SECOND)

    assert_no_change(paper, word_file.content)


def test_picture_that_is_removed_while_a_draft_is_built_stays_deleted(paper):
    draft = built(paper)
    set_picture(paper, None)

    edition = replace(draft.edition, version="0.9")
    paper.do(editions.save_edition, edition=edition, pictures=draft.pictures)

    assert copies(paper, FIRST) == 0


def test_deleted_picture_can_be_uploaded_again(paper):
    set_picture(paper, None)
    set_picture(paper, FIRST)

    assert current(paper) == FIRST


def test_published_edition_keeps_its_picture_until_it_is_withdrawn(paper):
    version = publish(paper)
    page = exported(paper, ExportFormat.HTML, version)

    set_picture(paper, None)
    assert exported(paper, ExportFormat.HTML, version) == page

    paper.do(publishing.withdraw, paper.chair, version=version, reason="A patient")
    assert copies(paper, FIRST) == 0


def test_exchange_of_a_deleted_picture_is_noticed(paper):
    word_file = exported(paper)
    set_picture(paper, None)

    import_picture(paper, word_file, SECOND)

    assert current(paper) == shrink_image(SECOND)


def test_retouched_picture_is_not_dropped_in_silence(paper):
    image = Image.open(BytesIO(FIRST))
    image.putpixel((5, 5), (0, 0, 0))
    retouched = BytesIO()
    image.save(retouched, "JPEG")
    word_file = with_picture(exported(paper), retouched.getvalue())

    plan = preview_file(paper, "draft.docx", word_file).plan

    assert plan.losses == (Loss(LossKind.SIMILAR_PICTURE, "P-1"),)


def test_exchanged_picture_keeps_its_description(paper):
    alt = "R&D team_1 [left] *2* &amp;"
    paper.do(images.save, paper.chair, number=1, alt=alt, content=FIRST)
    next_draft(paper)

    import_picture(paper, exported(paper), SECOND)

    assert paper.do(images.get_image, paper.chair, number=1).alt == alt


def test_large_pictures_are_reduced_only_in_the_word_draft(paper):
    large = grainy_photo(5, (600, 450), padding=7_000_000)
    set_picture(paper, large)
    next_draft(paper)
    word_file = exported(paper)
    assert len(word_file) < 1_000_000
    assert_no_change(paper, word_file)

    document = docx.Document(BytesIO(word_file))
    document.inline_shapes[0]._inline.docPr.set("descr", "A bright room")
    file = BytesIO()
    document.save(file)
    paper.apply_import(preview_file(paper, "a.docx", file.getvalue()), paper.chair)

    assert paper.do(images.get_image, paper.chair, number=1).alt == "A bright room"
    with ZipFile(BytesIO(exported(paper, version=publish(paper)))) as published:
        assert published.read("word/media/image1.jpg") == large


def test_removal_deletes_a_picture_that_came_from_word(paper):
    import_picture(paper, exported(paper), SECOND)

    set_picture(paper, None)

    assert copies(paper, shrink_image(SECOND)) == 0


def test_expired_upload_leaves_no_picture_but_undo_and_history_keep_theirs(paper):
    word_file = exported(paper)
    import_id = import_picture(paper, word_file, SECOND)
    preview_file(paper, "never applied.docx", with_picture(word_file, THIRD))
    paper.write("outlook", f"![A ward]({pasted_name(current(paper))})")
    paper.write("outlook", "Without the picture.")

    later = paper.group.clock() + timedelta(days=61)
    imports.purge_expired_imports(paper.group.database, lambda: later)
    paper.do(import_undo.undo_import, paper.chair, import_id=import_id)

    assert current(paper) == FIRST
    assert copies(paper, shrink_image(THIRD)) == 0
    set_picture(paper, shrink_image(SECOND))
    set_picture(paper, None)
    assert copies(paper, FIRST) == 0
    assert copies(paper, shrink_image(SECOND)) == 1


@pytest.mark.slow
def test_migration_keeps_one_copy_and_every_edition(paper, database_url):
    version = publish(paper)
    word_file = exported(paper, version=version)
    set_picture(paper, SECOND)
    next_draft(paper)

    migrate.downgrade(database_url, "0029")
    with paper.group.database.read() as session:
        contents = session.scalars(sa.text("SELECT content FROM edition_picture")).all()
    migrate.upgrade(database_url)

    assert sorted(contents) == sorted([FIRST, FIRST, SECOND])
    assert copies(paper, FIRST) == copies(paper, SECOND) == 1
    assert current(paper) == SECOND
    assert exported(paper, version=version) == word_file


@pytest.mark.slow
@pytest.mark.parametrize("is_backup", [True, False], ids=["backup", "everything.zip"])
def test_archive_has_pictures_and_looks(paper, tmp_path, is_backup):
    word_file = exported(paper)
    set_picture(paper, SECOND)
    group = paper.group
    with group.database.read() as session, (tmp_path / "a.zip").open("wb") as file:
        archives.write(session, file, sig_id=None if is_backup else group.sig.id)

    url = f"sqlite:///{tmp_path}/restored.db"
    archives.load(url, tmp_path / "a.zip")

    with closing(open_database(url)) as group.database:
        assert current(paper) == SECOND
        assert copies(paper, FIRST) == 0
        assert_no_change(paper, word_file)


def test_picture_that_the_previous_release_writes_is_read(paper):
    with paper.group.database.begin() as session:
        session.execute(metadata.tables["picture"].update().values(content=SECOND))

    assert current(paper) == SECOND
