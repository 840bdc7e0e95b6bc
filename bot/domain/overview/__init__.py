"""Models and rules for features that span all the others."""
