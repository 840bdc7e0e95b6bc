"""An edited summary follows the records, and a later edition says what is new."""

from dataclasses import replace

import pytest

from bot.domain.practices import PracticeStatus
from bot.domain.practices.short_form import ShortFormAnswers
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editors_check.checks import PaperProblem, check
from bot.domain.whitepaper.editors_check.country_lists import wrong_origins
from bot.domain.whitepaper.markup.markers import Region, split_regions, with_bodies
from bot.domain.whitepaper.models import SUMMARY
from bot.domain.whitepaper.paper_import.conflicts import (
    ConflictResolution,
    ConflictSide,
)
from bot.services.overview import privacy
from bot.services.practices import share, withdraw
from bot.services.whitepaper import automatic_text, editions, publishing, sections
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.paper_import import undo as import_undo
from storage import recommendations as recommendation_rows
from storage.common.statements import update_rows
from storage.tables import RecommendationRow
from templates.common.forms import RecordModalState
from templates.whitepaper import sections as section_views
from templates.whitepaper.documents import drafts, summaries
from templates.whitepaper.paper_import.previews import plain_text

from support.paper.corrected_paper import NIGHT_LINE, STATEMENT, seed_records
from support.paper.factories_paper import make_recommendation

pytestmark = pytest.mark.extended

NEWS = "What is new"
DAY_LINE = replace(NIGHT_LINE, title="Day line", evidence="Waiting times fell by 12%.")
REWRITTEN = "We are proud that Day line has joined us this year."


@pytest.fixture
def paper(database):
    return seed_records(database)


def summary_of(markdown):
    regions = (part for part in split_regions(markdown) if isinstance(part, Region))
    return next(region.body for region in regions if region.key == SUMMARY)


def shown(paper):
    document = paper.do(editions.current_document)
    paper.do(automatic_text.remember, checksums=summaries.new_checksums(document))
    return summaries.printed_summary(document)


def draft(paper):
    shown(paper)
    return paper.draft()


def in_form(paper, change):
    stored = paper.stored(SUMMARY)
    paper.do(
        sections.save,
        section_id=stored.id,
        base_revision=stored.section.revision,
        body=change(shown(paper)),
    )


def in_file(paper, change, markdown=None):
    markdown = markdown or draft(paper)
    result = paper.import_draft(
        with_bodies(markdown, {SUMMARY: change(summary_of(markdown))})
    )
    assert not result.plan.generated
    assert not result.plan.conflicts
    return result


def in_earlier_release(paper, change):
    paper.write(SUMMARY, change(summary_of(draft(paper))))


def reword(text):
    return text.replace("agree a payer", "find a payer")


def replacing(words, *new):
    """Return an edit that replaces or deletes the line with these words."""

    def change(text):
        lines = text.split("\n")
        (at,) = [at for at, line in enumerate(lines) if words in line]
        lines[at : at + 1] = new
        return "\n".join(lines).replace("\n\n\n", "\n\n")

    return change


def adopt(paper, title="Share data"):
    item = make_recommendation(title=title, statement=f"{title} across regions.")
    with paper.group.database.begin() as session:
        recommendation_rows.add(
            session,
            paper.group.sig.id,
            item,
            source=title,
            author_id=paper.chair.person.id,
            cluster_id=None,
        )


def publish(paper):
    snapshot, as_of, _ = paper.do(publishing.prepare_publication, paper.chair)
    built = drafts.build_draft(snapshot, as_of=as_of)
    numbers = {box.number for box in built.document.register}
    request = publishing.PublishRequest(edition=built.edition, practices=numbers)
    return paper.do(publishing.publish, paper.chair, publication=request)


def without(paper, ref):
    document, _ = document_without(paper, ref)
    return summaries.printed_summary(document)


def document_without(paper, ref):
    """Return the paper and its snapshot with a record withdrawn or left out."""
    snapshot, as_of = paper.do(editions.load_snapshot)
    practices = tuple(
        replace(item, status=PracticeStatus.WITHDRAWN) if item.ref == ref else item
        for item in snapshot.practices
    )
    record = replace(snapshot.paper, left_out=(ref,))
    snapshot = replace(snapshot, practices=practices, paper=record)
    return assemble(snapshot, as_of=as_of), snapshot


