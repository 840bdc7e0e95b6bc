"""Contributor roles: derived from activity, and overridden by members."""

from concurrent.futures import ThreadPoolExecutor

import pytest

from bot.domain.common.errors import NotAllowedError, NotFoundError
from bot.domain.common.permissions import Role
from bot.domain.whitepaper.credit import Contributor, CreditRole
from bot.services.whitepaper import comments, credit, sections
from storage.whitepaper import credit as credit_rows

from support.databases.stored import update, verbs
from support.factories import NOW
from support.groups import onboard
from support.meetings.reminder_group import add_group

pytestmark = pytest.mark.extended


def write(group, user, body, key="analysis"):
    stored = group.section(key)
    return group.do(
        sections.save,
        user,
        section_id=stored.id,
        base_revision=stored.section.revision,
        body=body,
        reason="",
    )


def roles(group, user):
    return set(group.do(credit.roles_form_data, user).roles)


def override(group, user, target, *chosen, version=None):
    person = group.people[target].person
    if version is None:
        current = group.do(credit.roles_form_data, user, text=f"<@{person.user_id}>")
        version = current.version
    return group.do(
        credit.save_roles, user, person_id=person.id, version=version, chosen=chosen
    )


def test_first_author_drafts_and_later_authors_edit(group):
    write(group, "editor", "First.")
    write(group, "editor", "Second.")
    write(group, "chair", "Third.")

    assert roles(group, "editor") == {CreditRole.WRITING_DRAFT}
    assert roles(group, "chair") == {
        *(CreditRole.WRITING_EDITING, CreditRole.SUPERVISION),
    }
    assert roles(group, "member") == set()


def comment(group, user):
    group.do(
        comments.add_comment,
        user,
        section_id=group.section("analysis").id,
        nonce="n",
        values={"text": "Please mention Greece."},
    )


def test_commenting_counts_as_editing(group):
    comment(group, "member")

    assert roles(group, "member") == {CreditRole.WRITING_EDITING}


def test_override_equal_to_derived_roles_is_cleared(group):
    write(group, "editor", "First.")

    result = override(group, "editor", "editor", "software", "resources", "no role")
    assert set(result.roles) == {CreditRole.SOFTWARE, CreditRole.RESOURCES}
    assert result.derived == (CreditRole.WRITING_DRAFT,)

    retried = override(group, "editor", "editor", "writing_draft")
    assert retried.roles == (CreditRole.WRITING_DRAFT,)
    write(group, "chair", "Second.")
    write(group, "editor", "Third.", key="outlook")
    with group.database.read() as session:
        contributors = credit_rows.contributors(session, group.sig.id)
    assert all(contributor.override is None for contributor in contributors)
    override(group, "editor", "editor", "writing_draft")
    assert verbs(group.database, "person") == ["credited"] * 3


def test_empty_override_removes_all_roles(group):
    write(group, "editor", "First.")

    assert override(group, "editor", "editor").roles == ()
    assert roles(group, "editor") == set()


def test_only_editors_override_others_roles(group):
    saved = override(group, "editor", "member", "software")
    assert (saved.roles, saved.version, saved.is_own) == (("software",), 1, False)
    assert override(group, "member", "member", "resources").roles == (
        CreditRole.RESOURCES,
    )
    with pytest.raises(NotAllowedError):
        override(group, "member", "other", "software", version=0)
    with pytest.raises(NotAllowedError):
        group.do(credit.roles_form_data, "member", text="<@UOTHER>")


def test_unknown_person_is_not_found(group):
    for text in ("nobody", "<@UNOBODY>", "@", "<!channel>"):
        with pytest.raises(NotFoundError):
            group.do(credit.roles_form_data, "editor", text=text)


def test_person_outside_group_is_not_found(group):
    with pytest.raises(NotFoundError):
        group.do(
            credit.save_roles,
            "editor",
            person_id=999_999,
            version=0,
            chosen=["software"],
        )


# --- Concurrent edits ---


def member_roles(group):
    return group.do(credit.roles_form_data, "member")


@pytest.mark.parametrize("before", [(), ("software",)])
def test_stale_override_returns_both_selections(group, before):
    if before:
        override(group, "member", "member", *before)
    version = member_roles(group).version
    override(group, "editor", "member", "resources", version=version)

    stale = override(group, "member", "member", "validation", version=version)

    assert stale.unsaved == (CreditRole.VALIDATION,)
    assert stale.roles == member_roles(group).roles == (CreditRole.RESOURCES,)
    retried = override(group, "member", "member", "validation", version=stale.version)
    assert retried.unsaved is None
    assert member_roles(group).roles == (CreditRole.VALIDATION,)


def test_duplicate_submission_is_idempotent(group):
    version = member_roles(group).version
    override(group, "member", "member", "software", version=version)

    retried = override(group, "member", "member", "software", version=version)

    assert (retried.unsaved, retried.roles) == (None, (CreditRole.SOFTWARE,))


def test_stale_reset_does_not_undo_newer_override(group):
    override(group, "member", "member", "software")
    version = member_roles(group).version
    override(group, "editor", "member", "resources", version=version)

    stale = override(group, "member", "member", version=version)
    assert stale.unsaved == ()
    assert member_roles(group).roles == (CreditRole.RESOURCES,)
    override(group, "member", "member", version=stale.version)

    late = override(group, "editor", "member", "software", version=stale.version)
    assert late.unsaved == (CreditRole.SOFTWARE,)
    assert member_roles(group).roles == ()


def test_stale_default_selection_keeps_override(group):
    override(group, "editor", "member", "software", version=0)

    assert override(group, "member", "member", version=0).unsaved == ()
    assert member_roles(group).roles == (CreditRole.SOFTWARE,)


@pytest.mark.parametrize("attempt", range(3))
def test_one_of_concurrent_overrides_wins(group, attempt):
    chosen = ("software", "resources", "validation", "methodology")
    with ThreadPoolExecutor(len(chosen)) as pool:
        futures = [
            pool.submit(override, group, "editor", "member", role, version=0)
            for role in chosen
        ]
    results = [future.result() for future in futures]

    (winner,) = [result for result in results if result.unsaved is None]
    assert member_roles(group).roles == winner.roles, attempt
    rejected = {role for result in results for role in result.unsaved or ()}
    assert rejected == set(map(CreditRole, chosen)) - set(winner.roles)


def test_empty_text_and_removed_section_give_no_credit(group):
    write(group, "chair", "Emptied.")
    update(group.database, "section_revision", {"body": " "})
    write(group, "editor", "First.")
    assert roles(group, "editor") == {CreditRole.WRITING_DRAFT}

    update(group.database, "section", {"removed_at": NOW}, key="analysis")

    assert roles(group, "editor") == set()


def test_work_in_one_group_gives_no_credit_in_another(group):
    write(group, "editor", "First.")
    comment(group, "editor")
    override(group, "editor", "editor", "software")
    other = add_group(group.database, "Other", "COTHER")
    editor = group.people["editor"].person
    onboard(group.database, "COTHER", editor.user_id)

    with group.database.read() as session:
        (contributor,) = credit_rows.contributors(session, other.id)

    assert contributor == Contributor(person_id=editor.id, role=Role.MEMBER)
    assert verbs(group.database, "person") == ["credited"]
