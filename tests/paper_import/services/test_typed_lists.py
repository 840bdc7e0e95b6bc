"""Correcting a list that its author typed as plain lines."""

import pytest

from bot.domain.common.permissions import Role
from bot.domain.practices import PracticeContent
from bot.domain.whitepaper.markup.gfm import to_gfm
from templates.whitepaper.documents.word_export.word import render_docx

from support.paper.corrected_paper import add_practice
from support.paper.edited_group import next_draft, part_of, preview_file
from support.paper.paper_group import seed_paper


@pytest.mark.extended
@pytest.mark.parametrize("name", ["draft.md", "draft.docx"])
def test_corrections_arrive_in_their_lists(sqlite_database, name):
    paper = seed_paper(sqlite_database)
    group = paper.group
    author = group.add(Role.MEMBER, "UAUTHOR", group.estonia)
    content = PracticeContent(
        title="R&D at home",
        country="EE",
        description="We do this:\n1) Nurses call\n2) Some doctors visit",
        evidence="- 5,800 visits in 2026\n- Some GPs save time [R&D]",
        difficulties="- Few nurses\n- Some long roads",
    )
    add_practice(sqlite_database, group.clock, author, paper.chair, content)
    draft, _ = next_draft(paper)
    edited = draft.replace("Some ", "Many ")
    data = to_gfm(draft).replace("Some ", "Many ").encode()
    if name.endswith(".docx"):
        data = render_docx(edited).content

    preview = preview_file(paper, name, data)
    paper.apply_import(preview, paper.chair)

    assert not preview.plan.generated
    assert "\n- Many long roads" in edited
    assert part_of(next_draft(paper)[0], "p-1") == part_of(edited, "p-1")
