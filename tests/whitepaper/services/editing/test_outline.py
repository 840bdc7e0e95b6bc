"""Adding, removing, moving and editing outline sections never loses text."""

from datetime import date

import pytest

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    NotFoundError,
    StaleVersionError,
)
from bot.domain.common.permissions import Role
from bot.domain.group.models import Sig
from bot.domain.whitepaper import SectionMode, SectionState
from bot.domain.whitepaper.outline import DEFAULT_SECTIONS, OutlineTemplate
from bot.services.whitepaper import outline, publishing, sections
from storage.group import members, sigs
from storage.whitepaper import papers as whitepaper
from storage.whitepaper import sections as section_rows

from support.groups import add_caller

pytestmark = pytest.mark.extended

BODY = "  Line one.  \r\n\r\n\tTwo | three\u00a0\n"


def write(group, key, body=BODY, user="chair"):
    stored = group.section(key)
    return group.do(
        sections.save,
        user,
        section_id=stored.id,
        base_revision=stored.section.revision,
        body=body,
    )


def settings_form(stored, **changes):
    section = stored.section
    values = {"title": section.title, "mode": section.mode.value}
    return values | {key: str(value) for key, value in changes.items()}


def update_settings(group, key, **changes):
    stored = group.section(key)
    return group.do(
        outline.update_settings,
        "chair",
        section_id=stored.id,
        version=stored.version,
        values=settings_form(stored, **changes),
    )


def set_state(group, key, state, user="chair"):
    stored = group.section(key)
    return group.do(
        outline.change_state,
        user,
        section_id=stored.id,
        revision=stored.section.revision,
        state=state,
    )


def test_new_group_has_standard_outline(group):
    assert group.order() == [section.key for section in DEFAULT_SECTIONS]


def test_viewing_outline_stores_default_paper(group):
    with group.database.read() as session:
        snapshot = whitepaper.snapshot(session, group.sig.id)

    assert snapshot.paper.title == "White paper of the Group"
    assert [section.key for section in snapshot.paper.sections] == group.order()


def test_switching_templates_keeps_text_and_is_reversible(group):
    write(group, "analysis")
    before = group.order()

    view = group.do(outline.apply_template, "chair", template=OutlineTemplate.SHORT)
    assert [card.stored.section.key for card in view.cards] == [
        "title_page",
        "colophon",
        "key_issues",
        "practices",
        "recommendations",
        "annex_contributors",
        "annex_references",
        "analysis",
    ]
    assert group.section("practices").section.title == "Best practices"
    assert group.section("analysis").body == BODY
    group.do(outline.apply_template, "chair", template=OutlineTemplate.STANDARD)

    assert group.order() == before
    assert group.texts("analysis") == [BODY]


def test_template_keeps_section_with_text_mixed(group):
    update_settings(group, "practices", mode="mixed")
    write(group, "practices")

    group.do(outline.apply_template, "chair", template=OutlineTemplate.SHORT)

    assert group.section("practices").section.mode is SectionMode.MIXED


def test_custom_title_survives_template(group):
    update_settings(group, "practices", title="Cases")

    group.do(outline.apply_template, "chair", template=OutlineTemplate.SHORT)

    assert group.section("practices").section.title == "Cases"


def test_custom_section_key_is_permanent(group):
    values = {"title": "Ética y datos", "after": str(group.section("practices").id)}
    added = group.do(outline.add, "chair", nonce="n", values=values)
    repeated = group.do(outline.add, "chair", nonce="n", values=values)
    update_settings(group, added.section.key, title="Ethics")

    assert (added.section.key, repeated.id) == ("etica_y_datos", added.id)
    position = group.order().index("practices") + 1
    assert group.order()[position] == "etica_y_datos"
    assert group.section("etica_y_datos").section.title == "Ethics"


def test_readding_standard_section_restores_text(group):
    write(group, "outlook")
    group.do(outline.remove, "chair", section_id=group.section("outlook").id)
    assert "outlook" not in group.order()

    values = {"known": "outlook"}
    group.do(outline.add, "chair", nonce="n", values=values)

    assert group.section("outlook").body == BODY
    assert not group.section("outlook").section.is_removed


@pytest.mark.parametrize("title", ["", "!!!", "practices", "Рractices"])
def test_duplicate_or_empty_title_is_rejected(group, title):
    with pytest.raises(InvalidInputError) as error:
        group.do(outline.add, "chair", nonce="n", values={"title": title})

    assert "title" in error.value.fields


def test_removed_section_is_restored_with_text_and_position(group):
    write(group, "analysis")
    before = group.order()
    section_id = group.section("analysis").id

    group.do(outline.remove, "chair", section_id=section_id)
    group.do(outline.remove, "chair", section_id=section_id)
    with group.database.read() as session:
        snapshot = whitepaper.snapshot(session, group.sig.id)
    group.do(outline.restore_section, "chair", section_id=section_id)

    assert "analysis" not in {section.key for section in snapshot.paper.sections}
    assert (group.order(), group.texts("analysis")) == (before, [BODY])


