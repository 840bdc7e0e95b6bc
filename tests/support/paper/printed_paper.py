"""A paper that uses every formatting feature, for PDF and Word tests."""

from io import BytesIO

from PIL import Image

from bot.domain.practices.images import Picture
from bot.domain.whitepaper import Paper
from templates.whitepaper.documents import drafts as documents

from support.paper.factories_paper import (
    AS_OF,
    make_practice,
    make_recommendation,
    make_section,
    make_snapshot,
)

# A red square of 8 by 8 pixels.
SQUARE = Picture(
    name="square.png",
    alt="A red square",
    content=bytes.fromhex(
        "89504e470d0a1a0a0000000d49484452000000080000000808020000004b6d29dc"
        "000000114944415478da6338a0a08015310c2d09002a3f400105094a7d00000000"
        "49454e44ae426082"
    ),
)
GREEK = "Ψηφιακή υγεία: η εμπειρία της περιφέρειας, με ἀρχαῖα"
CYRILLIC = "Електронно здравеопазване, дигитално здраве, цифровое здоровье, ћирилица"
LATIN = "Łódź, Århus, Šiauliai, Győr, Brăila, Ħal, Þór, ŒUVRE, ẞ"
ANALYSIS = """Two editors met.[^a] They met again.[^a] And wrote.[^b]

[^a]: The first note, with [a link](https://example.org/note).
[^b]: The second note.
[^c]: A note that nobody cites.

### What *helps*

1. First
2. Second
    - inside
    - also

        1. deep

> A quotation.

| Barrier | Who can lower it | How often |
|:--|:--|--:|
| Late dialogue | contracting authority | 3 |
| Money **ends** at the border | region | 12 |

```
code = "<kept>  as it is"
```

![A red square](square.png)

See [P-1](#p-1), [nothing](#nowhere) and <https://example.org/a?b=1&c=2>.

##### A deep heading

---

The end.
"""


def paper(analysis=ANALYSIS, **changes):
    """Return the Markdown of a small paper."""
    sections = (
        make_section("title_page", "generated", position=0),
        make_section("colophon", "mixed", position=1, body="Our views."),
        make_section("analysis", position=2, body=analysis),
        make_section("practices", "generated", position=3),
        make_section("recommendations", "generated", position=4),
        make_section("annex_register", "generated", position=5),
    )
    practices = (
        make_practice(1, title=GREEK, summary=CYRILLIC, description=LATIN),
        make_practice(2, title="Doctors on screens", themes=("two",), country="DK"),
    )
    values = {"practices": practices, "recommendations": (make_recommendation(1),)}
    values |= changes
    details = Paper(
        title="The printed paper",
        subtitle="With a subtitle",
        language="en-GB",
        sections=sections,
    )
    return documents.build_draft(
        make_snapshot(paper=details, **values), as_of=AS_OF
    ).markdown


def photo(size=(1600, 1200), **more):
    """Return an image as a camera would save it."""
    output = BytesIO()
    Image.radial_gradient("L").resize(size).save(output, "JPEG", **more)
    return output.getvalue()
