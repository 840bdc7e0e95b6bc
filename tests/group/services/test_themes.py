"""The theme register: names, order and merging."""

from dataclasses import replace

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
)
from bot.domain.common.permissions import Role
from bot.domain.group.clusters import Cluster
from bot.domain.group.models import Sig
from bot.domain.group.themes import DEFAULT_THEMES
from bot.domain.matching import OfferKind, OfferState
from bot.domain.recommendations import Recommendation, RecommendationStatus
from bot.domain.whitepaper.assembly import assemble
from bot.services import exchange, practices
from bot.services.group import registers, themes
from storage import recommendations
from storage.group import clusters, sigs
from storage.group import themes as theme_rows
from storage.practices import records as practice_rows
from storage.tables import OfferRow, ThemeRow
from storage.whitepaper import papers as whitepaper

from support.exchange.exchange_files import CORPUS
from support.factories import NOW, make_content, make_practice
from support.groups import TEAM, add_caller


def clock():
    return NOW


@pytest.fixture
def sig(database):
    with database.begin() as session:
        sig = sigs.add(session, Sig(name="Group"))
        theme_rows.ensure_themes(session, sig.id, DEFAULT_THEMES)
        return sigs.bind(session, sig.id, team_id=TEAM, channel_id="CSIG")


@pytest.fixture
def chair(database, sig):
    return add_caller(database, sig, Role.CHAIR, "UCHAIR")


def theme(database, sig, slug):
    with database.read() as session:
        stored = theme_rows.all_themes(session, sig.id)
    return next(t for t in stored if t.slug == slug)


def add_practice(database, sig, number, *slugs, status="submitted"):
    """Store a practice with these themes and return it."""
    draft = make_practice(
        id=0,
        sig_id=sig.id,
        number=None,
        status="draft",
        content=make_content(themes=slugs),
        consent=None,
        author_id=None,
    )
    with database.begin() as session:
        stored = practice_rows.add_draft(session, draft, f"nonce-{number}")
        if status == "draft":
            return stored
        return practice_rows.submit(
            session, stored.submit(number, NOW), f"nonce-{number}"
        )


def themes_of(database, practice):
    with database.read() as session:
        return practice_rows.by_id(session, practice.id).content.themes


def order(database, caller):
    return [t.slug for t in themes.list_themes(database, clock, caller=caller)]


def add(database, caller, nonce="n", **values):
    defaults = {"label": "Patient safety", "description": "What harms nobody."}
    return themes.add(
        database, clock, caller=caller, nonce=nonce, typed=defaults | values
    )


def edit(database, caller, original, **values):
    defaults = {"label": original.label, "description": original.description}
    return themes.edit(
        database,
        clock,
        caller=caller,
        record_id=original.id,
        version=original.version,
        typed=defaults | values,
    )


def merge(database, caller, sig, slug, into):
    theme_id = theme(database, sig, slug).id
    return themes.merge(database, clock, caller=caller, record_id=theme_id, into=into)


def undo(database, caller, sig, slug):
    theme_id = theme(database, sig, slug).id
    return themes.undo_merge(database, clock, caller=caller, record_id=theme_id)


def test_theme_is_added_at_chosen_position(database, sig, chair):
    added = add(database, chair, after="ai")
    last = add(database, chair, "m", label="Ethics")

    assert added.slug == "patient_safety"
    assert order(database, chair)[3:5] == ["ai", "patient_safety"]
    assert order(database, chair)[-1] == last.slug == "ethics"
    assert add(database, chair, after="ai") == added


def test_lookalike_name_is_rejected_even_if_merged(database, sig, chair):
    merge(database, chair, sig, "ai", "data_sharing")

    with pytest.raises(InvalidInputError, match="already a theme called Telehealth"):
        add(database, chair, label="TELEHEALTH and remote-care")
    with pytest.raises(
        InvalidInputError,
        match=r"There's already a theme called Artificial intelligence \(merged\)",
    ):
        add(database, chair, label="Art\u0456ficial intelligence")


def test_renaming_keeps_practice_links(database, sig, chair):
    practice = add_practice(database, sig, 1, "ai")

    edited = edit(
        database, chair, theme(database, sig, "ai"), label="Learning machines"
    )

    assert edited.stored.slug == "ai"
    assert themes_of(database, practice) == ("ai",)
    card = registers.find(
        database,
        clock,
        register=themes.REGISTER,
        caller=chair,
        name="learning machines",
    )
    assert card.use.practices == 1


