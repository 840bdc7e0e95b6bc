"""A group's own templates for the paper's automatic content."""
