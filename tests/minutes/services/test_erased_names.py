"""Nothing that was written before an erasure brings the name back into minutes."""

import pytest

from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.name_fingerprints import NameFingerprints
from bot.services.minutes.notes import threads
from bot.services.overview import privacy, privacy_reviews

from support.databases import stored
from support.groups import add_caller
from support.meetings.monthly_minutes import after, after_first_minutes, shown

pytestmark = pytest.mark.extended

NAME = "Jonas Weber"


@pytest.fixture
def group(database):
    return after_first_minutes(database, "Action: Anna Tamm to book a room")


def erase(group, name=NAME):
    # With a fixed salt, no other words fit by chance.
    empty = {"salt": "fixed", "values": [], "missing_until": 0}
    stored.update(group.database, "sig", {"erased_names": empty})
    leaver = add_caller(group.database, group.group.sig, Role.MEMBER, "ULEAVER")
    group.do(privacy.erase, person_id=leaver.person.id, names=[name])


def kept(group):
    columns = ("minutes.body", "minutes.reason", "unsent_form.typed")
    return str([stored.column(group.database, each) for each in columns])


@pytest.mark.parametrize("form", [NAME, "J. Weber", "jonas.weber@example.org"])
def test_name_that_the_template_came_with(group, form):
    title = f"Ask {form} for the figures"
    stored.update(group.database, "action_item", {"title": title})
    template = group.template(2)
    assert "eber" in template
    erase(group)

    group.save(2, after(template, "Decision", "Buy a van"))

    assert "eber" not in kept(group) + group.printed(2) + str(group.actions())


def test_name_that_was_typed_into_the_template(group):
    template = after(group.template(2), "Notes", f"{NAME} presented Horizon Europe.")
    erase(group)

    preview = group.save(2, after(template, "Decision", "J. Weber represents us"))

    assert "Weber" not in kept(group) + str(group.decisions())
    assert "presented Horizon Europe" in group.printed(2)
    assert "whose data has been deleted" in preview


@pytest.mark.parametrize("name", ["jonas_weber.txt", "notes-jonas-weber.md"])
def test_own_notes_and_their_file_name(group, name):
    group.save(1, "We met Jonas Webersson.")
    group.after(2)
    erase(group)

    view = group.preview(2, f"Decision: Thank {NAME}", file_name=name)
    group.confirm(view)

    assert "eber" not in kept(group).replace("Webersson", "")


@pytest.mark.parametrize(
    ("name", "line"),
    [
        ("Luca Ferri", "Luca Bianchi to send the slides to San Luca hospital"),
        ("Luca Ferri", "We wait for Ferri"),
        ("Jan Novak", "Action: Piet to send the slides by 29 Jan"),
    ],
)
def test_first_name_or_surname_alone_is_left_to_the_chair(group, name, line):
    erase(group, name)

    view = group.preview(1, f"{name} has left.\n\n{line}")

    assert view.draft.text == f"[…] has left.\n\n{line}"
    assert "please check" in shown(view)


@pytest.mark.parametrize(("meeting", "is_old"), [(1, True), (4, False)])
def test_only_notes_that_may_predate_the_erasure_get_the_warning(
    group, meeting, is_old
):
    erase(group)

    preview = shown(group.preview(meeting, "Decision: Thank Jonas"))

    assert ("first name or surname" in preview) is is_old


def test_only_a_template_from_before_the_erasure_gets_the_warning(group):
    old = group.template(2)
    erase(group)
    new = after(group.template(2), "Notes", f"{NAME} has left.")

    assert "first name or surname" in shown(group.preview(2, old))
    assert NAME not in group.preview(2, new).draft.text
    assert "surname" not in shown(group.preview(2, new.replace(NAME, "Jo")))


