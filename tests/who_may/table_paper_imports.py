"""Access rules for importing edited drafts of the paper."""

from bot.domain.common.permissions import Permission
from bot.domain.whitepaper.conflicts import ConflictResolution, ConflictSide

from who_may.asking import Table, requires

IMPORT = Permission.IMPORT_WHITEPAPER


def previewed_import(scene, _):
    return {"import_id": scene.ids.previewed_import}


def conflict_args(scene, _):
    return {"conflict_id": scene.ids.conflict}


def resolution_args(scene, _):
    pick = ConflictResolution(
        conflict_id=scene.ids.conflict, side=ConflictSide.STORED, base_revision=0
    )
    return {"chosen": pick}


PAPER_IMPORTS: Table = {
    "whitepaper.imports.preview_import": (
        requires(
            IMPORT,
            arguments=lambda scene, _: {
                "file_name": "draft.md",
                "data": scene.ids.edited_draft,
            },
        ),
    ),
    "whitepaper.imports.apply_import": (requires(IMPORT, arguments=previewed_import),),
    "whitepaper.imports.discard": (requires(IMPORT, arguments=previewed_import),),
    "whitepaper.imports.keep_as_comments": (
        requires(IMPORT, arguments=previewed_import),
    ),
    "whitepaper.imports.list_conflicts": (requires(IMPORT),),
    "whitepaper.imports.get_conflict": (requires(IMPORT, arguments=conflict_args),),
    "whitepaper.imports.resolve_conflict": (
        requires(IMPORT, arguments=resolution_args),
    ),
}
