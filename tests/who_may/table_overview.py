"""Access rules for the Home tab, search, digests, the delivery log and saved forms."""

from bot.domain.common.permissions import Permission

from who_may.rules import Case, Filtered, OwnData, Table, requires
from who_may.table_practices import READABLE

_FORM_DRAFT = OwnData(reason="what one types oneself into a form of the group")
_INBOX = Filtered(
    (Permission.ACCEPT_PRACTICE,),
    restricted="About waiting",
    reason="what one may decide",
)

HOME: Table = {
    "group.form_drafts.find": (
        Case(_FORM_DRAFT, lambda _scene, _caller: {"form": "form:"}),
    ),
    "group.form_drafts.save_draft": (
        Case(
            _FORM_DRAFT,
            lambda _scene, _caller: {"form": "form:", "view": "V", "typed": {}},
        ),
    ),
    "group.form_drafts.discard": (
        Case(_FORM_DRAFT, lambda _scene, _caller: {"view": "V"}),
    ),
    "group.checklist.read": (requires(Permission.MANAGE_MEMBERS),),
    "group.checklist.invite": (
        requires(
            Permission.MANAGE_MEMBERS, arguments=lambda *_: {"user_ids": ["UNEW"]}
        ),
    ),
    "overview.search.search": (
        Case(READABLE, lambda _scene, _caller: {"words": "accepted about"}),
    ),
    "inbox.read": (Case(_INBOX),),
    "overview.home.read": (
        Case(
            OwnData(reason="one's own things of the group"),
            lambda _scene, _caller: {"places": {}},
        ),
    ),
}

DELIVERY: Table = {
    "overview.status.delivery_log": (requires(Permission.READ_DELIVERY),)
}

READ = Permission.READ_ACTIONS

DIGESTS: Table = {
    "overview.digests.setting": (requires(READ),),
    "overview.digests.pause": (requires(READ),),
    "overview.digests.resume": (requires(READ),),
}
