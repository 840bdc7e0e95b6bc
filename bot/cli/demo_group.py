"""The demo's group: the sample file shifted to the present, plus upcoming events.

Dates move by whole weeks, so weekdays, wall times and intervals are preserved. Free
text and dates outside the group's own calendar (when a practice began, when its facts
were checked) are unchanged.
"""

import contextlib
import json
import re
from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import UTC, date, datetime, timedelta
from itertools import cycle, islice
from pathlib import Path
from typing import Any, NamedTuple

from bot.domain.common.clock import Clock
from bot.domain.common.errors import NotFoundError
from bot.domain.common.form_input import FormValues
from bot.domain.common.places.zones import resolve
from bot.domain.meetings import Meeting, Rsvp
from bot.domain.meetings.holidays import is_working_day, next_working_day
from bot.domain.polls import Poll, PollAnswer
from bot.domain.scheduling.planning import Repeats
from bot.domain.scheduling.views import ScheduledMeetings
from bot.domain.whitepaper.editions import ExportFormat
from bot.services import exchange
from bot.services.group import callers, setup
from bot.services.group.members import Caller, Origin, onboarding
from bot.services.group.unit_of_work import UserUnitOfWork, query
from bot.services.meetings import rsvps
from bot.services.meetings.lookup import holiday_places
from bot.services.polls import commands as poll_commands
from bot.services.scheduling import creation
from bot.services.whitepaper import editions as edition_service
from storage.common.database import Database
from storage.group import sigs as sig_rows
from templates.whitepaper.documents import drafts as paper_drafts
from templates.whitepaper.documents.export import export, file_name, word_file
from templates.whitepaper.documents.graphics import figures

# The date that the sample file represents.
AS_OF = date(2021, 12, 6)
_WEEK = timedelta(weeks=1)
_DATE_KEYS = frozenset(
    {"due", "done_on", "given_on", "moved_from", "starts_on", "ends_on"}
)
_INSTANT_KEYS = frozenset({"opened_at", "closes_at", "ended_at", "said_at"})
_INSTANT_FORMAT = "%Y-%m-%dT%H:%MZ"
_LOCAL_KEY = "starts_local"
_UTC_KEY = "starts_utc"


def weeks_until(today: date) -> int:
    """Return how many weeks to shift so that ``AS_OF`` falls in this week."""
    monday = today - timedelta(days=today.weekday())
    return (monday - (AS_OF - timedelta(days=AS_OF.weekday()))) // _WEEK


def shift_dates(value: Any, weeks: int) -> Any:
    """Return a value of the exchange format with its dates shifted by ``weeks``."""
    if isinstance(value, list):
        return [shift_dates(item, weeks) for item in value]
    if not isinstance(value, Mapping):
        return value
    shifted = {key: _shift_value(key, item, weeks) for key, item in value.items()}
    if _UTC_KEY in shifted:
        # The wall time is authoritative; its UTC offset changes with daylight saving.
        wall = datetime.fromisoformat(shifted[_LOCAL_KEY])
        instant = resolve(wall, shifted["tz"]).starts_at
        shifted[_UTC_KEY] = instant.astimezone(UTC).strftime(_INSTANT_FORMAT)
    return shifted


def _shift_value(key: str, value: Any, weeks: int) -> Any:
    if key in _DATE_KEYS and isinstance(value, str):
        return (date.fromisoformat(value) + weeks * _WEEK).isoformat()
    if key in _INSTANT_KEYS and isinstance(value, str):
        return (datetime.fromisoformat(value) + weeks * _WEEK).strftime(_INSTANT_FORMAT)
    if key == _LOCAL_KEY:
        later = datetime.fromisoformat(value) + weeks * _WEEK
        return later.isoformat(timespec="minutes")
    return shift_dates(value, weeks)


SAMPLE = Path(__file__).with_name("sample_group.json")
CHANNEL = "CSIG"
CHAIR = "UCHAIR"
MEMBER = "UESTONIA"
ZONE = "Europe/Brussels"
_FORTNIGHT = timedelta(days=14)
_HALF_YEAR = timedelta(days=180)
_IN_CONTACT = {"echalliance", "scanbalt"}
_OFFERS = (
    (
        "need",
        "cl-fr",
        "telehealth",
        "A partner with experience of nurse-led video consultations in rural areas.",
    ),
    (
        "offer",
        "cl-ee",
        "telehealth",
        "Study visits showing how we run remote monitoring, from contract to bedside.",
    ),
    ("need", "cl-dk", "ai", "Data for testing a triage model."),
)
# These users have not replied yet, so there is something to try in the demo.
_UNANSWERED_USERS = (MEMBER, "UFRANCE")


