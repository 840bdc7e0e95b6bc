"""App Home, and the summary that is also the reply to a bare command."""
