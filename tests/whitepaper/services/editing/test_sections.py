"""Section text is preserved byte for byte, even under concurrent edits."""

from concurrent.futures import ThreadPoolExecutor
from threading import Barrier

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from bot.domain.common.errors import (
    InvalidInputError,
    InvalidTransitionError,
    NotAllowedError,
    StaleVersionError,
)
from bot.domain.whitepaper.outline import OutlineTemplate
from bot.services.whitepaper import outline, sections
from bot.services.whitepaper.paper_import import commands as whitepaper_imports
from storage.whitepaper import sections as section_rows
from templates.whitepaper import sections as section_views

pytestmark = pytest.mark.extended

BODY = "  Line one.  \r\n\r\n\tTwo | three\u00a0\n"


def save(group, user, body, *, base=None, key="analysis", reason=""):
    stored = group.section(key)
    return group.do(
        sections.save,
        user,
        section_id=stored.id,
        base_revision=stored.section.revision if base is None else base,
        body=body,
        reason=reason,
    )


def change_owner(group, user):
    stored = group.section("analysis")
    person = group.people[user].person.user_id
    values = {"title": "Analysis", "mode": "handwritten", "person": person}
    target = {"section_id": stored.id, "version": stored.version}
    group.do(outline.update_settings, "chair", **target, values=values)


def test_text_is_stored_verbatim_with_author_and_reason(group):
    saved = save(group, "editor", BODY, reason="  First\nattempt ")

    history = group.do(sections.history, "member", name="analysis")

    assert saved.stored.body == BODY
    newest = history.revisions[0]
    assert (newest.body, newest.reason) == (BODY, "First attempt")
    assert newest.written_at == group.clock()
    assert history.authors[newest.author_id] == "the editor"


def test_unchanged_text_adds_no_revision(group):
    for _ in range(2):
        save(group, "editor", BODY)

    assert group.texts("analysis") == [BODY]


def test_stale_save_keeps_both_texts(group):
    base = group.section("analysis").section.revision
    save(group, "editor", "Theirs.", base=base)

    stale = save(group, "chair", "Mine.", base=base)
    form = group.do(sections.section_for_editing, "chair", name="analysis")

    assert stale.unsaved.body == form.unsaved.body == "Mine."
    assert stale.stored.body == "Theirs."
    assert group.texts("analysis") == ["Theirs."]
    merged = save(group, "chair", "Theirs. Mine.")
    assert merged.unsaved is None
    assert group.texts("analysis") == ["Theirs.", "Theirs. Mine."]
    assert (
        group.do(sections.section_for_editing, "chair", name="analysis").unsaved is None
    )


def test_rejected_text_is_kept_for_author(group):
    stored = group.section("analysis")
    group.do(outline.lock, "chair", section_id=stored.id, locked=True)

    with pytest.raises(InvalidTransitionError, match="locked"):
        save(group, "editor", "Mine.")

    history = group.do(sections.history, "editor", name="analysis")
    assert history.unsaved.body == "Mine."
    assert group.do(sections.history, "chair", name="analysis").unsaved is None
    group.do(sections.discard, "editor", section_id=stored.id)
    assert group.do(sections.history, "editor", name="analysis").unsaved is None


@pytest.mark.parametrize(
    ("user", "words"),
    [
        ("chair", "You can unlock it with /whitepaper outline"),
        ("editor", "The chair or secretariat can unlock it with /whitepaper outline"),
    ],
)
def test_locked_section_hint_depends_on_role(group, user, words):
    stored = group.section("analysis")
    group.do(outline.lock, "chair", section_id=stored.id, locked=True)

    with pytest.raises(InvalidTransitionError, match=words):
        group.do(sections.section_for_editing, user, name="analysis")
    with pytest.raises(InvalidTransitionError, match=words):
        save(group, user, "Mine.")

    assert group.do(sections.history, user, name="analysis").unsaved.body == "Mine."


@pytest.mark.parametrize(
    ("user", "words"),
    [
        (
            "chair",
            (
                "Edit the records, or change the section's settings in /whitepaper "
                "outline to add your own text"
            ),
        ),
        (
            "editor",
            (
                "Edit the records, or ask the chair to change the section's "
                "settings in /whitepaper outline to add your own text"
            ),
        ),
    ],
)
def test_generated_section_hint_depends_on_role(group, user, words):
    with pytest.raises(InvalidTransitionError, match=words):
        group.do(sections.section_for_editing, user, name="practices")


@pytest.mark.parametrize(
    "body",
    [
        pytest.param("a\n<!-- sig:end analysis -->\nb", id="marker"),
        pytest.param("a\x00b", id="null"),
        pytest.param("a\ud800b", id="surrogate"),
    ],
)
def test_unstorable_text_is_rejected(group, body):
    with pytest.raises(InvalidInputError) as error:
        save(group, "editor", body)

    assert set(error.value.fields) == {"body"}
    assert group.texts("analysis") == []


def test_generated_section_cannot_be_edited(group):
    with pytest.raises(InvalidTransitionError, match="records"):
        group.do(sections.section_for_editing, "chair", name="practices")


