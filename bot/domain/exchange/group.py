"""Exchange records for the group and its members."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from typing import Annotated

from bot.domain import setup
from bot.domain.errors import InvalidInputError
from bot.domain.exchange.fields import Fields, short
from bot.domain.exchange.rules import (
    Voice,
    another,
    completed,
    filled,
    followed,
    in_order,
    kept,
    merged,
    taken,
)
from bot.domain.exchange.shapes import Json, checked, doubt_unknown, lay_out, shown
from bot.domain.externals import ORGANISATION_LIMIT, PURPOSE_LIMIT
from bot.domain.permissions import Role
from bot.domain.records import (
    CLUSTER,
    KEY,
    PERSON,
    REVISION,
    SLUG,
    Choice,
    Choices,
    Column,
    Country,
    Counts,
    Day,
    Flag,
    Line,
    Named,
    Records,
    Words,
    Zone,
)
from bot.domain.sigs import SLACK_ID, PersonState, Sig
from bot.domain.whitepaper.credit import CreditRole


@dataclass(frozen=True, slots=True, kw_only=True)
class Purpose:
    """One revision of the group's objectives."""

    revision: Annotated[int, REVISION]
    text: Annotated[str, Words(setup.OBJECTIVES_LIMIT)] = ""
    set_on: Annotated[date, Day()]
    author: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SigRecord(Sig):
    """The group with the history of its objectives, oldest first."""

    history: Annotated[
        tuple[Purpose, ...],
        Records(Purpose, by="revision", says="Revision {} appears twice."),
        Named("objectives_history"),
    ] = ()


lay_out(Purpose, "revision text set_on")
lay_out(
    Sig,
    "name objectives licence tz language min_clusters max_clusters holiday_countries "
    "quiet_from quiet_until quorum_percent?",
)


@checked.register
def _sig(sig: SigRecord, reader: Fields) -> SigRecord:
    typed, bare = setup.typed_of(sig), replace(sig, holiday_countries=())
    for names in (("holiday_countries",), ("min_clusters", "max_clusters")):
        try:
            setup.applied(typed, names, to=bare)
        except InvalidInputError as error:
            reader.complain_of(error.fields)
    countries = tuple(dict.fromkeys(sig.holiday_countries))
    history = in_order(sig.history, "revision")
    return replace(sig, holiday_countries=countries, history=history)


@completed.register
def _completed_sig(new: SigRecord, old: SigRecord) -> SigRecord:
    # An import never changes the group's Slack workspace or channels.
    slack_fields = (
        "id",
        "team_id",
        "channel_id",
        "chairs_channel_id",
        "state",
        "is_shared",
    )
    history = in_order(merged(new.history, old.history, "revision"), "revision")
    return taken(replace(new, history=history), old, *slack_fields)


@kept.register
def _kept_sig(new: SigRecord, old: SigRecord, _name: str) -> Iterator[str]:
    stored = {each.revision: each.text for each in old.history}
    for each in new.history:
        if stored.get(each.revision, each.text) != each.text:
            yield another(f"Revision {each.revision} of the objectives")


