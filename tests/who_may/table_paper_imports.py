"""Access rules for importing edited drafts of the paper."""

from bot.domain.common.permissions import Permission
from bot.domain.whitepaper.conflicts import ConflictResolution, ConflictSide

from who_may.asking import Table, asks

ACT = Permission.IMPORT_WHITEPAPER


def looked(s, _):
    return {"import_id": s.ids.draft_looked}


def conflict(s, _):
    return {"conflict_id": s.ids.conflict}


def chosen(s, _):
    pick = ConflictResolution(
        conflict_id=s.ids.conflict, pick=ConflictSide.STORED, base_revision=0
    )
    return {"chosen": pick}


PAPER_IMPORTS: Table = {
    "whitepaper.imports.preview_import": (
        asks(
            ACT,
            arguments=lambda s, _: {
                "file_name": "draft.md",
                "data": s.ids.edited_draft,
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
