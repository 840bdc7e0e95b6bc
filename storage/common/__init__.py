"""The database connection, query helpers, the outbox and the job queue."""
