"""The request object that handlers receive, and the router that registers them."""

import copy
import uuid
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import dataclass, replace
from datetime import date
from functools import cached_property, partial
from typing import Any

from slack_bolt import Args, Respond
from slack_sdk.models.views import View

from bot.domain.common.errors import (
    ConvenorError,
    InvalidInputError,
    UnconfirmedError,
)
from bot.domain.common.files.content import ContentKind
from bot.domain.common.permissions import Permission
from bot.domain.common.text import MENTION, clean, decode_slack, digest
from bot.memory import release_if_large
from bot.services.group import form_drafts
from bot.services.group.callers import Caller, Origin, require_permission, today
from bot.services.group.claims import KEPT_REQUEST
from bot.services.group.unit_of_work import UseCase
from bot.slack import origins, presses, results
from bot.slack.callers import caller, is_in_modal, origin_of
from bot.slack.deps import Deps
from bot.slack.durable_jobs.runner import JobWork, deliver_files, record_job, start_job
from bot.slack.files import SharedFile
from bot.slack.listeners import (
    FileKind,
    Listeners,
    SubcommandHandler,
)
from bot.slack.replies import (
    AnyView,
    guarded,
    in_same_modal,
    is_private,
    open_view,
    update_view,
)
from templates.common import expandable, forms, pagination
from templates.common.button_values import MalformedValueError, Parsable, read_number
from templates.common.files import DeliveryMessages, FileBatch, OutgoingFile
from templates.common.forms import RecordModalState
from templates.common.help import not_used
from templates.common.messages import Post, paragraph

_NO_VIEW = "none"

AfterAck = Callable[[], None]


