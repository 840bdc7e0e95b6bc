"""Use cases and notifications for date polls."""
