"""What Slack says about accounts: deactivated, back again, another time zone."""

from dataclasses import dataclass, replace
from datetime import datetime
from zoneinfo import available_timezones

from sqlmodel import Session

from bot.domain.clock import Clock
from bot.domain.externals import LEADERS
from bot.domain.members import Chairless, first_with
from bot.domain.outbox import Message, MessageKind
from bot.domain.permissions import Role
from bot.domain.sigs import Person, PersonState
from bot.services.members import people
from bot.services.members.following import note, owner_gone
from bot.services.members.people import Account
from bot.services.told import tells
from bot.services.work import Work
from storage import members as rows
from storage.database import Database

# Who is to see to a new chair: the secretariat, or else a vice chair. Where there are
# none of both the editors hear of it, and then every member.
_HEAR_OF_CHAIR = (
    {Role.SECRETARIAT},
    {Role.VICE_CHAIR},
    {Role.EDITOR},
    {Role.REVIEWER, Role.MEMBER, Role.ALTERNATE},
)


@dataclass(frozen=True, slots=True, kw_only=True)
class AccountNews(Account):
    """What an event says about one account."""

    is_deactivated: bool


def account_changed(db: Database, clock: Clock, news: AccountNews) -> None:
    """Note that an account is gone, back, or in another zone; twice is once.

    A deactivated account is no request to erase anything: the person has left, and
    is back in the same place when the account is.
    """
    with db.begin() as session:
        person = news.find(session)
        if person is None or person.state is PersonState.ERASED:
            return
        state = PersonState.LEFT if news.is_deactivated else PersonState.ACTIVE
        zone = news.zone if news.zone in available_timezones() else person.zone
        changed = replace(person, state=state, zone=zone)
        if changed == person:
            return
        rows.save_person(session, changed)
        if state is not person.state:
            for sig_id in rows.groups_of(session, person.id):
                _note(session, sig_id, changed, clock())


@tells
def chairless_for_message(work: Work, message: Message) -> Chairless | None:
    """Return the group that a message speaks of; None when it has a chair again."""
    members = rows.roster(work.session, work.sig.id)
    if first_with(members, {Role.CHAIR}):
        return None
    leaders = {each.user_id for each in first_with(members, LEADERS)}
    return Chairless(sig=work.sig, can_appoint=message.recipient in leaders)


def _note(session: Session, sig_id: int, person: Person, now: datetime) -> None:
    group = people.lock(session, sig_id)
    work = Work(session=session, sig=group.sig, now=now)
    is_back = person.state is PersonState.ACTIVE
    note(work, "reactivated" if is_back else "deactivated", person.id)
    if is_back:
        return
    owner_gone(work, person.id)
    was_chair = group.member(person.id).place.role is Role.CHAIR
    if was_chair and not first_with(group.members, {Role.CHAIR}):
        begins = f"chairless:{sig_id}:{person.id}:{int(now.timestamp())}"
        for reader in first_with(group.members, *_HEAR_OF_CHAIR):
            key = f"{begins}:{reader.id}"
            work.send(MessageKind.CHAIR_GONE, person.id, to=reader.user_id, key=key)
