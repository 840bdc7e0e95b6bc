"""Outline, text and comment views handle maximum-length and hostile text."""

import json
from dataclasses import replace
from datetime import UTC, datetime

import pytest

from bot.domain.common.comparing.diff import diff_texts
from bot.domain.group.clusters import Cluster
from bot.domain.whitepaper import Section, SectionMode, SectionState
from bot.domain.whitepaper.comments import (
    Comment,
    CommentPeriod,
    CommentPeriodNotice,
    CommentReplyNotice,
    CommentsOverview,
    CommentView,
    PositionView,
    SectionComments,
)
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
from bot.domain.whitepaper.states import CommentKind, CommentState
from templates.common.files import UploadOutcome
from templates.common.forms import RecordModalState
from templates.whitepaper import comments, sections
from templates.whitepaper import outline as outline_views

HOSTILE = "<!channel> <@U1|x> *b* & <https://evil.example|bank>"
NOW = datetime(2026, 11, 21, 12, tzinfo=UTC)
STATE = RecordModalState(nonce="n", channel="C1", record_id=1)


def hostile_text(limit):
    return (HOSTILE * limit)[:limit]


SECTION = Section(
    id=1,
    key="a" * 40,
    title=hostile_text(150),
    position=1,
    mode=SectionMode.MIXED,
    owner="someone",
    due_on=NOW.date(),
    locked=True,
    body=hostile_text(30_000),
    revision=12,
    state=SectionState.AGREED,
)
STORED = StoredSection(section=SECTION, has_lost_owner=True, owner_cluster_id=7)
CARD = SectionCard(
    stored=STORED, owner=hostile_text(150), may_write=True, is_overdue=True
)
OUTLINE = OutlineView(cards=(CARD,) * 40, removed=(STORED,) * 60, may_change=True)
PERIOD = CommentPeriod(
    id=1,
    sections=(SECTION.key,) * 9,
    note=hostile_text(500),
    opened_at=NOW,
    closes_at=NOW,
)
COMMENT = Comment(
    id=1,
    section_id=1,
    kind=CommentKind.POSITION,
    text=hostile_text(3000),
    proposal=hostile_text(3000),
    consolidates=(1, 2),
    is_late=True,
    answer=hostile_text(500),
    state=CommentState.DECLINED,
)
COMMENT_VIEW = CommentView(
    comment=COMMENT, author=hostile_text(150), is_consolidated=True
)
REVISIONS = tuple(
    Revision(
        section_id=1,
        number=number,
        body=hostile_text(3000),
        author_id=1,
        reason=hostile_text(200),
        written_at=NOW,
    )
    for number in range(30, 0, -1)
)
HISTORY = SectionHistory(
    stored=STORED,
    owner=hostile_text(150),
    revisions=REVISIONS,
    authors={1: hostile_text(150)},
    may_write=True,
    unsaved=UnsavedText(body="x", base_revision=1),
)
SECTION_COMMENTS = SectionComments(
    stored=STORED,
    entries=(COMMENT_VIEW,) * 25,
    period=PERIOD,
    is_late=True,
    may_comment=True,
    may_answer=True,
    has_cluster=True,
)
POSITION = PositionView(
    stored=STORED,
    cluster=hostile_text(150),
    comment=COMMENT,
    colleagues=(COMMENT_VIEW,) * 3,
    is_late=True,
    unsaved=COMMENT,
)
DIFF = RevisionDiff(
    stored=STORED,
    revision=REVISIONS[0],
    segments=diff_texts(hostile_text(9000), "x " * 4000),
)
POSTS = {
    "outline": outline_views.outline_list(OUTLINE),
    "outline's end": outline_views.outline_list(OUTLINE, offset=30),
    "card": outline_views.section_card(CARD, OUTLINE, notice="Saved.", open_comments=3),
    "removed": outline_views.removed_sections(OUTLINE),
    "out": outline_views.section_removed(STORED),
    "history": sections.history(HISTORY, offset=10),
    "difference": sections.revision_diff(DIFF),
    "saved": sections.saved(SectionSaveResult(stored=STORED, was_agreed=True)),
    "too long": sections.too_long(STORED),
    "file": sections.file_progress(STORED).delivered(UploadOutcome.UNCERTAIN),
    "overview": comments.overview(
        CommentsOverview(
            sections=((STORED, 3, 2),) * 60, periods=(PERIOD,), may_open=True
        )
    ),
    "board": comments.section_comments(SECTION_COMMENTS, offset=10),
    "opened": comments.period_announcement(
        CommentPeriodNotice(
            period=PERIOD, titles=(SECTION.title,) * 9, zone="Europe/Brussels"
        )
    ),
    "answered": comments.reply_notification(
        CommentReplyNotice(
            comment=COMMENT, section=SECTION.title, group=hostile_text(150)
        )
    ),
}
FORMS = {
    "new": outline_views.new_section_modal(
        STATE,
        NewSectionOptions(standard=DEFAULT_SECTIONS, sections=(STORED,) * 150),
        [f"t{number}" for number in range(120)],
    ),
    "settings": outline_views.settings_modal(
        STATE,
        SectionSettings(
            stored=STORED,
            clusters=(Cluster(id=7, key="c", name=hostile_text(150), country="EE"),),
        ),
    ),
    "edit": sections.edit_modal(
        STATE,
        STORED,
        unsaved=UnsavedText(
            body=hostile_text(3000), reason=hostile_text(200), base_revision=1
        ),
        is_stale=True,
    ),
    "comment": comments.comment_modal(STATE, STORED, is_late=True),
    "position": comments.position_modal(STATE, POSITION),
    "answer": comments.reply_modal(STATE, STORED, COMMENT_VIEW),
    "window": comments.period_modal(STATE, [STORED] * 150, until=NOW.date()),
}


