"""Access rules for editions of the paper."""

from bot.domain.common.permissions import Permission
from bot.services.whitepaper.publishing import PublishRequest

from who_may.asking import Table, asks

READ, PUBLISH = Permission.READ_WHITEPAPER, Permission.PUBLISH_WHITEPAPER


def published(s, _):
    """The published edition; publishing it again changes nothing."""
    return {"publication": PublishRequest(edition=s.ids.edition, practices=())}


def numbered(s, _):
    return {"version": s.ids.edition.version}


EDITIONS: Table = {
    "whitepaper.list_editions": (asks(READ),),
    "whitepaper.compare": (asks(READ, arguments=lambda _s, _w: {"text": ""}),),
    "whitepaper.publishing.status": (asks(READ),),
    "whitepaper.publishing.prepare_publication": (asks(PUBLISH),),
    "whitepaper.publishing.publish": (asks(PUBLISH, arguments=published),),
    "whitepaper.publishing.get_withdrawable": (asks(PUBLISH, arguments=numbered),),
    "whitepaper.publishing.withdraw": (
        asks(PUBLISH, arguments=lambda s, w: numbered(s, w) | {"reason": "Wrong."}),
    ),
}
