"""Corrections in a draft become edits of practices, recommendations and the purpose."""

from dataclasses import replace

import pytest
from typer.testing import CliRunner

from bot.cli.application import app
from bot.domain.common.errors import (
    InvalidInputError,
    NotAllowedError,
)
from bot.domain.common.outbox import MessageKind
from bot.domain.common.permissions import Role
from bot.domain.inbox import PaperRequestKind
from bot.domain.practices import PracticeLabel
from bot.domain.recommendations.amendments import ChangeKind, Wording
from bot.domain.whitepaper import PUBLISHED
from bot.domain.whitepaper.markup.markers import parse_draft
from bot.domain.whitepaper.paper_import.conflicts import (
    ConflictResolution,
    ConflictSide,
)
from bot.domain.whitepaper.paper_import.tracking import KnownNames
from bot.domain.whitepaper.states import MergeOutcome
from bot.services import inbox, practices
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.practices import images
from bot.services.recommendations import rounds
from bot.services.recommendations.amendments import amend
from bot.services.whitepaper import editions as whitepaper
from bot.services.whitepaper.paper_import import bases as import_bases
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.paper_import import suggestions as import_suggestions
from storage.common.statements import delete_rows, update_rows
from storage.tables import AuditEventRow, PaperImportRow
from storage.whitepaper import comments as comment_rows
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents.customising.template_sources import CustomTemplates

from support.databases import stored
from support.factories import NOW
from support.paper.corrected_paper import (
    NIGHT_LINE,
    ONE_SENTENCE,
    PANEL,
    PURPOSE,
    STATEMENT,
    seed_records,
)

pytestmark = pytest.mark.extended

TABLE_LAYOUT = """{% set c = box.content %}
#### {{ box.ref }}: {{ c.title }} {{ box.number | string | anchor("p") }}

{{ row("Run by", "Outcome") }}
|---|---|
{{ row(c.organisation, c.evidence) }}

What they did: {{ c | text("description") }}

"""


@pytest.fixture
def paper(sqlite_database):
    return seed_records(sqlite_database)


def edited(markdown, *replacements):
    """Replace the last occurrence of each text, so that the summary stays as it is."""
    for old, new in replacements:
        assert old in markdown
        markdown = new.join(markdown.rsplit(old, 1))
    return markdown


def import_edits(paper, *replacements, caller=None):
    return paper.import_draft(edited(paper.draft(), *replacements), caller).plan


def comments(paper):
    with paper.group.database.read() as session:
        return comment_rows.list_comments(session, paper.group.sig.id)


def resolve(paper, side, caller=None, **answers):
    (conflict,) = paper.do(imports.list_conflicts)
    view = paper.do(imports.get_conflict, conflict_id=conflict.id)
    resolution = ConflictResolution(
        conflict_id=conflict.id, side=side, base_revision=view.revision, **answers
    )
    return paper.do(imports.resolve_conflict, caller, resolution=resolution)


def amend_in_slack(paper, number, **texts):
    with paper.group.database.begin() as session:
        work = UnitOfWork(session=session, sig=paper.group.sig, now=paper.group.clock())
        amend(work, number=number, wording=Wording(**texts), kind=ChangeKind.EDITORIAL)


def test_every_kind_of_record_is_corrected(database):
    paper = seed_records(database)

    plan = import_edits(
        paper,
        ("for R&amp;D wards (P-1) {", "for hospital wards (P-1) {"),
        ("Nurses was", "Nurses were"),
        ("Lakeside Hospital ·", "Lakeside General Hospital ·"),
        ("- during 3 weeks", "- for three weeks"),
        ("Pilots die", "Pilots end"),
        ("We want learn", "We want to learn"),
        caller=paper.chair,
    )

    assert paper.practice(1).content == replace(
        NIGHT_LINE,
        title="Night line for hospital wards",
        description=NIGHT_LINE.description.replace("was", "were"),
        organisation="Lakeside General Hospital",
    )
    assert paper.practice(2).content == replace(
        PANEL, description=PANEL.description.replace("during 3", "for three")
    )
    assert paper.recommendation(1).recommendation.rationale.startswith("Pilots end")
    assert paper.purpose() == PURPOSE.replace("want", "want to")
    assert plan.generated == ()
    assert len(paper.group.messages(MessageKind.PRACTICE_CORRECTED)) == 1
    assert paper.group.messages(MessageKind.PRACTICE_EDITED) == []