def test_theme_is_reordered(database, sig, chair):
    edit(database, chair, theme(database, sig, "cluster_governance"), after="first")
    edit(database, chair, theme(database, sig, "eprescription"), after="ai")

    assert order(database, chair)[:5] == [
        "cluster_governance",
        "ehr_access",
        "data_sharing",
        "ai",
        "eprescription",
    ]


def test_edit_conflict_shows_both_versions(database, sig, chair):
    original = theme(database, sig, "ai")
    edit(database, chair, original, label="Learning machines")

    second = edit(database, chair, original, label="Thinking machines")

    assert second.stored.label == "Learning machines"
    assert second.unsaved.label == "Thinking machines"
    third = edit(database, chair, second.stored, label="Thinking machines")
    assert (third.unsaved, third.stored.label) == (None, "Thinking machines")


def test_merge_moves_references_and_can_be_undone(database, sig, chair):
    first = add_practice(database, sig, 1, "ai")
    both = add_practice(database, sig, 2, "ai", "skills", "data_sharing")
    draft = add_practice(database, sig, 3, "telehealth", "ai", status="draft")
    _add_recommendation(database, sig, "ai")
    offer_id = _add_offer(database, sig, theme(database, sig, "ai"))

    card = merge(database, chair, sig, "ai", "data_sharing")

    assert card.successor.slug == "data_sharing"
    assert themes_of(database, first) == ("data_sharing",)
    assert themes_of(database, both) == ("data_sharing", "skills")
    assert themes_of(database, draft) == ("telehealth", "data_sharing")
    moved = registers.find(
        database, clock, register=themes.REGISTER, caller=chair, name="data_sharing"
    ).use
    assert (moved.practices, moved.recommendations, moved.offers) == (2, 1, 1)
    assert _theme_of_offer(database, offer_id) == "data_sharing"
    assert "ai" not in order(database, chair)

    undo(database, chair, sig, "ai")

    assert themes_of(database, first) == ("ai",)
    assert themes_of(database, both) == ("ai", "skills", "data_sharing")
    assert themes_of(database, draft) == ("telehealth", "ai")
    assert _theme_of_offer(database, offer_id) == "ai"
    assert order(database, chair)[3] == "ai"
    restored = registers.find(
        database, clock, register=themes.REGISTER, caller=chair, name="ai"
    ).use
    assert (restored.practices, restored.recommendations, restored.offers) == (2, 1, 1)


def test_merge_and_undo_are_idempotent(database, sig, chair):
    practice = add_practice(database, sig, 1, "ai")

    assert merge(database, chair, sig, "ai", "skills") == merge(
        database, chair, sig, "ai", "skills"
    )
    assert undo(database, chair, sig, "ai") == undo(database, chair, sig, "ai")
    assert themes_of(database, practice) == ("ai",)


def test_merged_slug_resolves_to_successor(database, sig, chair):
    merge(database, chair, sig, "ai", "skills")
    merge(database, chair, sig, "skills", "funding")

    late = add_practice(database, sig, 1, "ai", "skills", "prevention")

    assert themes_of(database, late) == ("funding", "prevention")


def test_merged_theme_is_not_a_chapter_or_option(database, sig, chair):
    add_practice(database, sig, 1, "ai")
    merge(database, chair, sig, "ai", "skills")

    with database.read() as session:
        document = assemble(whitepaper.snapshot(session, sig.id), as_of=NOW.date())

    chapters = [group.theme.slug for group in document.themes if group.theme]
    assert "ai" not in chapters
    assert len(chapters) == len(DEFAULT_THEMES) - 1
    offered = practices.form_options(database, clock, chair).themes
    assert "ai" not in {t.slug for t in offered}


def test_undo_is_blocked_after_practice_edit(database, sig, chair):
    practice = add_practice(database, sig, 1, "ai")
    merge(database, chair, sig, "ai", "skills")
    with database.begin() as session:
        current = practice_rows.by_id(session, practice.id)
        practice_rows.revise(
            session, current, current.revise(replace(current.content, title="Newer"))
        )

    with pytest.raises(InvalidTransitionError, match="later edits to P-1"):
        undo(database, chair, sig, "ai")

    assert themes_of(database, practice) == ("skills",)


def test_merges_are_undone_in_reverse_order(database, sig, chair):
    merge(database, chair, sig, "ai", "skills")
    merge(database, chair, sig, "skills", "funding")

    with pytest.raises(
        InvalidTransitionError, match="Skills and workforce has since been merged too"
    ):
        undo(database, chair, sig, "ai")
    undo(database, chair, sig, "skills")
    undo(database, chair, sig, "ai")

    assert len(order(database, chair)) == len(DEFAULT_THEMES)


