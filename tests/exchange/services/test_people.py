"""Import and export of people, consents, texts under revision and editions."""

import copy
from dataclasses import replace

import pytest

from bot.domain.group.models import Membership, Person, PersonState, Sig
from storage.actions import records as actions
from storage.group import members, sigs
from storage.group.directory import directory
from storage.practices import records as practices

from support.exchange.exchange_files import (
    export_json,
    find_record,
    import_errors,
    import_json,
    seed_database,
)


@pytest.mark.slow
def test_people_are_imported_with_slack_accounts(database, corpus, tmp_path):
    corpus["roles"][0] |= {"slack_user_id": "U0CHAIR", "slack_team_id": "T0HOME"}
    corpus["members"] = [
        {
            "id": "reviewer-dk",
            "role": "reviewer",
            "name": "cluster manager",
            "cluster": "cl-dk",
            "slack_user_id": "U0DK",
            "slack_team_id": "T0HOME",
            "tz": "Europe/Copenhagen",
        },
        {
            "id": "guest",
            "role": "external",
            "name": "health economist",
            "cluster": None,
            "sponsor": "cl-ee",
            "purpose": "HTA",
            "expires_on": "2026-12-31",
            "may_submit": False,
        },
    ]
    corpus["practices"][5]["author"] = "reviewer-dk"

    seed_database(database, corpus)

    with database.read() as session:
        person = members.find_person(session, "T0HOME", "U0DK")
        actor = members.actor(session, 1, person.id)
        chair = members.find_person(session, "T0HOME", "U0CHAIR")
        practice = practices.get(session, 1, 6)
    assert actor.role == "reviewer"
    assert chair.key == "chair"
    assert practice.author_user_id == "U0DK"
    exported = export_json(database, tmp_path / "out")
    del exported["sig"]
    assert exported == corpus
    assert import_json(database, corpus).is_empty


@pytest.mark.slow
def test_member_keyed_by_slack_account_round_trips(
    database, second_database, corpus, tmp_path
):
    corpus["members"] = [
        {
            "id": "T1.U7",
            "role": "member",
            "name": "",
            "cluster": "cl-ee",
            "slack_user_id": "U7",
            "slack_team_id": "T1",
        }
    ]
    find_record(corpus, "action_items", "A-2021-30")["owner"] = "T1.U7"
    seed_database(database, corpus)

    exported = export_json(database, tmp_path / "out")
    import_json(second_database, exported)

    with second_database.read() as session:
        person = members.find_person(session, "T1", "U7")
        owners = {item.number: item.owner for item in actions.all_actions(session, 1)}
    assert person is not None
    assert owners[30] == "T1.U7"


@pytest.mark.slow
def test_older_file_neither_renames_nor_reactivates_people(
    database, second_database, corpus, tmp_path
):
    seed_database(database, corpus)
    with database.begin() as session:
        chair = members.members_with(session, 1, ["chair"])[0]
        members.link_person(session, chair.id, team_id="T1", user_id="U1")
        members.rename_person(session, chair.id, "The chair of 2021")
        editor = members.members_with(session, 1, ["secretariat"])[0]
        members.save_person(session, replace(editor, state=PersonState.LEFT))

    report = import_json(database, corpus)
    exported = export_json(database, tmp_path / "one")
    import_json(second_database, exported)

    assert report.is_empty
    assert exported["roles"] == [
        corpus["roles"][0]
        | {
            "slack_user_id": "U1",
            "slack_team_id": "T1",
            "name": "The chair of 2021",
        },
        corpus["roles"][1] | {"state": "left"},
    ]
    assert export_json(second_database, tmp_path / "two") == exported
    with second_database.read() as session:
        assert members.members_with(session, 1, ["secretariat"]) == ()


@pytest.mark.slow
def test_older_file_does_not_restore_withdrawn_consent(database, corpus, tmp_path):
    seed_database(database, corpus)
    withdrawn = copy.deepcopy(corpus)
    find_record(withdrawn, "practices", "P-05")["consent"]["withdrawn_on"] = (
        "2021-06-01"
    )
    import_json(database, withdrawn)

    report = import_json(database, corpus)

    exported = export_json(database, tmp_path / "out")
    assert report.is_empty
    consent = find_record(exported, "practices", "P-05")["consent"]
    assert consent["withdrawn_on"] == "2021-06-01"


