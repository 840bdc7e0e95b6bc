"""The files that have been uploaded with a group's minutes."""

from bot.documents import read_text

from support.clocks import tick
from support.meetings.notes_group import CHANNEL, messages_with


def let_retries_run(group):
    for _ in range(6):
        group.clock.advance(minutes=2)
        group.convenor.tick()
    tick(group.convenor)


def uploads(slack, start="minutes-"):
    files = list(slack.workspace.files.values())
    return [file for file in files if file.name.startswith(start) and file.channels]


def post_minutes(group, notes):
    group.save(group.paste(notes))
    group.slack.wait_until(lambda: uploads(group.slack, "minutes-m-1"))
    tick(group.convenor)
    return posted_pdf(group)


def posted_pdf(group):
    (file,) = uploads(group.slack, "minutes-m-1")
    return file


def words_of(file):
    return read_text(file.name, file.data)


def thread_of(file):
    (shares,) = file.shares.values()
    return shares[CHANNEL][0]["thread_ts"]


def reports(group):
    return [m.text for m in messages_with(group.chair, "I've checked the files")]
