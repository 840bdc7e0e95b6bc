"""Access rules for the paper's coverage and contribution reports."""

from bot.domain.common.permissions import Permission

from who_may.asking import Table, asks

READ, CREDIT = Permission.READ_WHITEPAPER, Permission.CREDIT_CONTRIBUTORS


def own(_, who):
    return {"person_id": who.person.id, "version": 0, "chosen": ["software"]}


def of_somebody_else(scene, who):
    ids = sorted(each.person.id for each in scene.callers.values())
    other = next(number for number in ids if number != who.person.id)
    return {"person_id": other, "version": 0, "chosen": ["software"]}


def named(scene, who):
    accounts = sorted(each.person.user_id for each in scene.callers.values())
    other = next(each for each in accounts if each != who.person.user_id)
    return {"text": f"<@{other}>"}


COVERAGE: Table = {
    "whitepaper.current_document": (asks(READ),),
    "whitepaper.credit.roles_form_data": (asks(READ), asks(CREDIT, arguments=named)),
    "whitepaper.credit.save_roles": (
        asks(READ, arguments=own),
        asks(CREDIT, arguments=of_somebody_else),
    ),
}