@pytest.mark.parametrize(
    ("old", "new", "texts"),
    [
        pytest.param(
            "\n\nThe region pays.",
            "",
            {"description": NIGHT_LINE.description.rpartition("\n\n")[0]},
            id="paragraph deleted",
        ),
        pytest.param(
            "down 28 %.",
            "down 28 %.\n\nNo one was harmed.",
            {"evidence": "Transfers went down 28 %.\n\nNo one was harmed."},
            id="paragraph added",
        ),
        pytest.param(
            "Nurses was",
            "The ward is small.\n\nNurses was",
            {"description": f"The ward is small.\n\n{NIGHT_LINE.description}"},
            id="paragraph added after the summary",
        ),
        pytest.param(
            "**Lessons for others.** Start with one ward.",
            "",
            {"transfer": ""},
            id="field deleted",
        ),
        pytest.param(
            "**Lessons for others.** Start with one ward.",
            "Nobody was hurt.",
            {"evidence": f"{NIGHT_LINE.evidence}\n\nNobody was hurt.", "transfer": ""},
            id="field deleted and the one above extended",
        ),
        pytest.param(
            "The region pays.",
            "The region pays.\n\n**Difficulties.** Few doctors.",
            {"difficulties": "Few doctors."},
            id="field added",
        ),
        pytest.param(
            "down 28 %.\n",
            "down 28%.\n",
            {"evidence": "Transfers went down 28%."},
            id="only a space",
        ),
        pytest.param(
            "with one ward",
            "with *one* ward",
            {"transfer": "Start with *one* ward.", "formatted": ("transfer",)},
            id="only formatting",
        ),
    ],
)
def test_edit_changes_only_its_field(paper, old, new, texts):
    plan = import_edits(paper, (old, new))

    assert paper.practice(1).content == replace(NIGHT_LINE, **texts)
    assert plan.generated == ()
    assert not plan.unplaced


def test_label_of_another_practice_starts_that_field(paper):
    added = "**Lessons for others.** Pay the panel."

    import_edits(
        paper, ("** 44 products tested.", f"** 44 products tested.\n\n{added}")
    )

    assert paper.practice(2).content == replace(PANEL, transfer="Pay the panel.")


def test_translation_with_its_labels_reaches_the_fields(paper):
    markdown = paper.draft()
    start = markdown.index("Night line for R&amp;D wards (P-1) {")
    passage = markdown[start : markdown.index("**Related recommendation", start)]
    german = (
        "Nachttelefon (P-1) {#p-1}\n\nLakeside Hospital · Estonia\n\n"
        "Ein Telefon, das Pflegekräfte nachts anrufen.\n\n"
        "Seit 2023 gibt es eine Nummer; ein Arzt antwortet in 3 bis 5 Minuten.\n\n"
        "Die Region zahlt.\n\n**Ergebnisse.** 28 % weniger Verlegungen.\n\n"
        "**Lehren.** Mit einer Station anfangen.\n\n"
    )

    plan = paper.import_draft(markdown.replace(passage, german)).plan

    assert paper.practice(1).content == replace(
        NIGHT_LINE,
        title="Nachttelefon",
        summary="Ein Telefon, das Pflegekräfte nachts anrufen.",
        description=(
            "Seit 2023 gibt es eine Nummer; ein Arzt antwortet in 3 bis 5 Minuten."
            "\n\nDie Region zahlt."
        ),
        evidence="28 % weniger Verlegungen.",
        transfer="Mit einer Station anfangen.",
    )
    assert {edit.after for edit in plan.knock_on} >= {
        "Ergebnisse. 28 % weniger Verlegungen.",
        "Lehren. Mit einer Station anfangen.",
    }


