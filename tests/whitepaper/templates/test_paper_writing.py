"""Outline, text and comment views handle maximum-length and hostile text."""

import json
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.domain.group.clusters import Cluster
from bot.domain.whitepaper import Section, SectionMode, SectionState
from bot.domain.whitepaper.comments import (
    Comment,
    CommentKind,
    CommentPeriod,
    CommentPeriodNotice,
    CommentReplyNotice,
    CommentsOverview,
    CommentState,
    CommentView,
    PositionView,
    SectionComments,
)
from bot.domain.whitepaper.diff import diff_texts
from bot.domain.whitepaper.outline import (
    DEFAULT_SECTIONS,
    NewSectionOptions,
    OutlineView,
    SectionCard,
    SectionSettings,
)
from bot.domain.whitepaper.sections import (
    Revision,
    RevisionDiff,
    SectionHistory,
    SectionSaveResult,
    StoredSection,
    UnsavedText,
)
from templates.common.files import UploadOutcome
from templates.common.forms import RecordModalState
from templates.whitepaper import comments, sections
from templates.whitepaper import outline as outline_views

HOSTILE = "<!channel> <@U1|x> *b* & <https://evil.example|bank>"
NOW = datetime(2026, 11, 21, 12, tzinfo=UTC)
ABOUT = RecordModalState(nonce="n", channel="C1", record_id=1)


def long(limit):
    return (HOSTILE * limit)[:limit]


PART = Section(
    id=1,
    key="a" * 40,
    title=long(150),
    position=1,
    mode=SectionMode.MIXED,
    owner="someone",
    due_on=NOW.date(),
    locked=True,
    body=long(30_000),
    revision=12,
    state=SectionState.AGREED,
)
KEPT = StoredSection(section=PART, has_lost_owner=True, owner_cluster_id=7)
CARD = SectionCard(kept=KEPT, owner=long(150), may_write=True, is_overdue=True)
OUTLINE = OutlineView(cards=(CARD,) * 40, removed=(KEPT,) * 60, may_change=True)
WINDOW = CommentPeriod(
    id=1, sections=(PART.key,) * 9, note=long(500), opened_at=NOW, closes_at=NOW
)
COMMENT = Comment(
    id=1,
    section_id=1,
    kind=CommentKind.POSITION,
    text=long(3000),
    proposal=long(3000),
    consolidates=(1, 2),
    is_late=True,
    answer=long(500),
    state=CommentState.DECLINED,
)
SAID = CommentView(comment=COMMENT, by=long(150), taken_up=True)
REVISIONS = tuple(
    Revision(
        section_id=1,
        number=number,
        body=long(3000),
        author_id=1,
        reason=long(200),
        written_at=NOW,
    )
    for number in range(30, 0, -1)
)
HISTORY = SectionHistory(
    kept=KEPT,
    owner=long(150),
    revisions=REVISIONS,
    authors={1: long(150)},
    may_write=True,
    unsaved=UnsavedText(body="x", base_revision=1),
)
BOARD = SectionComments(
    kept=KEPT,
    said=(SAID,) * 25,
    window=WINDOW,
    is_late=True,
    may_comment=True,
    may_answer=True,
    has_cluster=True,
)
POSITION = PositionView(
    kept=KEPT,
    cluster=long(150),
    comment=COMMENT,
    colleagues=(SAID,) * 3,
    is_late=True,
    refused=COMMENT,
)
DIFFERENCE = RevisionDiff(
    kept=KEPT, revision=REVISIONS[0], pieces=diff_texts(long(9000), "x " * 4000)
)
POSTS = {
    "outline": outline_views.outline_list(OUTLINE),
    "outline's end": outline_views.outline_list(OUTLINE, offset=30),
    "card": outline_views.section_card(CARD, OUTLINE, said="Saved.", waiting=3),
    "removed": outline_views.removed_sections(OUTLINE),
    "out": outline_views.section_removed(KEPT),
    "history": sections.history(HISTORY, offset=10),
    "difference": sections.difference(DIFFERENCE),
    "saved": sections.saved(SectionSaveResult(kept=KEPT, was_agreed=True)),
    "too long": sections.too_long(KEPT),
    "file": sections.file_progress(KEPT).delivered(UploadOutcome.UNCERTAIN),
    "overview": comments.overview(
        CommentsOverview(
            sections=((KEPT, 3, 2),) * 60, windows=(WINDOW,), may_open=True
        )
    ),
    "board": comments.section_comments(BOARD, offset=10),
    "opened": comments.period_announcement(
        CommentPeriodNotice(
            window=WINDOW, titles=(PART.title,) * 9, zone="Europe/Brussels"
        )
    ),
    "answered": comments.reply_notification(
        CommentReplyNotice(comment=COMMENT, section=PART.title, group=long(150))
    ),
}
FORMS = {
    "new": outline_views.new_section_modal(
        ABOUT,
        NewSectionOptions(known=DEFAULT_SECTIONS, sections=(KEPT,) * 150),
        [f"t{number}" for number in range(120)],
    ),
    "settings": outline_views.settings_modal(
        ABOUT,
        SectionSettings(
            kept=KEPT,
            clusters=(Cluster(id=7, key="c", name=long(150), country="EE"),),
        ),
    ),
    "edit": sections.edit_modal(
        ABOUT,
        KEPT,
        unsaved=UnsavedText(body=long(3000), reason=long(200), base_revision=1),
        is_stale=True,
    ),
    "comment": comments.form(ABOUT, KEPT, is_late=True),
    "position": comments.position(ABOUT, POSITION),
    "answer": comments.answer(ABOUT, KEPT, SAID),
    "window": comments.window(ABOUT, [KEPT] * 150, until=NOW.date()),
}


