"""A published edition numbers its practices and recommendations consecutively."""

import re
from dataclasses import replace
from io import BytesIO
from zipfile import ZipFile

import pytest

from bot.domain.whitepaper import PUBLISHED
from bot.domain.whitepaper.changes import compare_editions
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from bot.domain.whitepaper.numbering import (
    Numbering,
    restore_omitted,
    with_group_numbers,
)
from bot.domain.whitepaper.outline import TEMPLATES, OutlineTemplate
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import publications
from templates.whitepaper.documents.export import export

from support.paper.factories_paper import AS_OF
from support.paper.young_group import RECOMMENDATIONS, short_practice, young_group

ANALYSIS = "Compare P-3 with P-9 (R-5), at https://example.org/P-3."
GROUP_NUMBER = re.compile(r"(?<!/)\b[PR]-\d")


def build(status=PUBLISHED):
    group = young_group(
        practices=0,
        recommendations=(replace(RECOMMENDATIONS[0], number=5, evidence=(3, 9)),),
    )
    practices = (
        short_practice(3),
        short_practice(6, themes=("t2",)),
        short_practice(9, themes=("t1",)),
    )
    sections = tuple(
        replace(section, body=ANALYSIS) if section.key == "analysis" else section
        for section in TEMPLATES[OutlineTemplate.LONG]
    )
    paper = replace(group.paper, status=status, sections=sections)
    snapshot = replace(group, paper=paper, practices=practices)
    return documents.build_draft(snapshot, as_of=AS_OF)


def text_of_archive(data):
    with ZipFile(BytesIO(data)) as archive:
        names = [name for name in archive.namelist() if name.endswith(".xml")]
        return "".join(archive.read(name).decode() for name in names)


def test_numbers_follow_reading_order_and_references_match():
    text = build().markdown

    headings = re.findall(r"\((\w+ \d)\) \{#([pr]-\d)\}", text)

    assert headings == [
        ("Recommendation 1", "r-5"),
        ("Practice 1", "p-9"),
        ("Practice 2", "p-6"),
        ("Practice 3", "p-3"),
    ]
    assert "Compare Practice 3 with Practice 1 (Recommendation 1)" in text
    assert "https://example.org/P-3" in text
    assert re.search(r"Evidence:.*\[Practice 1\]\(#p-9\).*\[Practice 3\]\(#p-3\)", text)
    assert not GROUP_NUMBER.search(text)


def test_draft_keeps_the_groups_numbers():
    text = build("drafting").markdown

    assert ANALYSIS in text
    assert "Practice 1" not in text


@pytest.mark.slow
def test_other_formats_and_publications_use_the_same_numbers():
    draft = build()
    word = export(draft.edition, ExportFormat.DOCX).content
    (slides,) = publications.files(draft, PublicationKind.SLIDES, (), forms=()).values()
    texts = [
        draft.html,
        text_of_archive(word),
        text_of_archive(slides),
        publications.markdown(draft, PublicationKind.POSITION, ()),
        publications.markdown(draft, PublicationKind.BOOKLET, ()),
    ]

    for text in texts:
        assert re.search(r"(?:Practice|Recommendation) 1", text)
        assert not GROUP_NUMBER.search(text)


def test_numbers_are_not_a_change_between_editions():
    published = build().markdown

    changes = compare_editions(published, build("drafting").markdown)

    assert ANALYSIS in with_group_numbers(published)
    assert not re.search("Updated|Edited|New|Removed", changes.summary)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("as the practice P-5 shows", "as Practice 1 shows"),
        ("P\u20115 and P-50", "Practice 1 and P-50"),
        ("see P-6", "see a practice not included in this edition"),
        ("TOP-5, EU-P-5 and P-5.1", "TOP-5, EU-P-5 and P-5.1"),
    ],
)
def test_only_references_are_replaced(text, expected):
    assert Numbering(("P-5",), omitted=frozenset({"P-6"})).apply(text) == expected


@pytest.mark.parametrize(
    ("stored", "start"),
    [
        ("| P-5, P-6 |", "| Practice 1 and a practice not"),
        ("(P-6, P-5)", "(a practice not included in this edition and Practice 1)"),
        ("Unlike P-5, P-6 failed.", "Unlike Practice 1, a practice not"),
    ],
)
def test_omitted_record_does_not_seem_to_describe_its_neighbour(stored, start):
    numbering = Numbering(("P-5",), omitted=frozenset({"P-6"}))

    printed = numbering.apply(stored)
    returned = numbering.restore(printed)

    assert printed.startswith(start)
    assert restore_omitted(returned, printed=returned, stored=stored) == stored
