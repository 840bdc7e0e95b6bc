"""How the printed minutes name owners and guests."""

from datetime import date

import pytest

from bot.services.overview import privacy
from templates.minutes import printing
from templates.minutes.notes import NotesState, meeting_form

from support.databases import stored
from support.meetings.monthly_minutes import after_first_minutes, owner_of, table, write
from support.meetings.saved_notes import NAMES

pytestmark = pytest.mark.extended


@pytest.fixture
def group(database):
    row = "1 | Book a room | Anna Tamm | 1 June 2027 | Open"
    return after_first_minutes(database, table(row))


def with_attendee(group, name):
    row = f"\n| {name} | | X | |\n"
    return group.template(2).replace("\n|  |  |  |  |\n", row)


def test_owner_is_printed_as_their_cluster_and_a_copy_keeps_them(group):
    row = "| | Pay the bill | Anna | 3 May 2027 | |"
    text = group.template(2).replace("|  |  |  |  |  |  |", row, 1)
    group.save(2, write(text, "A-1", 2, "Piet"))
    printed = group.printed(2)

    group.save(3, printed.replace("1 June", "9 June"))

    assert [*map(owner_of, group.actions())] == ["Piet Sousa", "Anna Tamm"]
    assert "| Book a room | Lisbon Health Cluster |" in printed


def test_owner_without_a_cluster(group):
    stored.update(group.database, "membership", {"cluster_id": None})
    group.save(2, "We talked.")

    assert "| Anna Tamm (no cluster) |" in group.printed(1)
    assert "| Member (no cluster) |" in group.printed(2)
    assert not any(i.is_asked for i in group.preview(3, group.printed(2)).draft.items)
    group.save(3, group.printed(2))
    assert owner_of(group.actions()[0]) == "Anna Tamm"


@pytest.mark.parametrize("listed", ["Jo Doe", "Jo Doe (EIT)"])
@pytest.mark.parametrize("typed", ["Jo Doe", "Jo Doe (guest)", "Jo Doe, EIT"])
def test_announced_guest_is_listed_once(group, listed, typed):
    group.save(2, with_attendee(group, typed))
    body = group.record(2).newest.body
    body = body.replace("\n## Agenda", f"\nGuests: {listed}.\n\n## Agenda")

    assert printing.printable(body).count("Jo Doe") == 1


def test_guest_who_is_named_is_not_counted_as_well(group):
    guest = {"role": "external", "cluster_id": None, "expires_on": date(2028, 1, 1)}
    stored.update(group.database, "membership", guest, role="member")
    group.save(2, with_attendee(group, "Piet Sousa"))
    assert "Invited guests: 1." in group.record(2).newest.body

    assert "Also present: Piet Sousa." in group.printed(2)
    assert "Invited guests" not in group.printed(2)


@pytest.mark.slow
@pytest.mark.parametrize("owners", ["Piet and Anna", "Anna and Piet", "Piet"])
@pytest.mark.parametrize("later", ["A-2 done", "We talked."])
def test_erased_owners_cluster_stays_in_the_minutes(group, owners, later):
    group.save(2, f"Action: {owners} to pay the bill")
    group.save(3, later)

    def rows():
        lines = f"{group.printed(2)}\n{group.printed(3)}".split("\n")
        return [line for line in lines if line.startswith("| A-2")]

    before = rows()
    (piet,) = stored.column(group.database, "person.id", user_id="UOTHER")
    group.do(privacy.erase, person_id=piet, names=["Piet Sousa"])

    assert len(before) == 2
    assert rows() == before


def test_owner_who_was_taken_off_is_not_printed_again(group):
    group.save(2, "Action: Piet and Anna to pay the bill")
    group.save(3, write(group.template(3), "A-2", 2, "Anna"))
    group.save(4, "We talked.")

    for number in (3, 4):
        assert "| Pay the bill | Tallinn Health Cluster |" in group.printed(number)


def test_owner_who_left_before_the_meeting_is_not_printed(group):
    group.save(2, "Action: Piet to pay the bill")
    (piet,) = stored.column(group.database, "person.id", user_id="UOTHER")
    group.do(privacy.erase, person_id=piet, names=["Piet Sousa"])
    left_at = group.record(2).meeting.starts_at
    stored.update(group.database, "audit_event", {"at": left_at})

    group.save(3, "We talked.")

    assert "| Pay the bill | owner to be confirmed |" in group.printed(3)


def test_guest_is_counted_if_only_the_text_names_them(group):
    guest = {"role": "external", "cluster_id": None, "expires_on": date(2028, 1, 1)}
    stored.update(group.database, "membership", guest, role="member")

    group.save(2, "It rained.\n\nPresent: Anna, Piet")

    assert "Invited guests: 2." in group.printed(2)


def test_newcomer_is_not_printed_after_a_handover(group, monkeypatch):
    monkeypatch.setitem(NAMES, "UNEW", "Jo Doe")
    group.save(2, "Action: Jo Doe to pay the bill")
    group.save(3, "A-2 goes to Piet")
    group.save(4, "A-2 done")

    assert "| Pay the bill | Jo Doe |" in group.printed(2)
    assert "| Pay the bill | Lisbon Health Cluster |" in group.printed(4)


def test_guest_who_speaks_is_expected_and_named_in_the_form(group):
    guest = {"role": "external", "cluster_id": None, "expires_on": date(2028, 1, 1)}
    stored.update(group.database, "membership", guest, role="member")
    key = "T0PLAYGROUND.UOTHER"

    view = group.preview(2, "Piet asked about the budget.")

    assert view.draft.expected.external_present == (key,)
    state = NotesState(token=view.draft.token)
    assert "Piet Sousa" in str(meeting_form(state, view, NAMES).to_dict())


def test_other_attendees_share_a_line(group):
    text = write(with_attendee(group, "Jo Doe"), "Lisbon", 2, "X")
    row = next(line for line in text.split("\n") if "Jo Doe" in line)

    group.save(2, text.replace(row, f"{row}\n{row.replace('Jo Doe', 'Bo Roe')}"))

    assert "Also present: Jo Doe; Bo Roe." in group.printed(2)


def test_joint_owner_without_a_cluster(group):
    group.save(2, "Action: Anna and Piet to print the flyer by 1 June")
    piet = group.group.people["other"].person.id
    stored.update(group.database, "membership", {"cluster_id": None}, person_id=piet)
    group.save(3, "We talked.")

    owners = "Tallinn Health Cluster and Member (no cluster)"
    assert f"| Print the flyer | {owners} |" in group.printed(3)
