"""Creating, editing and listing offers and requests, on both databases."""

from dataclasses import replace
from datetime import timedelta

import pytest

from bot.domain.common.errors import InvalidInputError, NotAllowedError, NotFoundError
from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.contact_details import fingerprint
from bot.domain.matching import OfferFilter, OfferKind, OfferState, default_until
from bot.domain.practices import Visibility
from bot.services import matching
from storage.practices import records as practices

from support.factories import NOW, make_content, make_practice
from support.factories_matching import TODAY, make_offer_input, seed_two_clusters
from support.groups import add_caller, remove_membership


def clock():
    return NOW


@pytest.fixture
def group(database):
    """A group and one representative of each of its two clusters."""
    sig, one, other = seed_two_clusters(database)
    member = add_caller(database, sig, Role.MEMBER, "UONE", cluster_id=one)
    outsider = add_caller(database, sig, Role.MEMBER, "UTWO", cluster_id=other)
    return sig, member, outsider


def create_offer(database, caller, nonce="n", **changes):
    return matching.create_offer(
        database,
        clock,
        caller=caller,
        nonce=nonce,
        values=make_offer_input(**changes),
        confirmed=fingerprint(changes.get("text", "")),
    ).offer


def update_offer(database, caller, offer, *, version=None, **changes):
    return matching.update_offer(
        database,
        clock,
        caller=caller,
        offer_id=offer.id,
        version=version or offer.version,
        values=make_offer_input(**changes),
    )


def offer_texts(database, caller, offer_filter=OfferFilter.OURS):
    entries = matching.list_offers(
        database, clock, caller=caller, offer_filter=offer_filter
    )
    return [entry.offer.text for entry in entries]


def test_offer_belongs_to_cluster_and_is_visible_to_all(database, group):
    _, member, outsider = group

    offer = create_offer(database, member, text="A test bed", may_print=True)

    assert (offer.cluster_name, offer.person_id) == (
        "Tallinn Health Cluster",
        member.person.id,
    )
    assert (offer.theme, offer.theme_label) == (
        "telehealth",
        "Telehealth and remote care",
    )
    assert offer.stated_on == TODAY
    assert offer_texts(database, member) == ["A test bed"]
    assert offer_texts(database, outsider) == []
    assert offer_texts(database, outsider, OfferFilter.ALL) == ["A test bed"]
    assert offer_texts(database, outsider, OfferFilter.OFFERS) == ["A test bed"]
    assert offer_texts(database, outsider, OfferFilter.NEEDS) == []


def test_repeated_submission_creates_one_offer(database, group):
    _, member, outsider = group

    assert create_offer(database, member) == create_offer(database, member)
    assert len(offer_texts(database, member)) == 1
    with pytest.raises(NotAllowedError, match="This form belongs to someone else"):
        create_offer(database, outsider)


def test_invalid_input_saves_nothing(database, group):
    _, member, _ = group

    with pytest.raises(InvalidInputError) as caught:
        create_offer(database, member, text=" ", theme="gardening", practice_id=99)

    assert set(caught.value.fields) == {"text", "theme", "practice"}
    assert offer_texts(database, member) == []


def test_contact_warning_is_shown_once_per_text(database, group):
    _, member, _ = group
    arguments = {"caller": member, "nonce": "n"}
    first = "Write to a@b.org"
    other = "Write to c@d.org"

    warned = matching.create_offer(
        database, clock, values=make_offer_input(text=first), **arguments
    )
    second = matching.create_offer(
        database,
        clock,
        values=make_offer_input(text=other),
        confirmed=fingerprint(first),
        **arguments,
    )
    assert (warned.offer, warned.contacts) == (None, ("a@b.org",))
    assert second.contacts == ("c@d.org",)
    assert offer_texts(database, member) == []

    saved = matching.create_offer(
        database,
        clock,
        values=make_offer_input(text=other),
        confirmed=fingerprint(other),
        **arguments,
    )
    assert saved.offer.text == other


def test_caller_without_cluster_gets_instructions(database, group):
    sig, *_ = group
    chair = add_caller(database, sig, Role.CHAIR, "UCHAIR")

    with pytest.raises(
        NotAllowedError,
        match=(
            "Offers and requests belong to a cluster, and I don't know which one "
            "you represent"
        ),
    ):
        matching.form_options(database, clock, caller=chair)
    with pytest.raises(
        NotAllowedError,
        match=(
            "Offers and requests belong to a cluster, and I don't know which one "
            "you represent"
        ),
    ):
        create_offer(database, chair)


