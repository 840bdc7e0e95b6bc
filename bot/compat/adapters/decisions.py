"""Former use cases for decisions."""

from bot.domain.common.form_input import FormValues
from bot.domain.common.permissions import Permission
from bot.domain.group.registers import EditResult
from bot.domain.meetings.decisions import RecordedDecision
from bot.services import decisions
from bot.services.group.unit_of_work import UserUnitOfWork, command


@command(Permission.RECORD_DECISION)
def reword(
    work: UserUnitOfWork, *, number: int, version: int, values: FormValues
) -> EditResult[RecordedDecision]:
    """Save a decision's corrected wording without changing any minutes."""
    return decisions.save_wording(work, number=number, version=version, values=values)
