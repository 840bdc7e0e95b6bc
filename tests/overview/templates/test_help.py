"""Help: what each role sees of a command."""

import re

import pytest

from bot.domain.common.permissions import TABLE, Permission, Role
from bot.domain.group.models import Sig
from bot.features.registry import HELP
from templates.common.help import Help, HelpLine
from templates.common.messages import SECTION_LIMIT
from templates.overview import help as help_views


def allowed(role):
    return {permission for permission, roles in TABLE.items() if role in roles}


@pytest.mark.parametrize("role", list(Role))
@pytest.mark.parametrize("command", sorted(HELP.commands))
def test_help_lists_exactly_permitted_commands(command, role):
    text = HELP.show(command, allowed(role)).text

    for line in HELP.commands[command]:
        may = line.needs is None or role in TABLE[line.needs]
        assert (f"`{line.example}` —" in text) is may


def test_help_for_word_lists_its_subcommands():
    text = HELP.show("/sig", allowed(Role.MEMBER), word="clusters").text

    assert [line.split("`")[1] for line in text.splitlines()] == [
        "/sig clusters",
        "/sig clusters show Medtech",
        "/sig clusters edit",
    ]


def test_help_for_forbidden_word_lists_everything():
    everything = HELP.show("/practice", allowed(Role.OBSERVER))

    assert HELP.show("/practice", allowed(Role.OBSERVER), word="accept") == everything


def test_unknown_user_sees_member_help():
    assert HELP.show("/practice") == HELP.show("/practice", allowed(Role.MEMBER))


def test_other_roles_subcommands_are_only_named():
    text = HELP.show("/practice", allowed(Role.MEMBER)).text

    assert text.splitlines()[-1].startswith("_For other roles: `accept`, `reject`")
    assert "other roles" not in HELP.show("/practice", set(Permission)).text


@pytest.mark.parametrize("command", sorted(HELP.commands))
def test_blocks_match_fallback_text(command):
    post = HELP.show(command, set(Permission))

    assert "\n".join(block.text.text for block in post.blocks) == post.text


def test_long_help_is_split_without_loss():
    lines = [HelpLine(f"/sig word{number}", "x" * 90) for number in range(200)]

    post = Help(["/sig"], lines).show("/sig")

    assert len(post.blocks) > 1
    assert all(len(block.text.text) <= SECTION_LIMIT for block in post.blocks)
    assert "\n".join(block.text.text for block in post.blocks) == post.text
    assert "word199" in post.text


@pytest.mark.parametrize(
    ("word", "suggestion"),
    [
        pytest.param("stauts", "Did you mean `/sig status`?", id="a slip"),
        pytest.param("REPORTS", "Did you mean `/sig report`?", id="capitals"),
        pytest.param("zzzz", "`/sig help` lists", id="nothing like it"),
    ],
)
def test_unknown_word_gets_suggestion(word, suggestion):
    assert suggestion in HELP.unknown("/sig", word).text


def test_unknown_word_is_escaped():
    assert "<!channel>" not in HELP.unknown("/sig", "<!channel>").text


@pytest.mark.parametrize("role", list(Role))
def test_role_help_is_a_handful_of_working_commands(role):
    post = help_views.for_role(Sig(id=1, name="Group"), allowed(role))

    commands = re.findall(r"`(/\w+) ?(\w*)`", post.text)
    assert 3 <= len(commands) <= 6
    assert "…" not in post.text
    for command, word in commands:
        usable = HELP.show(command, allowed(role)).text
        assert f"`{command} {word}".strip() in usable or word == "new"


def test_full_help_ends_with_side_features():
    text = HELP.show("/sig", allowed(Role.CHAIR)).text

    _, last = text.split("*Networks, funding, offers and mergers*")

    words = {*re.findall(r"^`/sig (\w+)", last, re.MULTILINE)}
    assert words == {"networks", "funding", "offer", "match", "contacts", "merge"}
