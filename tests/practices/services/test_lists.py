"""Filtered lists, exports and the practice of the month, on both databases."""

import pytest
from sqlmodel import select

from bot.domain.common.errors import InvalidInputError, NotAllowedError, NotFoundError
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.meetings import MeetingStatus
from bot.domain.practices import Visibility
from bot.services import practices
from storage.group import sigs
from storage.tables import AgendaItemRow, AuditEventRow, MeetingRow, PracticeRow

from support.factories import NOW, make_content
from support.groups import add_caller, ensure_cluster, import_sample_group

pytestmark = pytest.mark.extended


@pytest.fixture
def sig(database):
    return import_sample_group(database)


@pytest.fixture
def member(database, sig):
    return add_caller(database, sig, Role.MEMBER, "UMEMBER")


def list_practices(database, caller, filters=""):
    return practices.filter_practices(
        database, lambda: NOW, caller=caller, filters=filters
    )


def refs(result):
    return [practice.ref for practice in result.practices]


def save_draft(database, caller, title="Mine"):
    return practices.save_draft(
        database,
        lambda: NOW,
        caller=caller,
        nonce=title,
        change=lambda _: make_content(title=title, themes=("ai",)),
    )


def test_filters_can_be_combined(database, member):
    everything = list_practices(database, member)
    estonian = list_practices(database, member, "country:Estonia")
    both = list_practices(database, member, "status:accepted country:EE country:DK")

    assert len(everything.practices) == everything.total
    assert estonian.practices
    assert {practice.content.country for practice in estonian.practices} == {"EE"}
    assert estonian.total == everything.total
    assert set(refs(estonian)) <= set(refs(both))
    assert {practice.content.country for practice in both.practices} == {"EE", "DK"}
    assert {str(practice.status) for practice in both.practices} == {"accepted"}


def test_cluster_and_theme_filters_accept_names(database, sig, member):
    example = next(
        practice
        for practice in list_practices(database, member).practices
        if practice.cluster_id
    )

    by_cluster = list_practices(database, member, f"cluster:{example.cluster_name}")
    by_theme = list_practices(database, member, f"theme:{example.content.themes[0]}")

    assert example in by_cluster.practices
    assert {practice.cluster_id for practice in by_cluster.practices} == {
        example.cluster_id
    }
    assert example in by_theme.practices


def test_drafts_are_listed_only_for_author(database, sig, member):
    other = add_caller(database, sig, Role.CHAIR, "UOTHER")
    save_draft(database, member)

    assert refs(list_practices(database, member, "mine")) == ["draft"]
    assert refs(list_practices(database, member, "mine status:draft theme:ai")) == [
        "draft"
    ]
    assert refs(list_practices(database, member, "mine country:FR")) == []
    assert refs(list_practices(database, other, "mine")) == []
    assert "draft" not in refs(list_practices(database, member))


def test_guest_sees_only_public_practices(database, sig):
    external = add_caller(database, sig, Role.EXTERNAL, "UEXT")
    chair = add_caller(database, sig, Role.CHAIR, "UCHAIR2")

    result = list_practices(database, external)

    assert 0 < len(result.practices) < len(list_practices(database, chair).practices)
    assert {practice.content.visibility for practice in result.practices} == {
        Visibility.PUBLIC
    }
    example = next(practice for practice in result.practices if practice.cluster_id)
    by_name = list_practices(database, external, f"cluster:{example.cluster_name}")
    assert example in by_name.practices


@pytest.mark.parametrize(
    "filters",
    ["cluster:zzz", "cluster:health", "cluster:", "cluster:cl-mt", "theme:zzz"],
)
def test_filter_error_lists_nothing_for_guest(database, sig, filters):
    guest = add_caller(database, sig, Role.EXTERNAL, "UEXT", may_submit=False)
    ensure_cluster(database, sig.id, "MT")  # has no public practice
    kind = filters.partition(":")[0]

    with pytest.raises(InvalidInputError) as caught:
        list_practices(database, guest, filters)

    assert str(caught.value) == (
        f"I can't tell which {kind} you mean. Please enter the full name."
    )


def test_other_groups_are_excluded(database, member):
    with database.begin() as session:
        row = session.exec(select(PracticeRow).where(PracticeRow.number == 1)).one()
        row.sig_id = sigs.add(session, Sig(name="Another")).id
        moved = row.id

    assert moved not in {
        practice.id for practice in list_practices(database, member).practices
    }


def export(database, caller, filters=""):
    return practices.export(database, lambda: NOW, caller=caller, filters=filters)


def test_export_respects_read_access_and_is_audited(database, sig, member):
    external = add_caller(database, sig, Role.EXTERNAL, "UEXT")

    result = export(database, external, "country:EE")

    assert refs(result) == refs(list_practices(database, external, "country:EE"))
    assert export_events(database) == [(external.person.id, "exported", "sig", sig.id)]


def export_events(database):
    with database.read() as session:
        rows = session.exec(select(AuditEventRow)).all()
    return [
        (row.actor_id, row.verb, row.object_kind, row.object_id)
        for row in rows
        if row.verb == "exported"
    ]


def test_empty_export_fails_and_drafts_are_excluded(database, member):
    save_draft(database, member)

    with pytest.raises(NotFoundError, match="You have no practices to export"):
        export(database, member, "mine")
    with pytest.raises(InvalidInputError, match="I don't recognise the theme “zzz”"):
        export(database, member, "theme:zzz")
    assert export_events(database) == []


def test_suggestion_was_not_presented_before(database, sig, member):
    presented = presented_in(database, MeetingStatus.HELD)

    result = practices.suggest(database, lambda: NOW, caller=member)

    assert presented
    assert result.practice.id not in presented
    accepted = [
        practice
        for practice in list_practices(database, member).practices
        if practice.status in {"accepted", "published"}
    ]
    remaining = [practice for practice in accepted if practice.id not in presented]
    assert result.waiting == len(remaining)
    assert result.practice.number == min(practice.number for practice in remaining)


def presented_in(database, status):
    with database.read() as session:
        query = select(AgendaItemRow.practice_id).join(
            MeetingRow, MeetingRow.id == AgendaItemRow.meeting_id
        )
        ids = session.exec(query.where(MeetingRow.status == status)).all()
    return {practice_id for practice_id in ids if practice_id}


def test_no_suggestion_when_all_were_presented(database, member):
    with database.begin() as session:
        meeting_id = session.exec(
            select(MeetingRow.id).where(MeetingRow.status == MeetingStatus.HELD)
        ).first()
        for row in session.exec(select(PracticeRow)).all():
            session.add(
                AgendaItemRow(
                    meeting_id=meeting_id,
                    position=50 + row.id,
                    kind="practice",
                    title="",
                    minutes=5,
                    practice_id=row.id,
                )
            )

    result = practices.suggest(database, lambda: NOW, caller=member)

    assert (result.practice, result.waiting) == (None, 0)


def test_scheduled_meeting_does_not_count_as_presented(database, member):
    with database.begin() as session:
        for meeting in session.exec(select(MeetingRow)).all():
            meeting.status = MeetingStatus.SCHEDULED

    result = practices.suggest(database, lambda: NOW, caller=member)

    accepted = [
        practice
        for practice in list_practices(database, member).practices
        if practice.status in {"accepted", "published"}
    ]
    assert result.waiting == len(accepted)


def test_guest_gets_no_suggestion(database, sig):
    external = add_caller(database, sig, Role.EXTERNAL, "UEXT")

    with pytest.raises(NotAllowedError):
        practices.suggest(database, lambda: NOW, caller=external)