@pytest.mark.slow
def test_pending_revision_round_trips_with_accepted_text(
    database, second_database, corpus, tmp_path
):
    seed_database(database, corpus)
    with database.begin() as session:
        before = practices.get(session, 1, 3)
        content = replace(before.content, title="Newer")
        practices.revise(
            session, before, replace(before, status="submitted", content=content)
        )

    exported = export_json(database, tmp_path / "one")
    import_json(second_database, exported)

    with second_database.read() as session:
        newest = practices.get(session, 1, 3)
        published = practices.list_numbered(session, 1)[2]
    assert (newest.content.title, newest.status) == ("Newer", "submitted")
    assert published.content.title == corpus["practices"][2]["title"]
    assert published.is_printable
    assert export_json(second_database, tmp_path / "two") == exported
    assert import_json(second_database, exported).is_empty


@pytest.mark.slow
def test_editions_round_trip(database, second_database, corpus, tmp_path):
    corpus["white_paper"]["editions"] = [
        {
            "version": "0.1",
            "as_of": "2021-11-15",
            "sha256": "a" * 64,
            "fingerprint": "b" * 64,
            "summary": "first",
            "markdown": "# Paper\r\n",
        }
    ]
    seed_database(database, corpus)

    exported = export_json(database, tmp_path / "one")
    import_json(second_database, exported)

    assert exported["white_paper"]["editions"] == corpus["white_paper"]["editions"]
    assert export_json(second_database, tmp_path / "two") == exported


@pytest.mark.extended
def test_later_file_links_slack_account_to_role(database, corpus):
    seed_database(database, corpus)
    corpus["roles"][0] |= {"slack_user_id": "U1", "slack_team_id": "T1"}

    report = import_json(database, corpus)

    assert dict(report.changed) == {"roles": ("chair",)}
    with database.read() as session:
        assert members.find_person(session, "T1", "U1").key == "chair"


@pytest.mark.slow
def test_import_cannot_move_role_to_another_account(database, corpus, tmp_path):
    corpus["roles"][0] |= {"slack_user_id": "U1", "slack_team_id": "T1"}
    seed_database(database, corpus)
    before = export_json(database, tmp_path / "before")
    corpus["roles"][0]["slack_user_id"] = "U2"
    corpus["themes"][0]["label"] = "Changed"

    errors = import_errors(database, corpus)

    assert errors == ["chair belongs to another Slack account."]
    assert export_json(database, tmp_path / "after") == before


@pytest.mark.slow
def test_account_in_two_groups_is_one_person(database, corpus):
    corpus["roles"][0] |= {"slack_user_id": "U1", "slack_team_id": "T1"}
    with database.begin() as session:
        first = sigs.add(session, Sig(name="First"))
        second = sigs.add(session, Sig(name="Second"))
        person = members.add_person(session, Person(team_id="T1", user_id="U1"))

    import_json(database, corpus, sig_id=first.id)
    import_json(database, corpus, sig_id=second.id)

    with database.read() as session:
        groups = sigs.of_person(session, "T1", "U1")
        actors = [members.actor(session, sig.id, person.id) for sig in groups]
    assert [sig.name for sig in groups] == ["First", "Second"]
    assert [actor.role for actor in actors] == ["chair", "chair"]


@pytest.mark.slow
def test_account_with_another_key_is_rejected(database, corpus, tmp_path):
    corpus["roles"][0] |= {"slack_user_id": "U1", "slack_team_id": "T1"}
    seed_database(database, corpus)
    before = export_json(database, tmp_path / "before")
    corpus["roles"][0]["id"] = "boss"

    errors = import_errors(database, {"roles": corpus["roles"]})

    assert errors == ["The Slack account of boss already belongs to chair."]
    assert export_json(database, tmp_path / "after") == before


@pytest.mark.slow
def test_member_who_joined_in_slack_gets_key_from_file(database, corpus):
    with database.begin() as session:
        sig = sigs.add(session, Sig())
        person = members.add_person(session, Person(team_id="T1", user_id="U1"))
        membership = Membership(sig_id=sig.id, person_id=person.id, role="chair")
        members.set_membership(session, membership)
    corpus["roles"][0] |= {"slack_user_id": "U1", "slack_team_id": "T1"}

    seed_database(database, corpus)

    with database.read() as session:
        assert members.members_with(session, sig.id, ["chair"])[0].id == person.id
        assert directory(session, sig.id).people[person.id] == "chair"


