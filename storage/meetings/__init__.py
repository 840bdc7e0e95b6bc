"""Storage for meetings and what belongs to them."""
