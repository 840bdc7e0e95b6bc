"""The documentation matches the application's behaviour."""

import json
import os
import re
from itertools import pairwise
from pathlib import Path
from urllib.parse import unquote

import jsonschema
import pytest
from markdown_it import MarkdownIt
from typer.main import get_command

from bot.cli import app
from bot.playground.methods import GUESSED, METHODS
from bot.settings import Settings
from bot.slack import scopes
from templates.common import help as helps

from support import reference_pages
from support.paths import ROOT

README = (ROOT / "README.md").read_text("utf-8")
PAGES = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")])


def page(*names):
    """Return the text of pages of the manual."""
    return "\n".join(
        (ROOT / "docs" / f"{name}.md").read_text("utf-8") for name in names
    )


# What people do in Slack.
MANUAL = page("members", "chairs", "meetings", "white-paper")
SETTINGS = page("settings")
PERMISSIONS = page("privacy")
COMMANDS = page("running")
EXAMPLE = (ROOT / ".env.example").read_text("utf-8")
MANIFESTS = ("manifest.json", "manifest.http.json")
SCHEMA = json.loads((ROOT / "tests/data/manifest.schema.json").read_text("utf-8"))
# What the project must not name: it stands alone.
FOREIGN = re.compile(
    r"\.\./sh[a]red|/(?:home|root|work)/|https?://[^ ]*/simple/?|/packages/[0-9a-f]{2}/"
    r"|(?<!emit-)index-url",
    re.IGNORECASE,
)


def manifest(name):
    return json.loads((ROOT / name).read_text("utf-8"))


@pytest.mark.parametrize(("method", "error"), GUESSED)
def test_what_the_stand_in_guesses_is_listed(method, error):
    assert re.search(rf"^\| `{method}` \| `{error}` ", page("slack"), re.MULTILINE)


def test_the_errors_of_each_method_that_the_bot_calls_are_known():
    groups = "auth|canvases|chat|conversations|users|views"
    sources = [
        each for part in ("bot", "handlers") for each in ROOT.glob(f"{part}/**/*.py")
    ]
    called = {
        name.replace("_", ".")
        for each in sources
        if "playground" not in each.parts
        for name in re.findall(rf"\.((?:{groups})_\w+)\b", each.read_text("utf-8"))
        if name not in {"views_of", "views_where"}  # our own, for action items
    }

    assert {"auth.test", "canvases.edit", "views.push"} < called
    assert called - {*METHODS} == set()


@pytest.mark.parametrize("name", sorted(Settings.model_fields))
def test_every_setting_is_explained(name):
    assert f"`{name.upper()}`" in SETTINGS
    assert re.search(rf"^#?{name.upper()}=", EXAMPLE, re.MULTILINE)


def test_no_other_setting_is_explained():
    named = set(re.findall(r"^#?([A-Z_]+)=", EXAMPLE, re.MULTILINE))

    assert named == {name.upper() for name in Settings.model_fields}


@pytest.mark.parametrize("generate", [reference_pages.commands, reference_pages.roles])
def test_the_generated_pages_match_the_code(generate):
    path = ROOT / "docs" / f"{generate.__name__}.md"
    if os.environ.get("UPDATE_GOLDEN"):
        path.write_text(generate(), "utf-8")

    assert path.read_text("utf-8") == generate()


@pytest.mark.parametrize(
    "example", [line.example for lines in helps.COMMANDS.values() for line in lines]
)
def test_every_command_in_slack_is_in_the_manual(example):
    assert f"`{example}`" in page("commands")


@pytest.mark.parametrize("name", sorted(get_command(app).commands))
def test_every_command_of_the_command_line_is_explained(name):
    assert re.search(rf"`convenor {name}\b", COMMANDS)


@pytest.mark.parametrize("name", MANIFESTS)
def test_a_manifest_is_valid(name):
    jsonschema.Draft7Validator(SCHEMA).validate(manifest(name))


@pytest.mark.parametrize("name", MANIFESTS)
def test_a_manifest_asks_for_the_scopes_that_are_explained(name):
    asked = manifest(name)["oauth_config"]["scopes"]

    assert set(asked["bot"]) == {*scopes.REQUIRED, *scopes.OPTIONAL}
    assert set(asked["bot_optional"]) == set(scopes.OPTIONAL)
    rows = re.findall(r"^\| (`.*?`)( \(optional\))? \|", PERMISSIONS, re.MULTILINE)
    explained = {
        scope: bool(optional)
        for names, optional in rows
        for scope in re.findall(r"`(\S+)`", names)
    }
    assert explained == {each: each in scopes.OPTIONAL for each in asked["bot"]}