@pytest.mark.parametrize("edit", [in_form, in_file, in_earlier_release])
def test_edited_list_gains_records_and_keeps_edits(paper, edit):
    edit(paper, lambda text: replacing("(R-2)")(reword(text)))
    adopt(paper)

    text = draft(paper)

    assert "find a payer before they fund a pilot (R-1).\n- Share data" in text
    assert "(R-2)" not in summary_of(text)
    assert draft(paper) == text
    assert paper.preview_import(text).plan.changes_nothing


def test_edited_items_leave_with_their_records(paper):
    in_form(paper, lambda text: reword(text).replace("%.”", "%.” Stronger than P-2."))

    assert "Stronger than" in shown(paper)
    assert "payer" not in without(paper, "R-1")
    assert "Night line" not in without(paper, "P-1")


@pytest.mark.parametrize("edit", [in_form, in_file])
def test_added_item_can_be_deleted(paper, edit):
    edit(paper, reword)
    adopt(paper)

    edit(paper, replacing("(R-3)"))

    assert "(R-3)" not in shown(paper)


def test_undo_brings_an_added_item_back(paper):
    in_form(paper, lambda _: "### Key messages\n\n- Find a payer (R-1).")
    adopt(paper)
    result = in_file(paper, replacing("(R-3)"))
    assert "(R-3)" not in shown(paper)

    paper.do(import_undo.undo_import, paper.chair, import_id=result.import_id)

    assert "(R-3)" in shown(paper)


def test_older_draft_does_not_delete_what_it_never_had(paper):
    older = draft(paper)
    adopt(paper)

    in_file(paper, reword, older)

    assert "(R-3)" in shown(paper)
    assert "find a payer" in shown(paper)


def test_full_list_counts_the_rest(paper):
    in_form(paper, replacing("(R-2)"))
    for number in range(5):
        adopt(paper, f"Share data set {number}")

    assert "(R-6).\n\nThe group makes two further recommendations." in shown(paper)


@pytest.mark.parametrize(
    "words",
    [
        "Hello. This paper describes",
        "This paper presents",
        "Our report has",
        "This study has",
    ],
)
def test_edited_opening_is_recounted(paper, words):
    in_file(paper, lambda text: text.replace("This paper describes", words))
    adopt(paper)
    paper.add(replace(DAY_LINE, country="NL"))

    text = shown(paper)

    assert f"{words} three practices from Estonia, Latvia and the Netherlands," in text
    assert "makes three recommendations." in text


def test_own_counts_are_not_recounted(paper):
    own = (
        "This paper stresses two practices in particular. We like two recommendations."
    )
    in_form(paper, lambda _: own)
    adopt(paper)
    paper.add(DAY_LINE)

    assert shown(paper) == own


def test_untouched_item_follows_its_recommendation(paper):
    in_form(paper, lambda text: text.replace("pay for outcomes", "pay for results"))
    snapshot, as_of = paper.do(editions.load_snapshot)
    first, second = snapshot.recommendations
    items = (replace(first, statement="Name a payer."), second)

    document = assemble(replace(snapshot, recommendations=items), as_of=as_of)

    text = summaries.printed_summary(document)
    assert "- Name a payer (R-1).\n- Regions should pay for results" in text


def test_erased_name_in_a_removed_chapter_stays_out_of_the_history(paper):
    name = "Anna Quistberg"
    paper.update_section("outlook", title=f"Interview with {name}")
    publish(paper)
    paper.do(
        privacy.erase, paper.author, person_id=paper.author.person.id, names=[name]
    )
    paper.update_section("outlook", removed_at=paper.group.clock())

    assert name not in draft(paper)

    newest = paper.do(editions.list_editions)[0]
    assert "Text removed: Interview with" in newest.summary
    assert name not in newest.summary


