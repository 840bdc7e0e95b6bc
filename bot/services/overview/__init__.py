"""Use cases for features that span all the others."""
