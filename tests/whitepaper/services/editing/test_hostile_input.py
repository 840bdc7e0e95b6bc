"""Hostile input in sections, titles and comments is stored verbatim or rejected."""

import json
from contextlib import suppress

import pytest

from bot.domain.common.errors import ConvenorError
from bot.domain.whitepaper import Section, SectionMode
from bot.domain.whitepaper.markup.markers import split_regions
from bot.services.whitepaper import comments, sections
from bot.services.whitepaper import outline as outline_service
from storage.whitepaper import papers as whitepaper
from storage.whitepaper import sections as section_rows
from templates.whitepaper import comments as comment_views
from templates.whitepaper import outline as outline_views
from templates.whitepaper import sections as text_views
from templates.whitepaper.documents import drafts as documents

from support.hostile_texts import MORE_TEXTS, TEXTS
from support.paper.factories_paper import AS_OF

PINGS = ("<!channel", "<!here", "<!everyone", "<!subteam")


def sections_for(group, texts):
    """Add one section per text and return their ids."""
    with group.database.begin() as session:
        paper = whitepaper.paper(session, group.sig.id)
        return [
            section_rows.add(
                session,
                paper.id,
                Section(
                    key=f"own_{index}",
                    title=f"Section {index}",
                    position=90 + index,
                    mode=SectionMode.HANDWRITTEN,
                ),
            )
            for index, _ in enumerate(texts)
        ]


def paper_of(group):
    with group.database.read() as session:
        snapshot = whitepaper.snapshot(session, group.sig.id)
    return documents.build_draft(snapshot, as_of=AS_OF)


@pytest.mark.slow
def test_saved_text_appears_verbatim_in_paper(group):
    texts = TEXTS + MORE_TEXTS
    saved_texts = {}
    for section_id, text in zip(sections_for(group, texts), texts, strict=True):
        with suppress(ConvenorError):
            saved = group.do(
                sections.save,
                "editor",
                section_id=section_id,
                base_revision=1,
                body=text,
                reason=text[:100],
            )
            saved_texts[saved.stored.section.key] = text
            history = group.do(sections.history, "member", name=section_id)
            payload = json.dumps(text_views.history(history).arguments())
            assert not any(ping in payload for ping in PINGS)

    draft = paper_of(group)

    bodies = {region.key: region.body for region in split_regions(draft.markdown)[1::2]}
    assert saved_texts == {key: bodies[key] for key in saved_texts}
    assert len(texts) / 2 < len(saved_texts) < len(texts)
    assert "<script" not in draft.html


@pytest.mark.slow
def test_titles_and_comments_cannot_ping_or_forge_headings(group):
    order = group.order()
    for number, text in enumerate(TEXTS):
        with suppress(ConvenorError):
            values = {"title": text[:150]}
            added = group.do(
                outline_service.add, "chair", nonce=str(number), values=values
            )
            group.do(
                comments.add_comment,
                "member",
                section_id=added.id,
                nonce=str(number),
                values={"text": text[:3000], "proposal": text[:3000]},
            )
            view = group.do(comments.section_comments, "editor", name=added.id)
            payload = json.dumps(comment_views.section_comments(view).arguments())
            assert not any(ping in payload for ping in PINGS)

    outline = group.do(outline_service.outline, "chair")
    for offset in range(0, len(outline.cards), 10):
        payload = json.dumps(
            outline_views.outline_list(outline, offset=offset).arguments()
        )
        assert not any(ping in payload for ping in PINGS)
    assert len(group.order()) > len(order) + 10
    lines = paper_of(group).markdown.split("\n")
    # No title page, foreword, recommendations, practices or references.
    assert sum(line.startswith("## ") for line in lines) == len(group.order()) - 5
