"""Durable jobs: drafts, exports and imports that survive a restart.

A job is a row with a lease and the Slack request that started it. When the lease
expires, any process replays that request.
"""
