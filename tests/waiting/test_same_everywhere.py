"""Home, the Slack digest and the email digest list the same items for a person."""

import itertools
import json
import re
from dataclasses import replace
from datetime import datetime, timedelta

import pytest
from hypothesis import HealthCheck, Phase, given, settings
from hypothesis import strategies as st

from bot.domain.actions import ActionStatus
from bot.domain.common.outbox import MessageKind, OutboxMessage
from bot.domain.common.permissions import Role
from bot.domain.decisions import DecisionProposal
from bot.domain.meetings import Rsvp
from bot.domain.meetings.decisions import DecisionKind, VoteChoice
from bot.domain.overview.home import HomeList
from bot.domain.polls import PollAnswer
from bot.domain.recommendations.rounds import RoundReply, Stance
from bot.domain.whitepaper import Paper, Section, SectionMode
from bot.services import decisions, surveys
from bot.services.email import notifications as emails
from bot.services.email import subscriptions
from bot.services.meetings import rsvps
from bot.services.overview import digests, home
from bot.services.polls import commands as polls
from bot.services.recommendations import commands as recommendations
from bot.services.recommendations import rounds
from bot.services.waiting import queries
from storage import polls as poll_rows
from storage.group.directory import directory
from storage.meetings import records as meetings
from storage.whitepaper import papers
from templates import waiting as waiting_views
from templates.email.messages import EmailLinks, request_email
from templates.overview import digests as digest_views
from templates.overview.home import page

from support.databases import stored
from support.factories import NOW
from support.meetings.factories_meetings import make_meeting
from support.meetings.reminder_group import add_action
from support.practices.review_group import ReviewGroup
from who_may.seed_meetings import POLL_VALUES

CAST = {
    "chair": (Role.CHAIR, "BE"),
    "author": (Role.MEMBER, "EE"),
    "reviewer": (Role.REVIEWER, "DK"),
    "alternate": (Role.ALTERNATE, "DK"),
    "observer": (Role.OBSERVER, None),
}
# Every record has a title of this form, by which the lists are compared.
TITLE = re.compile(r"Item[A-Z][a-z]+\d*")
# How Home marks what is the reader's own, but is not waiting for them.
NOT_WAITING = re.compile(
    r"snoozed|blocked|passed to the chair|You're attending|ItemPractice\n(?!Requested)"
    r"|Not written yet"
)
# Each example is a new group in the same database.
CHANNELS = itertools.count()
REPLIERS = st.sampled_from([None, "author", "reviewer", "alternate"])
ACTIONS = st.fixed_dictionaries(
    {
        "owner": st.sampled_from([*CAST, "cl-dk", "cl-ee"]),
        "co_owner": st.sampled_from([None, "observer", "cl-be"]),
        "due_in": st.none() | st.integers(-60, 60),
        "status": st.sampled_from(ActionStatus),
        "is_snoozed": st.booleans(),
    }
)


def day(days):
    return NOW.date() + timedelta(days=days)


