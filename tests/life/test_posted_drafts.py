"""Posted drafts that contain a practice which is then restricted or withdrawn."""

import pytest

from bot.services.group import members
from bot.services.whitepaper import posted_drafts

from life.group import CHANNEL
from life.rules import everyday, membership, paper, practices
from support.groups import TEAM

pytestmark = pytest.mark.extended


@pytest.fixture
def group(new_group):
    """A group with two drafts, of which the second contains P-2."""
    with new_group() as group:
        membership.found_group(group)
        for author in group.people[1:3]:
            practices.share(author)
            number = max(group.bot.values("SELECT number FROM practice"))
            group.chair.type(f"/practice accept P-{number} good")
            paper.draft(group)
        yield group


def notices(person):
    return [m for m in person.client.direct_messages() if "It's still in" in m.text]


def pdfs(group):
    names = (
        file.name for file in group.workspace.files.values() if "CSIG" in file.channels
    )
    return [name[-7:-4] for name in names if name.endswith(".pdf")]


def withdraw(group):
    group.author_of(2).type("/practice withdraw P-2").submit().press(
        "practice_withdraw"
    )
    everyday.pass_days(group, days=1)


def set_consents(group, consents):
    group.author_of(2).type("/sig privacy").press("privacy_choose").submit(
        consents=consents
    )
    everyday.pass_days(group, days=1)


def test_author_and_chair_are_told_once_and_the_chair_deletes_the_files(group):
    author = group.author_of(2)
    withdraw(group)
    everyday.pass_days(group, days=1)

    for person in (author, group.chair):
        (notice,) = notices(person)
        assert "still in draft 0.2 of" in notice.text
    assert not author.buttons_in(notices(author))

    group.chair.respond("whitepaper_delete_drafts")

    assert pdfs(group) == ["0.1"]
    assert not notices(author)
    posts = [message.text for message in group.someone("external").messages()]
    assert [text for text in posts if "0.2" in text] == [
        "Draft 0.2 has been withdrawn."
    ]


def test_published_edition_stays(group):
    paper.publish(group)
    withdraw(group)

    group.chair.respond("whitepaper_delete_drafts")

    assert pdfs(group) == ["0.1", "1.0"]


def test_nothing_is_deleted_once_the_practice_is_public_again(group):
    set_consents(group, ["reminders"])
    assert notices(group.chair)
    set_consents(group, ["reminders", "print"])
    origin = members.Origin(
        team_id=TEAM, user_id=group.chair.account, channel_id=CHANNEL
    )
    chair = members.find(group.bot.db, origin)

    posted_drafts.delete_files(group.bot.db, group.clock, chair, number=2)
    everyday.pass_days(group, days=1)

    assert not notices(group.chair)
    assert pdfs(group) == ["0.1", "0.2"]


def test_chair_is_told_if_slack_refuses(group):
    withdraw(group)
    group.bot.slack.faults.refuse("cant_delete_file", times=99, method="files.delete")

    group.chair.respond("whitepaper_delete_drafts")
    everyday.pass_days(group, days=1)

    texts = [message.text for message in group.chair.client.direct_messages()]
    assert sum("let me delete the files of draft 0.2" in text for text in texts) == 1
