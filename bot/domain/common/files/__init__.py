"""What uploaded files contain: encodings, documents, tables and JSON."""