@pytest.mark.slow
def test_custom_layout_is_corrected(paper):
    custom = CustomTemplates(folder="ours", sources=(("case_box", TABLE_LAYOUT),))
    markdown = edited(
        paper.draft(custom),
        ("P-1: Night line", "P-1: A night line"),
        ("| Transfers went down", "| Transfers fell by"),
        ("did: Nurses was", "did: Nurses were"),
    )

    data = markdown.encode()
    preview = paper.do(
        imports.preview_import, file_name="a.md", data=data, custom=custom
    )
    plan = paper.apply_import(preview).plan

    assert paper.practice(1).content == replace(
        NIGHT_LINE,
        title="A night line for R&D wards",
        evidence="Transfers fell by 28 %.",
        description=NIGHT_LINE.description.replace("was", "were"),
    )
    assert plan.generated == ()


def test_published_edition_corrects_the_right_practice(paper):
    paper.do(practices.withdraw, paper.chair, practice_id=paper.practice(1).id)
    snapshot, as_of = paper.do(whitepaper.load_snapshot)
    published = replace(snapshot, paper=replace(snapshot.paper, status=PUBLISHED))
    markdown = documents.build_draft(published, as_of=as_of).markdown
    import_bases.save_base(
        paper.group.database,
        paper.group.sig.id,
        markdown,
        draft=parse_draft(markdown.encode()),
    )

    paper.import_draft(
        edited(markdown, ("panel (Practice 1) {", "jury (Practice 1) {"))
    )

    assert paper.practice(2).content == replace(PANEL, title="Client jury")


@pytest.mark.slow
def test_unprinted_repetitions_follow_the_description(paper):
    description = "We has a robot. It save 20 hours."
    paper.add(
        replace(
            NIGHT_LINE,
            title="Robot",
            summary="We has a robot.",
            description=description,
            evidence="It save 20 hours.",
        )
    )

    import_edits(
        paper,
        ("We has a robot.", "We have a robot."),
        ("** It save 20 hours.", "** It saves 20 hours."),
    )

    markdown = paper.draft()
    assert "We has" not in markdown
    assert "It save 20" not in markdown


def test_unreadable_place_is_kept_as_a_comment(paper):
    plan = import_edits(paper, ("Hospital · Estonia", "Hospital · Northern Europe"))

    assert plan.records == ()
    assert [c.proposal for c in comments(paper)] == [
        "Lakeside Hospital · Northern Europe"
    ]


def test_edit_to_a_withdrawn_practice_is_kept_as_a_comment(paper):
    markdown = edited(paper.draft(), ("Nurses was", "Nurses were"))
    paper.do(practices.withdraw, paper.chair, practice_id=paper.practice(1).id)

    (edit,) = paper.import_draft(markdown).plan.generated

    assert edit.reason == "P-1 is no longer in the paper"
    assert [c.proposal for c in comments(paper)] == ["Nurses were alone at night."]


def test_deleted_heading_does_not_join_two_practices(paper):
    markdown = paper.draft()
    heading = next(line for line in markdown.split("\n") if "{#p-2}" in line)

    plan = paper.import_draft(markdown.replace(heading, "")).plan

    assert plan.records == ()
    assert [edit.before for edit in plan.generated] == ["Client panel (P-2)"]


def test_title_replaced_where_it_is_cited_is_not_reported(paper):
    markdown = paper.draft().replace("without payer", "without a payer")

    plan = paper.import_draft(markdown).plan

    assert paper.recommendation(1).recommendation.title == "No pilot without a payer"
    assert plan.generated == ()


def test_same_file_again_changes_nothing(paper):
    markdown = edited(paper.draft(), ("Nurses was", "Nurses were"), ("s die", "s end"))
    paper.import_draft(markdown)

    assert paper.preview_import(markdown).plan.changes_nothing


def test_file_that_was_edited_further_does_not_conflict_with_itself(paper):
    first = edited(paper.draft(), ("Nurses was", "Nurses were"))
    paper.import_draft(first)

    paper.import_draft(edited(first, ("alone at night", "alone at weekends")))

    description = paper.practice(1).content.description
    assert description.startswith("Nurses were alone at weekends.")
    assert paper.preview_import(first).plan.changes_nothing


