"""Storage for importing and exporting a whole group."""
