"""Import meeting notes: parse them, edit the preview and save them as minutes."""
