"""Resent notes keep an edit only where its line is there once, word for word."""

import random

import pytest

from bot.domain.minutes.text_changes import carry_over, changes_between


def carried(*texts):
    """Carry edits over between texts in which each letter is a line."""
    body, lost = carry_over(*map("\n".join, texts))
    quoted = [f"{each.before}>{each.after}".replace("\n", "") for each in lost]
    return body.replace("\n", ""), quoted


@pytest.mark.parametrize(
    ("original", "edited", "sent", "result", "quoted"),
    [
        ("abc", "aXc", "cbd", "cXd", []),
        ("abc", "abXc", "bac", "bXac", []),
        ("abc", "ac", "abcd", "acd", []),
        ("abc", "aXc", "aXc", "aXc", []),
        ("abc", "abXc", "abcX", "abcX", []),
        ("abc", "aXc", "aBc", "aBc", ["b>X"]),
        ("abc", "abXc", "aBc", "aBc", [">X"]),
        ("abc", "ac", "aBc", "aBc", ["b>"]),
        ("abc", "abXc", "abcb", "abcb", [">X"]),
        ("abcb", "abXcb", "cb", "cb", [">X"]),
        ("abcd", "aXd", "abzcd", "abzcd", ["bc>X"]),
        ("abc", "abXYc", "abXc", "abXc", [">XY"]),
        ("abcd", "acdb", "aBcd", "aBcd", ["b>", ">b"]),
        ("abcd", "acdb", "abcD", "abcD", ["b>", ">b"]),
    ],
)
def test_edit_is_kept_or_quoted(original, edited, sent, result, quoted):
    assert carried(original, edited, sent) == (result, quoted)


def test_remark_does_not_pass_to_a_similar_line():
    girona = "The pilot in Girona starts in May."
    lublin = girona.replace("Girona", "Lublin")

    body, (lost,) = carry_over(girona, f"{girona}\nIts permit is missing.", lublin)

    assert (body, lost.after) == (lublin, "Its permit is missing.")


def changed(chance, lines, new):
    lines = list(lines)
    for _ in range(3):
        at = chance.randrange(len(lines))
        old = lines.pop(at)
        added = chance.choice(new)
        lines[at:at] = chance.choice([[], [added], [old, added]])
        if chance.random() < 0.2:
            lines.append(old)
    return "\n".join(lines)


@pytest.mark.extended
def test_every_line_was_written_and_every_edit_is_kept_or_quoted():
    chance = random.Random(1)  # noqa: S311 - not for secrets
    original = "\n".join("abcdefgb")
    for _ in range(2000):
        edited = changed(chance, original.split(), "UVWX")
        sent = changed(chance, original.split(), "XYZ")

        body, lost = carry_over(original, edited, sent)

        lines = set(body.split("\n")) - {""}
        assert {*sent.split()} - {*original.split()} <= lines
        assert lines <= {*edited.split(), *sent.split()}
        for edit in set(changes_between(original, edited)) - set(lost):
            assert set(edit.after.split()) <= lines
            assert not ({*edit.before.split()} - {*edited.split()}) & lines
