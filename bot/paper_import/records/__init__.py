"""Turns edits to printed practices, recommendations and the purpose into their fields.

``placement`` finds the texts of a record in its passage by their wording, so it works
with any template. ``attribution`` assigns each edited line to a field, ``facts`` reads
places, amounts and addressees, and ``planning`` merges the result with the record.
"""
