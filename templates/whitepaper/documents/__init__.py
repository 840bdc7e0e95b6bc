"""The white paper's files. Markdown is the source of every other format."""