@pytest.mark.parametrize("role", [Role.OBSERVER, Role.EXTERNAL])
def test_observer_and_guest_cannot_manage_offers(database, group, role):
    sig, member, _ = group
    offer = create_offer(database, member)
    guest = add_caller(
        database, sig, role, "UGUEST", cluster_id=member.actor.cluster_id
    )

    for call in (
        lambda: create_offer(database, guest, "other"),
        lambda: matching.form_options(database, clock, caller=guest),
        lambda: update_offer(database, guest, offer),
        lambda: matching.close(database, clock, caller=guest, offer_id=offer.id),
        lambda: matching.reopen(database, clock, caller=guest, offer_id=offer.id),
        lambda: matching.get_editable(database, clock, caller=guest, offer_id=offer.id),
        lambda: matching.list_matches(database, clock, caller=guest),
        lambda: matching.search_practices(database, clock, caller=guest, text=""),
    ):
        with pytest.raises(NotAllowedError):
            call()


def test_observer_can_list_offers_but_guest_cannot(database, group):
    sig, member, _ = group
    create_offer(database, member, text="A test bed")
    observer = add_caller(database, sig, Role.OBSERVER, "UOBSERVER")
    guest = add_caller(database, sig, Role.EXTERNAL, "UGUEST")

    (entry,) = matching.list_offers(
        database, clock, caller=observer, offer_filter=OfferFilter.ALL
    )
    assert not entry.may_change
    assert not entry.may_close
    with pytest.raises(NotAllowedError):
        offer_texts(database, guest, OfferFilter.ALL)


def test_only_own_cluster_can_change_offer(database, group):
    sig, member, outsider = group
    offer = create_offer(database, member)
    colleague = add_caller(
        database, sig, Role.ALTERNATE, "UTHREE", cluster_id=member.actor.cluster_id
    )

    updated = update_offer(database, colleague, offer, text="Two test beds").offer

    assert (updated.text, updated.version) == ("Two test beds", 2)
    assert updated.person_id == member.person.id
    with pytest.raises(
        NotAllowedError, match="Only members of Tallinn Health Cluster can change this"
    ):
        update_offer(database, outsider, updated)
    with pytest.raises(
        NotAllowedError, match="Only members of Tallinn Health Cluster can change this"
    ):
        matching.close(database, clock, caller=outsider, offer_id=offer.id)


def test_kind_cannot_change(database, group):
    _, member, _ = group
    offer = create_offer(database, member, kind=OfferKind.NEED)

    updated = update_offer(database, member, offer, kind=None, text="New").offer

    assert updated.kind is OfferKind.NEED


def test_editor_becomes_contact_if_contact_has_left(database, group):
    sig, member, _ = group
    offer = create_offer(database, member)
    colleague = add_caller(
        database, sig, Role.MEMBER, "UTHREE", cluster_id=member.actor.cluster_id
    )
    with database.begin() as session:
        remove_membership(session, sig.id, member.person.id)

    updated = update_offer(database, colleague, offer, text="New").offer

    assert updated.person_id == colleague.person.id


def test_concurrent_edit_returns_newer_text(database, group):
    _, member, _ = group
    offer = create_offer(database, member)
    update_offer(database, member, offer, text="First")

    second = update_offer(database, member, offer, text="Second")
    repeated = update_offer(database, member, offer, text="First")

    assert second.offer is None
    assert second.newer.text == "First"
    assert repeated.offer.text == "First"
    replaced = update_offer(database, member, offer, version=2, text="Second")
    assert replaced.offer.text == "Second"


def test_close_and_reopen_are_idempotent(database, group):
    sig, member, _ = group
    offer = create_offer(database, member, until=TODAY)
    chair = add_caller(database, sig, Role.CHAIR, "UCHAIR")

    closed = matching.close(database, clock, caller=chair, offer_id=offer.id)
    repeated = matching.close(database, clock, caller=member, offer_id=offer.id)

    assert closed == repeated
    assert closed.state is OfferState.CLOSED
    assert offer_texts(database, member, OfferFilter.ALL) == []
    assert offer_texts(database, member) == [offer.text]
    reopened = matching.reopen(database, clock, caller=member, offer_id=offer.id)
    assert reopened.until == TODAY
    assert (
        matching.reopen(database, clock, caller=member, offer_id=offer.id) == reopened
    )


