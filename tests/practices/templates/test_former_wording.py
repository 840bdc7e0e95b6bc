"""Offline forms and exports written by earlier releases are still read."""

import csv
import io
from dataclasses import replace

import pytest

from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.practices import Practice, PracticeContent, PracticeStatus, offline_form
from bot.domain.practices.content import TransferReadiness
from bot.domain.practices.filters import FilterOptions, parse
from templates.practices import exports
from templates.practices import offline_form as offline_form_views

from support.paths import DATA

FORMS = DATA / "former_forms"
QUESTIONS = offline_form_views.questions(DEFAULT_THEMES)
ANSWERS = {
    "Title": "Remote checks",
    "What is done?": "Nurses visit villages.",
    "Organisation in charge": "Tartu Hospital",
    "How ready is it for others?": "Ready for others to take over",
}
CONTENT = PracticeContent(
    title="Remote checks",
    description="Nurses visit villages.",
    organisation="Tartu Hospital",
    transfer_readiness=TransferReadiness.READY_FOR_TRANSFER,
)


def filled_markdown() -> bytes:
    sections = (FORMS / "form.md").read_text("utf-8").split("\n## ")
    filled = [
        section + ANSWERS.get(section.partition("\n")[0], "") for section in sections
    ]
    return "\n## ".join(filled).encode()


def filled_table() -> bytes:
    text = (FORMS / "form.csv").read_text("utf-8-sig")
    filled = io.StringIO()
    csv.writer(filled, delimiter=";").writerows(
        (label, hint, ANSWERS.get(label, answer))
        for label, hint, answer in csv.reader(io.StringIO(text), delimiter=";")
    )
    return filled.getvalue().encode()


@pytest.mark.parametrize(
    ("name", "fill"), [("form.md", filled_markdown), ("form.csv", filled_table)]
)
def test_form_of_earlier_release_is_read(name, fill):
    form = offline_form.read(name, fill(), QUESTIONS)

    assert form.problems == ()
    assert [practice.content for practice in form.practices] == [CONTENT]


def test_earlier_export_changes_only_edited_cell():
    practice = Practice(
        sig_id=1, number=1, status=PracticeStatus.SUBMITTED, content=CONTENT
    )
    export = (
        "Practice,State,Title,Organisation in charge,What is done?,"
        "How ready is it for others?,Version\n"
        "P-1,waiting for acceptance,Remote checks,Pärnu Hospital,"
        "Nurses visit villages.,Ready for others to take over,1\n"
    )

    result = exports.read(export.encode(), [practice], DEFAULT_THEMES)

    (change,) = result.changes
    assert change.values == {"content": replace(CONTENT, organisation="Pärnu Hospital")}
    assert change.cells == {"Lead organisation": ("Tartu Hospital", "Pärnu Hospital")}
    assert not result.notes
    assert not result.problems


def test_former_status_label_still_filters():
    assert parse("status:not accepted", FilterOptions()).statuses == (
        PracticeStatus.REJECTED,
    )
