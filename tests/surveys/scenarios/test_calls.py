"""`/sig ask`: from the chair's question to the results and their chart."""

import pytest

from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Membership
from storage.group import clusters, members, sigs
from storage.tables import SigRow

from support.clocks import Clock
from support.factories import NOW
from support.groups import TEAM
from support.scenarios_forms import seen

CHANNEL = "CSIG"
QUESTION = "What would help you most next year? <!channel>"
ASKS = "Survey for all clusters"


@pytest.fixture
def clock():
    return Clock(NOW)


@pytest.fixture
def convenor(start):
    """A bot with a group of three clusters; nobody speaks for the third."""
    bot = start()
    with bot.deps.db.begin() as session:
        sig = sigs.by_channel(session, TEAM, CHANNEL)
        row = session.get(SigRow, sig.id)
        row.quiet_until = row.quiet_from
        for user, key in (("UMEMBER", "ee"), ("UOTHER", "pt"), (None, "fr")):
            cluster = Cluster(key=key, name=f"Cluster {key}", country=key.upper())
            added = clusters.add_cluster(session, sig.id, cluster)
            if user is not None:
                person = members.find_person(session, TEAM, user)
                place = Membership(
                    sig_id=sig.id,
                    person_id=person.id,
                    role=Role.MEMBER,
                    cluster_id=added.id,
                )
                members.set_membership(session, place)
    return bot


@pytest.fixture
def people(slack, convenor):
    """The chair, and the voices of two clusters."""
    return [slack.person(user) for user in ("UCHAIR", "UMEMBER", "UOTHER")]


def open_form(slack, chair, text=""):
    assert chair.command("/sig", f"ask {text}", channel=CHANNEL).ok
    slack.wait_until(lambda: chair.view is not None)


def ask(slack, chair, one, text=QUESTION, until="2026-12-04"):
    """Type the question, look at what will be sent, send it."""
    open_form(slack, chair)
    chair.fill({"text": text, "until": until})
    assert chair.submit().errors == {}
    preview = str(chair.view["blocks"])
    assert chair.submit().errors == {}
    assert chair.view is None
    slack.wait_until(lambda: private(one))
    return preview


def private(person, words="A question for your cluster"):
    return [m for m in person.direct_messages() if words in m.text]


def posted(person, words=ASKS):
    return [m for m in seen(person, CHANNEL, words) if not m.ephemeral]


def files_of(person):
    return [file for m in person.messages(CHANNEL) for file in m.files]


def shows(slack, person, words):
    """Wait until the one message in the channel says it."""
    slack.wait_until(lambda: words in "".join(str(m.blocks) for m in posted(person)))


def answer(slack, person, text, **more):
    person.press(private(person)[-1], "Answer")
    slack.wait_until(lambda: person.view is not None)
    person.fill({"text": text} | more)
    assert person.submit().errors == {}


def test_from_the_question_to_what_came_in(slack, convenor, clock, people):
    chair, one, other = people
    preview = ask(slack, chair, one)
    assert "Cluster ee: <@UMEMBER>" in preview
    assert "Cluster pt: <@UOTHER>" in preview
    assert "no one to contact at:* Cluster fr" in preview
    assert "<!channel>" not in str(private(one)[0].blocks)

    answer(slack, one, "Money for pilots", name=["named"])
    shows(slack, one, "1 of 3 clusters answered")
    answer(slack, other, "money for pilots.")
    shows(slack, one, "2 of 3 clusters answered")

    clock.later(days=40)
    convenor.tick()
    slack.wait_until(lambda: files_of(one))
    (result,) = posted(one, "Survey results")
    said = str(result.blocks)
    assert "*100 %* Money for pilots (Cluster ee: <@UMEMBER>, Cluster pt)" in said
    assert "UOTHER" not in said
    shows(slack, one, "The survey is closed")
    assert len(posted(one)) == 1
    picture, table = files_of(one)
    assert picture.data.startswith(b"\x89PNG")
    assert "Money for pilots,2,100,Cluster ee; Cluster pt" in table.data.decode()


def test_one_press_says_that_there_is_nothing_this_time(slack, people):
    chair, one, _ = people
    ask(slack, chair, one)
    question = private(one)[0]

    one.press(question, "Nothing this time")

    shows(slack, one, "1 of 3 clusters answered")
    slack.wait_until(lambda: private(one, "nothing this time"))


def test_the_chair_ends_it_gives_more_time_and_takes_it_back(slack, people):
    chair, one, _ = people
    ask(slack, chair, one)
    answer(slack, one, "A partner")
    question = private(one)[0]

    press(slack, chair, "Close survey")
    slack.wait_until(lambda: posted(one, "Survey results"))
    one.press(question, "Answer")
    slack.wait_until(lambda: private(one, "This survey has closed"))

    press(slack, chair, "Extend deadline", form=True)
    chair.fill({"until": "2026-12-18"})
    assert chair.submit().errors == {}
    shows(slack, one, "until Friday, 18 December 2026")

    press(slack, chair, "Withdraw survey")
    shows(slack, one, "This survey has been withdrawn")


def press(slack, chair, button, *, form=False):
    """Open the list of questions, the first of them, and press a button there."""
    assert chair.command("/sig", "ask list", channel=CHANNEL).ok
    slack.wait_until(lambda: told(chair, "*1 survey*"))
    before = len(told(chair, "cluster", button))
    chair.press(told(chair, "*1 survey*")[-1], "View")
    slack.wait_until(lambda: len(told(chair, "cluster", button)) > before)
    chair.press(told(chair, "cluster", button)[-1], button)
    if form:
        slack.wait_until(lambda: chair.view is not None)


def told(person, words, button=""):
    found = [m for m in seen(person, CHANNEL, words) if m.ephemeral]
    return [m for m in found if button in str(m.blocks)]


def test_errors_stand_beside_the_fields_and_nothing_typed_is_lost(slack, people):
    chair, one, _ = people
    open_form(slack, chair, "What next?")
    chair.fill({"until": "2026-11-21"})
    refused = chair.submit()
    assert "allow at least one day" in refused.errors["until"]
    assert chair.view["callback_id"] == "call_new"

    chair.fill({"until": "2026-12-04"})
    assert chair.submit().errors == {}
    chair.close_view()
    assert chair.view["callback_id"] == "call_new"
    assert "What next?" in str(chair.view["state"])
    assert private(one) == []


def test_practices_are_shared_from_the_private_message(slack, people):
    chair, one, other = people
    open_form(slack, chair, "practices about remote monitoring")
    chair.fill({"until": "2026-12-04"})
    assert chair.submit().errors == {}
    assert "Practices about remote monitoring" in str(chair.view["blocks"])
    assert chair.submit().errors == {}
    slack.wait_until(lambda: private(one) and private(other))

    one.press(private(one)[0], "Share a practice")
    slack.wait_until(lambda: one.view is not None)
    one.fill({"what": "Nurses call the patients at home", "where": "Tartu"})
    assert one.submit().errors == {}
    shows(slack, one, "1 of 3 clusters answered")
    other.press(private(other)[0], "Nothing this time")
    shows(slack, one, "2 of 3 clusters answered")

    press(slack, chair, "Close survey")
    slack.wait_until(lambda: posted(one, "Survey results"))
    said = str(posted(one, "Survey results")[0].blocks)
    assert "*P-1* Nurses call the patients at home (Cluster ee)" in said
    assert "_Nothing this time:_ Cluster pt" in said
