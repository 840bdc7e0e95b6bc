"""The documentation matches the application's behaviour."""

import json
import os
import re
from functools import cache
from itertools import pairwise
from pathlib import Path
from urllib.parse import unquote

import jsonschema
import pytest
from markdown_it import MarkdownIt
from typer.main import get_command

from bot.cli.application import app
from bot.features.registry import HELP
from bot.playground.methods import GUESSED, METHODS
from bot.settings import Settings
from bot.slack import scopes

from support import reference_pages
from support.paths import ROOT

README = (ROOT / "README.md").read_text("utf-8")
PAGES = sorted([*ROOT.glob("*.md"), *ROOT.glob("docs/**/*.md")])


def page(*names):
    """Return the text of pages of the manual."""
    return "\n".join(
        (ROOT / "docs" / f"{name}.md").read_text("utf-8") for name in names
    )


# The pages about using the bot in Slack.
MANUAL = page("members", "chairs", "meetings", "white-paper")
DEVELOPER_PAGES = (
    "../CONTRIBUTING",
    "architecture",
    "design-decisions",
    "mechanisms",
    "recipes",
    "testing",
)
SETTINGS = page("settings")
PERMISSIONS = page("data-protection")
COMMANDS = page("running")
EXAMPLE = (ROOT / ".env.example").read_text("utf-8")
MANIFESTS = ("manifest.json", "manifest.http.json")
SCHEMA = json.loads((ROOT / "tests/data/manifest.schema.json").read_text("utf-8"))
# Paths and registries outside the project, which it must not mention.
FOREIGN = re.compile(
    r"\.\./sh[a]red|/(?:home|root|work)/|https?://[^ ]*/simple/?|/packages/[0-9a-f]{2}/"
    r"|(?<!emit-)index-url",
    re.IGNORECASE,
)


def manifest(name):
    return json.loads((ROOT / name).read_text("utf-8"))


@pytest.mark.parametrize(("method", "error"), GUESSED)
def test_guessed_slack_errors_are_documented(method, error):
    assert re.search(rf"^\| `{method}` \| `{error}` ", page("slack"), re.MULTILINE)


def test_every_called_slack_method_has_known_errors():
    groups = "auth|canvases|chat|conversations|users|views"
    sources = [
        path for part in ("bot", "handlers") for path in ROOT.glob(f"{part}/**/*.py")
    ]
    called = {
        name.replace("_", ".")
        for path in sources
        if "playground" not in path.parts
        for name in re.findall(rf"\.((?:{groups})_\w+)\b", path.read_text("utf-8"))
        if name not in {"views_of", "views_where"}  # our own, for action items
    }

    assert {"auth.test", "canvases.edit", "views.push"} < called
    assert called - {*METHODS} == set()


@pytest.mark.parametrize("name", sorted(Settings.model_fields))
def test_every_setting_is_documented(name):
    assert f"`{name.upper()}`" in SETTINGS
    assert re.search(rf"^#?{name.upper()}=", EXAMPLE, re.MULTILINE)


def test_env_example_has_no_unknown_settings():
    names = set(re.findall(r"^#?([A-Z_]+)=", EXAMPLE, re.MULTILINE))

    assert names == {name.upper() for name in Settings.model_fields}


@pytest.mark.parametrize("generate", [reference_pages.commands, reference_pages.roles])
def test_generated_pages_are_up_to_date(generate):
    path = ROOT / "docs" / f"{generate.__name__}.md"
    if os.environ.get("UPDATE_GOLDEN"):
        path.write_text(generate(), "utf-8")

    assert path.read_text("utf-8") == generate()


def test_every_slash_command_is_documented():
    examples = [line.example for lines in HELP.commands.values() for line in lines]
    documented = page("commands")

    assert [each for each in examples if f"`{each}`" not in documented] == []


@pytest.mark.parametrize("name", sorted(get_command(app).commands))
def test_every_cli_command_is_documented(name):
    assert re.search(rf"`convenor {name}\b", COMMANDS)


@pytest.mark.parametrize("name", MANIFESTS)
def test_manifest_is_valid(name):
    jsonschema.Draft7Validator(SCHEMA).validate(manifest(name))


@pytest.mark.parametrize("name", MANIFESTS)
def test_manifest_scopes_match_documentation(name):
    requested = manifest(name)["oauth_config"]["scopes"]

    assert set(requested["bot"]) == {*scopes.REQUIRED, *scopes.OPTIONAL}
    assert set(requested["bot_optional"]) == set(scopes.OPTIONAL)
    rows = re.findall(r"^\| (`.*?`)( \(optional\))? \|", PERMISSIONS, re.MULTILINE)
    explained = {
        scope: bool(optional)
        for names, optional in rows
        for scope in re.findall(r"`(\S+)`", names)
    }
    assert explained == {scope: scope in scopes.OPTIONAL for scope in requested["bot"]}


@pytest.mark.parametrize("name", MANIFESTS)
def test_manifest_lists_every_command(name):
    commands = manifest(name)["features"]["slash_commands"]

    assert {command["command"] for command in commands} == set(HELP.commands)
    assert all(command["should_escape"] for command in commands)


