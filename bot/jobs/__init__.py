"""Background work: worker threads, periodic jobs and durable jobs.

A durable job (a draft, export or import) is a row with a lease and the Slack request
that started it. When the lease expires, any process replays that request.
"""
