"""Whatever an editor does to a printed practice, no new text is lost."""

from hypothesis import given
from hypothesis import strategies as st

from bot.domain.practices import PracticeContent
from bot.domain.practices.texts import plain_document
from bot.domain.whitepaper.record_fields import (
    FIELDS,
    PRACTICE,
    RecordKey,
    practice_documents,
)
from bot.domain.whitepaper.reimport import GeneratedEdit, PaperImportPlan
from bot.domain.whitepaper.tracking import KnownNames
from bot.paper_import.records.lines import lines_of, merge_lines
from bot.paper_import.records.planning import StoredRecord, with_record_edits

KEY = RecordKey(PRACTICE, 1)
CONTENT = PracticeContent(
    title="Night line",
    summary="A phone line.",
    description="Nurses were alone.\nNow they call.\n\nThe region pays.",
    organisation="Lakeside Hospital",
    evidence="Fewer transfers.",
)
RECORD = StoredRecord(
    key=KEY, title=CONTENT.title, revision=1, versions=[practice_documents(CONTENT)]
)
PRINTED = [
    "#### Night line (P-1) {#p-1}",
    "Lakeside Hospital · Estonia",
    "A phone line.",
    "Nurses were alone.  \nNow they call.",
    "The region pays.",
    "**Results.** Fewer transfers.",
    "**Networks:** A network",
]
EDITS = (
    "{old} {new}",
    "{old}\n\n{new}",
    "{old}  \n{new}",
    "{old}\n\n- {new}",
    "{old}\n\n**{new}.** More.",
    "{old}\n\n**Results.** {new}",
    "{old}\n\n**Networks:** {new}",
    "{old}\n\n| {new} | 2 |\n|---|---|",
    "{new}",
    "{new}. {old}",
    "",
)


def plan_for(blocks):
    note = GeneratedEdit(
        anchor=KEY.anchor,
        before="\n\n".join(PRINTED),
        after="\n\n".join(blocks),
        is_passage=True,
    )
    plan = PaperImportPlan(version="0.1", generated=(note,))
    return with_record_edits(plan, {KEY: RECORD}, {})


def lines(text):
    return lines_of(plain_document(text))


@given(
    st.lists(
        st.tuples(st.integers(0, len(PRINTED) - 1), st.sampled_from(EDITS)), max_size=8
    )
)
def test_every_new_word_is_saved_or_shown(edits):
    blocks = [*PRINTED]
    words = [f"Word{letter}x" for letter in "abcdefgh"]
    for word, (at, edit) in zip(words, edits, strict=False):
        blocks[at] = edit.format(old=blocks[at], new=word)

    plan = plan_for(blocks)

    texts = [edit.after for edit in plan.generated]
    for record in plan.records:
        texts += (f.result if f.fate.is_clean else f.edited for f in record.fields)
    typed = [word for word in words if word in " ".join(blocks)]
    assert [word for word in typed if word not in " ".join(texts)] == []


@given(st.text("ab *-1.\n\\`_#>|&;", max_size=30))
def test_text_survives_its_editable_form(text):
    field = FIELDS[PRACTICE]["description"]
    document = plain_document(text)

    assert field.parse(field.text_of(document)) == document


def test_adjacent_lines_merge():
    merged = merge_lines(lines("A\nB\nC"), lines("New\nA\nb\nC"), lines("A\nB\nc\nD"))

    assert [line.text for line in merged] == ["New", "A", "b", "c", "D"]


def test_line_deleted_in_slack_and_edited_in_the_file_conflicts():
    assert merge_lines(lines("A\nB b"), lines("A"), lines("A\nB c")) is None


def test_only_author_of_tracked_changes_is_the_sender_unless_known():
    names = KnownNames(editors=("Edda Example",), others=("Max Muster",))

    assert names.editors_among(["Unknown Author"]) == ["Unknown Author"]
    assert names.editors_among(["Muster, Max"]) == []
    assert names.editors_among(["Unknown Author", "Edda Example"]) == ["Edda Example"]
