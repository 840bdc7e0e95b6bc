"""`/practice`: sharing, editing, listing, reading and deciding on practices."""