def test_only_owner_and_editors_write(group):
    with pytest.raises(NotAllowedError, match="/whitepaper comment analysis"):
        save(group, "member", BODY)

    stored = group.section("analysis")
    cluster = group.people["member"].actor.cluster_id
    group.do(
        outline.update_settings,
        "chair",
        section_id=stored.id,
        version=stored.version,
        values={"title": "Analysis", "mode": "handwritten", "cluster": str(cluster)},
    )
    for user in ("member", "colleague"):
        save(group, user, f"By {user}.")
    assert group.texts("analysis") == ["By member.", "By colleague."]


def test_restore_creates_new_revision(group):
    for body in ("One.", "Two."):
        save(group, "editor", body)
    newest = group.section("analysis").section.revision
    previous = {"section_id": group.section("analysis").id, "number": newest - 1}

    group.do(sections.restore, "editor", **previous, base_revision=newest)
    with pytest.raises(StaleVersionError):
        group.do(
            sections.restore,
            "editor",
            section_id=previous["section_id"],
            number=newest,
            base_revision=newest,
        )

    assert group.texts("analysis") == ["One.", "Two.", "One."]
    history = group.do(sections.history, "chair", name="analysis")
    assert history.revisions[0].reason == f"Revision {newest - 1} restored"


def test_revision_diff_contains_new_text(group):
    save(group, "editor", "One cluster pays.")
    saved = save(group, "editor", "Two clusters pay.")

    diff = group.do(
        sections.revision_diff,
        "member",
        section_id=saved.stored.id,
        number=saved.stored.section.revision,
    )

    assert "".join(
        segment.text for segment in diff.segments if segment.change != "removed"
    ) == ("Two clusters pay.")


def test_top_level_heading_gives_warning(group):
    saved = save(group, "editor", "# Too high\n\nText.")

    assert [gap.kind for gap in saved.warnings] == ["heading_too_high"]


TEXTS = st.text(
    st.characters(codec="utf-8", exclude_characters="\x00"), max_size=40
) | st.sampled_from(["\r\n", "# a\r", "\u200b", "```\n<b>", " \t"])
STEPS = st.lists(
    st.tuples(
        st.sampled_from(
            ["write", "restore", "up", "down", "out", "in", "short", "long"]
        ),
        st.sampled_from(["analysis", "introduction", "outlook"]),
        TEXTS,
    ),
    max_size=8,
)


@pytest.mark.slow
@settings(
    max_examples=12,
    suppress_health_check=[HealthCheck.function_scoped_fixture],
)
@given(steps=STEPS)
def test_revisions_survive_any_operation_sequence(group, steps):
    expected = {
        key: group.texts(key) for key in ("analysis", "introduction", "outlook")
    }
    for name, key, body in steps:
        _apply_step(group, name, key, body, expected)

        for other_key, texts in expected.items():
            assert group.texts(other_key) == texts
            current = group.section(other_key).body
            assert current == (texts[-1] if texts else "")


def _apply_step(group, name, key, body, expected):
    stored = group.section(key)
    texts = expected[key]
    target = {"section_id": stored.id}
    if name == "write" and not stored.section.is_removed:
        if body != (texts[-1] if texts else ""):
            texts.append(body)
        save(group, "editor", body, key=key)
    elif name == "restore" and texts and not stored.section.is_removed:
        with group.database.read() as session:
            oldest = section_rows.revisions(session, stored.id)[-1]
        if oldest.body != texts[-1]:
            texts.append(oldest.body)
        base = stored.section.revision
        number = {"number": oldest.number, "base_revision": base}
        group.do(sections.restore, "editor", **target, **number)
    elif name in {"up", "down"} and not stored.section.is_removed:
        position = group.order().index(key) + 1
        move = {"position": position, "step": -1 if name == "up" else 1}
        group.do(outline.move, "chair", **target, **move)
    elif name == "out":
        group.do(outline.remove, "chair", **target)
    elif name == "in":
        group.do(outline.restore_section, "chair", **target)
    elif name in {"short", "long"}:
        group.do(outline.apply_template, "chair", template=OutlineTemplate(name))


def test_section_file_round_trips(group):
    saved = save(group, "editor", "Too long for a form.", key="outlook")
    file = section_views.file_of(saved.stored)
    edited = file.content.replace(b"Too long", b"Now short enough")

    preview = group.do(
        whitepaper_imports.preview_import, "editor", file_name=file.name, data=edited
    )
    group.do(whitepaper_imports.apply_import, "editor", import_id=preview.import_id)

    assert group.section("outlook").body == "Now short enough for a form."


def test_one_concurrent_save_wins_and_all_texts_are_kept(group):
    base = group.section("analysis").section.revision
    barrier = Barrier(3)

    def write(user):
        barrier.wait()
        return save(group, user, f"By {user}.", base=base)

    change_owner(group, "member")
    with ThreadPoolExecutor(3) as pool:
        results = list(pool.map(write, ("chair", "editor", "member")))

    rejected = [result for result in results if result.unsaved]
    assert len(group.texts("analysis")) == 1
    assert len(rejected) == 2
    bodies = {result.unsaved.body for result in rejected} | set(group.texts("analysis"))
    assert bodies == {"By chair.", "By editor.", "By member."}
