"""The pages behind links in e-mails: the use cases of Slack, asked from a browser.

Opening a link changes nothing, because mail programs open them unasked.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from http import HTTPStatus

from bot.deps import Deps
from bot.domain.errors import ConvenorError, InvalidInputError, NotSavedError
from bot.domain.mailboxes import Purpose
from bot.services import mailboxes
from handlers.linked import answering, own
from handlers.linked.visit import Visit
from templates import linked as views
from templates.linked import Page

_PAGES: Mapping[Purpose, Callable[[Visit], Page]] = {
    Purpose.MEETING: answering.meeting,
    Purpose.POLL: answering.poll,
    Purpose.CALL: answering.call,
    Purpose.PRACTICE: answering.practice,
    Purpose.AGREE: own.settings,
    Purpose.SETTINGS: own.settings,
    Purpose.DATA: own.data,
}


def page(deps: Deps, token: str, typed: Mapping[str, str]) -> Page:
    """Return the page of a link; ``typed`` is its form, where that was sent."""
    try:
        link, who = mailboxes.opened(*deps.given, token)
        shown = _shown(Visit(deps, link, who, typed))
    except NotSavedError as error:
        return views.refused(str(error), typed, HTTPStatus.SERVICE_UNAVAILABLE)
    except ConvenorError as error:
        return views.refused(str(error), typed, HTTPStatus.GONE)
    whose = who.person.display_name or "whoever the e-mail was sent to"
    return replace(shown, group=who.sig.name, whose=whose)


def _shown(visit: Visit) -> Page:
    show = _PAGES[visit.link.purpose]
    try:
        return show(visit)
    except InvalidInputError as error:
        form = show(replace(visit, typed={}))
        known = {each.name for each in form.inputs}
        others = [said for name, said in error.fields.items() if name not in known]
        return replace(
            form,
            typed=visit.typed,
            errors=error.fields,
            problem=" ".join(others),
            status=HTTPStatus.UNPROCESSABLE_ENTITY,
        )