def test_edits_to_different_paragraphs_are_merged(paper):
    markdown = edited(paper.draft(), ("Nurses was", "Nurses were"))
    in_slack = NIGHT_LINE.description.replace("The region", "The insurer")
    paper.edit_in_slack(1, description=in_slack)

    paper.import_draft(markdown)

    assert paper.practice(1).content.description == in_slack.replace("was", "were")


def test_edits_to_one_paragraph_conflict(paper):
    markdown = edited(paper.draft(), ("went down", "fell by"), ("one ward", "a ward"))
    paper.edit_in_slack(1, evidence="Transfers went down 19 %.")

    paper.import_draft(markdown)

    content = paper.practice(1).content
    assert content.evidence == "Transfers went down 19 %."
    assert content.transfer == "Start with a ward."
    resolve(paper, ConflictSide.MINE, body="Transfers fell by 19 %.\nSee the audit.")
    assert paper.practice(1).content.evidence == (
        "Transfers fell by 19 %.\nSee the audit."
    )


def test_record_edited_after_the_preview_is_previewed_again(paper):
    preview = paper.preview_import(edited(paper.draft(), ("went down", "fell by")))
    paper.edit_in_slack(1, evidence="Transfers went down 19 %.")

    assert not paper.apply_import(preview).is_applied


def test_text_over_the_limit_is_kept_to_be_shortened(paper):
    import_edits(paper, ("Client panel (P-2) {", f"{'Long ' * 25}(P-2) {{"))

    assert paper.practice(2).content == PANEL
    with pytest.raises(InvalidInputError, match="the limit is 100") as refusal:
        resolve(paper, ConflictSide.FROM_FILE)
    assert [*refusal.value.fields] == ["choice"]
    database = paper.group.database
    stored.update(database, "person", {"state": "left"}, id=paper.author.person.id)
    resolve(paper, ConflictSide.MINE, body="Long")
    assert stored.messages(database, "not_reached")
    assert paper.practice(2).content.title == "Long"


def test_editor_of_the_same_cluster_needs_approval(paper):
    colleague = paper.group.add(Role.EDITOR, "UCOLLEAGUE", paper.group.estonia)

    plan = import_edits(paper, ("Nurses was", "Nurses were"), caller=colleague)

    assert plan.records[0].needs_approval
    assert "Nurses were" in paper.practice(1).content.description
    assert "Nurses was" in paper.draft()


def test_correction_does_not_accept_the_authors_waiting_edit(paper):
    paper.edit_in_slack(1, paper.author, transfer="Buy our product.")

    import_edits(paper, ("Nurses was", "Nurses were"), caller=paper.chair)

    content = paper.practice(1).content
    assert content.transfer == "Buy our product."
    assert "Nurses were" in content.description
    assert "Buy our product." not in paper.draft()


def test_editors_new_purpose_goes_to_the_chair(paper):
    import_edits(paper, ("paper together.", "paper together.\n\nWe meet monthly."))

    assert paper.purpose() == PURPOSE
    (message,) = paper.group.messages(MessageKind.PURPOSE_SUGGESTED)
    assert message.recipient == "UCHAIR"
    with pytest.raises(NotAllowedError):
        resolve(paper, ConflictSide.FROM_FILE)
    resolve(paper, ConflictSide.FROM_FILE, paper.chair)
    assert paper.purpose() == f"{PURPOSE}\n\nWe meet monthly."


def in_inbox(paper, caller):
    pending = inbox.read(paper.group.database, paper.group.clock, caller)
    return [request.kind for request in pending.paper_requests]


def test_new_purpose_and_title_wait_only_for_the_chair(paper):
    editor = paper.group.add(Role.EDITOR, "UTWO")
    text = paper.draft().replace("paper together.", "paper jointly.")
    paper.import_draft(text.replace("\n# ", "\n# New ", 1), editor)

    assert in_inbox(paper, editor) == []
    assert in_inbox(paper, paper.chair) == [
        PaperRequestKind.OUTLINE,
        PaperRequestKind.PURPOSE,
    ]
    resolve(paper, ConflictSide.FROM_FILE, paper.chair)
    assert in_inbox(paper, paper.chair) == [PaperRequestKind.OUTLINE]


