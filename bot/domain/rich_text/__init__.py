"""Text with light formatting: from Slack's editor to Markdown and back."""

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
