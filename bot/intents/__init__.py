"""Intent recognition: turns a request in plain words into a command."""
