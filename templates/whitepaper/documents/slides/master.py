"""Builds an empty presentation with the paper's theme, master and layouts.

python-pptx can fill layouts but not create them, so their XML is in ``master.xml``.
"""

from functools import cache
from io import BytesIO
from pathlib import Path
from typing import Any, NamedTuple
from zipfile import ZipFile

from jinja2 import StrictUndefined, Template
from pptx import Presentation
from pptx.util import Pt

from bot.domain.whitepaper import colours
from templates.whitepaper.documents.slides import fitting, layouts


class _Part(NamedTuple):
    kind: str
    path: str
    xml: str


def empty_deck(accent: str, footer: str) -> Any:
    """Return a presentation without slides."""
    xml: Any = _template().make_module(
        {
            "layouts": layouts,
            "Style": layouts.Style,
            "font_size": fitting.font_size,
            "emu": Pt,
            "footer": footer,
        }
    )
    main = _Part("officeDocument", "ppt/presentation.xml", xml.presentation())
    properties = [
        _Part("presProps", "ppt/presProps.xml", xml.properties()),
        _Part("viewProps", "ppt/viewProps.xml", xml.view_properties()),
        _Part("tableStyles", "ppt/tableStyles.xml", xml.table_styles()),
    ]
    theme = _Part("theme", "ppt/theme/theme1.xml", xml.theme(_colours(accent)))
    master = _Part(
        "slideMaster", "ppt/slideMasters/slideMaster1.xml", xml.slide_master()
    )
    pages = [
        _Part(
            "slideLayout",
            f"ppt/slideLayouts/slideLayout{number}.xml",
            xml.slide_layout(layout),
        )
        for number, layout in enumerate(layouts.ALL, start=1)
    ]
    links = {
        main: [master, theme, *properties],  # master.xml relies on these positions
        master: [*pages, theme],
        theme: [],
    }
    links |= {part: [] for part in properties}
    links |= {page: [master] for page in pages}
    file = BytesIO()
    with ZipFile(file, "w") as archive:
        archive.writestr("[Content_Types].xml", xml.content_types(links))
        archive.writestr("_rels/.rels", xml.relationships([main]))
        for part, targets in links.items():
            folder, _, name = part.path.rpartition("/")
            archive.writestr(part.path, part.xml.strip())
            archive.writestr(f"{folder}/_rels/{name}.rels", xml.relationships(targets))
    deck: Any = Presentation(file)
    # This creates the notes master, whose picture of the slide is 4:3.
    for shape in deck.notes_master.placeholders:
        if shape.placeholder_format.type.xml_value == "sldImg":
            shape.height = shape.width * layouts.HEIGHT // layouts.WIDTH
    return deck


@cache
def _template() -> Template:
    source = Path(__file__).with_name("master.xml").read_text("utf-8")
    template: Template = Template(source, autoescape=True, undefined=StrictUndefined)
    return template


def _colours(accent: str) -> dict[str, str]:
    """Return the theme's colours, in the order that the format requires."""
    text = {
        "dk1": "1B1F27",
        "lt1": "FFFFFF",
        "dk2": "4D5767",
        "lt2": colours.tint(accent),
    }
    shades = {
        f"accent{index + 1}": colours.tint(accent, 1 - index / 6) for index in range(6)
    }
    return text | shades | {"hlink": accent, "folHlink": accent}