@pytest.mark.parametrize("name", MANIFESTS)
def test_generated_usage_hints_are_up_to_date(name):
    path = ROOT / name
    expected = reference_pages.with_usage_hints(path.read_text("utf-8"))
    if os.environ.get("UPDATE_GOLDEN"):
        path.write_text(expected, "utf-8")

    assert path.read_text("utf-8") == expected


@pytest.mark.parametrize(("command", "hints"), reference_pages.HINTS.items())
def test_hint_names_at_most_five_existing_uses(command, hints):
    subcommands = {hint for hint in hints if " " not in hint}

    assert len([*hints, "help"]) <= 5
    assert subcommands <= set(HELP.subcommands(command))


@pytest.mark.parametrize("name", MANIFESTS)
def test_manifest_subscribes_to_handled_events(name):
    events = manifest(name)["settings"]["event_subscriptions"]["bot_events"]

    assert events == list(scopes.EVENTS)


@pytest.mark.parametrize("name", MANIFESTS)
def test_manifest_lists_every_shortcut(name):
    shortcuts = manifest(name)["features"]["shortcuts"]

    assert [tuple(shortcut.values()) for shortcut in shortcuts] == list(
        scopes.SHORTCUTS
    )
    assert all(f"*{shortcut['name']}*" in MANUAL for shortcut in shortcuts)


def test_manifests_differ_only_in_transport():
    socket, http = (manifest(name) for name in MANIFESTS)
    for command in http["features"]["slash_commands"]:
        assert command.pop("url").endswith("/slack/events")
    assert http["settings"]["interactivity"].pop("request_url")
    assert http["settings"]["interactivity"].pop("message_menu_options_url")
    assert http["settings"]["event_subscriptions"].pop("request_url")
    http["settings"]["socket_mode_enabled"] = True

    assert http == socket


def test_readme_starts_with_setup_commands():
    screen = "\n".join(README.splitlines()[:25])

    assert "make demo" in screen
    assert "make test" in screen


@cache
def links_and_anchors(text):
    """Return the link targets and anchors of a Markdown page."""
    links = []
    anchors = set(re.findall(r'<a id="([^"]+)">', text))
    tokens = MarkdownIt().enable("table").parse(text)
    for previous, token in pairwise(tokens):
        children = token.children or []
        links += [
            child.attrs["href"] for child in children if child.type == "link_open"
        ]
        links += [child.attrs["src"] for child in children if child.type == "image"]
        if previous.type == "heading_open":
            heading = "".join(child.content for child in children).lower()
            anchors.add(re.sub(r"[^\w\- ]", "", heading).replace(" ", "-"))
    return links, anchors


@pytest.mark.parametrize("path", PAGES, ids=lambda path: path.name)
def test_internal_links_resolve(path):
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


def test_every_page_is_reachable_from_readme():
    reached = set()
    pending = [ROOT / "README.md"]
    while pending:
        path = pending.pop()
        if path in reached or path.suffix != ".md":
            continue
        reached.add(path)
        links, _ = links_and_anchors(path.read_text("utf-8"))
        pending += [
            (path.parent / link.partition("#")[0]).resolve()
            for link in links
            if not re.match(r"[a-z]+:|#", link)
        ]

    assert reached >= set(PAGES)


def test_index_lists_every_page():
    links, _ = links_and_anchors(page("README"))
    names = {path.name for path in ROOT.glob("docs/*.md")}

    assert names - set(links) == {"README.md"}


@pytest.mark.parametrize("name", DEVELOPER_PAGES)
def test_paths_in_developer_docs_exist(name):
    text = page(name)
    paths = re.findall(r"`((?:bot|handlers|storage|templates|tests)/[\w/.]*)`", text)

    assert paths
    assert [path for path in paths if not (ROOT / path).exists()] == []


def test_tests_cited_by_security_page_exist():
    paths = re.findall(r"`([\w/]+\.py)`", (ROOT / "SECURITY.md").read_text("utf-8"))

    assert paths
    assert [path for path in paths if not (ROOT / "tests" / path).exists()] == []


def test_names_in_developer_guide_are_in_the_files_it_cites():
    citations = re.findall(r"`(\w+)`\s+\(`([\w/]+\.py)`\)", page(*DEVELOPER_PAGES))

    assert citations
    for name, path in citations:
        assert re.search(rf"\b{name}\b", (ROOT / path).read_text("utf-8")), (name, path)


def test_project_mentions_no_local_paths_or_registries():
    suffixes = {".py", ".md", ".toml", ".json", ".lock", ".html", ".js", ".css", ".sh"}
    names = [".ci/run", "Makefile", ".env.example"]
    files = [ROOT / name for name in names]
    for folder in ("bot", "docs", "handlers", "storage", "templates", "tests"):
        files += [p for p in (ROOT / folder).rglob("*") if p.suffix in suffixes]
    files += [p for p in ROOT.iterdir() if p.suffix in suffixes]
    mentions = [
        f"{path.relative_to(ROOT)}: {match[0]}"
        for path in files
        if path != Path(__file__)
        for match in FOREIGN.finditer(path.read_text("utf-8", "replace"))
    ]

    assert mentions == []
