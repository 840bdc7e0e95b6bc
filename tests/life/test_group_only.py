"""Short lives of a practice that is only for the group."""

from datetime import timedelta

import pytest

from life.checks import errors, titles
from life.events import MARKER
from life.rules import everyday, membership, practices

pytestmark = pytest.mark.extended

_SENTENCE = "There are not enough nurses."
_OWN_WORDING = "This is our own wording"


@pytest.fixture
def group(new_group):
    with new_group() as group:
        membership.found_group(group)
        group.checks = (errors.check, titles.check)
        yield group


@pytest.fixture
def author(group):
    return next(p for p in group.present if p.role == "member" and not p.is_reserved)


def share(author, audience, result="Visits fell."):
    title = author.group.write(author, "practice_idea", may_name=False)
    author.type("/practice").submit(title=title, result=result, publish=audience)
    accept(author.group)
    return MARKER.search(title)[0]


def accept(group):
    number = max(group.bot.values("SELECT number FROM practice"))
    group.chair.type(f"/practice accept P-{number} good")


def save(person, **values):
    """Submit the open form with no other changes."""
    for name, value in values.items():
        person.client.enter(person.client.view, name, value)
    person.do("saves", person.client.submit)
    assert not person.client.view_errors


def schedule(group):
    day = str(group.clock().date() + timedelta(9))
    group.chair.type("/meeting schedule").submit(day=day, time="15:00", repeats="once")


def present(group, **values):
    save(group.chair.type("/meeting agenda").press("Add P-1 to agenda"), **values)


def read_until_the_meeting(group):
    for line in ("/meeting agenda", "/meeting next"):
        group.someone("external").type(line)
    for _ in range(9):
        everyday.pass_days(group, 1)
    group.chair.type("/meeting start").submit().type("/meeting end").submit()
    group.someone("external").type("/meeting minutes M-1")


def restrict(author):
    save(author.type("/practice edit P-1"), publish="group", title="A new title")


def withdraw_consent(author):
    save(author.type("/sig privacy").press("privacy_choose"), consents=[])


def guest_can_read(group):
    return "Visits" in group.someone("external").type("/practice show P-1").last.reply


def test_suggestion_in_the_channel_has_only_the_number(group, author):
    title = share(author, "group")
    schedule(group)
    assert title in group.chair.type("/meeting agenda").last.reply

    read_until_the_meeting(group)

    assert any("*P-1* hasn't been presented" in o.text for o in group.history)


def test_agenda_item_has_only_the_number(group, author):
    share(author, "group")
    schedule(group)
    present(group)

    read_until_the_meeting(group)

    assert list(group.bot.values("SELECT title FROM agenda_item")) == ["P-1"]


@pytest.mark.parametrize("withhold", [restrict, withdraw_consent])
def test_title_leaves_the_agenda_when_the_practice_is_restricted(
    group, author, withhold
):
    title = share(author, "publish")
    schedule(group)
    present(group)
    assert title in group.chair.type("/meeting agenda").last.reply

    withhold(author)

    assert "1. *P-1* —" in group.chair.type("/meeting agenda").last.reply
    read_until_the_meeting(group)


def test_search_does_not_quote_the_title_from_a_past_agenda(group, author):
    title = group.write(author, "practice_idea", may_name=False)
    author.type("/practice").submit(
        title=f"Zebra {title}", result=..., publish="publish"
    )
    accept(group)
    schedule(group)
    present(group)
    read_until_the_meeting(group)
    guest = group.someone("external")
    assert "M-1" in guest.type("/sig search zebra").last.reply

    restrict(author)

    assert MARKER.search(title)[0] not in guest.type("/sig search zebra").last.reply
    guest.type("/meeting minutes M-1")


def test_typed_topic_stays(group, author):
    share(author, "group")
    schedule(group)

    present(group, title="P-1 and our nurses")

    assert "P-1 and our nurses" in group.chair.type("/meeting agenda").last.reply


def test_withdrawn_consent_hides_the_title_in_announcement_and_survey(group, author):
    group.chair.type("/sig ask").submit(kind="practices")
    practices.share(author)
    withdraw_consent(author)

    accept(group)
    for _ in range(6):
        everyday.pass_days(group, 3)

    assert any("*P-1* (members only)" in o.text for o in group.history)
    assert any("*P-1* Members only" in o.text for o in group.history)


def test_author_changes_the_audience_in_the_short_form(group, author):
    share(author, "group")
    save(author.type("/practice edit P-1"), result="Visits halved.")
    accept(group)
    assert not guest_can_read(group)

    save(author.type("/practice edit P-1"), publish="publish")
    assert not guest_can_read(group)
    accept(group)
    assert guest_can_read(group)
    assert group.bot.values("SELECT id FROM consent WHERE publish")

    restrict(author)
    assert not guest_can_read(group)


def test_restriction_alone_needs_no_new_approval(group, author):
    share(author, "publish")

    save(author.type("/practice edit P-1"), publish="group")

    assert group.bot.values("SELECT status FROM practice") == ["accepted"]
    guest = group.someone("external").type("/practice show P-1")
    assert "Only members of the group can read P-1" in guest.last.reply


def test_editor_cannot_choose_the_audience(group, author):
    share(author, "group")

    form = group.chair.type("/practice edit P-1").client.view

    assert "publish" not in form["state"]["values"]


def test_edit_does_not_restore_withdrawn_consent(group, author):
    share(author, "publish")
    withdraw_consent(author)

    save(author.type("/practice edit P-1"), result="Visits halved.")
    accept(group)

    assert not guest_can_read(group)


def test_chair_confirms_own_wording_and_publishes(group, author):
    share(author, "publish")
    save(group.chair.type("/whitepaper edit introduction"), body=_SENTENCE)
    share(author, "group", _SENTENCE)
    editor = group.someone("editor").type("/whitepaper check")
    assert _OWN_WORDING not in [button.label for button in editor.offered()]
    chair = group.chair.type("/whitepaper publish")
    assert "has a sentence from P-2" in chair.last.reply

    chair.press(_OWN_WORDING).press("Publish…")
    assert "P-2" not in chair.last.reply
    chair.press("edition_publish")

    assert group.bot.values("SELECT id FROM edition WHERE state = 'published'")
    log = "SELECT actor_id FROM audit_event WHERE verb LIKE 'confirmed_wording:%'"
    assert [row[0] for row in group.bot.rows(log)] == [chair.id]


def test_chair_confirms_wording_that_only_the_finished_paper_has(group, author):
    share(author, "publish")
    name = "Friends of the rural nursing network"
    group.chair.type("/sig clusters add").submit(name=name, nuts=None)
    share(author, "group", f"{name}.")
    chair = group.chair.type("/whitepaper publish").press("edition_publish")
    assert "has a sentence from P-2" in chair.last.reply

    chair.press(_OWN_WORDING).press("Publish…").press("edition_publish")

    assert group.bot.values("SELECT id FROM edition WHERE state = 'published'")


def test_proof_and_home_show_that_the_paper_is_published(group, author):
    share(author, "publish")

    chair = group.chair.type("/whitepaper publish").press("edition_publish")

    assert not any("edition_publish" in str(each.blocks) for each in chair.messages())
    chair.do("opens Home", chair.client.open_home)
    assert "For the next edition" in str(chair.client.home)