def test_second_edition_says_what_is_new(paper):
    in_form(paper, reword)
    assert NEWS not in publish(paper).markdown
    paper.group.clock.advance(days=365)
    paper.add(DAY_LINE)
    paper.import_draft(draft(paper).replace("The region pays", "The state pays"))
    adopt(paper)

    second = publish(paper)

    assert (
        "This version adds the practice “Day line” (Practice 3) and the recommendation "
        "“Share data” (Recommendation 3), and revises the practice “Night line"
    ) in second.markdown
    assert draft(paper) == second.markdown
    assert publish(paper).version == "2.0"


def test_many_changes_are_only_counted(paper):
    publish(paper)
    paper.add(DAY_LINE)
    adopt(paper)
    adopt(paper, "Train buyers")

    assert (
        "** This version adds one practice and two recommendations, and drops one "
        "practice.\n"
    ) in without(paper, "P-1")


def test_new_result_reaches_a_full_edited_list(paper):
    for country in ("IT", "ES"):
        paper.add(replace(DAY_LINE, title=country, country=country, nuts=None))
    in_form(paper, lambda text: text.replace("went down", "fell"))
    publish(paper)

    paper.add(replace(DAY_LINE, evidence="The line took 900 calls."))

    assert "900 calls" in shown(paper)
    assert "Transfers fell" in shown(paper)


def test_form_shows_signs_as_typed_and_keeps_their_lines_automatic(paper):
    adopt(paper, "Fund <b> firms with <50 or >900 staff")
    state = RecordModalState(nonce="n", channel="C1")
    modal = section_views.edit_modal(
        state,
        paper.stored(SUMMARY),
        unsaved=None,
        is_stale=False,
        default_text=shown(paper),
    )
    text = modal.blocks[-2].element.initial_value

    assert "&lt;b> firms with <50 or >900" in text
    assert "R&D" in text
    before = shown(paper)
    in_form(paper, lambda _: text)
    in_form(paper, lambda _: text)
    assert shown(paper) == before
    assert paper.stored(SUMMARY).body == text


def test_status_knows_the_published_wording(paper):
    paper.write("introduction", "We urge regions to agree a payer for each pilot.")
    publish(paper)
    negate_recommendation(paper, draft(paper))

    found = paper.do(publishing.status).findings

    assert found[0].problem is PaperProblem.OUTDATED_LINE


def test_recommendation_that_awaits_a_decision_is_not_reported_too(paper):
    found = paper.do(publishing.status).without_endorsement_findings({"R-1"}).findings

    assert [f.refs for f in found if f.problem is PaperProblem.NO_SUPPORT] == [("R-2",)]


def test_dropped_practice_is_only_counted(paper):
    publish(paper)

    assert "drops one practice." in without(paper, "P-1")
    assert "drops the recommendation “No pilot without payer”." in without(paper, "R-1")


@pytest.mark.parametrize("edit", [in_form, in_file])
@pytest.mark.parametrize("new", [(), (REWRITTEN,)])
def test_edit_to_the_news_lasts_for_one_edition(paper, edit, new):
    publish(paper)
    paper.add(DAY_LINE)
    edit(paper, replacing(NEWS, *new))

    second = publish(paper).markdown
    adopt(paper)
    third = publish(paper).markdown

    assert NEWS not in second
    assert (REWRITTEN in second) == bool(new)
    assert REWRITTEN not in third
    assert f"{NEWS} since version 2.0" in third


def test_rewritten_news_does_not_name_a_withdrawn_practice(paper):
    publish(paper)
    paper.add(DAY_LINE)
    in_form(paper, replacing(NEWS, REWRITTEN))

    assert "Day line" not in without(paper, "P-3")


def test_withdrawn_edition_is_not_the_last_publication(paper):
    publish(paper)
    adopt(paper)
    publish(paper)

    paper.do(publishing.withdraw, paper.chair, version="2.0", reason="A mistake.")

    assert f"{NEWS} since version 1.0" in draft(paper)


def test_news_does_not_replace_the_list_below_an_own_summary(paper):
    in_form(paper, lambda _: "Europe lacks buyers.")
    publish(paper)
    adopt(paper)
    in_form(paper, lambda text: text.replace("edition adds", "edition brings"))

    assert "**The group recommends**" in draft(paper)


