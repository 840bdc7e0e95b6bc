"""The public collection of practices as a static site with no external requests."""