def test_expired_offer_is_unlisted_and_reopens_with_new_date(database, group):
    _, member, outsider = group
    offer = create_offer(database, member, until=TODAY)

    def tomorrow():
        return NOW + timedelta(days=1)

    def all_offers():
        return matching.list_offers(
            database, tomorrow, caller=outsider, offer_filter=OfferFilter.ALL
        )

    assert all_offers() == ()
    (own,) = matching.list_offers(
        database, tomorrow, caller=member, offer_filter=OfferFilter.OURS
    )
    assert not own.is_open
    reopened = matching.reopen(database, tomorrow, caller=member, offer_id=offer.id)
    assert reopened.until == default_until(tomorrow().date())
    assert len(all_offers()) == 1


def test_offer_of_other_group_is_not_found(database, group):
    _, member, _ = group
    offer = create_offer(database, member)
    elsewhere, cluster_id, _ = seed_two_clusters(database, "COTHER")
    other = add_caller(database, elsewhere, Role.CHAIR, "UELSE", cluster_id=cluster_id)

    for call in (
        lambda: update_offer(database, other, offer),
        lambda: matching.close(database, clock, caller=other, offer_id=offer.id),
        lambda: matching.get_editable(database, clock, caller=other, offer_id=offer.id),
    ):
        with pytest.raises(NotFoundError):
            call()
    for offer_filter in OfferFilter:
        assert offer_texts(database, other, offer_filter) == []


def store_practice(database, sig, caller, nonce, *, accepted=True, **content):
    with database.begin() as session:
        draft = make_practice(
            id=0,
            sig_id=sig.id,
            number=None,
            status="draft",
            content=make_content(themes=(), **content),
            consent=None,
            author_id=caller.person.id,
            cluster_id=caller.actor.cluster_id,
        )
        draft = practices.add_draft(session, draft, nonce)
        stored = practices.submit(session, draft.submit(int(nonce), NOW), nonce)
        if accepted:
            stored = practices.change_status(session, stored, stored.accept(NOW))
        return stored


def test_only_own_or_public_practices_can_be_linked(database, group):
    sig, member, outsider = group
    own = store_practice(database, sig, member, "1", accepted=False, title="Own heart")
    public = store_practice(database, sig, outsider, "2", title="Public heart")
    waiting = store_practice(database, sig, outsider, "3", accepted=False)
    hidden = store_practice(
        database, sig, outsider, "4", visibility=Visibility.SIG_ONLY
    )

    def search(text):
        results = matching.search_practices(database, clock, caller=member, text=text)
        return [practice.id for practice in results]

    assert search("") == [own.id, public.id]
    assert search("HEART") == [own.id, public.id]
    assert search("p-2") == [public.id]
    offer = create_offer(database, member, practice_id=public.id)
    assert offer.practice_number == 2
    for unlinkable in (waiting, hidden):
        with pytest.raises(
            InvalidInputError,
            match=(
                "Please select one of your cluster's practices, or an accepted "
                "public practice"
            ),
        ):
            create_offer(database, member, "other", practice_id=unlinkable.id)


def test_practice_lists_its_open_offers(database, group):
    sig, member, outsider = group
    practice = store_practice(database, sig, member, "1")
    offer = create_offer(database, member, practice_id=practice.id)
    create_offer(database, member, "other")
    guest = add_caller(database, sig, Role.EXTERNAL, "UGUEST")

    def linked_offers(caller):
        return matching.offers_for_practice(
            database, clock, caller=caller, practice_id=practice.id
        )

    assert linked_offers(outsider) == (offer,)
    assert linked_offers(guest) == ()
    matching.close(database, clock, caller=member, offer_id=offer.id)
    assert linked_offers(outsider) == ()


def test_merged_theme_resolves_to_successor(database, group):
    _, member, outsider = group
    need = create_offer(database, member, kind=OfferKind.NEED, text="x1", theme="ai")
    create_offer(database, outsider, "other", text="y2", theme="telehealth")
    assert matching.list_matches(database, clock, caller=member) == ()
    with database.begin() as session:
        session.connection().exec_driver_sql(
            "UPDATE theme SET merged_into_id = (SELECT id FROM theme other WHERE "
            "other.slug = 'telehealth') WHERE slug = 'ai'"
        )

    (match,) = matching.list_matches(database, clock, caller=member)

    assert match.pair.is_same_theme
    assert match.pair.need == replace(
        need, theme="telehealth", theme_label="Telehealth and remote care"
    )