@pytest.mark.slow
def test_news_and_added_items_survive_word(paper):
    in_form(paper, reword)
    publish(paper)
    adopt(paper)
    shown(paper)

    untouched = paper.read(paper.word()).plain

    assert paper.preview_import(untouched.data.decode()).plan.changes_nothing


def findings(paper, problem=PaperProblem.OUTDATED_LINE, *, dropped=""):
    found = check(*document_without(paper, dropped))
    return [finding for finding in found if finding.problem is problem]


def negate_recommendation(paper, markdown):
    paper.import_draft("should not agree".join(markdown.rsplit("should agree", 1)))


@pytest.mark.parametrize("edit", [in_form, in_file])
def test_edited_line_is_flagged_until_it_follows_its_record(paper, edit):
    earlier = draft(paper)
    edit(paper, reword)
    assert not findings(paper)

    negate_recommendation(paper, earlier)
    draft(paper)

    (finding,) = findings(paper)
    assert "should find a payer" in finding.detail
    assert "should not agree" in finding.original
    edit(paper, lambda text: text.replace("should find", "should not find"))
    assert not findings(paper)


def test_line_of_an_earlier_release_is_watched_from_the_next_draft(paper):
    in_earlier_release(paper, reword)

    negate_recommendation(paper, draft(paper))

    assert findings(paper)


def test_line_and_record_that_are_edited_together_are_not_flagged(paper):
    markdown = draft(paper).replace("should agree", "must never agree", 1)

    negate_recommendation(paper, markdown)

    assert "must never" in shown(paper)
    assert not findings(paper)


def test_unedited_line_is_not_flagged(paper):
    in_form(paper, lambda text: f"Welcome.\n\n{text}")

    negate_recommendation(paper, draft(paper))

    assert not findings(paper)


def test_edited_news_is_flagged_when_more_has_changed(paper):
    publish(paper)
    paper.add(DAY_LINE)
    in_form(paper, lambda text: text.replace("adds", "introduces"))
    assert not findings(paper, PaperProblem.OUTDATED_NEWS)

    adopt(paper)

    assert findings(paper, PaperProblem.OUTDATED_NEWS)


@pytest.mark.parametrize(
    ("old", "new", "is_revised"),
    [
        ("2.5", "2-5", True),
        ("€", "£", True),
        ("re-sign", "resign", True),
        (" across regions.", ".", True),
        ("Never reserve", "Reserve", True),
        ("regions.", "regions", False),
    ],
)
def test_small_rewording_of_a_recommendation_is_news(paper, old, new, is_revised):
    adopt(paper, "Never reserve €2.5 million to re-sign R&D_deals [sic]")
    publish(paper)
    snapshot, as_of = paper.do(editions.load_snapshot)
    *others, item = snapshot.recommendations
    item = replace(item, statement=item.statement.replace(old, new))

    document = assemble(replace(snapshot, recommendations=(*others, item)), as_of=as_of)

    revised = document.whats_new.revised if document.whats_new else ()
    assert revised == (("R-3",) if is_revised else ())


@pytest.mark.parametrize("edit", [in_form, in_file])
def test_line_without_its_number_is_flagged_when_its_record_goes(paper, edit):
    edit(paper, replacing("(R-1)", "- Every pilot needs a payer.", "- Be bold."))
    problem = PaperProblem.DROPPED_RECORD
    assert not findings(paper, problem)

    (finding,) = findings(paper, problem, dropped="R-1")

    assert (finding.detail, finding.refs) == ("Every pilot needs a payer.", ("R-1",))


def test_editor_learns_that_their_news_is_not_printed(paper):
    publish(paper)
    adopt(paper)
    paper.add(DAY_LINE)
    in_form(paper, replacing(NEWS, REWRITTEN))

    assert not findings(paper, PaperProblem.REPLACED_NEWS)
    assert findings(paper, PaperProblem.REPLACED_NEWS, dropped="P-3")


