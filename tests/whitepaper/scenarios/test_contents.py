"""Ordering practices and leaving them out, from `/whitepaper outline`."""

import re
from dataclasses import replace

import pytest

from bot.services.group import members
from bot.services.group.members import Origin
from bot.services.whitepaper import editions as whitepaper
from templates.whitepaper import contents

from support.clocks import Clock, tick
from support.groups import TEAM
from support.paper.corrected_paper import PANEL, add_practice, add_records
from support.slack.forms import messages_with

CHANNEL = "CSIG"
LIST = "in reading order"
pytestmark = pytest.mark.slow


class Scene:
    """A group with two recommendations, and three practices by UMEMBER."""

    def __init__(self, slack, convenor):
        self.slack = slack
        self.db = convenor.deps.db
        self.clock = convenor.deps.clock
        self.chair = slack.person("UCHAIR")
        self.author = slack.person("UMEMBER")
        self.callers = [
            members.find(self.db, Origin(team_id=TEAM, user_id=u, channel_id=CHANNEL))
            for u in ("UMEMBER", "UCHAIR")
        ]
        self.sig_id = self.callers[0].sig.id
        add_records(self.db, self.clock, *self.callers)
        self.add("Third")

    def add(self, title):
        add_practice(self.db, self.clock, *self.callers, replace(PANEL, title=title))

    def message(self, person, words):
        """Wait for a message in the channel that shows these words."""

        def found():
            return [m for m in person.messages(CHANNEL) if words in str(m.blocks)]

        self.slack.wait_until(found)
        return found()[-1]

    def open_list(self, person):
        person.command("/whitepaper", "outline", channel=CHANNEL)
        person.press(self.message(person, "White paper outline"), contents.OPEN)
        return self.message(person, LIST)

    def press(self, message, label, record):
        self.chair.press(message, label, value=f"{self.sig_id}:0:{record}")

    def shows(self, refs):
        """Wait until the chair's latest list has these records, and return it."""

        def latest():
            return messages_with(self.chair, CHANNEL, LIST)[-1]

        def listed():
            return re.findall(r"^([PR]-\d+) (?!has been)", latest().text, re.MULTILINE)

        self.slack.wait_until(lambda: listed() == refs.split())
        return latest()

    def printed(self):
        paper = whitepaper.current_document(self.db, self.clock, self.callers[1])
        return " ".join(item.ref for item in (*paper.recommendations, *paper.register))


@pytest.fixture
def clock():
    return Clock()


@pytest.fixture
def scene(slack, convenor):
    yield Scene(slack, convenor)
    assert slack.complaints == []


def test_editor_reorders_records(scene):
    scene.press(scene.open_list(scene.chair), "Move up", "R-2:R-1")
    scene.press(scene.shows("R-2 R-1 P-1 P-2 P-3"), "Move down", "P-1:P-2")
    scene.press(scene.shows("R-2 R-1 P-2 P-1 P-3"), "Move to…", "P-3")
    scene.slack.wait_until(lambda: scene.chair.view)
    scene.chair.fill({"New position": "First"})
    scene.chair.submit()

    scene.shows("R-2 R-1 P-3 P-2 P-1")
    assert scene.printed() == "R-2 R-1 P-3 P-2 P-1"


def test_button_in_an_outdated_list_moves_nothing(scene):
    outdated = scene.open_list(scene.chair)
    scene.chair.press(scene.message(scene.chair, "White paper outline"), contents.OPEN)
    scene.slack.wait_until(lambda: messages_with(scene.chair, CHANNEL, LIST)[1:])
    scene.press(scene.message(scene.chair, LIST), "Move up", "P-3:P-2")
    scene.shows("R-1 R-2 P-1 P-3 P-2")

    scene.press(outdated, "Move up", "P-3:P-2")

    scene.message(scene.chair, "already changed")
    assert scene.printed() == "R-1 R-2 P-1 P-3 P-2"


def test_editor_leaves_a_practice_out_and_puts_it_back(scene, convenor):
    def told(words):
        return [m for m in scene.author.direct_messages() if words in m.text]

    scene.press(scene.open_list(scene.chair), "Leave out", "P-1")
    listing = scene.shows("R-1 R-2 P-2 P-3 P-1")
    tick(convenor)
    scene.author.command("/practice", "show P-1", channel=CHANNEL)

    scene.message(scene.author, "left out of the white paper")
    assert scene.printed() == "R-1 R-2 P-2 P-3"
    assert len(told("has been left out")) == 1

    scene.chair.press(listing, "Undo")
    scene.shows("R-1 R-2 P-1 P-2 P-3")
    tick(convenor)
    assert len(told("has been put back")) == 1


def test_member_sees_the_list_without_buttons(scene):
    listing = scene.open_list(scene.author)

    assert "P-2 Client panel" in listing.text
    assert "button" not in str(listing.blocks)


def test_long_list_has_a_menu_of_pages(scene):
    for number in range(4, 42):
        scene.add(f"Panel {number}")
    listing = scene.open_list(scene.chair)

    scene.chair.choose(listing, contents.GO_TO, "Page 3: Practices: no theme")
    scene.chair.press(scene.shows("P-39 P-40 P-41"), "Previous")

    scene.shows(" ".join(f"P-{number}" for number in range(19, 39)))