class Group(ReviewGroup):
    """A group in which each request has been answered by one person, or by no one."""

    def do(self, use_case, name, **arguments):
        return use_case(self.database, self.clock, self.people[name], **arguments)

    def key_of(self, name):
        if name not in self.people:
            return name
        with self.database.read() as session:
            return directory(session, self.sig.id).people[self.people[name].person.id]

    def poll(self, replier):
        days = {"deadline_day": day(6), "day_1": day(20), "day_2": day(21)}
        values = POLL_VALUES | {name: str(value) for name, value in days.items()}
        values["title"] = "ItemPoll"
        poll = self.do(polls.open_poll, "chair", nonce=self.sig.name, values=values)
        if replier:
            actor = self.people[replier].actor
            voter = {"person_id": actor.person_id, "cluster_id": actor.cluster_id}
            with self.database.begin() as session:
                votes = {slot.id: PollAnswer.YES for slot in poll.slots}
                poll_rows.answer(session, poll, votes, **voter)

    def survey(self, replier):
        values = {"text": "ItemSurvey", "until": str(day(8)), "kind": "question"}
        survey = self.do(
            surveys.send_survey, "chair", nonce=self.sig.name, values=values
        ).survey
        if replier:
            self.do(
                surveys.answer, replier, survey_id=survey.id, values={"text": "Yes"}
            )

    def consult(self, replier):
        values = {"title": "ItemRound", "statement": "Do it.", "addressees": ["eu"]}
        record = self.do(
            recommendations.propose, "chair", nonce=self.sig.name, values=values
        ).record
        number = record.recommendation.number
        values = {"closes_on": str(day(7))}
        self.do(
            rounds.open_round,
            "chair",
            number=number,
            version=record.version,
            values=values,
        )
        if replier:
            reply = RoundReply(stance=Stance.SUPPORT)
            self.do(rounds.record_reply, replier, number=number, reply=reply)

    def written_vote(self, replier):
        proposal = DecisionProposal(
            text="ItemVote", kind=DecisionKind.WRITTEN, ends_on=day(5)
        )
        self.do(decisions.record, "chair", nonce=self.sig.name, proposal=proposal)
        if replier:
            self.do(decisions.vote, replier, number=1, choice=VoteChoice.FOR)

    def invite(self, replier):
        starts = datetime.combine(day(10), NOW.time())
        with self.database.begin() as session:
            new = replace(make_meeting(starts), title="ItemMeeting")
            meeting = meetings.add(session, self.sig.id, new)
        if replier:
            self.do(rsvps.answer, replier, meeting_id=meeting.id, rsvp=Rsvp.YES)

    def assign_section(self, owner):
        section = Section(
            key="outlook",
            title="ItemSection",
            position=1,
            mode=SectionMode.HANDWRITTEN,
            owner=self.key_of(owner),
            due_on=day(-3),
        )
        with self.database.begin() as session:
            papers.add_paper(
                session, self.sig.id, Paper(title="P", sections=(section,))
            )

    def assign_action(self, number, action):
        add_action(
            self.database,
            self.sig,
            self.key_of(action["owner"]),
            None if action["due_in"] is None else day(action["due_in"]),
            now=NOW,
            title=f"ItemAction{number}",
            status=action["status"],
            snoozed_until=day(2) if action["is_snoozed"] else None,
            co_owners=(self.key_of(action["co_owner"]),) if action["co_owner"] else (),
        )

    def message(self, kind, key, recipient):
        return OutboxMessage(
            key=key,
            kind=kind,
            sig_id=self.sig.id,
            object_id=0,
            recipient=recipient,
            due_at=NOW,
        )

    def on_home(self, name):
        data = self.do(home.read, name, offsets={HomeList.REST: 1})
        view = page.view(home.HomeScreen(groups=(self.sig,), sig=self.sig, home=data))
        texts = [b.get("text", {}).get("text", "") for b in view.to_dict()["blocks"]]
        # The reply belongs to the meeting in the block above it.
        rows = "\0".join(texts).replace("\0*You're", "You're").split("\0")
        return titles(" ".join(row for row in rows if not NOT_WAITING.search(row)))

    def in_digest(self, name):
        user_id = self.people[name].person.user_id
        message = self.message(MessageKind.ACTION_DIGEST_REFRESH, "digest", user_id)
        post = digest_views.digest(digests.load_digest(self.database, message))
        return titles(json.dumps(post.arguments()))

    def in_email(self, name):
        self.do(subscriptions.subscribe, name, address=f"{name}@example.org")
        self.do(subscriptions.confirm, name)
        recipient = f"mail:{self.people[name].person.id}"
        message = self.message(
            MessageKind.LETTER, "letter:week:0:1:1:2026-11-23", recipient
        )
        content = emails.load_message(self.database, message, now=NOW)
        mail = request_email(
            content,
            EmailLinks("https://example.org", content.to),
            to="to@example.org",
            mail_from="from@example.org",
            message_id="<1@example.org>",
            date=NOW,
        )
        agenda = re.compile(r"Upcoming meetings\n(- .*\n)+")
        return titles(agenda.sub("", mail.get_content().replace("\r", "")))


def titles(text):
    return set(TITLE.findall(text))


