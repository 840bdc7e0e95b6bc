"""Drafts that were made, uploaded or imported before someone's data was deleted."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.personal_data.privacy import PersonIdentifiers
from bot.domain.whitepaper.paper_import.reimport import LossKind
from bot.domain.whitepaper.paper_import.tracking import KnownNames
from bot.services.group import form_drafts
from bot.services.overview import privacy, privacy_reviews
from bot.services.whitepaper import editions, publishing
from bot.services.whitepaper.paper_import import commands as imports
from bot.services.whitepaper.paper_import import suggestions as import_suggestions
from bot.services.whitepaper.paper_import import undo as import_undo
from bot.uploads.whitepaper import everyone, read_upload
from storage.common.queries import column
from storage.group import fingerprints
from storage.tables import SigRow, UnsentFormRow
from templates.common.messages import Post
from templates.overview import erased_quotes
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.documents.word_export.word import render_docx
from templates.whitepaper.paper_import import changes as import_changes

from support.paper.corrected_paper import NIGHT_LINE, seed_records
from support.paper.word_editor import WordEditor
from who_may.checker import dump

NAME = "Anna Quistberg"
THANKS = f"We thank {NAME} for the visits."
INTRODUCTION = (
    f"Our mandate.\n\n{THANKS}\n\n"
    "Write to _anna.quistberg@example.org_,\nor ask A. Quistberg.\n\n"
    f"{NAME}\n"
)
slow = pytest.mark.slow


@pytest.fixture
def paper(database):
    return seed_records(database)


@pytest.fixture
def named(paper):
    """The paper, with the author's name in a section and in a practice."""
    paper.write("introduction", INTRODUCTION)
    description = f"{NAME} runs the bus.\n\nIt stops twice."
    paper.add(replace(NIGHT_LINE, title="The bus", description=description))
    paper.edit_in_slack(3, title=f"The bus of {NAME}")
    return paper


def erase(paper):
    author = paper.author
    return paper.do(privacy.erase, author, person_id=author.person.id, names=[NAME])


def copy(paper, **arguments):
    return str(paper.do(privacy.copy, paper.author, **arguments))


def tables_with(paper, words="quistberg"):
    tables = dump(paper.group.database)
    del tables["erasure"]  # it has the name until the messages in Slack are edited
    # The repr of a row shortens long values.
    texts = {name: str([*map(tuple, rows)]).lower() for name, rows in tables.items()}
    return [name for name, text in texts.items() if words in text]


def members():
    return KnownNames(editors=("Eva Editor",), others=("Paul Rossi",))


def upload(paper, file, *, name="draft", names=members, by=None):
    """Store every version of a file as the handler does, and return the previews."""
    data = file.encode() if isinstance(file, str) else file.save()
    group = paper.group
    read = read_upload(group.database, group.sig.id, data, name=name, names=names)
    use_case = import_suggestions.preview_suggestions if by else imports.preview_import
    return [
        paper.do(use_case, by, file_name=each.name, data=each.data, notes=each.notes)
        for each in (read.plain, read.tracked, *read.suggested)
        if each
    ]


def take(paper, file, **options):
    """Import a file, and check that no preview quotes the name."""
    previews = upload(paper, file, **options)
    assert "quistberg" not in str(previews).lower()
    assert paper.apply_import(previews[-1]).is_applied
    return previews[-1].plan


def publish(paper):
    snapshot, today, _ = paper.do(publishing.prepare_publication, paper.chair)
    edition = build_draft(snapshot, as_of=today).edition
    request = publishing.PublishRequest(edition=edition, practices=[1, 2, 3])
    return paper.do(publishing.publish, paper.chair, publication=request).markdown


def in_word(markdown):
    return WordEditor(render_docx(markdown).content)


def without_markers(markdown):
    lines = markdown.split("---\n", 2)[2].split("\n")
    return "\n".join(line for line in lines if "<!--" not in line)


@pytest.mark.parametrize(
    "form", [pytest.param(str, marks=slow), in_word, without_markers]
)
def test_untouched_draft_changes_nothing(named, form):
    file = form(named.draft())
    erase(named)

    plan = take(named, file, name="draft_Anna_Quistberg")

    assert plan.changes_nothing
    assert not plan.generated
    assert [loss.kind for loss in plan.losses] == [LossKind.ERASED]
    assert tables_with(named) == []


