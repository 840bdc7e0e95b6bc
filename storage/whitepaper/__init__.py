"""Storage for the white paper."""
