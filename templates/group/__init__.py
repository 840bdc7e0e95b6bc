"""Messages and modals for the group, its members, clusters and themes."""
