"""Convert rich text between Slack's editor format and Markdown."""

from bot.domain.common.rich_text.blocks import (
    BlockKind,
    NameLookup,
    RichBlock,
    RichDocument,
    TextSpan,
    from_slack,
    tidy,
    to_plain_text,
    to_slack,
)
from bot.domain.common.rich_text.markdown import from_markdown, to_markdown