@slow
def test_edits_beside_the_name_are_imported_without_it(named):
    word = named.word()
    word.replace("runs the bus", f"Today {NAME} drives the bus.")
    word.delete(THANKS)
    word.add_before("The next edition follows", THANKS)
    word.track("or ask", " Please do.", author="Eva Editor")
    word.comment("drives the bus", f"Is {NAME} still there?", author="Paul Rossi")
    erase(named)

    plan = take(named, word)

    assert named.practice(3).content.description.startswith("Today […] drives the bus.")
    assert named.body("outlook").startswith("We thank […] for the visits.")
    assert "or ask […]. Please do." in named.body("introduction")
    assert [(c.by, c.said) for c in plan.comments] == [
        ("Paul Rossi", "Is […] still there?")
    ]
    assert tables_with(named) == []


def test_conflicts_and_edits_that_are_not_imported_omit_the_name(named):
    draft = named.draft().replace("the visits", "the tours")
    draft = draft.replace("Lakeside Hospital", f"Lakeside Hospital of {NAME}")
    named.write("introduction", INTRODUCTION.replace("the visits", "the trips"))
    erase(named)

    assert take(named, draft).conflicts
    assert tables_with(named) == []


@pytest.mark.parametrize("form", [str, pytest.param(in_word, marks=slow)])
def test_published_edition_alone_keeps_the_name(named, form):
    published = publish(named)
    moved = published.replace(f"{THANKS}\n\n", "")
    moved = moved.replace("The next edition follows.", THANKS)
    erase(named)
    later = named.group.clock() + timedelta(days=100)
    imports.purge_expired_imports(named.group.database, lambda: later)

    assert take(named, form(published)).changes_nothing
    take(named, form(moved))

    assert named.body("outlook") == "We thank […] for the visits.\n"
    assert tables_with(named) == ["edition"]
    assert NAME not in named.draft()


def test_comparison_with_a_published_edition_lacks_the_name(named):
    publish(named)
    erase(named)
    take(named, named.draft().replace("for the visits", "for the tours"))
    named.draft()

    changes, _ = named.do(editions.compare, text="1.0 1.2")

    assert "for the visits" in str(changes)
    assert NAME not in str(changes)


def test_gap_in_a_later_draft_can_be_filled(named):
    erase(named)

    plan = take(named, named.draft().replace("thank […]", "thank Lena Holm"))

    assert "We thank Lena Holm" in named.body("introduction")
    assert not plan.losses


def test_section_pasted_from_an_earlier_draft_stays_erased(named):
    def introduction(draft):
        return draft.split("sig:begin introduction")[1].split("sig:end")[0]

    old = named.draft()
    erase(named)
    new = named.draft()

    take(named, new.replace(introduction(new), introduction(old)))

    assert tables_with(named) == []


@pytest.mark.parametrize("make", [lambda paper: paper.draft(), publish])
def test_pending_preview_is_applied_without_the_name(named, make):
    (preview,) = upload(named, make(named).replace("the visits", "the tours"))
    erase(named)

    refreshed = named.apply_import(preview)

    assert NAME not in str(refreshed)
    assert named.apply_import(refreshed).is_applied
    assert "We thank […] for the tours." in named.body("introduction")
    assert {*tables_with(named)} <= {"edition"}


@slow
def test_pending_paper_from_elsewhere_loses_the_name(paper):
    text = f"## Introduction\n\nHello.\n\n{NAME} wrote this.\n\n## Outlook\n\nMore."
    (preview,) = upload(paper, text)
    erase(paper)

    paper.apply_import(paper.apply_import(preview))

    assert "[…] wrote this." in paper.body("introduction")
    assert tables_with(paper) == []


def test_undo_does_not_restore_the_name(named):
    (preview,) = upload(named, named.draft().replace(NAME, "the driver"))
    named.apply_import(preview)
    erase(named)

    named.do(import_undo.undo_import, import_id=preview.import_id)

    assert "We thank […] for" in named.body("introduction")
    assert tables_with(named) == []


def reviewed(paper, author=NAME):
    word = paper.word()
    word.comment("Our mandate", "Too timid.", author=author)
    word.track("The next edition follows", " Be bolder.", author=author)
    return word