@pytest.mark.slow
@settings(
    max_examples=25,
    phases=[Phase.generate],
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(
    reader=st.sampled_from(["author", "reviewer", "alternate", "observer"]),
    repliers=st.tuples(REPLIERS, REPLIERS, REPLIERS, REPLIERS, REPLIERS),
    writer=st.sampled_from(["author", "cl-dk"]),
    actions=st.lists(ACTIONS, max_size=6),
)
def test_home_digest_and_email_list_the_same_items(
    sqlite_database, *, reader, repliers, writer, actions
):
    group = Group(sqlite_database, f"C{next(CHANNELS)}", CAST)
    asks = (group.poll, group.survey, group.consult, group.written_vote, group.invite)
    for ask, replier in zip(asks, repliers, strict=True):
        ask(replier)
    group.assign_section(writer)
    group.submit(title="ItemPractice")
    for number, action in enumerate(actions):
        group.assign_action(number, action)
    # Something that is due makes sure that a digest is sent.
    add_action(sqlite_database, group.sig, group.key_of(reader), day(-1), now=NOW)

    waiting = group.do(queries.read, reader)

    expected = titles(
        " ".join(i.title for i in waiting.items(group.sig.zone_for(None)))
    )
    assert group.on_home(reader) == expected
    assert group.in_digest(reader) == expected
    assert group.in_email(reader) == expected


@pytest.mark.parametrize(
    ("ask", "title"), [(Group.poll, "ItemPoll"), (Group.written_vote, "ItemVote")]
)
def test_colleagues_vote_settles_a_request_everywhere(database, ask, title):
    group = Group(database, cast=CAST)
    ask(group, "alternate")
    for name in ("author", "reviewer"):
        add_action(database, group.sig, group.key_of(name), day(-1), now=NOW)

    for listed in (group.on_home, group.in_digest, group.in_email):
        assert listed("author") == {title}
        assert listed("reviewer") == set()


def test_deadlines_and_pending_render_the_same_query(database):
    group = Group(database, cast=CAST)
    group.poll("alternate")
    group.survey(None)
    group.consult("author")
    group.written_vote("author")
    group.assign_section("cl-dk")
    waiting = group.do(queries.read, "reviewer")

    deadlines = waiting_views.deadlines(group.sig, day(0), waiting).text
    pending = waiting_views.pending(group.sig, waiting).text

    assert [line.partition(": ")[2] for line in deadlines.splitlines()[1:]] == [
        "write the white paper section “ItemSection”",
        "vote in the written procedure on *D-1* ItemVote",
        "the poll *ItemPoll* closes",
        "reply to the consultation on *R-1* ItemRound",
        "reply to the survey “ItemSurvey”",
    ]
    assert "*ItemPoll*\nNo reply yet: Cluster BE, Cluster EE\n" in pending
    assert "ItemVote\nNo reply yet: Cluster BE, Cluster DK" in pending
    assert "“ItemSurvey”\nNo reply yet: 3 clusters\n" in pending


def test_guest_sees_neither_surveys_nor_their_earlier_reviews(database):
    group = Group(database, cast=CAST)
    group.survey(None)
    group.submit(title="ItemPractice")
    assert group.on_home("reviewer") == {"ItemSurvey", "ItemPractice"}
    caller = group.people["reviewer"]
    actor = replace(caller.actor, role=Role.EXTERNAL, cluster_id=None)
    group.people["reviewer"] = replace(caller, actor=actor)

    assert titles(str(group.do(home.read, "reviewer", offsets={}))) == set()


def test_invitation_waits_for_each_persons_own_reply(database):
    group = Group(database, cast=CAST)
    group.invite("alternate")

    assert group.do(queries.read, "alternate").meeting is None
    assert group.do(queries.read, "reviewer").meeting.number == 1


def test_poll_waits_until_its_deadline(database):
    group = Group(database, cast=CAST)
    group.poll(None)
    (poll,) = group.do(queries.read, "author").polls

    group.moment = poll.deadline_at

    assert group.do(queries.read, "author").polls == ()


def test_locked_section_is_not_waiting(database):
    group = Group(database, cast=CAST)
    group.assign_section("author")
    assert len(group.do(queries.read, "author").sections) == 1

    stored.update(database, "section", {"locked": True})

    assert group.do(queries.read, "author").sections == ()
