"""Exchange records for the group and its members."""

from collections.abc import Iterator
from dataclasses import dataclass, replace
from datetime import date
from typing import Annotated

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.json_fields import ObjectReader, short_id
from bot.domain.common.files.schema import (
    Json,
    customise_export,
    field_order,
    validate_record,
    warn_unknown,
)
from bot.domain.common.permissions import Role
from bot.domain.common.records import (
    CLUSTER,
    KEY,
    PERSON,
    REVISION,
    SLUG,
    Country,
    Day,
    DbColumn,
    EnumField,
    Flag,
    IntegerList,
    JsonKey,
    LongText,
    MultiChoiceField,
    NestedRecords,
    ShortText,
    Zone,
)
from bot.domain.exchange.rules import (
    SuccessorLookup,
    conflict_warning,
    copy_fields,
    fill_empty,
    merge_parts,
    merge_record,
    merge_warnings,
    redirect_record,
    sorted_by,
)
from bot.domain.group import settings as group_settings
from bot.domain.group.guests import ORGANISATION_LIMIT, PURPOSE_LIMIT
from bot.domain.group.models import SLACK_ID, PersonState, Sig
from bot.domain.whitepaper.credit import CreditRole


@dataclass(frozen=True, slots=True, kw_only=True)
class ObjectivesRevision:
    """One revision of the group's objectives."""

    revision: Annotated[int, REVISION]
    text: Annotated[str, LongText(group_settings.OBJECTIVES_LIMIT)] = ""
    set_on: Annotated[date, Day()]
    author: Annotated[str | None, PERSON] = None


@dataclass(frozen=True, slots=True, kw_only=True)
class SigRecord(Sig):
    """The group with the history of its objectives, oldest first."""

    history: Annotated[
        tuple[ObjectivesRevision, ...],
        NestedRecords(
            ObjectivesRevision, by="revision", says="Revision {} appears twice."
        ),
        JsonKey("objectives_history"),
    ] = ()


field_order(ObjectivesRevision, "revision text set_on")
field_order(
    Sig,
    "name objectives licence tz language min_clusters max_clusters holiday_countries "
    "quiet_from quiet_until quorum_percent?",
)


@validate_record.register
def _validate_sig(sig: SigRecord, reader: ObjectReader) -> SigRecord:
    values = group_settings.form_values(sig)
    base = replace(sig, holiday_countries=())
    for names in (("holiday_countries",), ("min_clusters", "max_clusters")):
        try:
            group_settings.apply_settings(values, names, to=base)
        except InvalidInputError as error:
            reader.add_errors(error.fields)
    countries = tuple(dict.fromkeys(sig.holiday_countries))
    history = sorted_by(sig.history, "revision")
    return replace(sig, holiday_countries=countries, history=history)


@merge_record.register
def _merge_sig(new: SigRecord, old: SigRecord) -> SigRecord:
    # An import never changes the group's Slack workspace or channels.
    slack_fields = (
        "id",
        "team_id",
        "channel_id",
        "chairs_channel_id",
        "state",
        "is_shared",
    )
    history = sorted_by(merge_parts(new.history, old.history, "revision"), "revision")
    return copy_fields(replace(new, history=history), old, *slack_fields)


@merge_warnings.register
def _sig_warnings(new: SigRecord, old: SigRecord, _name: str) -> Iterator[str]:
    stored = {entry.revision: entry.text for entry in old.history}
    for entry in new.history:
        if stored.get(entry.revision, entry.text) != entry.text:
            yield conflict_warning(f"Revision {entry.revision} of the objectives")


@dataclass(frozen=True, slots=True, kw_only=True)
class MemberRecord:
    """A person and their role, as a record in ``members``.

    ``title`` is the role as free text. ``organisation``, ``kind`` and ``country``
    describe a guest's affiliation, and ``meetings`` lists the meetings they may attend
    (None: all). ``credit`` holds manually corrected contributor roles for the paper.
    """

    key: Annotated[str, KEY, JsonKey("id")]
    role: Annotated[Role, EnumField(Role)]
    title: str | None = None
    name: Annotated[str, ShortText(80), DbColumn("display_name")] = ""
    cluster: Annotated[str | None, CLUSTER] = None
    sponsor: Annotated[str | None, CLUSTER, DbColumn("sponsor_cluster_id")] = None
    zone: Annotated[str | None, Zone(), JsonKey("tz")] = None
    user_id: Annotated[str | None, SLACK_ID, JsonKey("slack_user_id")] = None
    team_id: Annotated[str | None, SLACK_ID, JsonKey("slack_team_id")] = None
    purpose: Annotated[str, ShortText(PURPOSE_LIMIT)] = ""
    expires_on: Annotated[date | None, Day()] = None
    meetings: Annotated[tuple[int, ...] | None, IntegerList(1, 999_999_999)] = None
    invited_by: Annotated[str | None, PERSON] = None
    organisation: Annotated[str | None, ShortText(ORGANISATION_LIMIT)] = None
    credit: Annotated[tuple[str, ...] | None, MultiChoiceField(CreditRole)] = None
    credit_by: Annotated[str | None, PERSON] = None
    may_submit: Annotated[bool, Flag()] = True
    is_confirmed: Annotated[bool, Flag(), JsonKey("confirmed")] = True
    state: Annotated[PersonState, EnumField(PersonState)] = PersonState.ACTIVE
    kind: Annotated[str | None, SLUG] = None
    country: Annotated[str | None, Country()] = None

    @property
    def is_named(self) -> bool:
        """Whether the person has a name other than their role title."""
        return self.name not in {"", self.title}


