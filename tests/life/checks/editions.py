"""An untouched draft imports as no change, and a published edition never changes."""

import re

_FILE_NAME = re.compile(r"white-paper-(\d+\.\d+)\.\w+")


def published(group):
    """Return the text of each published edition, by label."""
    query = "SELECT label, markdown FROM edition WHERE state != 'draft' ORDER BY id"
    return dict(group.bot.rows(query))


def _label(name):
    match = _FILE_NAME.fullmatch(name)
    return match[1] if match else ""


def is_draft(name):
    return bool(_label(name)) and not _label(name).endswith(".0")


def is_reprint(group, output):
    """Whether it has files of an edition that was published before this event."""
    return any(_label(file.name) in group.published for file in output.files)


def check_no_change(event):
    assert "nothing to import" in event.reply, "An untouched draft has changes"
    assert "not imported" not in event.reply, "An untouched draft has differences"


def check_files_posted(group):
    for label in group.published:
        name = f"white-paper-{label}.pdf"
        assert name in group.published_files, f"Edition {label} has no files"


def check_published(group, event):
    current = published(group)
    for label, text in group.published.items():
        assert current.get(label) == text, f"Edition {label} has changed"
    files = [file for output in event.outputs for file in output.files]
    group.published = current
    for file in files:
        if _label(file.name) in current:
            first = group.published_files.setdefault(file.name, file.data)
            assert file.data == first, f"{file.name} has changed"
