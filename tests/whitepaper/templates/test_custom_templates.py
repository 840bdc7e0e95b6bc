"""Custom templates replace or add sections; errors name the file and line."""

from dataclasses import replace

import pytest
from jinja2 import Environment
from jinja2.nodes import Getattr, Name

from bot import app as composition
from bot.cli import doctor
from bot.domain.common.errors import ConvenorError
from bot.domain.whitepaper import SectionMode
from bot.settings import load
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents import labels, words
from templates.whitepaper.documents.customising import custom_templates
from templates.whitepaper.documents.customising.template_sources import (
    NO_CUSTOM_TEMPLATES,
)
from templates.whitepaper.documents.paper_markdown import FOLDER

from support.paper.factories_paper import (
    AS_OF,
    make_practice,
    make_section,
    make_snapshot,
)

pytestmark = pytest.mark.extended

HOSTILE = "<script>*x*</script> [a](javascript:1)"


def folder_with(tmp_path, **sources):
    for name, source in sources.items():
        (tmp_path / f"{name}.md").write_bytes(source.encode())
    return tmp_path


def draft_markdown(custom, **changes):
    snapshot = make_snapshot(**changes)
    return documents.build_draft(snapshot, as_of=AS_OF, custom=custom).markdown


@pytest.mark.essential
def test_no_templates_change_nothing(tmp_path):
    assert custom_templates.load(None) is NO_CUSTOM_TEMPLATES
    assert draft_markdown(custom_templates.load(tmp_path)) == draft_markdown(
        NO_CUSTOM_TEMPLATES
    )


def test_template_replaces_section_and_escapes_values(tmp_path):
    source = "{% for p in paper.register %}\n- {{ p.content.title }}\n{% endfor %}\r\n"
    custom = custom_templates.load(
        folder_with(tmp_path, practices=source, README="# Read")
    )

    markdown = draft_markdown(custom, practices=(make_practice(title=HOSTILE),))

    part = markdown.partition("{#sec-practices}")[2].partition("\n## ")[0].strip()
    assert part.startswith("- &lt;script&gt;&#42;x&#42;")
    assert "<script>" not in markdown
    assert custom.names == ("practices",)


def test_new_template_renders_section_that_selects_it(tmp_path):
    source = "{{ paper.counts.practices }} practices, version {{ stamp.version }}."
    custom = custom_templates.load(folder_with(tmp_path, at_a_glance=source))
    snapshot = make_snapshot()
    extra = make_section("own", "generated", template="at_a_glance", position=99)
    sections = (*snapshot.paper.sections, extra)
    paper = replace(snapshot.paper, sections=sections)

    assert "0 practices, version 0.1." in draft_markdown(custom, paper=paper)


def test_names_used_by_templates_exist():
    modules = {"labels": labels, "words": words}
    used = {
        (part.node.name, part.attr)
        for source in FOLDER.rglob("*.md")
        for part in Environment(autoescape=True)
        .parse(source.read_text("utf-8"))
        .find_all(Getattr)
        if isinstance(part.node, Name) and part.node.name in modules
    }
    assert ("labels", "EVIDENCE_LEVELS") in used
    assert [name for name in used if not hasattr(modules[name[0]], name[1])] == []


def test_builtin_templates_work_as_custom_templates(tmp_path):
    for path in FOLDER.glob("*.md"):
        (tmp_path / path.name).write_bytes(path.read_bytes())

    custom = custom_templates.load(tmp_path)

    practices = (make_practice(),)
    assert draft_markdown(custom, practices=practices) == draft_markdown(
        NO_CUSTOM_TEMPLATES, practices=practices
    )


@pytest.mark.essential
@pytest.mark.parametrize(
    ("source", "line", "message"),
    [
        pytest.param(
            "one\n{{ papper.title }}", 2, "“papper” is undefined", id="variable"
        ),
        pytest.param("\n\n{{ paper.titel }}", 3, "titel", id="field"),
        pytest.param("a\n{% for x in %}", 2, "", id="syntax"),
        pytest.param("{% if paper %}\nopen", 2, "endif", id="open"),
        pytest.param("{{ paper.title | shout }}", 1, "shout", id="filter"),
        pytest.param("a\n{{ 1 / 0 }}", 2, "division", id="arithmetic"),
        pytest.param("a\n{{ paper.__class__.mro() }}", 2, "", id="sandbox"),
        pytest.param("a\n## Own heading", 2, "###", id="heading"),
        pytest.param("{{ paper.sections }}", 1, "tuple", id="no text"),
    ],
)
def test_error_names_file_and_line(tmp_path, source, line, message):
    with pytest.raises(ConvenorError) as error:
        custom_templates.load(folder_with(tmp_path, analysis=source))

    where = f"{tmp_path / 'analysis.md'}, line {line}: "
    assert where in str(error.value)
    assert message in str(error.value)


def test_marker_bad_encoding_and_missing_folder_are_rejected(tmp_path):
    marker = "<!-- sig:begin a rev=1 sha=00000000 -->"
    with pytest.raises(ConvenorError, match="section markers"):
        custom_templates.load(folder_with(tmp_path, analysis=marker))
    (tmp_path / "analysis.md").write_bytes(b"\xff\xfe")
    with pytest.raises(ConvenorError, match="UTF-8"):
        custom_templates.load(tmp_path)
    with pytest.raises(ConvenorError, match="Can't read the folder"):
        custom_templates.load(tmp_path / "none")


def test_runtime_error_names_file_and_line(tmp_path):
    source = "x\n{{ 1 // (paper.counts.practices - 2) }}"
    custom = custom_templates.load(folder_with(tmp_path, practices=source))
    practices = (make_practice(1), make_practice(2))

    with pytest.raises(ConvenorError, match=r"practices\.md, line 2"):
        draft_markdown(custom, practices=practices)


def test_handwritten_section_ignores_template(tmp_path):
    custom = custom_templates.load(folder_with(tmp_path, analysis="Never printed."))
    section = make_section("analysis", SectionMode.HANDWRITTEN, body="Words.")
    paper = replace(make_snapshot().paper, sections=(section,))

    assert "Never printed" not in draft_markdown(custom, paper=paper)


def test_doctor_reports_templates_and_errors(tmp_path):
    folder = folder_with(tmp_path, at_a_glance="{{ paper.title }}")
    settings = load(None, slack_bot_token="xoxb-1", slack_app_token="xapp-1")
    configured = settings.model_copy(update={"convenor_templates": folder})

    (valid,) = doctor._check_templates(configured)
    (folder / "at_a_glance.md").write_text("{{ title }}", "utf-8")
    (broken,) = doctor._check_templates(configured)

    assert (valid.name, valid.advice) == (
        "White paper templates (at_a_glance)",
        None,
    )
    assert "at_a_glance.md, line 1" in broken.advice
    assert list(doctor._check_templates(settings)) == []


def test_invalid_template_prevents_startup(tmp_path):
    folder = folder_with(tmp_path, practices="{{ papper }}")
    settings = load(
        None,
        slack_bot_token="xoxb-1",
        slack_app_token="xapp-1",
        database_url=f"sqlite:///{tmp_path / 'none.db'}",
        convenor_templates=folder,
    )

    with pytest.raises(ConvenorError, match=r"practices\.md, line 1"):
        composition.build(settings)

    assert not (tmp_path / "none.db").exists()
