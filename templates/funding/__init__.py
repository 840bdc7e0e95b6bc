"""Views of funding schemes."""