@dataclass(frozen=True)
class Request:
    """One Slack request: a command, button click, form submission or event.

    ``sig_id`` is the group, if a button names one; ``known_caller`` is the caller, if
    already looked up.
    """

    args: Args
    deps: Deps
    listeners: Listeners
    sig_id: int | None = None
    known_caller: Caller | None = None

    @cached_property
    def caller(self) -> Caller:
        """The caller; a new user is onboarded first."""
        return self.known_caller or caller(self.args, self.deps, sig_id=self.sig_id)

    @property
    def origin(self) -> Origin:
        """The workspace, channel and user that the request comes from."""
        return origin_of(self.args)

    @property
    def zone(self) -> str | None:
        """The caller's time zone, if known."""
        return self.caller.person.zone

    @property
    def raw_arguments(self) -> str:
        """A command's arguments in Slack's markup, which has the ids of mentions."""
        after_subcommand = str(self.args.body.get("text") or "").partition(" ")[2]
        return str(self.args.context.get("arguments", after_subcommand))

    @property
    def value(self) -> str:
        """The value of the clicked button or the selected option."""
        action = self.args.body["actions"][0]
        return str((action.get("selected_option") or action).get("value") or "")

    def value_as[V: Parsable](self, kind: type[V]) -> V:
        """Read the button's value, or raise ``MalformedValueError``."""
        return kind.parse(self.value)

    @property
    def number(self) -> int:
        """The button's value, which must be a single id, number or offset."""
        return read_number(self.value)

    @property
    def numbers(self) -> tuple[int, ...]:
        """The button's value as colon-separated integers; prefer ``value_as``."""
        try:
            return tuple(map(int, self.value.split(":")))
        except ValueError:
            raise MalformedValueError("not a list of numbers") from None

    @property
    def action_id(self) -> str:
        """The action id of the clicked button."""
        return str(self.args.body["actions"][0]["action_id"])

    @property
    def action_ts(self) -> float | None:
        """When Slack saw the action; a submission has no such time."""
        actions = self.args.body.get("actions")
        return float(actions[0]["action_ts"]) if actions else None

    @property
    def channel(self) -> str | None:
        return origins.of(self.args.body).channel

    @property
    def view(self) -> Mapping[str, Any]:
        """The modal that was submitted or interacted with."""
        view: Mapping[str, Any] = self.args.body["view"]
        return view

    @property
    def callback_id(self) -> str:
        """The callback id of the submitted modal."""
        return str(self.view["callback_id"])

    @property
    def modal_state(self) -> RecordModalState:
        """The state stored in the modal's ``private_metadata``."""
        return RecordModalState.read(self.view)

    @property
    def inputs(self) -> dict[str, Any]:
        """The modal's input values, by field name."""
        return forms.read_values(self.view)

    @property
    def is_private(self) -> bool:
        """Whether only the caller can see the message they interacted with."""
        return is_private(self.args)

    @property
    def today(self) -> date:
        """Today's date in the time zone of the caller's group."""
        return today(self.deps.clock, self.caller.sig)

    def for_group(self, sig_id: int | None) -> Request:
        """Return the same request, scoped to the given group."""
        return replace(self, sig_id=sig_id, known_caller=None)

    def with_payload(self, body: dict[str, Any]) -> Request:
        """Return a request with another payload, so that an event can be replied to."""
        args = copy.copy(self.args)
        args.body = body
        return Request(args, self.deps, self.listeners)

    def text(self, name: str) -> str:
        """Return a text field's value, which may be empty."""
        return str(self.inputs.get(name) or "")

    def redispatch(
        self, request: Mapping[str, Any], *, sig_id: int | None = None
    ) -> None:
        """Dispatch another command or button, reusing this request's trigger id."""
        self.listeners.replay(self.args, request, sig_id=sig_id)

    def dispatch_file(self, sender: Caller, file: SharedFile) -> None:
        """Pass a file, or pasted text, to the handler for its kind."""
        self.listeners.kind_of(file).handler(self.args, sender, file)

    def run[**P, T](
        self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs
    ) -> T:
        """Run a use case as the caller, without waking the outbox worker."""
        with _kept_if_unconfirmed(self):
            return use_case(self.deps.db, self.deps.clock, self.caller, *args, **kwargs)

    def read[**P, T](
        self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs
    ) -> T:
        """Run a query as the caller."""
        return self.run(use_case, *args, **kwargs)

    def save[**P, T](
        self, use_case: UseCase[P, T], *args: P.args, **kwargs: P.kwargs
    ) -> T:
        """Run a use case, then wake the outbox worker to send its notifications."""
        result = self.run(use_case, *args, **kwargs)
        press = presses.press_of(self.args)
        press.has_saved = True
        # Otherwise the worker would redraw the message just before the reply does.
        if press.is_answered or not press.key:
            self.deps.wake()
        return result

    def reply(self, post: Post, *, instead: bool = False) -> None:
        """Reply privately; ``instead`` replaces the message that was clicked."""
        place = results.show(self.args, self.deps, post, instead=instead)
        if place and post.about and (redrawer := self.deps.redrawer):
            with suppress(ConvenorError):  # the reply has been sent
                sig_id = self.caller.sig.id
                redrawer.follow(post, place, sig_id=sig_id, user_id=self.origin.user_id)

    def report_unused(self, text: str) -> None:
        """Quote the part of a command that was not used, if any."""
        if text:
            self.reply(paragraph(not_used(text)))

    def open_modal(self, view: View, *, instead: bool = False) -> None:
        """Open a modal; an expandable one starts collapsed and offers any draft.

        With ``instead``, its result replaces the private reply that was clicked.
        """
        if instead:
            presses.replace_after_form(self.args)
        open_view(self.args, expandable.collapse(_with_drafts(self, view)))

    def update_modal(self, view: AnyView) -> bool:
        """Replace the current modal; False if it has been closed."""
        if isinstance(view, View):
            view = _with_drafts(self, view)
        return update_view(self.args, view)

    def require(self, permission: Permission) -> None:
        """Raise ``NotAllowedError`` unless the caller has the permission."""
        with _kept_if_unconfirmed(self):
            require_permission(self.deps.clock, self.caller, permission)

    def new_modal_state(self, record_id: int = 0, version: int = 1) -> RecordModalState:
        """Return the state for a new modal, with a fresh nonce."""
        return RecordModalState(
            nonce=uuid.uuid4().hex,
            channel=self.channel,
            record_id=record_id,
            version=version,
        )

    def run_guarded(
        self, work: AfterAck, failed: Callable[[str], None] | None = None
    ) -> None:
        """Run work and report its errors privately, or through ``failed``."""
        report = None if failed is None else lambda _, message: failed(message)
        guarded(lambda _: work(), failed=report)(self.args)

    def run_in_background(
        self, work: AfterAck, failed: Callable[[str], None] | None = None
    ) -> None:
        """Like ``run_guarded``, but in the slow pool, so no other request waits."""
        future = self.deps.slow.submit(self.run_guarded, work, failed)
        future.add_done_callback(lambda _: release_if_large())

    def run_job(self, work: JobWork, resume: Mapping[str, Any] | None = None) -> None:
        """Run a durable job in the slow pool; a restart replays this request."""
        start_job(self.args, self.deps, work, resume)

    def submission_job(self, work: AfterAck) -> AfterAck:
        """Store a form's input before it closes; a restart submits it again."""
        resume = {"type": "view_submission", "view": self.view}
        return record_job(
            self.args, self.deps, lambda _: work(), resume, must_survive=True
        )

    def send_files(
        self,
        make: Callable[[], Iterable[OutgoingFile] | FileBatch],
        messages: DeliveryMessages,
    ) -> None:
        """Create files and send them to the caller, with one progress message."""
        user = str(self.caller.person.user_id)
        if messages.started:
            self.reply(paragraph(messages.started))
        sig_id = self.caller.sig.id
        self.run_job(
            partial(deliver_files, self.args, user, make, messages, sig_id=sig_id)
        )


