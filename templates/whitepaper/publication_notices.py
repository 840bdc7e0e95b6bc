"""The direct message about a published edition."""

from collections.abc import Sequence

from bot.domain.practices import Practice
from bot.domain.whitepaper import Edition
from templates.common.buttons import command_button
from templates.common.messages import Post, fallback_text, pack_lines
from templates.common.text import mrkdwn
from templates.practices.formatting import quoted_title
from templates.whitepaper.documents.export import reading_format
from templates.whitepaper.documents.pages import read_front_matter


def edition_published(data: tuple[int, Edition, Sequence[Practice]]) -> Post:
    """Tell someone of an edition, and which of their practices are new in it."""
    sig_id, edition, own = data
    title = read_front_matter(edition.markdown)[0].title
    paper = f"“{mrkdwn(title)}”" if title else "the white paper"
    head = f"Edition {edition.version} of {paper} has been published."
    lines = [f"• {quoted_title(practice)}" for practice in own]
    if own:
        noun = "practices" if own[1:] else "practice"
        head += f" It includes your new or updated {noun}:"
    command = f"/whitepaper export {reading_format()} {edition.version}"
    download = command_button("Download", command, sig_id)
    return Post.of(head, pack_lines(lines), download, text=fallback_text(head, *lines))