@pytest.mark.parametrize(
    ("sentence", "total"),
    [
        ("As Conservas Mar shows below, it pays.", 1),
        ("Matosinhos cut its waiting times by 12%.", 1),
        ("The group met in Matosinhos.", 0),
        ("Prices rose by 12%.", 0),
    ],
)
def test_prose_about_a_dropped_practice_is_flagged(paper, sentence, total):
    paper.add(replace(DAY_LINE, organisation="Conservas Mar", nuts_name="Matosinhos"))
    paper.write("introduction", sentence)

    assert not findings(paper, PaperProblem.DROPPED_RECORD)
    assert len(findings(paper, PaperProblem.DROPPED_RECORD, dropped="P-3")) == total


def test_organisation_of_another_printed_practice_is_not_flagged(paper):
    paper.add(DAY_LINE)
    paper.write("introduction", f"{DAY_LINE.organisation} shows that it pays.")

    assert not findings(paper, PaperProblem.DROPPED_RECORD, dropped="P-3")


def test_outdated_result_is_reported_once(paper):
    in_form(paper, lambda text: text.replace("went down 28", "fell 28"))

    paper.edit_in_slack(1, evidence="Transfers went down 19 %.")

    assert findings(paper)
    assert not findings(paper, PaperProblem.WRONG_FIGURE)


@pytest.mark.parametrize(
    ("old", "new"), [("before they", "after they"), ("should", "should not")]
)
def test_unrelated_edit_does_not_clear_an_outdated_line(paper, old, new):
    in_form(paper, reword)
    markdown = draft(paper)
    paper.import_draft(markdown.replace(STATEMENT, STATEMENT.replace(old, new)))

    in_form(paper, lambda text: text.replace("find a", "name a"))

    assert findings(paper)
    in_form(paper, lambda text: text.replace(old, new, 1))
    assert not findings(paper)


@pytest.mark.parametrize(
    ("opening", "total"),
    [
        ("This paper presents practices, drawn from Italy and Portugal.", 1),
        ("This report has cases from Italy and Spain.", 1),
        ("This report has cases from Italy, Spain, Latvia and Estonia.", 0),
        ("This paper has cases from many places, including Italy and Spain.", 0),
        ("This paper was written in Portugal and Malta.", 0),
    ],
)
def test_countries_in_a_reworded_opening_are_checked(paper, opening, total):
    for country in ("IT", "ES"):
        paper.add(replace(DAY_LINE, title=country, country=country, nuts=None))

    in_form(paper, replacing("This paper describes", opening))

    assert len(findings(paper, PaperProblem.WRONG_COUNTRIES)) == total


@pytest.mark.parametrize(
    ("sentence", "total"),
    [
        ("Our examples come from Estonia, Latvia, Italy and Portugal.", 1),
        ("The practices are drawn from Estonia and Latvia.", 1),
        ("The cases from Estonia and Portugal stand out.", 1),
        ("This paper covers projects in Estonia and Portugal.", 1),
        ("The cases from Estonia and Latvia stand out.", 0),
        ("Our examples come from Estonia, Latvia and Italy.", 0),
        ("An OECD report has examples from Japan and Portugal.", 0),
        ("The next edition will add cases from Spain and Portugal.", 0),
        ("This paper lacks cases from Spain and Portugal.", 0),
        ("In the first edition, our cases came from Spain and Portugal.", 0),
    ],
)
def test_wrong_list_of_countries_is_found(sentence, total):
    found = wrong_origins(sentence, {"EE", "LV", "IT"}, set())

    assert len(list(found)) == total


def test_countries_are_checked_in_any_section(paper):
    right = "Our examples come from Estonia, Latvia and Italy."
    wrong = "The practices are drawn from Estonia and Latvia."
    paper.add(replace(DAY_LINE, country="IT", nuts=None))
    paper.write("introduction", f"{right}\n\n{wrong}")

    assert len(findings(paper, PaperProblem.WRONG_COUNTRIES)) == 1


def test_both_totals_are_recounted_if_the_countries_were_cut(paper):
    in_form(paper, lambda _: "This paper has two practices and two recommendations.")
    adopt(paper)
    paper.add(DAY_LINE)

    assert shown(paper) == "This paper has three practices and three recommendations."