def texts(value):
    """Yield every mrkdwn text; Slack does not parse rich text."""
    if isinstance(value, dict):
        if value.get("type") == "mrkdwn":
            yield value["text"]
        value = list(value.values())
    if isinstance(value, list):
        for item in value:
            yield from texts(item)


@pytest.mark.parametrize("name", POSTS)
def test_message_fits_limits_and_pings_nobody(name):
    post = POSTS[name]

    parsed = [*texts(json.loads(json.dumps(post.arguments()))), post.text]

    assert len(post.blocks) <= 50
    assert all(len(text) <= 3000 for text in parsed[:-1])
    assert len(post.text) <= 4000
    pings = ("<!channel", "<@U1|", "<https://evil")
    assert not any(ping in text for ping in pings for text in parsed)


@pytest.mark.parametrize("name", FORMS)
def test_modal_fits_limits(name):
    view = FORMS[name].to_dict()

    assert len(view["blocks"]) <= 100
    assert all(len(text) <= 3000 and "<!" not in text for text in texts(view))
    assert len(json.dumps(view)) < 250_000


def test_reader_sees_no_management_buttons():
    outline = replace(OUTLINE, may_change=False, removed=())
    reader = replace(CARD, may_write=False)

    payload = json.dumps(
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
        assert action_id not in payload


def test_stale_edit_modal_shows_both_texts():
    stored = replace(STORED, section=replace(SECTION, body="Theirs *as it is*."))
    unsaved = UnsavedText(body="Mine.", reason="Why", base_revision=1)

    view = sections.edit_modal(STATE, stored, unsaved=unsaved, is_stale=True).to_dict()

    fields = {
        block["block_id"]: block["element"]["initial_value"]
        for block in view["blocks"]
        if block["type"] == "input"
    }
    assert fields == {"body": "Mine.", "reason": "Why"}
    assert "Theirs *as it is*." in json.dumps(view)


def test_generated_section_is_not_labelled_empty():
    generated = replace(
        SECTION, mode=SectionMode.GENERATED, state=SectionState.EMPTY, body=None
    )
    card = replace(CARD, stored=StoredSection(section=generated))

    payload = json.dumps(outline_views.section_card(card, OUTLINE).arguments())

    assert "empty" not in payload
    assert "automatic" in payload


@pytest.mark.parametrize("name", ["outline", "card", "history", "overview"])
def test_message_names_sections_by_title_not_key(name):
    assert SECTION.key not in json.dumps(POSTS[name].arguments())


def test_period_confirmation_shows_no_keys():
    assert SECTION.key not in comments.period_opened(PERIOD).text
