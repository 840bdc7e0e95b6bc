"""Who attended: lists of names in notes, and attendance reports."""