def test_title_page_and_locked_section_cannot_be_removed(group):
    locked = group.section("outlook").id
    group.do(outline.lock, "chair", section_id=locked, locked=True)

    for section_id in (group.section("title_page").id, locked):
        with pytest.raises(InvalidTransitionError):
            group.do(outline.remove, "chair", section_id=section_id)


def test_repeated_move_is_applied_once(group):
    section_id = group.section("introduction").id
    position = group.order().index("introduction") + 1

    for _ in range(2):
        group.do(
            outline.move, "chair", section_id=section_id, position=position, step=-1
        )

    assert group.order().index("introduction") == position - 2


def test_hiding_text_needs_confirmation(group):
    group.do(outline.apply_template, "chair", template=OutlineTemplate.LONG)
    write(group, "networks")

    with pytest.raises(
        InvalidInputError, match="Confirm below that it should be hidden"
    ):
        update_settings(group, "networks", mode="generated")
    update_settings(group, "networks", mode="generated", aside="yes")

    assert group.section("networks").section.mode is SectionMode.GENERATED
    assert group.section("networks").body == BODY


def test_owner_is_person_or_cluster(group):
    cluster_id = group.people["member"].actor.cluster_id

    update_settings(group, "analysis", person="UOTHER", due="2026-12-01")
    update_settings(group, "outlook", cluster=cluster_id)
    with pytest.raises(InvalidInputError, match="not both"):
        update_settings(group, "outlook", cluster=cluster_id, person="UOTHER")

    with group.database.read() as session:
        other = group.people["other"].person.id
        by_person = section_rows.owned_by(session, group.sig.id, other)
        by_cluster = section_rows.owned_by(session, group.sig.id, cluster_id=cluster_id)
    assert [(section.key, section.due_on) for section in by_person] == [
        ("analysis", date(2026, 12, 1))
    ]
    assert [section.key for section in by_cluster] == ["outlook"]


def test_section_needs_owner_after_owner_leaves(group):
    update_settings(group, "analysis", person="UOTHER")
    other = group.people["other"].person.id
    with group.database.begin() as session:
        chair = group.people["chair"].person.id
        members.end(session, group.sig.id, other, by=chair, now=group.clock())

    stored = group.section("analysis")

    assert stored.has_lost_owner
    assert stored.needs_owner


def test_stale_settings_are_rejected(group):
    stored = group.section("analysis")
    update_settings(group, "analysis", title="One")

    with pytest.raises(StaleVersionError):
        group.do(
            outline.update_settings,
            "chair",
            section_id=stored.id,
            version=stored.version,
            values=settings_form(stored, title="Two"),
        )


def test_drafts_await_agreement_only_if_the_group_agrees_sections(group):
    def waiting():
        readiness = group.do(publishing.status, "chair")
        return [stored.section.key for stored in readiness.not_agreed]

    write(group, "analysis")
    write(group, "introduction")
    assert waiting() == []

    set_state(group, "analysis", SectionState.IN_REVIEW)
    assert waiting() == ["analysis"]

    set_state(group, "analysis", SectionState.AGREED)
    assert waiting() == ["introduction"]


def test_editing_agreed_section_reopens_review(group):
    with pytest.raises(InvalidTransitionError, match="no text yet"):
        set_state(group, "analysis", SectionState.IN_REVIEW)
    write(group, "analysis")
    assert group.section("analysis").section.state is SectionState.DRAFT
    set_state(group, "analysis", SectionState.IN_REVIEW)
    set_state(group, "analysis", SectionState.AGREED)

    saved = write(group, "analysis", "Another text.")

    assert saved.was_agreed
    assert group.section("analysis").section.state is SectionState.IN_REVIEW


def test_agreeing_to_stale_revision_is_rejected(group):
    write(group, "analysis")
    stale = group.section("analysis")
    write(group, "analysis", "Another text.")

    with pytest.raises(StaleVersionError):
        group.do(
            outline.change_state,
            "chair",
            section_id=stale.id,
            revision=stale.section.revision,
            state=SectionState.AGREED,
        )


def test_owner_submits_for_review_and_only_leaders_agree(group):
    update_settings(group, "analysis", person="UOTHER")
    write(group, "analysis", user="other")

    set_state(group, "analysis", SectionState.IN_REVIEW, user="other")
    with pytest.raises(NotAllowedError):
        set_state(group, "analysis", SectionState.AGREED, user="other")
    with pytest.raises(NotAllowedError, match="Only the editors and the owner"):
        set_state(group, "analysis", SectionState.DRAFT, user="member")

    assert group.section("analysis").section.state is SectionState.IN_REVIEW


def test_section_of_other_group_is_not_found(group, database):

    with database.begin() as session:
        other = sigs.add(session, Sig(name="Other"))
    stranger = add_caller(database, other, Role.CHAIR, "USTRANGER")
    section_id = group.section("analysis").id

    for use_case, arguments in (
        (outline.card, {}),
        (outline.remove, {}),
        (outline.settings, {}),
        (sections.history, {"name": section_id}),
    ):
        kwargs = arguments or {"section_id": section_id}
        with pytest.raises(NotFoundError):
            use_case(database, group.clock, caller=stranger, **kwargs)