@dataclass(frozen=True, slots=True, kw_only=True)
class Member:
    """A person and their role, as a record in ``members``.

    ``title`` is the role as free text. ``organisation``, ``kind`` and ``country``
    describe a guest's affiliation, and ``meetings`` lists the meetings they may attend
    (None: all). ``credit`` holds manually corrected contributor roles for the paper.
    """

    key: Annotated[str, KEY, Named("id")]
    role: Annotated[Role, Choice(Role)]
    title: str | None = None
    name: Annotated[str, Line(80), Column("display_name")] = ""
    cluster: Annotated[str | None, CLUSTER] = None
    sponsor: Annotated[str | None, CLUSTER, Column("sponsor_cluster_id")] = None
    zone: Annotated[str | None, Zone(), Named("tz")] = None
    user_id: Annotated[str | None, SLACK_ID, Named("slack_user_id")] = None
    team_id: Annotated[str | None, SLACK_ID, Named("slack_team_id")] = None
    purpose: Annotated[str, Line(PURPOSE_LIMIT)] = ""
    expires_on: Annotated[date | None, Day()] = None
    meetings: Annotated[tuple[int, ...] | None, Counts(1, 999_999_999)] = None
    invited_by: Annotated[str | None, PERSON] = None
    organisation: Annotated[str | None, Line(ORGANISATION_LIMIT)] = None
    credit: Annotated[tuple[str, ...] | None, Choices(CreditRole)] = None
    credit_by: Annotated[str | None, PERSON] = None
    may_submit: Annotated[bool, Flag()] = True
    state: Annotated[PersonState, Choice(PersonState)] = PersonState.ACTIVE
    kind: Annotated[str | None, SLUG] = None
    country: Annotated[str | None, Country()] = None

    @property
    def is_named(self) -> bool:
        """Whether the person has a name other than their role title."""
        return self.name not in {"", self.title}


@dataclass(frozen=True, slots=True, kw_only=True)
class Titled(Member):
    """A record in ``roles``, with a free-text role and a separate permission."""

    role: Annotated[Role, Choice(Role), Named("permission")] = Role.MEMBER
    title: Annotated[str | None, Line(100), Named("role")] = None

    @property
    def usual_role(self) -> Role:
        """The default role, which files omit."""
        return Role(self.key) if self.key in list(Role) else Role.MEMBER


@dataclass(frozen=True, slots=True, kw_only=True)
class Stakeholder(Titled):
    """A record in ``external_stakeholders``."""

    @property
    def usual_role(self) -> Role:
        """The default role, which files omit."""
        return Role.EXTERNAL


lay_out(Member, "id role name cluster")
lay_out(Titled, "id role! cluster * name permission")
lay_out(Stakeholder, "id role! kind country sponsor cluster? tz * name permission")


@checked.register
def _member(member: Member, reader: Fields) -> Member:
    if (member.user_id is None) != (member.team_id is None):
        reader.complain_of({"slack_user_id": "This also requires slack_team_id."})
    if member.state is PersonState.ERASED:
        reader.complain(
            "state", "A person whose data has been erased can't be imported."
        )
    doubt_unknown(reader, type(member), short(member.key))
    if isinstance(member, Titled) and not reader.says("permission"):
        member = replace(member, role=member.usual_role)
    credit = member.credit
    if credit is not None:  # in the order of the CRediT standard
        credit = tuple(each for each in CreditRole if each in credit)
    return replace(member, name=member.name or member.title or "", credit=credit)


@shown.register
def _shown_member(member: Member, data: Json) -> Json:
    if isinstance(member, Titled) and not member.is_named:
        del data["name"]
    if isinstance(member, Titled) and member.role is member.usual_role:
        del data["permission"]
    return data


@completed.register
def _completed_member(new: Member, old: Member) -> Member:
    after = filled(new, old, "team_id", "user_id", "zone")
    # A chosen name and a departure take precedence over an older file.
    name = (new if new.is_named else old).name
    state = (new if old.state is PersonState.ACTIVE else old).state
    after = replace(after, name=name, state=state)
    # So do manually chosen contributor roles.
    return after if old.credit is None else taken(after, old, "credit", "credit_by")


@followed.register
def _followed_member(member: Member, voice: Voice) -> Member:
    cluster, sponsor = voice(member.cluster), voice(member.sponsor)
    return replace(member, cluster=cluster, sponsor=sponsor)


@kept.register
def _kept_member(new: Member, old: Member, _name: str) -> Iterator[str]:
    if new.role is not old.role:
        yield f"member {new.key}: role {old.role.value} -> {new.role.value}"
    if new.credit is not None and old.credit not in {None, new.credit}:
        yield f"member {new.key}: the existing contributor roles were kept."
