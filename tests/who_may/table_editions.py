"""Access rules for editions of the paper."""

from bot.domain.common.permissions import Permission
from bot.services.whitepaper.publishing import PublishRequest

from who_may.asking import Table, requires
from who_may.table_paper_writing import READ

PUBLISH = Permission.PUBLISH_WHITEPAPER


def publish_args(scene, _):
    """Return a request for the published edition; publishing again changes nothing."""
    return {"publication": PublishRequest(edition=scene.ids.edition, practices=())}


def by_version(scene, _):
    return {"version": scene.ids.edition.version}


EDITIONS: Table = {
    "whitepaper.list_editions": (requires(READ),),
    "whitepaper.compare": (
        requires(READ, arguments=lambda _scene, _caller: {"text": ""}),
    ),
    "whitepaper.publishing.status": (requires(READ),),
    "whitepaper.publishing.prepare_publication": (requires(PUBLISH),),
    "whitepaper.publishing.publish": (requires(PUBLISH, arguments=publish_args),),
    "whitepaper.publishing.get_withdrawable": (
        requires(PUBLISH, arguments=by_version),
    ),
    "whitepaper.publishing.withdraw": (
        requires(
            PUBLISH,
            arguments=lambda scene, w: by_version(scene, w) | {"reason": "Wrong."},
        ),
    ),
}