# The options that an external select offers for the typed text.
SelectOptions = Sequence[dict[str, Any]]
# A submission's result: the next modal, or a reply or callback for after it closes.
SubmitOutcome = AnyView | Post | AfterAck | None
RequestHandler = Callable[[Request], None]
CommandHandler = Callable[[Request, str], None]
# Gets a subcommand and its first argument; raises if it cannot be run now.
AvailabilityCheck = Callable[[Request, str, str], None]


@dataclass(frozen=True, slots=True)
class Router:
    """Registers handlers, which take the request object.

    Commands and modals are restricted to members of the group, even if they read none
    of its data. With ``anybody``, the caller is looked up only if the handler asks.
    """

    listeners: Listeners
    deps: Deps

    def request(self, args: Args, known_caller: Caller | None = None) -> Request:
        """Wrap Bolt's arguments in a request object."""
        return Request(args, self.deps, self.listeners, known_caller=known_caller)

    def subcommand(
        self, command: str, *words: str, handler: CommandHandler, anybody: bool = False
    ) -> None:
        """Register sub-commands of a slash command; "" is the bare command."""
        self.listeners.subcommand(
            command, *words, handler=self._command_handler(handler, anybody=anybody)
        )

    def fallback(
        self, command: str, handler: CommandHandler, *, anybody: bool = False
    ) -> None:
        """Register the handler for text that starts with no known sub-command."""
        self.listeners.command(command).fallback = self._command_handler(
            handler, anybody=anybody
        )

    def _command_handler(
        self, handler: CommandHandler, *, anybody: bool
    ) -> SubcommandHandler:
        def run(args: Args, text: str) -> None:
            request = self.request(args, None if anybody else caller(args, self.deps))
            handler(request, _with_names(request, text))

        return run

    def action(
        self, *action_ids: str, handler: RequestHandler, anybody: bool = False
    ) -> None:
        """Register buttons or other elements; in modals, only members may use them."""

        def run(args: Args) -> None:
            is_checked = is_in_modal(args.body) and not anybody
            request = self.request(
                args, caller(args, self.deps) if is_checked else None
            )
            with results.then_redraw(args, self.deps):
                handler(request)

        for action_id in action_ids:
            self.listeners.action(action_id, handler=run)

    def pagination(
        self, feature: str, query: UseCase[[], Any], view: Callable[..., Post]
    ) -> None:
        """Register a list's pagination buttons, whose value is the ``offset``."""

        def show_page(request: Request) -> None:
            offset = request.number
            request.reply(view(request.read(query), offset=offset), instead=True)

        self.action(*pagination.paging_action_ids(feature), handler=show_page)

    def shortcut(self, callback_id: str, handler: RequestHandler) -> None:
        """Register a message shortcut or a global shortcut."""
        self.listeners.shortcuts[callback_id] = lambda args: handler(self.request(args))

    def event(self, *names: str, handler: RequestHandler) -> None:
        """Register events; handlers must be idempotent, as Slack may redeliver."""
        for name in names:
            self.listeners.event(name, handler=lambda args: handler(self.request(args)))

    def file(
        self,
        command: str,
        handler: Callable[[Request, SharedFile], None],
        matches: Callable[[bytes], bool] | None = None,
    ) -> None:
        """Register a handler for all files, or those that ``matches`` recognises."""

        def run(args: Args, sender: Caller, file: SharedFile) -> None:
            handler(self.request(args, sender), file)

        if matches is None:
            self.listeners.files.append(FileKind(command, lambda _: True, run))
        else:
            self.listeners.files.insert(0, FileKind(command, matches, run))

    def content(
        self, kind: ContentKind, handler: Callable[[Request, SharedFile, str], None]
    ) -> None:
        """Register a handler for a kind of content; it gets the file and its text."""
        self.listeners.contents[kind] = lambda args, sender, file, text: handler(
            self.request(args, sender), file, text
        )

    def options(
        self, action_id: str, handler: Callable[[Request, str], SelectOptions]
    ) -> None:
        """Register the options loader of an external select."""

        def run(args: Args) -> None:
            query = str(args.body.get("value") or "")
            args.ack(options=handler(self.request(args), query))

        self.listeners.option_loaders[action_id] = run

    def form(
        self,
        *callback_ids: str,
        on_submit: Callable[[Request], SubmitOutcome],
        push: bool = False,
        closes_all: bool = False,
        expand: Callable[[Request], AnyView] | None = None,
        enrol: Callable[[Request], Caller] | None = None,
        anybody: bool = False,
    ) -> None:
        """Register modals; ``on_submit`` saves a submission before it is acknowledged.

        ``push`` shows the resulting view on top of the modal; ``closes_all`` closes the
        whole stack. ``expand`` returns an expandable modal with all its fields, for
        *More options* and for errors in hidden fields. ``enrol`` adds the submitter to
        the group.
        """
        if expand is not None:
            self._bind_expansion(callback_ids, expand)

        def run(args: Args) -> None:
            request = self.request(args)
            if not anybody:
                request = replace(
                    request, known_caller=enrol(request) if enrol else request.caller
                )
            outcome = _submit(request, on_submit, expand)
            if expand and isinstance(outcome, View):  # the next step may have drafts
                outcome = _with_drafts(request, outcome)
            if isinstance(outcome, Post) and _needs_modal(args, outcome):
                outcome = _result_modal(
                    self.request(args), outcome, closes_all=closes_all
                )
            if isinstance(outcome, View | dict):
                args.ack(**_view_ack(outcome, request.callback_id, above=push))
                return
            after_ack = (
                outcome
                if callable(outcome)
                else partial(_finish_submission, self.request(args), outcome)
            )
            args.context["after_ack"] = after_ack
            args.ack(response_action="clear" if closes_all else None)

        def follow(args: Args) -> None:
            # Unset if the submission was rejected.
            with results.then_redraw(args, self.deps):
                if after_ack := args.context.get("after_ack"):
                    after_ack()

        for callback_id in callback_ids:
            self.listeners.view(callback_id, on_submit=run, after_ack=follow)

    def closed(self, callback_id: str, handler: RequestHandler) -> None:
        """Register what follows when a modal with ``notify_on_close`` is closed."""
        self.listeners.closed(callback_id, lambda args: handler(self.request(args)))

    def _bind_expansion(
        self, callback_ids: Iterable[str], full_view: Callable[[Request], AnyView]
    ) -> None:
        """Register the buttons that expand a modal and restore its draft."""

        def show_all(request: Request) -> None:
            request.update_modal(expandable.expand(full_view(request), request.view))

        def restore(request: Request) -> None:
            # The buttons of earlier releases have no key.
            key = clean(request.value) or expandable.draft_key(request.view)
            draft = request.read(form_drafts.find, form=key)
            if not draft:  # already restored or discarded
                return
            _keep_replaced_input(request, draft)
            save_form_draft(request, draft)
            request.run(form_drafts.discard_offered, keys=[key])
            request.update_modal(
                expandable.restore_draft(full_view(request), request.view, draft)
            )

        self.action(
            *(f"{expandable.MORE}:{callback_id}" for callback_id in callback_ids),
            handler=show_all,
        )
        restore_ids = (
            f"{expandable.RESTORE}:{callback_id}" for callback_id in callback_ids
        )
        self.action(*restore_ids, handler=restore)


