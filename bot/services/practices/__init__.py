"""Use cases for practices: draft, submit, edit, decide, read and compare."""

from bot.services.practices.collecting import (
    Kept,
    form_for,
    groups,
    imported_for_message,
    is_first_sight,
    sponsor,
    take_in,
    take_in_for,
)
from bot.services.practices.deciding import (
    accept,
    accept_all,
    discard,
    moved_on,
    publish,
    reject,
    supersede,
    withdraw,
)
from bot.services.practices.editing import Edited, edit, keep_edit, resume
from bot.services.practices.listing import chosen, export, referred, suggested
from bot.services.practices.questions import (
    answer,
    ask_all,
    completed,
    confirm,
    leave_open,
    permission_of,
    question_of,
    remind_author,
)
from bot.services.practices.reading import (
    compare,
    find,
    listed,
    look_alikes,
    may_edit,
    mine,
    possible,
    read,
    remember,
    require_possible,
    require_steppable,
    version,
)
from bot.services.practices.sharing import complete, draft_from_text, share
from bot.services.practices.telling import announcement_of, for_message, refresh
from bot.services.practices.writing import (
    Check,
    become_version,
    choices,
    doubts,
    doubts_of_edit,
    doubts_of_idea,
    save_draft,
    submit,
)
