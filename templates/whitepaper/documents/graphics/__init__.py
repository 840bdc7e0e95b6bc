"""The paper's charts and maps."""