def test_revised_recommendation_is_named_among_many_changes(paper):
    publish(paper)
    for title in ("Share data", "Train buyers", "Fund nurses"):
        adopt(paper, title)
    negate_recommendation(paper, draft(paper))

    assert "three recommendations, and revises the recommendation “" in shown(paper)


def test_editor_is_told_how_to_reword_the_list_below_an_own_summary(paper):
    in_form(paper, lambda _: "Europe lacks buyers.")
    text = draft(paper).replace("No pilot without payer", "No trial without payer", 1)

    assert "change its heading" in plain_text("a.md", paper.preview_import(text).plan)


@pytest.mark.parametrize("edit", [in_form, in_file])
@pytest.mark.parametrize("number", [1, 2])
def test_reworded_message_outlasts_an_edit_while_it_is_out(paper, edit, number):
    def set_status(status):
        with paper.group.database.begin() as session:
            update_rows(session, RecommendationRow, {"status": status}, number=number)

    in_form(paper, lambda text: text.replace("should", "must"))
    before = shown(paper)
    set_status("proposed")
    edit(paper, lambda text: text.replace("describes", "presents"))
    assert f"(R-{number})" not in draft(paper)

    set_status("adopted")

    assert shown(paper) == before.replace("describes", "presents")


@pytest.mark.parametrize("edit", [in_form, in_file])
@pytest.mark.parametrize("subject", ["This second edition", "This paper"])
def test_news_stays_current_if_only_its_subject_is_reworded(paper, edit, subject):
    publish(paper)
    paper.add(DAY_LINE)
    edit(paper, lambda text: text.replace("This version", subject))
    adopt(paper)

    assert f"{subject} adds the practice “Day line” (P-3) and the rec" in shown(paper)
    assert not findings(paper, PaperProblem.OUTDATED_NEWS)


def test_reworded_news_is_a_whole_sentence_when_nothing_is_new(paper):
    publish(paper)
    paper.add(DAY_LINE)
    in_form(paper, lambda text: text.replace("This version", "Our update"))
    draft(paper)

    assert "Our update has the same practices and" in without(paper, "P-3")


@pytest.mark.parametrize(
    ("news", "total"),
    [
        ("It adds two new practices.", 1),
        ("We have added one practice and dropped one recommendation.", 1),
        ("It adds one practice, and revises the recommendation “Pay”.", 1),
        ("It adds one practice and keeps two practices and two recommendations.", 0),
        ("It adds one practice to the two practices of last year.", 0),
        ("It adds the practice “Two practices, one nurse”.", 0),
    ],
)
def test_counts_in_the_news_are_checked_however_recent_the_edit(paper, news, total):
    publish(paper)
    paper.add(DAY_LINE)
    in_form(paper, replacing(NEWS, f"**{NEWS} since version 1.0.** {news}"))

    assert len(findings(paper, PaperProblem.OUTDATED_NEWS)) == total


@pytest.mark.parametrize("dropped", ["R-1", "R-2"])
def test_message_on_two_recommendations_stays_and_is_flagged(paper, dropped):
    in_form(paper, lambda text: text.replace("(R-1).\n-", "(R-1), and"))

    assert "(R-1), and" in without(paper, dropped)
    found = check(*document_without(paper, dropped))
    assert any(dropped in (*item.refs, item.detail) for item in found)


@pytest.mark.parametrize(
    "own",
    [
        "This paper singles out two practices.",
        "This paper has added two practices and two recommendations.",
    ],
)
def test_count_of_only_some_practices_is_not_recounted(paper, own):
    in_form(paper, lambda _: own)
    paper.add(DAY_LINE)

    assert shown(paper) == own


def test_edit_in_an_older_draft_is_merged_with_a_reworded_message(paper):
    older = draft(paper)
    paper.import_draft("fund a trial".join(older.rsplit("fund a pilot", 1)))

    in_file(paper, reword, older)

    assert "find a payer before they fund a trial (R-1)" in shown(paper)