@pytest.mark.parametrize("into", ["ai", "no_such_theme", "skills"])
def test_invalid_merge_target_is_rejected(database, sig, chair, into):
    merge(database, chair, sig, "skills", "funding")

    with pytest.raises(InvalidInputError) as caught:
        merge(database, chair, sig, "ai", into)

    assert list(caught.value.fields) == ["into"]
    assert "ai" in order(database, chair)


def test_only_unused_theme_can_be_removed(database, sig, chair):
    add_practice(database, sig, 1, "ai", status="draft")
    merge(database, chair, sig, "skills", "funding")
    unused = theme(database, sig, "prevention")

    for slug in ("ai", "funding", "skills"):
        used = theme(database, sig, slug)
        with pytest.raises(InvalidTransitionError, match="is in use"):
            themes.remove(database, clock, caller=chair, record_id=used.id)
    themes.remove(database, clock, caller=chair, record_id=unused.id)

    assert "prevention" not in order(database, chair)


def test_last_theme_cannot_be_removed(database, chair):
    with database.begin() as session:
        other = sigs.add(session, Sig(name="Small"))
        theme_rows.ensure_themes(session, other.id, DEFAULT_THEMES[:1])
    leader = add_caller(database, other, Role.CHAIR, "ULEADER")
    (last,) = themes.list_themes(database, clock, caller=leader)

    with pytest.raises(InvalidTransitionError, match="last theme"):
        themes.remove(database, clock, caller=leader, record_id=last.id)


@pytest.mark.slow
def test_older_import_does_not_undo_merge(database, tmp_path):
    exported = tmp_path / "before"
    first = exchange.import_file(database, clock, CORPUS).sig
    leader = add_caller(database, first, Role.CHAIR, "ULEADER")
    exchange.export(database, first.id, exported)
    merge(database, leader, first, "skills", "funding")

    exchange.import_file(database, clock, exported / "convenor.json")
    report = exchange.import_file(database, clock, exported / "convenor.json")

    assert report.is_empty
    assert "skills" not in order(database, leader)


@pytest.mark.parametrize("role", [Role.MEMBER, Role.OBSERVER, Role.EXTERNAL])
def test_non_editors_cannot_change_themes(database, sig, chair, role):
    caller = add_caller(database, sig, role, "UWATCH")
    ai = theme(database, sig, "ai")

    for attempt in (
        lambda: add(database, caller),
        lambda: edit(database, caller, ai, label="Mine"),
        lambda: merge(database, caller, sig, "ai", "skills"),
        lambda: undo(database, caller, sig, "ai"),
        lambda: themes.remove(database, clock, caller=caller, record_id=ai.id),
    ):
        with pytest.raises(NotAllowedError):
            attempt()


def test_theme_of_other_group_is_not_found(database, sig, chair):
    with database.begin() as session:
        other = sigs.add(session, Sig(name="Other"))
        theme_rows.ensure_themes(session, other.id, DEFAULT_THEMES)
    foreign = theme(database, other, "ai")

    for attempt in (
        lambda: registers.read(
            database,
            clock,
            register=themes.REGISTER,
            caller=chair,
            record_id=foreign.id,
        ),
        lambda: edit(database, chair, foreign, label="Ours"),
        lambda: merge(database, chair, other, "ai", "skills"),
        lambda: undo(database, chair, other, "ai"),
        lambda: themes.remove(database, clock, caller=chair, record_id=foreign.id),
    ):
        with pytest.raises(NotFoundError):
            attempt()


def _add_recommendation(database, sig, slug):
    recommendation = Recommendation(
        number=1,
        title="Share",
        statement="Share it.",
        rationale="",
        themes=(slug,),
        status=RecommendationStatus.PROPOSED,
    )
    with database.begin() as session:
        recommendations.save(session, sig.id, [recommendation])


def _add_offer(database, sig, topic):
    with database.begin() as session:
        cluster = clusters.add_cluster(
            session, sig.id, Cluster(key="cl-x", name="X", country="DK")
        )
        row = OfferRow(
            sig_id=sig.id,
            nonce="n",
            kind=OfferKind.NEED,
            cluster_id=cluster.id,
            theme_id=topic.id,
            text="Somebody to test with",
            until=NOW.date(),
            stated_on=NOW.date(),
            state=OfferState.OPEN,
        )
        session.add(row)
        session.flush()
        return row.id


def _theme_of_offer(database, offer_id):
    with database.read() as session:
        theme_id = session.get_one(OfferRow, offer_id).theme_id
        return session.get_one(ThemeRow, theme_id).slug
