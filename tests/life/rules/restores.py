"""An older backup is restored, and people press what the lost period has left."""

from contextlib import suppress

from bot.jobs.restore import restore
from bot.services.overview import backups

from life.group import NothingToDoError
from life.rules import meetings
from life.weights import weight
from who_may.checker import changed_tables, dump


def back_up(group):
    file = group.folder / f"backup-{group.requests}.zip"
    group.clock.advance(seconds=1)
    backups.write(group.bot.db, group.clock, file, is_verified=True)
    return file


def go_back_to(group, file, **options):
    group.bot.stop()
    group.clock.advance(seconds=1)
    restore(group.bot.settings.database_url, group.clock, file, **options)
    return group.perform(None, "is restored", group.bot.start)


def add_records(group):
    for rule in (meetings.record_decision, meetings.add_action, meetings.start_poll):
        with suppress(NothingToDoError):
            rule(group)
    for person in group.present:
        if person.account:
            person.close()


@weight(1)
def restore_older_backup(group):
    chair = group.chair
    group.perform(None, "catches up", group.bot.convenor.tick)
    file = back_up(group)
    earlier = {message.ts for message in chair.messages()}
    known = len(group.history)
    add_records(group)
    lost = [message for message in chair.messages() if message.ts not in earlier]
    del group.history[known:]  # new posts will have the same keys
    go_back_to(group, file)
    add_records(group)
    before = dump(group.bot.db)
    for button in chair.buttons_in(lost):
        (reply,) = chair.press(".*", [button]).last.replies
        assert "was lost" in reply.text
    assert {*changed_tables(before, dump(group.bot.db))} <= {"outbox"}
