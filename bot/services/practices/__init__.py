"""Use cases for practices: draft, submit, edit, decide, read and compare."""

from bot.services.practices.credit import credit_choice, credit_to
from bot.services.practices.decisions import (
    accept,
    accept_all,
    discard,
    get_if_stale,
    publish,
    reject,
    request_changes,
    supersede,
    withdraw,
)
from bot.services.practices.drafts import (
    ContentCheck,
    edit_warnings,
    form_options,
    idea_warnings,
    merge_into_practice,
    save_draft,
    submission_warnings,
    submit,
)
from bot.services.practices.edits import (
    PracticeEditResult,
    edit,
    resume_edit,
    save_edit,
)
from bot.services.practices.follow_ups import (
    answer,
    confirm,
    load_completed_idea,
    load_permission_request,
    load_question,
    remind_author,
    schedule_follow_ups,
    skip_question,
)
from bot.services.practices.imports import (
    StoredDraft,
    claim_file_event,
    find_sponsor,
    import_form,
    import_form_for,
    load_imported_draft,
    offline_form_themes,
)
from bot.services.practices.lists import (
    export,
    filter_practices,
    referenced_entries,
    suggest,
)
from bot.services.practices.notifications import (
    load_announcement,
    load_approvals,
    load_message,
    reaches_authors,
    refresh_announcement,
)
from bot.services.practices.queries import (
    allowed_events,
    compare,
    find,
    get_revision,
    list_own,
    list_practices,
    may_edit,
    possible_duplicates,
    read,
    require_editable,
    require_event_permission,
    require_possible,
    warm_duplicate_cache,
)
from bot.services.practices.reopening import reopen, reopen_all, require_reopenable
from bot.services.practices.short_form import complete, draft_from_text, share
