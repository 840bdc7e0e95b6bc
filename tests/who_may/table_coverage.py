"""Access rules for the paper's coverage and contribution reports."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks
from who_may.table_paper_writing import READ

CREDIT = Permission.CREDIT_CONTRIBUTORS


def own(_, caller):
    return {"person_id": caller.person.id, "version": 0, "chosen": ["software"]}


def of_somebody_else(scene, caller):
    ids = sorted(member.person.id for member in scene.callers.values())
    other = next(number for number in ids if number != caller.person.id)
    return {"person_id": other, "version": 0, "chosen": ["software"]}


def named(scene, caller):
    accounts = sorted(member.person.user_id for member in scene.callers.values())
    other = next(member for member in accounts if member != caller.person.user_id)
    return {"text": f"<@{other}>"}


COVERAGE: Table = {
    "whitepaper.current_document": (asks(READ),),
    "whitepaper.credit.roles_form_data": (asks(READ), asks(CREDIT, arguments=named)),
    "whitepaper.credit.save_roles": (
        asks(READ, arguments=own),
        asks(CREDIT, arguments=of_somebody_else),
    ),
}
