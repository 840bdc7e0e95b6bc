"""What each use case asks that App Home is made of, or that keeps forms."""

from who_may.asking import Case, Sifts, Table, Theirs, asks
from who_may.table_practices import SHOWS

from bot.domain.permissions import Permission

_TYPED = Theirs(words="what one types oneself into a form of the group")
_INBOX = Sifts(
    (Permission.ACCEPT_PRACTICE,), shows="About waiting", words="what one may decide"
)

HOME: Table = {
    "unsent.find": (Case(_TYPED, lambda _scene, _who: {"form": "form:"}),),
    "unsent.keep": (
        Case(_TYPED, lambda _scene, _who: {"form": "form:", "view": "V", "typed": {}}),
    ),
    "unsent.forget": (Case(_TYPED, lambda _scene, _who: {"view": "V"}),),
    "first_steps.read": (asks(Permission.MANAGE_MEMBERS),),
    "first_steps.invite": (
        asks(Permission.MANAGE_MEMBERS, arguments=lambda *_: {"user_ids": ["UNEW"]}),
    ),
    "search.search": (Case(SHOWS, lambda _scene, _who: {"words": "accepted about"}),),
    "inbox.read": (Case(_INBOX),),
    "home.read": (
        Case(
            Theirs(words="one's own things of the group"),
            lambda _scene, _who: {"places": {}},
        ),
    ),
}
