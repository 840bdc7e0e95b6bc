"""Renders the changes between two editions as a self-contained HTML page."""

from dataclasses import replace
from html import escape
from string import Template

from bot.domain.common.comparing.diff import diff_texts
from bot.domain.common.text import normalise_line
from bot.domain.whitepaper.changes import EditionDiff, PartChange
from templates.whitepaper.documents.plain_text import plain_lines

_STYLE = """
body { font: 1rem/1.6 system-ui, sans-serif; max-width: 46rem; margin: 2rem auto;
  padding: 0 1rem; color: #1a1a1a; background: #fff; }
h1 { line-height: 1.25; } h2 { margin-top: 2.5rem; border-top: 1px solid #767676;
  padding-top: 1rem; }
.text { white-space: pre-wrap; overflow-wrap: anywhere; }
ins { background: #d7f0dd; text-decoration: underline; }
del { background: #fbdcdc; text-decoration: line-through; }
@media print { body { max-width: none; } h2 { break-after: avoid; } }
"""
_PAGE = Template("""<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; \
style-src 'unsafe-inline'">
<title>$title</title>
<style>$style</style>
</head>
<body>
<main>
<h1>$title</h1>
<p>$summary</p>
<p>Additions are <ins>underlined</ins> and deletions <del>struck through</del>.</p>
$parts
</main>
</body>
</html>
""")


def readable_changes(changes: EditionDiff) -> list[PartChange]:
    """Return the changes as readers see them, without markup or prompts."""
    readable = []
    for change in changes.changes:
        before = _plain(change.before, change.part.title)
        after = _plain(change.after, change.part.title)
        if before != after:
            readable.append(replace(change, before=before, after=after))
    return readable


def _plain(markdown: str, title: str) -> str:
    lines = plain_lines(markdown)
    written = [line for line in lines if not line.startswith("To be written")]
    is_empty_section = written != lines and written == [title]
    return "" if is_empty_section else "\n\n".join(written)


def render_differences(changes: EditionDiff, *, title: str) -> bytes:
    """Return an HTML page with a word-level diff of every changed part."""
    heading = f"{title}: changes from {changes.old} to {changes.new}"
    page = _PAGE.substitute(
        title=escape(normalise_line(heading)),
        style=_STYLE,
        summary=escape(changes.summary),
        parts="\n".join(map(_part, readable_changes(changes))),
    )
    return page.encode()


def _part(change: PartChange) -> str:
    tags = {"same": "{}", "removed": "<del>{}</del>", "added": "<ins>{}</ins>"}
    diff = diff_texts(change.before, change.after)
    text = "".join(tags[kind].format(escape(words)) for kind, words in diff if words)
    title = escape(normalise_line(change.part.title))
    return f'<h2>{title}</h2>\n<div class="text">{text}</div>'
