"""Domain layer: the rules of a special interest group, as pure values and functions."""
