"""Follow-up questions about a practice: answer, postpone or skip."""

from bot.domain.permissions import Permission
from bot.services import practices
from handlers.asking import Ask, Asking
from handlers.practices.writing import known, offering, taken
from templates.messages import Post
from templates.practices import form, questions
from templates.practices.form import Form


def register(on: Asking) -> None:
    """Register this module's listeners."""
    on.action(questions.ANSWER, then=_open)
    on.action(questions.LATER, then=_put_off)
    on.action(questions.UNKNOWN, then=_skip)
    on.form(form.QUESTION, take=_take_answer)


def _open(ask: Ask) -> None:
    practice_id, sig_id, name = questions.read_value(ask.value)
    ask = ask.of(sig_id)
    practice = ask.read(practices.read, practice_id=practice_id)
    about = Form(sig_id=sig_id, practice_id=practice.id, number=practice.number)
    choices = offering(ask, known(ask, practice, about))
    ask.open(questions.one_question(about, name, practice.content, choices))


def _take_answer(ask: Ask) -> Post:
    about, answers = taken(ask)
    question = ask.save(
        practices.answer,
        practice_id=about.practice_id or 0,
        change=answers.onto,
        needed=ask.deps.reviews,
    )
    return questions.answered(question)


def _put_off(ask: Ask) -> None:
    _, sig_id, _ = questions.read_value(ask.value)
    ask.of(sig_id).require(Permission.SUBMIT_PRACTICE)
    ask.tell(questions.later(), instead=True)


def _skip(ask: Ask) -> None:
    practice_id, sig_id, name = questions.read_value(ask.value)
    ask = ask.of(sig_id)
    question = ask.save(practices.leave_open, practice_id=practice_id, field=name)
    ask.tell(questions.answered(question), instead=True)
