"""The editor's check: figures, quotations and prose that differ from the records."""