def test_members_file_waits_for_editors_only_once_it_is_sent(paper):
    editor = paper.group.add(Role.EDITOR, "UTWO")
    member = paper.group.add(Role.MEMBER, "UTHREE")
    given = paper.group.database, paper.group.clock
    data = paper.draft().replace("Nurses was", "Nurses were").encode()

    # The second file takes the id of the first, which has expired.
    for _ in range(2):
        file = import_suggestions.preview_suggestions(
            *given, member, file_name="a.md", data=data
        )
        assert in_inbox(paper, editor) == []
        import_suggestions.send_suggestions(*given, member, import_id=file.import_id)
        assert in_inbox(paper, editor) == [PaperRequestKind.SUGGESTIONS]
        assert in_inbox(paper, member) == []
        with paper.group.database.begin() as session:
            delete_rows(session, PaperImportRow, id=file.import_id)
            update_rows(
                session,
                AuditEventRow,
                {"created_at": NOW.replace(year=2000)},
                verb="suggested",
            )


@pytest.mark.parametrize(
    ("statement", "is_substance"),
    [
        (STATEMENT.removesuffix("."), False),
        ("Regions must agree a payer before they fund a pilot.", True),
    ],
)
def test_kind_of_change_is_suggested(paper, statement, is_substance):
    import_edits(paper, (STATEMENT, statement))

    record = paper.recommendation(1)
    assert record.recommendation.statement == statement
    assert record.has_outdated_replies is is_substance


def test_heading_that_is_the_statement_changes_both(paper):
    import_edits(paper, (f"{ONE_SENTENCE} (R-2) {{", "Pay for results (R-2) {"))

    item = paper.recommendation(2).recommendation
    assert (item.title, item.statement) == ("Pay for results", "Pay for results.")


@pytest.mark.parametrize(
    "in_slack", ["Something else entirely.", "Regions should agree one payer"]
)
def test_recommendation_reworded_since_the_draft_conflicts(paper, in_slack):
    markdown = edited(paper.draft(), ("agree a", "agree on a"), ("s die", "s end"))
    amend_in_slack(paper, 1, statement=in_slack)

    paper.import_draft(markdown)

    item = paper.recommendation(1).recommendation
    assert item.statement == in_slack
    assert item.rationale == "Pilots end when the grant ends."
    with pytest.raises(InvalidInputError, match="editorial"):
        resolve(paper, ConflictSide.FROM_FILE)
    resolve(paper, ConflictSide.FROM_FILE, kind=ChangeKind.EDITORIAL)
    assert "agree on a" in paper.recommendation(1).recommendation.statement


@pytest.mark.slow
def test_untouched_word_file_changes_nothing(paper):
    plan = paper.import_version(paper.read(paper.word()).plain)

    assert plan.changes_nothing
    assert plan.generated == ()


@pytest.mark.slow
def test_word_edits_reach_their_fields(paper):
    word = paper.word()
    (heading,) = [p for p in word.paragraphs if p.text.endswith("wards (P-1)")]
    heading.text = "Night line (P-1)"
    word.replace("Results. Transfers", "Results. Fewer transfers.")
    word.add_before("during 3 weeks", "with a carer")
    word.delete("We write a paper")

    paper.import_version(paper.read(word).plain, paper.chair)

    assert paper.practice(1).content == replace(
        NIGHT_LINE, title="Night line", evidence="Fewer transfers."
    )
    assert "with a carer" in paper.practice(2).content.description
    assert paper.purpose() == "We want learn from each other."


@pytest.mark.slow
def test_headings_and_tables_of_a_flyer_are_corrected(paper):
    description = (
        "**Why we started**\n\nNobody lets us in.\n\n**Facts**\n\n"
        "| Applications | 61 |\\\n| Pilots done | 19 |\n\nMore soon."
    )
    paper.add(replace(PANEL, title="Flyer", problem="Access.", description=description))
    word = paper.word()
    word.replace("Why we started", "Why we began")
    word.add_before("Why we began", "A test ward.")
    word.document.tables[-1].cell(-1, 0).paragraphs[0].runs[0].text = "Pilots"

    plan = paper.import_version(paper.read(word).plain)

    corrected = description.replace("started", "began").replace(" done", "")
    assert paper.practice(3).content.description == f"A test ward.\n\n{corrected}"
    assert plan.generated == ()


