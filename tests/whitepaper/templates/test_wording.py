"""The paper's default wording, and editions that were drafted with older wording."""

from dataclasses import replace

import pytest

from bot.domain.whitepaper.changes import compare_editions
from bot.domain.whitepaper.editions import PublicationKind
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import publications, words

from support.factories import make_content
from support.paper.factories_paper import AS_OF
from support.paper.young_group import short_practice, young_group

pytestmark = pytest.mark.extended

RESULT = "Waiting times fell by 30%."
DESCRIPTION = f"Nurses triage referrals by video. {RESULT} Two clinics take part."


def draft_with(**fields):
    snapshot = replace(young_group(), practices=(short_practice(1, **fields),))
    return documents.build_draft(snapshot, as_of=AS_OF)


@pytest.mark.parametrize("field", ["description", "summary"])
def test_result_repeated_from_short_text_is_printed_once(field):
    draft = draft_with(**{field: DESCRIPTION}, evidence=RESULT)

    assert publications.practice_html(draft.document.register[0]).count(RESULT) == 1
    assert RESULT in draft.markdown.split("{#p-1}")[0]  # the summary still quotes it


@pytest.mark.parametrize("kind", [PublicationKind.BOOKLET, PublicationKind.POSITION])
@pytest.mark.parametrize("field", ["description", "summary"])
def test_other_publications_print_repeated_result_once(kind, field):
    draft = draft_with(**{field: DESCRIPTION}, evidence=RESULT)

    assert publications.markdown(draft, kind, ()).count(RESULT) == 1


@pytest.mark.parametrize(
    ("description", "evidence"),
    [
        (DESCRIPTION, f"{RESULT} Costs were unchanged."),
        (DESCRIPTION.replace(RESULT, f"It is said that {RESULT}"), RESULT),
    ],
)
def test_new_or_buried_result_is_kept(description, evidence):
    draft = draft_with(description=description, evidence=evidence)

    assert f"**Results.** {evidence}" in draft.markdown


def test_default_subtitle_describes_contents():
    paper = documents.build_draft(young_group(), as_of=AS_OF).document

    assert words.subtitle(paper) == "Good practices and policy recommendations"
    assert (
        words.subtitle(replace(paper, addressees=()))
        == "Good practices from the member clusters"
    )
    assert words.subtitle(replace(paper, register=())) == "Policy recommendations"
    assert words.subtitle(replace(paper, register=(), addressees=())) == ""


def test_reworded_labels_are_not_changes():
    new = draft_with(stakeholders="Two clinics.", valid_as_of="2025").markdown
    old = new.replace("**Stakeholders.**", "**Who takes part.**")
    old = old.replace("Information as of", "Facts as of")

    assert "Who takes part" in old
    assert "Facts as of" in old
    assert compare_editions(old, new).changes == ()


@pytest.mark.parametrize(
    ("region", "expected"),
    [
        ("Odense", "Odense, Denmark"),
        ("Odense, Denmark", "Odense, Denmark"),
        ("Odense (Denmark)", "Odense, Denmark"),
        ("Denmark", "Denmark"),
        ("Region of Southern Denmark", "Region of Southern Denmark, Denmark"),
    ],
)
def test_country_is_not_repeated_after_region(region, expected):
    content = make_content(country="DK", nuts=None, nuts_name=region)

    assert words.place(content) == expected
