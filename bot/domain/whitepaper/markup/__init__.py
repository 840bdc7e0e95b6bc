"""The paper's Markdown: ids, footnotes, section markers and dialects."""