@pytest.mark.slow
def test_tracked_changes_of_others_are_applied_separately(paper):
    word = paper.word()
    word.append("Our thanks.", " Plain.")
    word.track("The region pays.", " Until 2030.", author="Example, Edda")
    word.track("Nurses was alone", " And tired.", author="Max Muster")
    names = KnownNames(editors=("Edda Example",), others=("Max Muster",))

    upload = paper.read(word, names=lambda: names)

    (suggested,) = upload.suggested
    paper.import_version(suggested)
    description = paper.practice(1).content.description
    assert "And tired." in description
    assert "Until 2030." not in description
    assert "Plain." not in paper.body("introduction")
    paper.import_version(upload.tracked)
    assert paper.practice(1).content.description == f"{description} Until 2030."
    assert "Plain." in paper.body("introduction")


@pytest.mark.slow
def test_command_line_applies_tracked_changes(paper, sqlite_url, tmp_path):
    word = paper.word()
    word.track("Start with one ward.", " Then grow.", author="Unknown Author")
    word.track("We write a paper", " Every year.", author="Unknown Author")
    file = tmp_path / "draft.docx"
    file.write_bytes(word.save())

    result = CliRunner().invoke(
        app, ["whitepaper", "import", str(file), "--yes", "--database-url", sqlite_url]
    )

    assert "+ Start with one ward. Then grow." in result.output
    assert paper.practice(1).content.transfer == "Start with one ward. Then grow."
    assert paper.purpose() == f"{PURPOSE} Every year."


def test_author_is_told_when_someone_else_changes_the_picture(paper):
    def save(by, content):
        paper.do(images.save, by, number=1, alt="A ward", content=content)

    save(paper.author, b"first")
    for _ in range(2):
        save(paper.chair, b"second")
    for _ in range(2):
        paper.do(images.remove, paper.chair, number=1)

    assert len(paper.group.messages(MessageKind.PRACTICE_PICTURE)) == 2


def test_accepted_edit_keeps_the_practices_label(paper):
    practice_id = paper.practice(1).id
    for label in (PracticeLabel.GOOD, None):
        paper.edit_in_slack(1, paper.author, transfer=f"Start small, {label}.")
        paper.do(practices.accept, paper.chair, practice_id=practice_id, label=label)

    assert paper.practice(1).label is PracticeLabel.GOOD


@pytest.mark.parametrize("problem", ["", "Wards are far away."])
def test_bold_of_printed_subheadings_is_not_imported(paper, problem):
    text = "Why we started\nNurses asked us.\n\nFunding:\nThe region pays"
    paper.edit_in_slack(1, description=text, problem=problem)
    before = paper.practice(1).content
    word = paper.word()
    word.append("The region pays", " for it.")

    paper.import_version(paper.read(word).plain, paper.chair)

    assert paper.practice(1).content == replace(before, description=f"{text} for it.")


def test_reworded_subheading_keeps_whole_markup(paper):
    paper.edit_in_slack(1, description="Why we started\n\nNurses asked us.")

    import_edits(paper, ("we started", "we began"), caller=paper.chair)

    text = paper.practice(1).content.description
    assert text == "**Why we began**\n\nNurses asked us."


def test_recommendation_is_not_edited_while_clusters_reply_to_it(paper):
    markdown = edited(paper.draft(), ("Pilots die", "Pilots end"))
    stored.update(
        paper.group.database, "recommendation", {"status": "proposed"}, number=1
    )
    before = paper.recommendation(1)
    values = {"closes_on": "2026-12-01"}
    paper.do(
        rounds.open_round, paper.chair, number=1, version=before.version, values=values
    )

    (edit,) = paper.import_draft(markdown).plan.records

    assert [(field.fate, field.edited) for field in edit.fields] == [
        (MergeOutcome.LOCKED, "Pilots end when the grant ends.")
    ]
    assert (
        paper.recommendation(1).recommendation.rationale
        == before.recommendation.rationale
    )
