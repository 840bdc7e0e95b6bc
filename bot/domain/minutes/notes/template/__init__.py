"""Read a minutes template that has been filled in."""
