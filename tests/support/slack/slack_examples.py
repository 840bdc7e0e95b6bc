"""Generates the examples that `convenor doctor --live` has Slack validate."""

import json
import os

from bot.cli.live import examples
from bot.domain.actions.drafts import SourceMessage
from bot.domain.imports.spreadsheets.columns import MatchedColumn, TableKind
from bot.domain.imports.spreadsheets.plans import PlannedTable
from bot.services.group.members import Origin
from bot.services.overview import home
from bot.services.scheduling import series
from storage import polls
from storage.practices import records as practices
from templates.actions.previews import group_form
from templates.common.forms import RecordModalState
from templates.email import subscriptions
from templates.imports.spreadsheets import columns_form
from templates.overview.conversation import which_group
from templates.overview.home import page
from templates.polls import modals as poll_modals
from templates.practices.form import PracticeModalState
from templates.practices.modals import duplicate_modal
from templates.scheduling.modals import MeetingModalState
from templates.scheduling.previews import series_change_preview
from templates.whitepaper.editions import withdraw_form

from support.slack.interactions import CHANNEL
from who_may.scene import clock
from who_may.table_meetings import series_args

# The other keys of a displayed view are added by Slack, or random.
_VIEW_KEYS = (
    *("type", "callback_id", "title", "submit", "close", "blocks"),
    *("private_metadata", "notify_on_close", "clear_on_close"),
)


def collect(scene, posts, forms):
    """Return arguments for `blocks.validate` by name; the longest form of each kind."""
    found = {}
    for message, post in posts:
        found[f"message {message.kind}"] = {"blocks": post.content()["blocks"]}
        if post.preferred:
            blocks = post.preferred.content()["blocks"]
            found[f"message {message.kind} (preferred)"] = {"blocks": blocks}
    built = [view.to_dict() for view in _forms_without_optional_inputs(scene)]
    for form in sorted([*forms, *built], key=lambda form: len(form["blocks"])):
        view = {key: form[key] for key in _VIEW_KEYS if form.get(key)}
        found[f"form {form['callback_id']}"] = {"view": view}
    for name in ("chair", "member", "newcomer"):
        origin = Origin(team_id=scene.team, user_id=scene.account(name))
        screen = home.screen(scene.database, clock, origin=origin)
        found[f"home {name}"] = {"view": page.view(screen).to_dict()}
    return json.loads(json.dumps(found))


def assert_shipped(found):
    """Compare the structure with the shipped examples; wording and ids may differ."""
    if os.getenv("UPDATE_GOLDEN"):
        lines = (
            f'"{name}":{json.dumps(example, separators=(",", ":"), sort_keys=True)}'
            for name, example in sorted(found.items())
        )
        examples.FILE.write_text("{\n" + ",\n".join(lines) + "\n}\n", "utf-8")
    changed = set(_paths(found)) ^ set(_paths(examples.load()))
    assert not changed, f"renew with UPDATE_GOLDEN=1: {sorted(changed)}"


def _paths(value, path=""):
    if isinstance(value, dict):
        for key, child in value.items():
            yield from _paths(child, f"{path}/{value.get('type', '')}.{key}")
    elif isinstance(value, list):
        for child in value:
            yield from _paths(child, path)
    else:
        yield path


def _forms_without_optional_inputs(scene):
    sig = scene.sig
    ids = scene.ids
    source = SourceMessage(line="Send it", text="Send it", written_at=clock())
    yield group_form([sig], source, source="example")
    yield which_group([sig], callback_id="new_action")
    yield withdraw_form(ids.edition, channel=CHANNEL)
    yield subscriptions.own_form(RecordModalState())
    change = scene.do(series.preview, "chair", **series_args()(scene, None))
    yield series_change_preview(MeetingModalState(sig_id=sig.id), change)
    with scene.database.read() as session:
        poll = polls.get(session, sig.id, ids.poll_open)
        practice = practices.get(session, sig.id, ids.number_of[ids.accepted])
    yield poll_modals.zone(poll_modals.PollModalState(), poll)
    yield duplicate_modal(PracticeModalState(), [practice], [practice.id])
    table = PlannedTable(
        kind=TableKind.PRACTICES,
        is_guess=False,
        sheet="Practices",
        columns=(MatchedColumn("Title", "title"), MatchedColumn("Remarks")),
        left=(),
        rows=(),
    )
    yield columns_form(table, {"f": "F1", "g": sig.id}, CHANNEL)