def _needs_modal(args: Args, reply: Post) -> bool:
    """Whether a form's reply has no conversation to go to, nor room on Home."""
    origin = origins.of(args.body)
    return origin.is_shortcut or (origin.is_home and not reply.is_short)


def _result_modal(request: Request, reply: Post, *, closes_all: bool) -> View | None:
    """Finish a submission, and return the modal to show in place of its form."""
    view = in_same_modal(request.args, partial(_finish_submission, request, reply))
    # Slack can't clear the stack and show the result in one response.
    if view and closes_all:
        view.clear_on_close = True
    return view


def _with_names(request: Request, text: str) -> str:
    """Name the people whose mentions Slack sent as ids only."""
    ids = [user for user, name in MENTION.findall(request.raw_arguments) if not name]
    known = request.deps.names.get(request.args.client, ids, request.deps.clock())
    for user_id, name in known.names.items():
        text = text.replace(f"@{user_id}", f"@{name}")
    return text


@contextmanager
def _kept_if_unconfirmed(request: Request) -> Iterator[None]:
    """Keep a command or click that must wait, to offer it with the confirmation."""
    try:
        yield
    except UnconfirmedError as error:
        body = request.args.body
        if command := body.get("command"):
            label = subject = f"{command} {body.get('text') or ''}"
        elif body.get("actions") and not is_in_modal(body):
            about = (body.get("message") or {}).get("text")
            pressed = (body["actions"][0].get("text") or {}).get("text")
            label = ": ".join(filter(None, (pressed, about)))
            subject = f"{request.action_id}:{request.value}"
        else:
            raise
        request.run(
            form_drafts.save_draft,
            form=f"{KEPT_REQUEST}@{digest(subject)}",
            view=uuid.uuid4().hex,
            values={
                "label": decode_slack(label),
                "request": origins.asked_in(body),
            },
        )
        raise UnconfirmedError(f"{error} I've kept your request for then.") from None