@pytest.mark.slow
def test_import_does_not_reactivate_person_from_another_group(database, corpus):
    with database.begin() as session:
        person = members.add_person(session, Person(team_id="T1", user_id="U1"))
        members.save_person(session, replace(person, state=PersonState.LEFT))
    corpus["roles"][0] |= {"slack_user_id": "U1", "slack_team_id": "T1"}

    seed_database(database, corpus)

    with database.read() as session:
        assert members.find_person(session, "T1", "U1").state is PersonState.LEFT
    assert import_json(database, corpus).is_empty


def test_moving_person_to_another_list_keeps_other_fields(database, corpus, tmp_path):
    seed_database(database, corpus)
    role = corpus["roles"][0]

    import_json(database, {"members": [{"id": "chair", "role": "editor", "name": "n"}]})

    exported = export_json(database, tmp_path / "out")
    assert [item["id"] for item in exported["roles"]] == ["secretariat"]
    (member,) = exported["members"]
    assert (member["role"], member["cluster"]) == ("editor", role["cluster"])


@pytest.mark.slow
def test_person_keys_are_per_group(database, corpus, tmp_path):
    with database.begin() as session:
        first, second = (sigs.add(session, Sig(name=name)).id for name in "AB")
    account = {"slack_user_id": "U1", "slack_team_id": "T1"}
    import_json(database, corpus, sig_id=first)
    corpus["roles"][0] |= account
    import_json(database, corpus, sig_id=first)
    other = copy.deepcopy(corpus)
    # In the second group, this person is a member and someone else is chair.
    del other["roles"][0]["slack_user_id"], other["roles"][0]["slack_team_id"]
    member = {"id": "m", "role": "member", "cluster": "cl-ee"}
    other["members"] = [member | account | {"name": "chair of the group"}]

    import_json(database, other, sig_id=second)

    one, two = (
        export_json(database, tmp_path / f"{sig_id}", sig_id)
        for sig_id in (first, second)
    )
    assert one["roles"] == corpus["roles"]
    assert two["roles"] == other["roles"]
    assert two["members"] == other["members"]
    assert import_json(database, one, sig_id=first).is_empty
    assert import_json(database, two, sig_id=second).is_empty


def test_erased_persons_key_can_be_reused(database, corpus):
    seed_database(database, corpus)
    with database.begin() as session:
        chair = members.members_with(session, 1, ["chair"])[0]
        members.save_person(session, replace(chair, state=PersonState.ERASED))

    report = import_json(database, corpus)

    assert report.added == {"roles": ("chair",)}
    with database.read() as session:
        assert members.members_with(session, 1, ["chair"])[0].id != chair.id


def test_later_file_imports_accepted_and_pending_texts(database, corpus, tmp_path):
    seed_database(database, corpus)
    practice = find_record(corpus, "practices", "P-03")
    accepted = {
        name: value
        for name, value in practice.items()
        if name not in {"id", "cluster", "status", "licence", "consent"}
    }
    practice |= {
        "status": "under_review",
        "title": "The newest text",
        "accepted_text": accepted
        | {"title": "A text accepted elsewhere", "attribution": "organisation"},
    }

    import_json(database, corpus)

    with database.read() as session:
        published = practices.list_numbered(session, 1)[2]
        newest = practices.get(session, 1, 3)
    assert (published.content.title, published.status) == (
        "A text accepted elsewhere",
        "accepted",
    )
    assert newest.content.title == "The newest text"
    assert import_json(database, corpus).is_empty
    exported = export_json(database, tmp_path / "out")
    del exported["sig"]
    assert exported == corpus


def test_import_says_that_a_cluster_remains_dissolved(database, corpus):
    seed_database(database, corpus)
    import_json(database, {"clusters": [{"id": "cl-ee", "status": "dissolved"}]})

    report = import_json(database, {"clusters": [{"id": "cl-ee", "status": "active"}]})

    assert "cl-ee remains dissolved, although the file says active." in report.warnings