def test_first_name_that_the_chair_removed_elsewhere_is_not_cut(group):
    group.save(2, "We will ask […] for the figures.")
    erase(group)
    stored.update(group.database, "audit_event", {"verb": "redacted a name"}, id=1)
    text = "We will ask Jonas for the figures.\n\nThe venue is St Jonas."

    assert group.preview(2, text).draft.text == text


@pytest.mark.parametrize(
    "text",
    [
        "Present: Anna, Piet, Jonas Okafor\nJonas Weber has left the group.",
        "Present: Anna, Piet, Karin Weber\nJonas Okafor will bring the laptop.",
        "Present: Anna, Piet, Karin Weber, Jonas Okafor",
        "Present: Anna, Piet, Karin Weber, Jonas",
    ],
)
def test_two_other_names_do_not_make_the_erased_one(group, text):
    group.save(1, f"Present: Anna, Piet, {NAME}\n\nWe have met.")
    erase(group)

    assert group.preview(1, text).draft.text == text.replace(NAME, "[…]")


def test_removing_a_first_name_spares_other_names_across_a_line_break(group):
    group.save(2, "We thank Jonas\nJensen, who works at St\nJonas. So does Jonas.")
    erase(group)
    message = stored.messages(group.database, "erasure_review")[0]
    review = privacy_reviews.load_review(group.database, message)
    alone = [number for number, place in review.places.items() if not place.phrase]

    group.do(privacy_reviews.settle, token=review.token, remove=alone)

    assert group.printed(2).count("Jonas") == 2


def test_thread_is_read_again(group):
    def read(*texts):
        replies = [
            threads.ThreadReply(source=str(at), user_id="UCHAIR", text=text)
            for at, text in enumerate(texts)
        ]
        return group.do(threads.save_replies, number=1, replies=replies)

    read("J. Weber has the keys")
    erase(group)

    assert read("J. Weber has the keys") == 0
    assert read(f"{NAME} has the van", f"Thanks to {NAME}") == 2
    notes = [note.text for note in group.record(1).notes]
    assert notes == ["[…] has the van", "Thanks to […]"]
    assert read("", f"Thanks to {NAME}. Decision: We buy a second van in May") == 1


@pytest.mark.parametrize("successor", ["Maria Rossi", "P. Sousa"])
def test_someone_else_in_the_same_place_stays(group, successor):
    group.save(2, f"Decision: We ask {NAME} for the figures")
    erase(group)

    view = group.preview(2, f"Decision: We ask {successor} for the figures")

    assert successor in view.draft.text


def test_member_with_the_same_name_stays(group):
    erase(group, "Piet Sousa")

    assert "Sousa, Piet" in group.preview(1, "Present: Sousa, Piet").draft.text


def test_words_that_survived_the_erasure_fit_only_by_chance(group):
    group.save(2, "We met at Jason Weber.")
    erase(group)

    assert "Jason Weber" in shown(group.preview(2, "Decision: Pay Jason Weber"))


def test_later_notes_are_not_searched(group):
    erase(group)

    assert "Jason Weber" in shown(group.preview(4, "Decision: Pay Jason Weber"))


def test_name_that_fitted_by_chance_can_be_typed_in_again(group):
    erase(group)
    group.save(1, "We met Jason Weber today.")

    group.confirm(group.correct(1, " today", " Jason Weber today"))

    assert "Jason Weber" in group.printed(1)


@pytest.mark.parametrize(
    ("text", "found"),
    [
        ("Present: WEBER, Jonas; Anna Tamm", ["WEBER, Jonas"]),
        ("See Jonas Weber's slides", ["Jonas Weber"]),
        ("| Jonas P. van Weber | X |", ["Jonas P. van Weber"]),
        ("Write to jonas.weber@example.org", ["Jonas Weber"]),
        ("Jonas and Weber; Jonas Tamm, Piet Weber; Jonas\nWeber", []),
    ],
)
def test_words_that_are_taken_for_a_name(text, found):
    assert NameFingerprints().with_names([NAME]).names_in(text) == found
