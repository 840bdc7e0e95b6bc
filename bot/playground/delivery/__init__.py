"""Deliver payloads to the bot over Socket Mode or HTTP."""
