"""Reads a returned draft, or a paper written elsewhere, and plans its import.

``word`` turns a Word file into the Markdown that its editor would have written.
``outline`` and ``matching`` split that into parts, ``structure`` compares them with
the draft's as trees, and ``sections`` and ``records`` compare the text inside each.
``check`` compares the file with the draft that the plan leads to.
"""