@pytest.mark.parametrize("names", [members, pytest.param(everyone, marks=slow)])
def test_their_comments_and_changes_in_a_returned_file_are_left_out(named, names):
    word = reviewed(named)
    erase(named)

    assert take(named, word, names=names).changes_nothing

    assert tables_with(named, "timid") + tables_with(named, "bolder") == []
    assert tables_with(named) == []


@pytest.mark.parametrize("names", [members, everyone])
def test_only_the_erased_author_is_left_out_if_the_paper_never_named_them(paper, names):
    word = reviewed(paper, author="Quistberg, Anna")
    word.comment("Our method", f"Ask {NAME}.", author="Lena Holm")
    word.track("Our method", " In short.", author="Lena Holm")
    erase(paper)

    plan = upload(paper, word, name=f"draft {NAME}", names=names)[0].plan

    assert [(c.by, c.said) for c in plan.comments] == [("Lena Holm", "Ask […].")]
    assert tables_with(paper, "in short.") == ["paper_import"]
    assert tables_with(paper, "timid") + tables_with(paper, "bolder") == []
    assert tables_with(paper) == []


def test_list_of_tracked_changes_omits_only_theirs(paper):
    word = reviewed(paper)
    word.track("The next edition follows", " Soon.", author="Tom Vik")
    word.track("Our method", " In short.", author="Lena Holm")
    erase(paper)

    group = paper.group
    upload = read_upload(group.database, group.sig.id, word.save(), names=everyone)
    notes = upload.plain.notes

    assert [note.by for note in notes if "In short." in note.after] == ["Lena Holm"]
    assert "bolder" not in str(notes)


def test_their_changes_are_not_grouped_with_those_of_many_others(paper):
    word = paper.word()
    for surname in ("Holm", "Vik", "Maier", "Costa", "Novak"):
        word.track("Our mandate", f" Says {surname}.", author=f"Lena {surname}")
    word.track("The next edition follows", " Be bolder.", author=NAME)
    erase(paper)

    plan = upload(paper, word)[0].plan

    assert [loss.kind for loss in plan.losses] == [LossKind.ERASED]
    assert tables_with(paper, "says novak") == ["paper_import"]
    assert tables_with(paper, "bolder") == []


def test_fingerprint_is_not_used_for_a_later_draft(paper):
    erase(paper)

    plan = upload(paper, reviewed(paper))[0].plan

    assert [comment.by for comment in plan.comments] == [NAME]


@pytest.mark.parametrize(
    ("form", "new"),
    [pytest.param(in_word, "Minho University", marks=slow), (str, "NHS")],
)
def test_words_typed_in_place_of_the_name_are_kept(named, form, new):
    draft = named.draft().replace(f"thank {NAME}", f"thank {new}")
    file = form(draft.replace("edition follows.", f"edition follows, says {new}."))
    erase(named)

    take(named, file)

    assert f"We thank {new} for" in named.body("introduction")
    assert f"says {new}." in named.body("outlook")
    assert tables_with(named) == []


def test_name_erased_before_fingerprints_were_kept_stays_erased(named):
    draft = named.draft()
    erase(named)
    with named.group.database.begin() as session:
        session.get_one(SigRow, named.group.sig.id).erased_names = None
        fingerprints.add(session, named.group.sig.id, ["Lena Holm"])

    assert take(named, draft).changes_nothing


def test_chair_is_not_asked_to_check_unsent_drafts(paper):
    values = {"title": {"value": "Ask Quistberg"}}
    paper.do(form_drafts.save_draft, form="meeting", view="V1", values=values)

    assert erase(paper) == 0


def test_pending_suggestions_are_exported_and_erased(paper):
    draft = paper.draft().replace("Our method.", "Be bolder.")
    (preview,) = upload(paper, draft, by=paper.author)
    assert "Be bolder." in copy(paper)

    erase(paper)
    upload(paper, paper.draft())  # the old button must not apply the next file

    assert tables_with(paper, "bolder") == []
    with pytest.raises(InvalidTransitionError, match="were deleted"):
        paper.apply_import(preview)


def test_comments_in_their_own_file_stay_theirs_once_applied(paper):
    word = reviewed(paper, author="Office user")
    paper.apply_import(upload(paper, word, names=everyone, by=paper.author)[-1])
    assert "Too timid." in str(paper.do(privacy.copy, paper.author)["comments"])

    erase(paper)

    assert tables_with(paper, "timid") == []
    assert "Be bolder." in paper.body("outlook")


