"""Practice use cases and their permissions, on both databases."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.errors import InvalidInputError, NotAllowedError, NotFoundError
from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Membership, Person, Sig
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.practices import Attribution, Declaration, PracticeStatus, Visibility
from bot.services import practices
from bot.services.group import members
from bot.services.group.members import Origin
from storage.group import clusters as cluster_rows
from storage.group import members as member_rows
from storage.group import sigs as sig_rows
from storage.group import themes as theme_rows

from support.factories import NOW, make_content

TEAM = "T1"
DECLARED = Declaration(has_rights=True, may_publish=True, names_no_patient=True)


def clock():
    return NOW


@pytest.fixture
def sig(database):
    return make_group(database, "CSIG")


def make_group(database, channel):
    with database.begin() as session:
        sig = sig_rows.add(session, Sig(name=channel))
        theme_rows.ensure_themes(session, sig.id, DEFAULT_THEMES)
        return sig_rows.bind(session, sig.id, team_id=TEAM, channel_id=channel)


def add_caller(database, sig, role, user=None, **membership):
    """Add a member to the group and return them as a caller."""
    user = user or f"U{role.value.upper()}"
    with database.begin() as session:
        person = member_rows.add_person(session, Person(team_id=TEAM, user_id=user))
        member_rows.set_membership(
            session,
            Membership(sig_id=sig.id, person_id=person.id, role=role, **membership),
        )
    return members.find(
        database, Origin(team_id=TEAM, user_id=user, channel_id=sig.channel_id)
    )


def submit(database, caller, nonce="nonce", declared=DECLARED, **content):
    return practices.submit(
        database,
        clock,
        caller=caller,
        nonce=nonce,
        change=lambda _: make_content(**content),
        declaration=declared,
    )


def accept(database, caller, practice):
    return practices.accept(database, clock, caller=caller, practice_id=practice.id)


def read(database, caller, practice):
    return practices.read(database, clock, caller=caller, practice_id=practice.id)


@pytest.mark.parametrize("role", [Role.OBSERVER, Role.EXTERNAL])
def test_caller_without_permission_cannot_save_or_submit(database, sig, role):
    caller = add_caller(database, sig, role, may_submit=False)

    with pytest.raises(NotAllowedError):
        submit(database, caller)
    with pytest.raises(NotAllowedError):
        practices.save_draft(
            database, clock, caller=caller, nonce="n", change=lambda content: content
        )
    with pytest.raises(NotAllowedError):
        practices.form_options(database, clock, caller)
    assert practices.list_own(database, clock, caller=caller) == ()


def test_guest_reads_only_public_and_own_practices(database, sig):
    member = add_caller(database, sig, Role.MEMBER)
    chair = add_caller(database, sig, Role.CHAIR)
    external = add_caller(
        database, sig, Role.EXTERNAL, expires_on=(NOW + timedelta(days=1)).date()
    )
    public = accept(database, chair, submit(database, member, "1"))
    secret = submit(database, member, "2", visibility=Visibility.SIG_ONLY)
    secret = accept(database, chair, secret)
    waiting = submit(database, member, "3")
    own = submit(database, external, "4")

    assert read(database, external, public).id == public.id
    assert read(database, external, own).id == own.id
    for hidden in (secret, waiting):
        with pytest.raises(NotAllowedError):
            read(database, external, hidden)
    readable = practices.list_practices(database, clock, caller=external)
    assert [practice.id for practice in readable] == [public.id, own.id]


def test_draft_of_other_user_is_not_found(database, sig):
    member = add_caller(database, sig, Role.MEMBER)
    chair = add_caller(database, sig, Role.CHAIR)
    draft = practices.save_draft(
        database, clock, caller=member, nonce="n", change=lambda _: make_content()
    )

    with pytest.raises(NotFoundError):
        read(database, chair, draft)
    with pytest.raises(NotFoundError):
        accept(database, chair, draft)
    with pytest.raises(NotAllowedError, match="This draft belongs to someone else"):
        submit(database, chair, "n")
    assert read(database, member, draft).number is None


def test_practice_of_other_group_is_not_found(database, sig):
    other = make_group(database, "COTHER")
    other_chair = add_caller(database, other, Role.CHAIR, user="UTHERE")
    chair = add_caller(database, sig, Role.CHAIR, user="UHERE")
    practice = submit(database, other_chair)

    with pytest.raises(NotFoundError):
        read(database, chair, practice)
    with pytest.raises(NotFoundError):
        accept(database, chair, practice)
    with pytest.raises(NotFoundError):
        practices.find(database, clock, caller=chair, number=1)
    assert practices.list_practices(database, clock, caller=chair) == ()
    assert submit(database, chair, "nonce").number == 1


def test_chosen_cluster_is_remembered(database, sig):
    with database.begin() as session:
        cluster = cluster_rows.add_cluster(
            session, sig.id, Cluster(key="cl-ee", name="Estonia", country="EE")
        )
    member = add_caller(database, sig, Role.MEMBER)
    assert practices.form_options(database, clock, member).clusters == (cluster,)

    practices.save_draft(
        database,
        clock,
        caller=member,
        nonce="n",
        change=lambda _: make_content(),
        cluster_id=cluster.id,
    )
    practice = submit(database, member, "n")

    assert practice.cluster_id == cluster.id
    member = reload_caller(database, member, sig)
    assert member.actor.cluster_id == cluster.id
    assert practices.form_options(database, clock, member).clusters == ()


def reload_caller(database, caller, sig):
    origin = Origin(
        team_id=TEAM, user_id=caller.person.user_id, channel_id=sig.channel_id
    )
    return members.find(database, origin)


def test_unknown_cluster_is_rejected(database, sig):
    member = add_caller(database, sig, Role.MEMBER)

    with pytest.raises(InvalidInputError) as caught:
        practices.save_draft(
            database,
            clock,
            caller=member,
            nonce="n",
            change=lambda content: content,
            cluster_id=99,
        )

    assert "cluster" in caught.value.fields
    assert practices.list_own(database, clock, caller=member) == ()


def test_name_is_stored_only_if_credited(database, sig):
    member = add_caller(database, sig, Role.MEMBER)
    declared = replace(DECLARED, printed_name="  A\u200b  name ")

    submit(database, member, "1", declared)
    assert reload_caller(database, member, sig).person.display_name == ""
    named = Attribution.NAME_AND_ORGANISATION
    submit(database, member, "2", declared, attribution=named)

    assert reload_caller(database, member, sig).person.display_name == "A name"


def test_draft_may_be_invalid_but_not_overlong(database, sig):
    member = add_caller(database, sig, Role.MEMBER)

    def save(**content):
        return practices.save_draft(
            database,
            clock,
            caller=member,
            nonce="n",
            change=lambda before: replace(before, **content),
        )

    assert save(start="soon", links=("nowhere",)).content.start == "soon"
    with pytest.raises(InvalidInputError) as caught:
        save(title="x" * 101)
    assert list(caught.value.fields) == ["title"]
    (draft,) = practices.list_own(database, clock, caller=member)
    assert (draft.content.title, draft.content.links) == ("", ("nowhere",))


def test_saving_submitted_form_changes_nothing(database, sig):
    member = add_caller(database, sig, Role.MEMBER)
    practice = submit(database, member, "n")

    repeated = practices.save_draft(
        database,
        clock,
        caller=member,
        nonce="n",
        change=lambda before: replace(before, title="Too late"),
    )

    assert repeated == practice


@pytest.mark.parametrize(
    ("role", "allowed"),
    [(Role.EDITOR, True), (Role.SECRETARIAT, True), (Role.MEMBER, False)],
)
def test_only_editors_may_edit_practices_of_others(database, sig, role, allowed):
    author = add_caller(database, sig, Role.MEMBER, user="UAUTHOR")
    other = add_caller(database, sig, role, user="UOTHER")
    practice = submit(database, author)

    assert practices.may_edit(clock, other, practice) is allowed


def test_editor_change_keeps_consent(database, sig):
    author = add_caller(database, sig, Role.MEMBER, user="UAUTHOR")
    editor = add_caller(database, sig, Role.EDITOR)
    practice = submit(database, author)

    edited = practices.edit(
        database,
        clock,
        caller=editor,
        practice_id=practice.id,
        revision=practice.revision,
        change=lambda before: replace(before, title="Clearer"),
    ).practice

    assert edited.content.title == "Clearer"
    assert edited.consent == practice.consent
    assert edited.author_id == practice.author_id


def test_consent_withdrawn_in_edit_prevents_printing(database, sig):
    author = add_caller(database, sig, Role.MEMBER, user="UAUTHOR")
    chair = add_caller(database, sig, Role.CHAIR)
    practice = submit(database, author)

    edited = practices.edit(
        database,
        clock,
        caller=author,
        practice_id=practice.id,
        revision=practice.revision,
        change=lambda before: replace(before, visibility=Visibility.SIG_ONLY),
        declaration=replace(DECLARED, may_publish=False),
    ).practice
    accepted = accept(database, chair, edited)

    assert accepted.status is PracticeStatus.ACCEPTED
    assert not accepted.is_printable
    assert not accepted.consent.publish


def test_member_of_two_groups_is_asked_which(database, sig):
    other = make_group(database, "COTHER")
    for group in (sig, other):
        add_caller(database, group, Role.MEMBER, user="UBOTH")

    with pytest.raises(Exception, match="You're in several groups"):
        members.find(database, Origin(team_id=TEAM, user_id="UBOTH"))