class DemoUser(NamedTuple):
    """A demo user: their Slack profile and their membership of the sample group.

    ``is_known``: they have already joined and seen the privacy notice.
    """

    user_id: str
    name: str
    zone: str
    membership: Mapping[str, str]
    is_known: bool = False

    @property
    def is_guest(self) -> bool:
        """Whether this is a guest account."""
        return self.key.startswith("ext-")

    @property
    def key(self) -> str:
        """Their key in the sample group."""
        return self.membership.get("key", self.user_id.lower())

    def origin(self, team_id: str) -> Origin:
        """Return the origin of their requests."""
        return Origin(team_id=team_id, user_id=self.user_id, channel_id=CHANNEL)

    @property
    def short_name(self) -> str:
        """Their handle for mentions."""
        return re.sub(r"[^a-z0-9]+", "-", self.name.lower()).strip("-")


CAST = (
    DemoUser(CHAIR, "Chair", ZONE, {"key": "chair"}, is_known=True),
    DemoUser(
        "USECRETARIAT", "Secretariat", ZONE, {"key": "secretariat"}, is_known=True
    ),
    DemoUser(
        MEMBER,
        "Cluster manager Estonia",
        "Europe/Tallinn",
        {"cluster": "cl-ee"},
        is_known=True,
    ),
    DemoUser(
        "UDENMARK",
        "Cluster manager Denmark",
        "Europe/Copenhagen",
        {"cluster": "cl-dk", "role": "reviewer"},
        is_known=True,
    ),
    DemoUser(
        "UFRANCE",
        "Cluster manager France",
        "Europe/Paris",
        {"cluster": "cl-fr", "role": "reviewer"},
        is_known=True,
    ),
    DemoUser("UNEWCOMER", "Newcomer", "Europe/Vilnius", {}),
    DemoUser(
        "UHOSPITAL", "Hospital (guest)", "Europe/Helsinki", {"key": "ext-hospital"}
    ),
)


_AUTHORS = {
    user.membership["cluster"]: user.key
    for user in CAST
    if "cluster" in user.membership
}


def seed(db: Database, clock: Clock, *, team_id: str) -> datetime | None:
    """Import the sample group into an empty database; leave an existing one alone.

    Returns:
        The start of the new group's next meeting.
    """
    with contextlib.suppress(NotFoundError):
        setup.get_or_only(db)
        return None
    sample = json.dumps(load_sample(team_id, today=clock().date())).encode()
    sig = exchange.import_file(db, clock, sample).sig
    with db.begin() as session:
        # The channel has always been shared, so its chair needs no warning about that.
        sig_rows.save(session, replace(sig, is_shared=True))
    for user in CAST:
        if user.is_known:
            onboarding.join(
                db, clock, user.origin(team_id), nonce=user.user_id, zone=user.zone
            )
    chair = _find_chair(db, team_id)
    scheduled = _schedule_calls(db, clock, chair)
    poll = _open_poll(db, clock, chair)
    for user in CAST:
        has_answered = user.is_known and user.user_id not in _UNANSWERED_USERS
        caller = callers.find(db, user.origin(team_id)) if has_answered else None
        if caller is not None and caller.actor.cluster_id is not None:
            _answer(db, clock, caller, scheduled.meetings[0], poll)
    _save_draft(db, clock, chair)
    return scheduled.meetings[0].starts_at


def write_paper(db: Database, clock: Clock, *, team_id: str, folder: Path) -> Path:
    """Write the latest edition to files, and return the path of the HTML file.

    It is the stored edition, so it can be edited and imported again.
    """
    edition, images = edition_service.get_edition(
        db, clock, _find_chair(db, team_id), version=""
    )
    for file_format in (ExportFormat.MARKDOWN, ExportFormat.HTML):
        path = folder / file_name(edition.version, file_format)
        path.write_bytes(export(edition, file_format, pictures=images).content)
    pictures = {picture.name: picture.content for picture in images}
    for name, content in (pictures | word_file(edition, images)).items():
        (folder / name).write_bytes(content)
    return path


def load_sample(team_id: str, *, today: date) -> dict[str, Any]:
    """Return the sample group, in the week of ``today``, with the demo's people."""
    weeks = weeks_until(today)
    sample: dict[str, Any] = shift_dates(json.loads(SAMPLE.read_text("utf-8")), weeks)
    sample["sig"] |= {"slack_team_id": team_id, "slack_channel_id": CHANNEL}
    _add_demo_users(sample, team_id)
    sample["offers"] = list(_offers(today))
    for network in sample["networks"]:
        if network["id"] in _IN_CONTACT:
            network["last_contact_on"] = (today - _FORTNIGHT).isoformat()
            network["next_step"] = "Ask for one practice"
    for practice in sample["practices"]:
        if author := _AUTHORS.get(practice["cluster"]):
            practice["author"] = author
    return sample


