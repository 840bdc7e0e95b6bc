"""What PDF and Word share: the paper as nodes, with tables fitted to the page."""
