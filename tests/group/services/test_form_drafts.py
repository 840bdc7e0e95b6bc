"""Autosaved forms."""

from bot.services.group import form_drafts

from support.meetings.live_meeting import make_meeting_group


def test_late_event_does_not_replace_newer_input(database):
    group = make_meeting_group(database)
    for text, ts in (("Feed", 2), ("Feeding", None), ("F", 1)):
        group.do(
            form_drafts.save_draft,
            "member",
            form="f",
            view="V",
            values={"what": text},
            ts=ts,
        )

    assert group.do(form_drafts.find, "member", form="f") == {"what": "Feeding"}
