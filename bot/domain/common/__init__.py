"""Text, dates, errors, permissions and other basics that all features share."""