@dataclass(frozen=True, slots=True, kw_only=True)
class TitledMemberRecord(MemberRecord):
    """A record in ``roles``, with a free-text role and a separate permission."""

    role: Annotated[Role, EnumField(Role), JsonKey("permission")] = Role.MEMBER
    title: Annotated[str | None, ShortText(100), JsonKey("role")] = None

    @property
    def usual_role(self) -> Role:
        """The default role, which files omit."""
        return Role(self.key) if self.key in list(Role) else Role.MEMBER


@dataclass(frozen=True, slots=True, kw_only=True)
class StakeholderRecord(TitledMemberRecord):
    """A record in ``external_stakeholders``."""

    @property
    def usual_role(self) -> Role:
        """The default role, which files omit."""
        return Role.EXTERNAL


field_order(MemberRecord, "id role name cluster")
field_order(TitledMemberRecord, "id role! cluster * name permission")
field_order(
    StakeholderRecord, "id role! kind country sponsor cluster? tz * name permission"
)


@validate_record.register
def _validate_member(member: MemberRecord, reader: ObjectReader) -> MemberRecord:
    if (member.user_id is None) != (member.team_id is None):
        reader.add_errors({"slack_user_id": "This also requires slack_team_id."})
    if member.state is PersonState.ERASED:
        reader.add_error(
            "state", "A person whose data has been erased can't be imported."
        )
    warn_unknown(reader, type(member), short_id(member.key))
    if isinstance(member, TitledMemberRecord) and not reader.has("permission"):
        member = replace(member, role=member.usual_role)
    credit = member.credit
    if credit is not None:  # in the order of the CRediT standard
        credit = tuple(role for role in CreditRole if role in credit)
    return replace(member, name=member.name or member.title or "", credit=credit)


@customise_export.register
def _serialise_member(member: MemberRecord, data: Json) -> Json:
    if isinstance(member, TitledMemberRecord) and not member.is_named:
        del data["name"]
    if isinstance(member, TitledMemberRecord) and member.role is member.usual_role:
        del data["permission"]
    return data


@merge_record.register
def _merge_member(new: MemberRecord, old: MemberRecord) -> MemberRecord:
    merged = fill_empty(new, old, "team_id", "user_id", "zone")
    # A file neither replaces a name by a role title nor reactivates an account.
    name = (new if new.is_named else old).name
    state = (new if old.state is PersonState.ACTIVE else old).state
    merged = replace(merged, name=name, state=state)
    # An older file must neither give rights back nor undo a confirmation.
    if not old.is_confirmed:
        merged = copy_fields(merged, old, "role", "cluster")
    if merged.cluster == old.cluster:
        merged = copy_fields(merged, old, "is_confirmed")
    elif old.user_id and merged.cluster:
        merged = replace(merged, is_confirmed=False)
    # Nor does it change manually chosen contributor roles.
    return (
        merged
        if old.credit is None
        else copy_fields(merged, old, "credit", "credit_by")
    )


@redirect_record.register
def _redirect_member(
    member: MemberRecord, successor_of: SuccessorLookup
) -> MemberRecord:
    cluster = successor_of(member.cluster)
    sponsor = successor_of(member.sponsor)
    return replace(member, cluster=cluster, sponsor=sponsor)


@merge_warnings.register
def _member_warnings(new: MemberRecord, old: MemberRecord, _name: str) -> Iterator[str]:
    if not old.is_confirmed and (new.is_confirmed or new.role is not old.role):
        yield f"member {new.key}: role and cluster were kept; confirm them in Slack."
    elif new.role is not old.role:
        yield f"member {new.key}: role {old.role.value} -> {new.role.value}"
    if old.user_id and old.is_confirmed and new.cluster != old.cluster:
        change = f"{old.cluster or 'none'} -> {new.cluster or 'none'}"
        step = "; confirm them in Slack." if new.cluster else ""
        yield f"member {new.key}: cluster {change}{step}"
    if new.credit is not None and old.credit not in {None, new.credit}:
        yield f"member {new.key}: the existing contributor roles were kept."