def test_edit_in_an_older_draft_conflicts_with_the_same_words_reworded(paper):
    older = draft(paper)
    paper.import_draft("name a payer".join(older.rsplit("agree a payer", 1)))

    result = paper.import_draft(older.replace("agree a payer", "find a payer", 1))

    assert len(result.plan.conflicts) == 1
    assert "name a payer" in shown(paper)


def test_edit_in_an_older_draft_is_merged_with_later_news(paper):
    publish(paper)
    paper.add(DAY_LINE)
    older = draft(paper)
    adopt(paper)

    in_file(paper, lambda text: text.replace("adds", "brings"), older)

    assert "brings the practice “Day line” (P-3) and the rec" in shown(paper)


@pytest.mark.essential
def test_title_of_a_dropped_recommendation_is_no_wrong_quotation(paper):
    publish(paper)
    paper.add(DAY_LINE)
    news = f"{NEWS} since version 1.0: P-3 is in, “No pilot without payer” is out."
    in_form(paper, replacing(NEWS, news))

    assert not findings(paper, PaperProblem.WRONG_QUOTATION, dropped="R-1")


def test_later_edition_must_not_call_itself_the_first(paper):
    paper.write("introduction", "This first edition is only a start.")
    assert not findings(paper, PaperProblem.NOT_FIRST_EDITION)
    publish(paper)
    adopt(paper)

    assert findings(paper, PaperProblem.NOT_FIRST_EDITION)


def test_words_added_to_a_message_that_has_been_reworded_since_conflict(paper):
    older = draft(paper)
    paper.import_draft("fund a trial".join(older.rsplit("fund a pilot", 1)))

    edited = older.replace("- Regions", "- Pilots die young: Regions", 1)
    result = paper.import_draft(edited)

    assert len(result.plan.conflicts) == 1
    assert shown(paper).count("(R-1)") == 1
    assert "fund a trial (R-1)" in shown(paper)


def test_number_of_an_idea_is_not_published(paper):
    idea = ShortFormAnswers(title="Drones", what="They fly.")
    ref = paper.do(share, paper.author, nonce="i", idea=idea).ref
    paper.write("outlook", f"See {ref}.")

    assert "See a practice not included in this edition." in publish(paper).markdown


def choose_the_file(paper):
    (conflict,) = paper.do(imports.list_conflicts)
    view = paper.do(imports.get_conflict, conflict_id=conflict.id)
    resolution = ConflictResolution(
        conflict_id=conflict.id,
        side=ConflictSide.FROM_FILE,
        base_revision=view.revision,
    )
    assert paper.do(imports.resolve_conflict, resolution=resolution).is_resolved


def test_resolving_a_conflict_keeps_what_was_added_since(paper):
    publish(paper)
    paper.write("outlook", "More to come.")
    older = draft(paper)
    in_form(paper, lambda text: text.replace("describes", "presents"))
    paper.import_draft(older.replace("describes", "collects"))
    adopt(paper)
    before = shown(paper)

    choose_the_file(paper)

    assert all(words in before for words in (NEWS, "regions (R-3)"))
    assert shown(paper) == before.replace("presents", "collects")


@pytest.mark.essential
def test_conflict_over_a_result_ends_with_its_practice(paper):
    older = draft(paper)
    paper.edit_in_slack(1, evidence="Transfers went down 19 %.")
    paper.import_draft(older.replace("28 %.”", "28 %.” This is our best."))
    paper.add(replace(DAY_LINE, evidence="Calls went down 70 %."))
    paper.do(withdraw, paper.author, practice_id=paper.practice(1).id)
    in_form(paper, reword)
    before = shown(paper)

    choose_the_file(paper)

    assert "down 70 %" in before
    assert shown(paper) == before


def test_conflict_with_the_automatic_summary_takes_only_the_files_line(paper):
    older = draft(paper)
    paper.import_draft("name a payer".join(older.rsplit("agree a payer", 1)))
    paper.import_draft(older.replace("agree a payer", "find a payer", 1))
    adopt(paper)
    before = shown(paper)

    choose_the_file(paper)

    assert shown(paper) == before.replace("name a", "find a")
