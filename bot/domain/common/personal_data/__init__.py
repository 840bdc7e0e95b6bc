"""Retention, consent, and finding names and contact details in text."""
