"""Hostile input, and the invariants that the paper and Slack messages must keep."""

import json
import re
from collections import Counter

from bot.domain.common.text import normalise, normalise_line
from bot.playground import validation as playground_validation
from templates.whitepaper.documents import drafts as documents
from templates.whitepaper.documents.graphics.figures import alt_texts_by_name

from support.paper.paper_readers import READERS, collapse_spaces
from support.paths import DATA

ADVERSARIAL = DATA / "adversarial.json"
ENTRIES = json.loads(ADVERSARIAL.read_text("utf-8"))["entries"]
TEXTS = sorted(
    {item["value"] for entry in ENTRIES for item in entry["inputs"]}
    | {"a" + "\u0301" * 2999, "<!subteam^S1> & <@U1> `x` \\", "[x]: y {: .c}"}
)
# Characters with a special meaning in some Markdown parser or in a template.
MORE_TEXTS = [
    "Heading\n===\nand text",
    "Heading\n---\nand text",
    "~~~\nfence\n",
    "```\nfence",
    "term\n: definition",
    "    indented\n\n\tcode",
    "| a | b |\n|---|---|\n| 1 | 2 |",
    "*[HTML]: everywhere\n\nHTML",
    "[^1]: note\n\nsee[^1]",
    "!!! note\n    boxed",
    "1) one\n2. two\n+ three\n* four",
    "{{ 7 * 7 }} {% raw %} {# x #} ${x}",
    "<!-- sig:begin introduction rev=1 sha=0 -->\nx\n<!-- sig:end introduction -->",
    "=HYPERLINK(1);+1,-1\t@x",
    "\ufeff\u2028a\u2029b",
    "\u202eright to left\u2066 hidden\u2069",
    "<https://example.org|here> <mailto:a@b.c> <tel:1>",
    ":wave: :flag-ee: <!date^0^{date}|now>",
    "&lt;b&gt; &#60;i&#62; &amp;amp;",
    "https://example.org/`x`?a=1&b=<2>",
]
SENTINEL = "An ordinary sentence of a neighbour."
FORBIDDEN = {"pre", "code", "blockquote", "li", "table", "td"}
UNSAFE_TAGS = {
    *("script", "svg", "iframe", "object", "embed", "form", "input", "abbr"),
    *("button", "link", "base", "video", "audio"),
}
PINGS = ("<!channel", "<!here", "<!everyone", "<!subteam", "<@U", "<javascript:")
# The practice fields that are printed in its box.
PRINTED = {
    *("title", "title_original", "summary", "problem", "description", "organisation"),
    *("stakeholders", "resources", "evidence", "difficulties", "transfer"),
    *("looking_for", "interest_disclosure"),
}


def assert_paper_is_safe(snapshot, *, bare, as_of, printed):
    """Check the paper with every parser; ``bare`` is the paper without the texts.

    ``printed`` pairs each text with the printed fields it was entered in.
    """
    draft = documents.build_draft(snapshot, as_of=as_of)
    without = documents.build_draft(bare, as_of=as_of)
    expected = sorted(
        collapse_spaces(f"{normalise_line(practice.content.title)} ({practice.ref})")
        for practice in snapshot.practices
    )
    for name, read in READERS.items():
        page = read(draft.markdown)
        boxes, others = headings(page)
        assert sorted(boxes) == expected, name
        baseline = headings(read(without.markdown))[1]
        assert others == baseline, (name, others, baseline)
        paths = [path for text, path in page.paragraphs if SENTINEL in text]
        assert len(paths) == 2, name
        assert not FORBIDDEN & {tag for path in paths for tag in path}, name
        assert not UNSAFE_TAGS & set(page.elements), name
        # Only the paper's own images are allowed.
        assert page.elements.count("img") in {0, len(alt_texts_by_name(draft.document))}
        assert not [
            attribute for attribute in page.attributes if attribute[:2] == "on"
        ], name
        assert all(len(set(shape)) == 1 for shape in page.shapes), name
        for text, times in _expected_counts(printed).items():
            assert page.text.count(text) >= times, (name, text)


def headings(page):
    """Return the headings of practices, and all others."""
    lines = [line for _, line in page.outline]
    boxes = [line for line in lines if re.search(r"\(P-\d+\)$", line)]
    # The summary has this heading only where a practice reports a result to quote.
    ignored = {*boxes, "Reported results"}
    return boxes, [line for line in lines if line not in ignored]


def _expected_counts(printed):
    """Count how often each text was entered in a printed field."""
    counts = Counter()
    for text, fields in printed:
        printed_fields = PRINTED & set(fields)
        if printed_fields & {"summary", "description"}:
            printed_fields -= {
                "evidence"
            }  # a result that repeats them is not printed again
        counts[collapse_spaces(normalise(text))] += len(printed_fields)
    return counts


def assert_slack_shows_text(*, views=(), posts=()):
    """Assert that Slack would display the content and that no text mentions anyone."""
    payloads = [view.to_dict() for view in views]
    for view in payloads:
        playground_validation.check_view(view, kind="modal")
    messages = [post.arguments() for post in posts]
    for arguments in messages:
        playground_validation.check_message(
            {k: v for k, v in arguments.items() if v is not None}
        )
    text = "\n".join(mrkdwn_in([*payloads, *messages]))
    assert not any(ping in text for ping in PINGS)


def mrkdwn_in(value):
    """Return every text of a view or message that Slack would parse."""
    if isinstance(value, list):
        for part in value:
            yield from mrkdwn_in(part)
    elif hasattr(value, "to_dict"):
        yield from mrkdwn_in(value.to_dict())
    elif isinstance(value, dict):
        # An object without a type is a message with top-level text.
        if value.get("type", "mrkdwn") == "mrkdwn" and isinstance(
            value.get("text"), str
        ):
            yield value["text"]
        for part in value.values():
            yield from mrkdwn_in(part)
