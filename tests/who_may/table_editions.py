"""Access rules for editions of the paper."""

from bot.domain.common.permissions import Permission
from bot.services.whitepaper.publishing import PublishRequest

from who_may.asking import Table, asks
from who_may.table_paper_writing import READ

PUBLISH = Permission.PUBLISH_WHITEPAPER


def published(scene, _):
    """Return a request for the published edition; publishing again changes nothing."""
    return {"publication": PublishRequest(edition=scene.ids.edition, practices=())}


def numbered(scene, _):
    return {"version": scene.ids.edition.version}


EDITIONS: Table = {
    "whitepaper.list_editions": (asks(READ),),
    "whitepaper.compare": (asks(READ, arguments=lambda _scene, _caller: {"text": ""}),),
    "whitepaper.publishing.status": (asks(READ),),
    "whitepaper.publishing.prepare_publication": (asks(PUBLISH),),
    "whitepaper.publishing.publish": (asks(PUBLISH, arguments=published),),
    "whitepaper.publishing.get_withdrawable": (asks(PUBLISH, arguments=numbered),),
    "whitepaper.publishing.withdraw": (
        asks(
            PUBLISH,
            arguments=lambda scene, w: numbered(scene, w) | {"reason": "Wrong."},
        ),
    ),
}
