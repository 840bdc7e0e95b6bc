"""Presentation layer: Block Kit views, escaping and the white paper."""
