"""A request to the page behind an email link."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from http import HTTPStatus

from bot.domain.common.errors import InvalidInputError, NotFoundError
from bot.domain.group.mailboxes import LinkPurpose, SignedLink
from bot.domain.practices.excerpts import EXCERPT_FIELDS, REMOVED, RemovedText
from bot.services.email import subscriptions as subscription_service
from bot.services.group.callers import Caller
from bot.services.group.unit_of_work import UseCase
from bot.slack.deps import Deps
from templates.email.messages import EmailLinks
from templates.overview.link_pages import WebPage
from templates.practices import sentence_menus

_EMPTY = "Please give an answer, or use the other button to skip this."


@dataclass(frozen=True, slots=True)
class LinkRequest:
    """A request to a signed link, with the form data if it was submitted."""

    deps: Deps
    link: SignedLink
    caller: Caller
    values: Mapping[str, str]

    def __getitem__(self, name: str) -> str:
        return self.values.get(name, "")

    def ticked(self, name: str) -> tuple[str, ...]:
        """Return the values that were ticked in a group of checkboxes."""
        keys = (key.partition(":") for key in self.values)
        return tuple(value for group, _, value in keys if group == name)

    def run[**P, T](
        self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs
    ) -> T:
        """Run a use case as the link's owner; wake the outbox after a submission."""
        result = use_case(self.deps.db, self.deps.clock, self.caller, *args, **kwargs)
        if self.values:
            self.deps.wake()
        return result

    def url_of(self, purpose: LinkPurpose, record_id: int) -> str:
        """Return the URL of another page for the link's owner."""
        mailbox = self.run(subscription_service.list_subscriptions).own
        if mailbox is None:
            raise NotFoundError("You no longer take part by email.")
        links = EmailLinks(self.deps.public_url or "", mailbox)
        return links.lasting(purpose, record_id, self.deps.clock())


def with_errors(
    form: WebPage, request: LinkRequest, error: InvalidInputError
) -> WebPage:
    input_names = {item.name for item in form.inputs}
    others = [
        message for name, message in error.fields.items() if name not in input_names
    ]
    # The corrected answer must still refer to the version that they read.
    seen = {"version": request["version"]} if request["version"] else {}
    return replace(
        form,
        typed=request.values,
        hidden={**form.hidden, **seen},
        errors=error.fields,
        problem=" ".join(others),
        status=HTTPStatus.UNPROCESSABLE_ENTITY,
    )


def required_text(request: LinkRequest) -> str:
    if not request["text"].strip():
        raise InvalidInputError({"text": _EMPTY})
    return request["text"]


def read_choices(
    request: LinkRequest, *, is_question: bool
) -> tuple[dict[str, tuple[str, ...]], RemovedText]:
    """Return the ticked sentences by field, and what to do with removed ones."""
    names = map(sentence_menus.menu_name, EXCERPT_FIELDS)
    values = {name: request.ticked(name) for name in names} | {
        REMOVED: request[REMOVED]
    }
    removed = sentence_menus.read_removed(values, is_question=is_question)
    return sentence_menus.read(values), removed
