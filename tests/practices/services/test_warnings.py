"""Checks before submitting a practice: contact details, duplicates and defaults."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.errors import InvalidInputError, NotAllowedError, NotFoundError
from bot.domain.practices import (
    Attribution,
    Declaration,
    PracticeContent,
    PracticeStatus,
    Visibility,
)
from bot.services import practices
from storage.group import clusters
from storage.practices import records as practice_rows

from support.factories import make_content
from support.practices.review_group import DECLARED, ReviewGroup

pytestmark = pytest.mark.extended

OTHER = {
    "title": "Remote heart check in villages",
    "summary": "A nurse with a tablet and a cardiologist on call.",
}


@pytest.fixture
def group(database):
    return ReviewGroup(database)


def warnings_for(
    group, name="author", nonce="new", *, confirmed=frozenset(), **content
):
    return practices.submission_warnings(
        group.database,
        group.clock,
        caller=group.people[name],
        nonce=nonce,
        change=lambda _: make_content(**content),
        declaration=DECLARED,
        confirmed=confirmed,
    )


def save(group, name="author", nonce="new", **content):
    return practices.save_draft(
        group.database,
        group.clock,
        caller=group.people[name],
        nonce=nonce,
        change=lambda _: make_content(**content),
    )


def merge(group, practice, name="author", nonce="new", declared=DECLARED):
    return practices.merge_into_practice(
        group.database,
        group.clock,
        caller=group.people[name],
        nonce=nonce,
        practice_id=practice.id,
        declaration=declared,
    )


def drafts(group, name="author"):
    own = practices.list_own(group.database, group.clock, caller=group.people[name])
    return [practice for practice in own if practice.status is PracticeStatus.DRAFT]


# --- contact details ----------------------------------------------------------------


def test_confirmed_contacts_are_not_warned_about_again(group):
    first = warnings_for(group, problem="Write to a@b.org.")

    assert first.contacts == {"problem": ("a@b.org",)}
    assert not first.duplicates
    second = warnings_for(
        group, problem="Do write to a@b.org.", confirmed=first.confirmed
    )
    assert not second
    more = warnings_for(
        group, problem="a@b.org, 12345678", confirmed=first.confirmed, title="7" * 9
    )
    assert more.contacts == {"title": ("7" * 9,), "problem": ("12345678",)}


def test_validation_errors_precede_warnings(group):
    with pytest.raises(InvalidInputError) as caught:
        warnings_for(group, evidence="", valid_as_of="2027", title="a@b.org")

    assert list(caught.value.fields) == ["evidence", "valid_as_of"]


def test_edit_warns_only_about_new_contacts(group):
    practice = group.submit(problem="Write to a@b.org.")

    def contacts_for(problem):
        return practices.edit_warnings(
            group.database,
            group.clock,
            caller=group.people["author"],
            practice_id=practice.id,
            change=lambda before: replace(before, problem=problem),
        ).contacts

    assert contacts_for("Please write to a@b.org.") == {}
    assert contacts_for("a@b.org or c@d.org") == {"problem": ("c@d.org",)}


# --- duplicates ---------------------------------------------------------------------


def test_duplicate_is_reported_without_saving(group):
    practice = group.submit()

    warnings = warnings_for(
        group, "denmark", title="In all pharmacies: digital prescriptions"
    )

    assert [practice.ref for practice in warnings.duplicates] == [practice.ref]
    assert warnings.editable == ()
    assert drafts(group, "denmark") == []
    assert not warnings_for(group, **OTHER)


def test_new_version_is_offered_only_to_those_who_may_edit(group):
    practice = group.submit()

    assert warnings_for(group, "author").editable == (practice.id,)
    assert warnings_for(group, "france").editable == (practice.id,)
    assert warnings_for(group, "portugal").editable == ()


def test_submitted_form_has_no_warnings(group):
    practice = group.submit()

    assert not warnings_for(group, nonce=practice.nonce)


def test_unreadable_practice_is_not_reported_as_duplicate(group):
    group.submit(visibility=Visibility.SIG_ONLY)

    assert warnings_for(group, "denmark").duplicates
    assert not warnings_for(group, "external").duplicates


def test_observer_cannot_request_warnings(group):
    with pytest.raises(NotAllowedError):
        warnings_for(group, "observer")


def test_draft_of_other_user_is_refused(group):
    save(group)

    with pytest.raises(NotAllowedError):
        warnings_for(group, "denmark")


# --- a new version ------------------------------------------------------------------


def test_draft_becomes_new_revision_and_is_deleted(group):
    practice = group.submit(trl=9, difficulties="The first winter.")
    save(group, title="Digital prescriptions everywhere", difficulties="")

    newer = merge(group, practice)

    assert newer.number == practice.number
    assert newer.content.title == "Digital prescriptions everywhere"
    assert newer.content.difficulties == "The first winter."
    assert newer.content.trl == 9
    assert newer.revision == 2
    assert drafts(group) == []


def test_accepted_revision_stays_listed_after_merge(group):
    practice = group.submit()
    group.run(practices.accept, "chair", practice)
    save(group, title="Digital prescriptions everywhere")

    newer = merge(group, practice)

    assert newer.status is PracticeStatus.SUBMITTED
    assert newer.accepted_revision == 1
    readable = practices.list_practices(
        group.database, group.clock, caller=group.people["member"]
    )
    assert [practice.content.title for practice in readable] == [practice.content.title]


def test_merge_is_idempotent(group):
    practice = group.submit()
    save(group, title="Digital prescriptions everywhere")
    first = merge(group, practice)

    assert merge(group, practice) == first


def test_editor_merge_keeps_attribution_and_consent(group):
    practice = group.submit(attribution=Attribution.ANONYMOUS)
    save(group, "france", attribution=Attribution.ORGANISATION, title="Better")

    newer = merge(group, practice, "france", declared=Declaration())

    assert newer.content.attribution is Attribution.ANONYMOUS
    assert newer.content.title == "Better"
    assert newer.consent == practice.consent


def test_author_merge_renews_consent(group):
    practice = group.submit()
    save(group, visibility=Visibility.SIG_ONLY)

    with pytest.raises(InvalidInputError):
        merge(group, practice, declared=Declaration(has_rights=True))
    assert len(drafts(group)) == 1
    newer = merge(group, practice, declared=replace(DECLARED, may_publish=False))

    assert newer.content.visibility is Visibility.SIG_ONLY
    assert not newer.consent.publish


@pytest.mark.parametrize("name", ["denmark", "member", "observer", "external"])
def test_others_cannot_merge_into_practice(group, name):
    practice = group.submit()
    group.people["saver"] = group.people["denmark"]
    save(group, "saver", nonce="theirs")

    with pytest.raises(NotAllowedError):
        merge(group, practice, name, nonce="theirs")
    assert group.reload(practice).revision == 1


def test_draft_of_other_user_cannot_be_merged(group):
    practice = group.submit()
    save(group, "denmark", nonce="theirs")

    with pytest.raises(NotAllowedError, match="This draft belongs to someone else"):
        merge(group, practice, nonce="theirs")
    assert len(drafts(group, "denmark")) == 1


def test_submitted_draft_cannot_be_merged(group):
    practice = group.submit()
    other = group.submit(**OTHER)

    with pytest.raises(NotAllowedError, match="You've already submitted this as P-2"):
        merge(group, practice, nonce=other.nonce)


def test_merge_is_refused_while_working_copy_exists(group):
    practice = group.submit()
    practices.save_edit(
        group.database,
        group.clock,
        caller=group.people["author"],
        practice_id=practice.id,
        revision=1,
        change=lambda before: replace(before, title="Half-way"),
    )
    save(group, title="Another")

    with pytest.raises(
        NotAllowedError, match="Please finish those first with /practice edit P-1"
    ):
        merge(group, practice)
    with group.database.read() as session:
        author = group.people["author"].person.id
        working_copy = practice_rows.working_copy(session, practice.id, author)
    assert working_copy.content.title == "Half-way"
    assert len(drafts(group)) == 1


def test_withdrawn_practice_cannot_be_merged_into(group):
    practice = group.submit()
    save(group)
    group.run(practices.withdraw, "author", practice)

    with pytest.raises(NotAllowedError, match="withdrawn"):
        merge(group, practice)
    assert len(drafts(group)) == 1


def test_practice_of_other_group_is_not_found(group):
    theirs = ReviewGroup(group.database, "COTHER").submit()
    save(group)

    with pytest.raises(NotFoundError):
        merge(group, theirs)


# --- defaults -----------------------------------------------------------------------


def test_defaults_come_from_author_cluster(group):
    author = group.people["author"]
    with group.database.begin() as session:
        cluster = clusters.cluster(session, group.sig.id, author.actor.cluster_id)
        clusters.update_cluster(
            session,
            group.sig.id,
            replace(cluster, nuts="EE00", scope="national", language="et"),
        )

    options = practices.form_options(group.database, group.clock, author)
    draft = practices.save_draft(
        group.database,
        group.clock,
        caller=author,
        nonce="n",
        change=lambda defaults: replace(defaults, title="Mine"),
    )

    assert options.defaults.organisation == "Cluster EE"
    assert (options.defaults.country, options.defaults.nuts) == ("EE", "EE00")
    assert draft.content == replace(options.defaults, title="Mine")


def test_defaults_are_empty_without_cluster(group):
    caller = group.people["secretariat"]

    options = practices.form_options(group.database, group.clock, caller)

    assert options.defaults == PracticeContent()


def test_form_options_list_own_drafts(group):
    save(group, nonce="1", title="First")
    save(group, nonce="2", title="Second")
    save(group, "denmark", nonce="3")

    options = practices.form_options(
        group.database, group.clock, group.people["author"]
    )

    assert [practice.content.title for practice in options.drafts] == [
        "First",
        "Second",
    ]


def test_future_as_of_date_is_rejected(group):
    group.moment += timedelta(days=1)
    group.submit(valid_as_of="2026-11-22")

    with pytest.raises(InvalidInputError) as caught:
        group.submit(valid_as_of="2026-11-23", **OTHER)

    assert list(caught.value.fields) == ["valid_as_of"]


def test_no_patient_declaration_is_required_and_stored(group):
    practice = group.submit()

    assert practice.consent.names_no_patient
    with pytest.raises(InvalidInputError) as caught:
        practices.submit(
            group.database,
            group.clock,
            caller=group.people["author"],
            nonce="x",
            change=lambda _: make_content(**OTHER),
            declaration=replace(DECLARED, names_no_patient=False),
        )
    assert (
        "Please remove anything that could identify a patient, and tick the box"
        " to confirm."
    ) in caught.value.fields["consent"]
