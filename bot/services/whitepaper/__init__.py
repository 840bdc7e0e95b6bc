"""Use cases for writing, correcting and publishing the white paper."""
