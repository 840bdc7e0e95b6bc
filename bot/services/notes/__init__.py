"""Meeting notes: read into a draft, corrected in a preview, and saved as minutes."""
