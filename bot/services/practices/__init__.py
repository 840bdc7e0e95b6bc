"""Use cases for practices: draft, submit, edit, decide, read and compare."""

from bot.services.practices.decisions import (
    accept,
    accept_all,
    discard,
    if_stale,
    publish,
    reject,
    supersede,
    withdraw,
)
from bot.services.practices.drafts import (
    ContentCheck,
    become_version,
    choices,
    edit_warnings,
    idea_warnings,
    save_draft,
    submission_warnings,
    submit,
)
from bot.services.practices.edits import PracticeEditResult, edit, keep_edit, resume
from bot.services.practices.follow_ups import (
    answer,
    ask_all,
    completed,
    confirm,
    leave_open,
    permission_of,
    question_of,
    remind_author,
)
from bot.services.practices.imports import (
    StoredDraft,
    form_for,
    groups,
    import_form,
    import_form_for,
    imported_for_message,
    is_first_sight,
    sponsor,
)
from bot.services.practices.lists import chosen, export, referred, suggested
from bot.services.practices.notifications import announcement_of, for_message, refresh
from bot.services.practices.queries import (
    compare,
    find,
    listed,
    may_edit,
    mine,
    possible,
    possible_duplicates,
    read,
    remember,
    require_event_permission,
    require_possible,
    version,
)
from bot.services.practices.short_form import complete, draft_from_text, share
