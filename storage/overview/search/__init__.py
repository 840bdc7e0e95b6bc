"""The search index: FTS5 on SQLite, tsvector and GIN on PostgreSQL."""
