"""Access rules for the Home tab, search, digests, the delivery log and saved forms."""

from bot.domain.common.permissions import Permission

from who_may.asking import Case, Sifts, Table, Theirs, asks
from who_may.table_practices import SHOWS

_TYPED = Theirs(reason="what one types oneself into a form of the group")
_INBOX = Sifts(
    (Permission.ACCEPT_PRACTICE,), restricted="About waiting", reason="what one may decide"
)

HOME: Table = {
    "group.form_drafts.find": (
        Case(_TYPED, lambda _scene, _caller: {"form": "form:"}),
    ),
    "group.form_drafts.save_draft": (
        Case(
            _TYPED, lambda _scene, _caller: {"form": "form:", "view": "V", "typed": {}}
        ),
    ),
    "group.form_drafts.discard": (Case(_TYPED, lambda _scene, _caller: {"view": "V"}),),
    "group.checklist.read": (asks(Permission.MANAGE_MEMBERS),),
    "group.checklist.invite": (
        asks(Permission.MANAGE_MEMBERS, arguments=lambda *_: {"user_ids": ["UNEW"]}),
    ),
    "overview.search.search": (
        Case(SHOWS, lambda _scene, _caller: {"words": "accepted about"}),
    ),
    "inbox.read": (Case(_INBOX),),
    "overview.home.read": (
        Case(
            Theirs(reason="one's own things of the group"),
            lambda _scene, _caller: {"places": {}},
        ),
    ),
}
