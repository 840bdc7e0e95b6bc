"""Access rules for the paper's coverage and contribution reports."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, requires
from who_may.table_paper_writing import READ

CREDIT = Permission.CREDIT_CONTRIBUTORS


def own_roles(_, caller):
    return {"person_id": caller.person.id, "version": 0, "chosen": ["software"]}


def other_roles(scene, caller):
    ids = sorted(member.person.id for member in scene.callers.values())
    other = next(number for number in ids if number != caller.person.id)
    return {"person_id": other, "version": 0, "chosen": ["software"]}


def other_mention(scene, caller):
    accounts = sorted(member.person.user_id for member in scene.callers.values())
    other = next(member for member in accounts if member != caller.person.user_id)
    return {"text": f"<@{other}>"}


COVERAGE: Table = {
    "whitepaper.current_document": (requires(READ),),
    "whitepaper.credit.roles_form_data": (
        requires(READ),
        requires(CREDIT, arguments=other_mention),
    ),
    "whitepaper.credit.save_roles": (
        requires(READ, arguments=own_roles),
        requires(CREDIT, arguments=other_roles),
    ),
}