@pytest.mark.parametrize("name", MANIFESTS)
def test_a_manifest_has_the_commands_that_exist(name):
    commands = manifest(name)["features"]["slash_commands"]

    assert {each["command"] for each in commands} == set(helps.COMMANDS)
    assert all(each["should_escape"] for each in commands)
    for each in commands:
        for word in helps.subcommands(each["command"]):
            assert word in each["usage_hint"]


@pytest.mark.parametrize("name", MANIFESTS)
def test_a_manifest_subscribes_to_the_events_that_are_explained(name):
    events = manifest(name)["settings"]["event_subscriptions"]["bot_events"]

    assert events == list(scopes.EVENTS)


@pytest.mark.parametrize("name", MANIFESTS)
def test_a_manifest_has_the_shortcuts_that_exist(name):
    shortcuts = manifest(name)["features"]["shortcuts"]

    assert [tuple(each.values()) for each in shortcuts] == list(scopes.SHORTCUTS)
    assert all(f"*{each['name']}*" in MANUAL for each in shortcuts)


def test_the_manifests_differ_only_in_the_transport():
    socket, http = (manifest(name) for name in MANIFESTS)
    for command in http["features"]["slash_commands"]:
        assert command.pop("url").endswith("/slack/events")
    assert http["settings"]["interactivity"].pop("request_url")
    assert http["settings"]["interactivity"].pop("message_menu_options_url")
    assert http["settings"]["event_subscriptions"].pop("request_url")
    http["settings"]["socket_mode_enabled"] = True

    assert http == socket


def test_the_first_screen_of_the_readme_has_both_commands():
    screen = "\n".join(README.splitlines()[:25])

    assert "make demo" in screen
    assert "make test" in screen


def links_and_anchors(text):
    """Read a page as its readers see it: where it leads, and where one can arrive."""
    links, anchors = [], set()
    tokens = MarkdownIt().enable("table").parse(text)
    for before, token in pairwise(tokens):
        inside = token.children or []
        links += [each.attrs["href"] for each in inside if each.type == "link_open"]
        links += [each.attrs["src"] for each in inside if each.type == "image"]
        if before.type == "heading_open":
            words = "".join(each.content for each in inside).lower()
            anchors.add(re.sub(r"[^\w\- ]", "", words).replace(" ", "-"))
    return links, anchors


@pytest.mark.parametrize("path", PAGES, ids=lambda path: path.name)
def test_links_inside_the_documents_lead_somewhere(path):
    links, _ = links_and_anchors(path.read_text("utf-8"))
    for link in links:
        if re.match(r"[a-z]+:", link):
            continue
        name, _, anchor = unquote(link).partition("#")
        target = (path.parent / name).resolve() if name else path
        assert target.exists(), link
        assert target.is_relative_to(ROOT), link
        if anchor:
            assert anchor in links_and_anchors(target.read_text("utf-8"))[1], link


def test_every_page_can_be_reached_from_the_readme():
    reached, waiting = set(), [ROOT / "README.md"]
    while waiting:
        path = waiting.pop()
        if path in reached or path.suffix != ".md":
            continue
        reached.add(path)
        links, _ = links_and_anchors(path.read_text("utf-8"))
        waiting += [
            (path.parent / link.partition("#")[0]).resolve()
            for link in links
            if not re.match(r"[a-z]+:|#", link)
        ]

    assert reached >= set(PAGES)


@pytest.mark.parametrize("name", ["architecture.md", "developers.md"])
def test_the_files_that_developers_are_sent_to_are_there(name):
    text = (ROOT / "docs" / name).read_text("utf-8")
    named = re.findall(r"`((?:bot|handlers|storage|templates|tests)/[\w/.]*)`", text)

    assert named
    assert [each for each in named if not (ROOT / each).exists()] == []


def test_the_project_names_no_foreign_place():
    suffixes = {".py", ".md", ".toml", ".json", ".lock", ".html", ".js", ".css", ".sh"}
    named = [".ci/run", "Makefile", ".env.example"]
    files = [ROOT / name for name in named]
    for folder in ("bot", "docs", "handlers", "storage", "templates", "tests"):
        files += [p for p in (ROOT / folder).rglob("*") if p.suffix in suffixes]
    files += [p for p in ROOT.iterdir() if p.suffix in suffixes]
    found = [
        f"{path.relative_to(ROOT)}: {match[0]}"
        for path in files
        if path != Path(__file__)
        for match in FOREIGN.finditer(path.read_text("utf-8", "replace"))
    ]

    assert found == []
