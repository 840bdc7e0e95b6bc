"""Convert rich text between Slack's editor format and Markdown."""

from bot.domain.rich_text.blocks import (
    Block,
    BlockKind,
    Document,
    Names,
    Span,
    from_slack,
    readable,
    tidy,
    to_slack,
)
from bot.domain.rich_text.markdown import from_markdown, to_markdown
