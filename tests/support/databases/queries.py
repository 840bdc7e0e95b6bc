"""Records the SQL statements sent to a database."""

from contextlib import contextmanager

import sqlalchemy as sa


@contextmanager
def record_statements(database):
    """Yield a list that collects each statement with its parameters."""
    sent = []

    def note(_connection, _cursor, statement, values, *_):
        if statement != "BEGIN":
            sent.append((statement, values))

    sa.event.listen(database._engine, "before_cursor_execute", note)
    try:
        yield sent
    finally:
        sa.event.remove(database._engine, "before_cursor_execute", note)