def _offers(today: date) -> Iterator[dict[str, Any]]:
    """Yield the sample offers and requests; the first two match."""
    for number, (kind, cluster, theme, text) in enumerate(_OFFERS, start=1):
        yield {
            "id": f"O-{number}",
            "kind": kind,
            "cluster": cluster,
            "contact": _AUTHORS[cluster],
            "theme": theme,
            "text": text,
            "stated_on": (today - _FORTNIGHT).isoformat(),
            "until": (today + _HALF_YEAR).isoformat(),
            "may_print": False,
            "state": "open",
        }


def _add_demo_users(sample: dict[str, Any], team_id: str) -> None:
    records = sample["roles"] + sample["external_stakeholders"]
    by_key = {record["id"]: record for record in records}
    sample["members"] = []
    for user in CAST:
        account = {
            "slack_user_id": user.user_id,
            "slack_team_id": team_id,
            "tz": user.zone,
        }
        if "key" in user.membership:
            by_key[user.membership["key"]].update(account)
        elif "cluster" in user.membership:
            member = {"id": user.key, "role": "member", "name": ""}
            sample["members"].append(member | dict(user.membership) | account)


def _find_chair(db: Database, team_id: str) -> Caller:
    caller = callers.find(db, CAST[0].origin(team_id))
    if caller is None:
        raise NotFoundError("The chair of the demo has left the group.")
    return caller


def _schedule_calls(db: Database, clock: Clock, chair: Caller) -> ScheduledMeetings:
    """Schedule the monthly meetings, the first soon enough to be announced."""
    day = _first_call_day(db, clock, chair)
    is_last = (day + _WEEK).month != day.month
    repeats = Repeats.LAST_WEEKDAY if is_last else Repeats.WEEKDAY
    values: FormValues = {
        "title": "Monthly meeting",
        "day": day.isoformat(),
        "time": "10:00",
        "zone": ZONE,
        "duration": "90",
        "mode": "online",
        "join_url": "https://meet.example.org/monthly-meeting",
        "repeats": repeats.value,
        "every": "1",
        "ahead": "1",
        "on_holiday": "skip",
    }
    return creation.schedule(db, clock, chair, nonce="monthly", values=values)


@query(None)
def _first_call_day(work: UserUnitOfWork) -> date:
    """Return a working day whose reminder is still to come, on the weekday before."""
    places = holiday_places(work)
    reminder_day = work.now.date()
    while True:
        reminder_day = next_working_day(reminder_day, places)
        day = next_working_day(reminder_day, ())
        if is_working_day(day, places):
            return day


def _open_poll(db: Database, clock: Clock, chair: Caller) -> Poll:
    defaults = poll_commands.form_defaults(db, clock, chair)
    values = {**defaults.values, "title": "Workshop: next year's priorities"}
    suggestion = poll_commands.suggest(
        db, clock, chair, values=values, slot_count=defaults.slot_count
    )
    return poll_commands.open_poll(
        db, clock, chair, nonce="workshop", values=suggestion.values
    )


def _answer(
    db: Database, clock: Clock, caller: Caller, meeting: Meeting, poll: Poll
) -> None:
    """Reply for a user: attend the next call and vote in the poll."""
    rsvps.answer(db, clock, caller, meeting_id=meeting.id, rsvp=Rsvp.YES)
    pattern = (PollAnswer.YES, PollAnswer.YES, PollAnswer.IF_NEED_BE, PollAnswer.NO)
    # Each person starts elsewhere in the pattern, so that the answers differ.
    replies = islice(cycle(pattern), caller.person.id, None)
    answers = {slot.id: next(replies).value for slot in poll.slots}
    poll_commands.answer(
        db, clock, caller, poll_id=poll.id, zone=poll.zone, answers=answers
    )


def _save_draft(db: Database, clock: Clock, chair: Caller) -> None:
    snapshot, as_of = edition_service.load_snapshot(db, clock, caller=chair)
    draft = paper_drafts.build_draft(
        snapshot, as_of=as_of, draw=figures.render_for_readers
    )
    edition_service.save_edition(
        db, clock, caller=chair, edition=draft.edition, pictures=draft.pictures
    )
