"""Drafts, exports and imports that finish even if the process is stopped.

A job is a row with a lease and the Slack request that started it. When the lease runs
out, any process dispatches that request again (``handlers/jobs.py``).
"""
