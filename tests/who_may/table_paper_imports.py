"""Access rules for importing edited drafts of the paper."""

from bot.domain.common.permissions import Permission
from bot.domain.whitepaper.conflicts import ConflictResolution, ConflictSide

from who_may.asking import Table, asks

ACT = Permission.IMPORT_WHITEPAPER


def looked(scene, _):
    return {"import_id": scene.ids.previewed_import}


def conflict(scene, _):
    return {"conflict_id": scene.ids.conflict}


def chosen(scene, _):
    pick = ConflictResolution(
        conflict_id=scene.ids.conflict, side=ConflictSide.STORED, base_revision=0
    )
    return {"chosen": pick}


PAPER_IMPORTS: Table = {
    "whitepaper.imports.preview_import": (
        asks(
            ACT,
            arguments=lambda scene, _: {
                "file_name": "draft.md",
                "data": scene.ids.edited_draft,
            },
        ),
    ),
    "whitepaper.imports.apply_import": (asks(ACT, arguments=looked),),
    "whitepaper.imports.discard": (asks(ACT, arguments=looked),),
    "whitepaper.imports.keep_as_comments": (asks(ACT, arguments=looked),),
    "whitepaper.imports.list_conflicts": (asks(ACT),),
    "whitepaper.imports.get_conflict": (asks(ACT, arguments=conflict),),
    "whitepaper.imports.resolve_conflict": (asks(ACT, arguments=chosen),),
}