def _submit(
    request: Request,
    on_submit: Callable[[Request], SubmitOutcome],
    full_view: Callable[[Request], AnyView] | None,
) -> SubmitOutcome:
    """Submit a modal, or ask for what a hidden or optional input still needs."""
    try:
        return on_submit(request)
    except InvalidInputError as error:
        if full_view:  # Slack may not have reported the last keystrokes
            autosave(request)
        if not expandable.needs_rerender(request.view, error.fields):
            raise
        if full_view and expandable.hides_any(request.view, error.fields):
            return expandable.expand(full_view(request), request.view, error.fields)
        return expandable.with_notes(request.view, error.fields)


def _with_drafts(request: Request, view: View) -> View:
    """Offer what the caller typed into this form before, if it is autosaved."""
    if not isinstance(view, expandable.ExpandableModal):
        return view
    current = request.args.body.get("view") or {}
    drafts = request.read(
        form_drafts.offered,
        form=expandable.draft_key(view.to_dict()),
        view=current.get("root_view_id", ""),
    )
    return expandable.with_drafts(view, drafts)


def _keep_replaced_input(request: Request, draft: Mapping[str, Any]) -> None:
    """Save a modal's input as a separate draft if ``draft`` would overwrite any."""
    autosave(request)
    key = expandable.autosave_key(request.view)
    typed = request.read(form_drafts.find, form=key)
    if any(draft.get(name, value) != value for name, value in typed.items()):
        # It belongs to no modal, so submitting this one does not discard it.
        form = f"{key}:{request.action_ts}"
        request.run(form_drafts.save_draft, form=form, view=_NO_VIEW, values=typed)


def autosave(request: Request) -> None:
    """Save the input that came with a modal's action or submission."""
    typed = expandable.changed_inputs(request.view)
    with suppress(ConvenorError):  # never interrupt someone who is typing
        save_form_draft(request, typed, request.action_ts)


def save_form_draft(
    ask: Request, typed: Mapping[str, Any], ts: float | None = None
) -> None:
    """Save a modal's input as a draft until it is submitted."""
    form = expandable.autosave_key(ask.view)
    view = str(ask.view["root_view_id"])
    ask.run(form_drafts.save_draft, form=form, view=view, values=typed, ts=ts)


def _finish_submission(request: Request, post: Post | None) -> None:
    """Delete a submission's draft, so that the next form cannot offer it, and reply."""
    try:
        discard_form_draft(request)
    finally:
        if post is not None:
            presses.press_of(request.args).has_saved = True
            request.reply(post)
            _refresh_pressed(request)


def _refresh_pressed(request: Request) -> None:
    if refresh := presses.press_of(request.args).refresh:
        request.args.respond = Respond(response_url=refresh["response_url"])
        request.redispatch(refresh)


def discard_form_draft(request: Request) -> None:
    """Delete a modal's autosaved input, once it has been stored elsewhere."""
    view = request.view
    root_id = view.get("root_view_id")
    is_autosaved = root_id and expandable.is_autosaved(view)
    form = expandable.autosave_key(view) if is_autosaved else ""
    with suppress(ConvenorError):
        request.run(form_drafts.discard, view=str(root_id), form=form)


def _view_ack(view: AnyView, before: str, *, above: bool) -> dict[str, Any]:
    """Return the response that shows a view; the same modal is updated, not pushed."""
    payload = expandable.collapse(view).to_dict() if isinstance(view, View) else view
    is_same = payload.get("callback_id") == before
    action = "push" if above and not is_same else "update"
    return {"response_action": action, "view": view if is_same else payload}