def texts(value):
    """Yield every text that Slack would parse; rich text it never does."""
    if isinstance(value, dict):
        if value.get("type") == "mrkdwn":
            yield value["text"]
        value = list(value.values())
    if isinstance(value, list):
        for each in value:
            yield from texts(each)


@pytest.mark.parametrize("name", POSTS)
def test_a_message_keeps_slacks_limits_and_pings_nobody(name):
    post = POSTS[name]

    parsed = [*texts(json.loads(json.dumps(post.arguments()))), post.text]

    assert len(post.blocks) <= 50
    assert all(len(text) <= 3000 for text in parsed[:-1])
    assert len(post.text) <= 4000
    signs = ("<!channel", "<@U1|", "<https://evil")
    assert not any(sign in text for sign in signs for text in parsed)


@pytest.mark.parametrize("name", FORMS)
def test_a_form_keeps_slacks_limits(name):
    view = FORMS[name].to_dict()

    assert len(view["blocks"]) <= 100
    assert all(len(text) <= 3000 and "<!" not in text for text in texts(view))
    assert len(json.dumps(view)) < 250_000


def test_a_reader_is_shown_no_buttons_of_chairs():
    outline = replace(OUTLINE, may_change=False, removed=())
    reader = replace(CARD, may_write=False)

    shown = json.dumps(
        [
            outline_views.outline_list(outline).arguments(),
            outline_views.section_card(reader, outline).arguments(),
        ]
    )

    for action_id in (
        outline_views.ADD,
        outline_views.WRITE,
        outline_views.LOCK,
        outline_views.REMOVE,
    ):
        assert action_id not in shown


def test_the_form_that_comes_back_has_both_texts():
    kept = replace(KEPT, section=replace(PART, body="Theirs *as it is*."))
    mine = UnsavedText(body="Mine.", reason="Why", base_revision=1)

    view = sections.edit_modal(ABOUT, kept, unsaved=mine, is_stale=True).to_dict()

    fields = {
        block["block_id"]: block["element"]["initial_value"]
        for block in view["blocks"]
        if block["type"] == "input"
    }
    assert fields == {"body": "Mine.", "reason": "Why"}
    assert "Theirs *as it is*." in json.dumps(view)


def test_what_is_only_generated_is_not_called_empty():
    made = replace(
        PART, mode=SectionMode.GENERATED, state=SectionState.EMPTY, body=None
    )
    card = replace(CARD, kept=StoredSection(section=made))

    shown = json.dumps(outline_views.section_card(card, OUTLINE).arguments())

    assert "empty" not in shown
    assert "automatic" in shown