def test_their_part_of_an_editors_file_is_exported_and_erased(paper):
    word = reviewed(paper, author="Quistberg, Anna")
    word.comment("Our method", f"Keep it.\n{NAME} replied: Timid.", author="Paul Rossi")
    own, theirs = upload(paper, word, names=lambda: KnownNames(others=(NAME,)))
    paper.apply_import(own)
    exported = copy(paper, names=[NAME])
    assert all(words in exported for words in ("Too timid.", "Timid.", "Be bolder."))
    assert "Keep it." not in exported
    assert "timid" not in copy(paper, names=[NAME], member_names={"UCHAIR": NAME})

    erase(paper)

    assert tables_with(paper, "timid") + tables_with(paper, "bolder") == []
    assert "section_comment" in tables_with(paper, "keep it.")
    with pytest.raises(InvalidTransitionError, match="were deleted"):
        paper.apply_import(theirs)


@pytest.mark.parametrize("form", [str, in_word])
@slow
def test_name_is_removed_from_the_key_of_a_chapter(paper, form):
    chapter = f"## Interview with {NAME}\n\nShe told us a lot.\n\n## Outlook"
    paper.import_draft(paper.draft().replace("## Outlook", chapter), paper.chair)
    file = form(paper.draft())

    erase(paper)

    assert "She told us a lot." in paper.draft()
    assert tables_with(paper) == []
    assert take(paper, file).changes_nothing
    assert tables_with(paper) == []


def test_comment_that_named_them_is_not_saved_twice(paper):
    word = paper.word()
    word.comment("Nurses was", f"Ask {NAME} about it.", author="Paul Rossi")

    def save_comments(name):
        (preview,) = upload(paper, word, name=name)
        paper.do(imports.save_as_comments, import_id=preview.import_id)

    save_comments("draft")
    erase(paper)
    save_comments("draft again")

    assert len(dump(paper.group.database)["section_comment"]) == 1


def test_their_comment_is_removed_from_the_preview_of_an_editors_file(paper):
    word = reviewed(paper)
    word.comment("Our method", "Keep it.", author="Paul Rossi")
    plan = upload(paper, word, names=everyone)[-1].plan
    content = Post.of("draft", import_changes.pages(plan, lambda _: None)).content()
    assert "Too timid." in str(content)
    person = PersonIdentifiers(account="UAUTHOR", names=[NAME])

    rest = str(erased_quotes.remove(*content.values(), person, lambda _: False))

    assert "Too timid." not in rest
    assert "Keep it." in rest


@pytest.fixture
def doubtful(paper):
    """The paper, with only the author's surname in P-3."""
    description = "Quistberg runs the bus.\n\nIt stops twice."
    paper.add(replace(NIGHT_LINE, title="The bus", description=description))
    return paper


def settle(paper, **decisions):
    """Decide on doubtful places, and return the remaining ones' numbers by label."""
    with paper.group.database.read() as session:
        (form,) = column(session, UnsentFormRow.form)
    token = form.removeprefix("erasure:")
    review = paper.do(privacy_reviews.settle, paper.chair, token=token, **decisions)
    return {place.label: number for number, place in review.places.items()}


def test_remove_covers_versions_made_since_the_chair_was_asked(doubtful):
    old = doubtful.draft()
    erase(doubtful)
    doubtful.import_draft(old.replace("twice", "often"), doubtful.chair)
    doubtful.draft()

    places = settle(doubtful)
    while places:
        places = settle(doubtful, remove=[min(places.values())])

    assert tables_with(doubtful) == []
    take(doubtful, old.replace("runs the bus", "runs the night bus"))
    assert "[…] runs the night bus" in doubtful.practice(3).content.description


def test_chair_is_asked_about_a_record_that_the_name_was_copied_to(doubtful):
    erase(doubtful)
    doubtful.write("outlook", "Quistberg runs the bus.")

    assert settle(doubtful, remove=[0]) == {"Section “Outlook”": 1}
    assert settle(doubtful, remove=[0]) == {"Section “Outlook”": 1}


def test_name_that_an_imported_file_added_stays_erased_when_it_is_resent(paper):
    word = paper.word()
    word.append("Our method.", f" {THANKS}")
    paper.apply_import(upload(paper, word)[-1])
    erase(paper)

    previews = upload(paper, word)

    assert "quistberg" not in str(previews).lower()
    assert tables_with(paper) == []
