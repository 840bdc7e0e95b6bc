"""Use cases for recommendations and their consensus rounds."""
