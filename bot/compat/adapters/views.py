"""Adapters for views whose arguments have changed."""

from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from dataclasses import replace
from datetime import date
from typing import Any

from slack_sdk.models.blocks import (
    ActionsBlock,
    Block,
    ButtonElement,
    InputBlock,
    OverflowMenuElement,
    StaticSelectElement,
)
from slack_sdk.models.views import View

from bot.compat.adapters import joining
from bot.domain.common.records import LongText
from bot.domain.group.clusters import Cluster, Theme
from bot.domain.group.models import DEFAULT_LICENCE, Sig
from bot.domain.group.settings import DECLARED, STEPS, SettingsValues
from bot.domain.matching import Offer
from bot.domain.meetings import Meeting
from bot.domain.overview.reports import YearReport
from bot.domain.practices.models import Practice, PracticeEvent
from bot.domain.practices.short_form import ShortFormAnswers
from bot.domain.recommendations import Recommendation, RecommendationOptions
from bot.domain.recommendations.rounds import RecommendationRecord
from bot.domain.surveys import SurveyView
from bot.features.registry import HELP
from templates.common import expandable, menus
from templates.common.forms import RecordModalState
from templates.common.messages import Post, blocks_of, paragraph, section
from templates.common.text import mrkdwn
from templates.group import modals as group_modals
from templates.group.modals import text_of
from templates.matching import offers
from templates.matching.messages import practice_offers
from templates.meetings import calendars as calendar_views
from templates.meetings.rsvps import reply_menu
from templates.overview import conversation, report_charts
from templates.practices import cards, short_form
from templates.practices.form import PracticeModalState
from templates.recommendations import messages as recommendation_messages
from templates.recommendations import modals as recommendation_modals
from templates.surveys import modals as survey_modals

_FIRST_OBJECTIVES = 1500


def more_time(about: survey_modals.SurveyModalState, found: SurveyView) -> View:
    """Return the form that extends a survey, prefilled with its current deadline."""
    return survey_modals.extend_deadline(about, found, date.min)


def not_read(sentence: str) -> Post:
    return paragraph(f"{mrkdwn(sentence)} Nothing was saved.")


def offer_modal(
    form: offers.OfferModalState,
    filled: offers.OfferFormValues,
    themes: Sequence[Theme],
    *,
    warned: Sequence[str] = (),
    newer: Offer | None = None,
) -> View:
    return offers.offer_modal(form, filled, themes, contacts=warned, newer=newer)


def setting_inputs(
    names: Iterable[str], typed: SettingsValues, *, is_new: bool
) -> Iterator[InputBlock]:
    """Yield the inputs; a new group has shorter objectives and no licence warning."""
    for name in names:
        spec = DECLARED.get(name)
        if is_new and spec and isinstance(spec.kind, LongText):
            spec = replace(spec, kind=replace(spec.kind, limit=_FIRST_OBJECTIVES))
            yield group_modals._input(spec, text_of(typed, name))
            continue
        (block,) = group_modals.setting_inputs([name], typed)
        if is_new and name == "licence" and block.hint:
            warning = group_modals._LICENCE_WARNING
            block.hint.text = block.hint.text.removesuffix(warning)
        yield block


def shared(
    practice: Practice, *, greeting: str = "", asks_cluster: bool = False
) -> Post:
    """Confirm a shared idea, after any greeting."""
    post = short_form.shared_as_idea(practice, DEFAULT_LICENCE)
    if greeting:
        blocks = blocks_of(greeting, post.blocks)
        post = Post(text=f"{greeting}\n{post.text}", blocks=blocks)
    if asks_cluster:
        return short_form.with_cluster_request(post, practice.sig_id)
    return post


def short_form_view(
    about: PracticeModalState,
    idea: ShortFormAnswers,
    *,
    drafts: Sequence[Practice] = (),
    warned: Mapping[str, Sequence[str]] | None = None,
) -> View:
    return short_form.view(
        about, idea, licence=DEFAULT_LICENCE, drafts=drafts, contact_details=warned
    )


def newcomer_view(
    about: PracticeModalState,
    idea: ShortFormAnswers,
    *,
    group: str | None,
    clusters: Sequence[Cluster] | None,
) -> View:
    return joining.newcomer_view(
        about, idea, licence=DEFAULT_LICENCE, group=group, clusters=clusters
    )


def hello(sig: Sig, *, with_commands: bool = False) -> Post:
    return conversation.hello(sig, commands=HELP if with_commands else None)


def practice_card(
    practice: Practice,
    *,
    possible: Collection[PracticeEvent] = (),
    offers: Sequence[Offer] = (),
    advice: Sequence[Recommendation] = (),
) -> Post:
    related = [
        practice_offers(offers) if offers else "",
        recommendation_messages.related_list(advice) if advice else "",
    ]
    return cards.card(practice, events=possible, related=related)


def reading_view(
    practice: Practice, *, version: int | None = None, offers: Sequence[Offer] = ()
) -> View:
    related = practice_offers(offers) if offers else ""
    return cards.reading_view(practice, version=version, related=related)


def recommendation_modal(
    about: RecordModalState,
    themes: Sequence[Theme],
    proposed: RecommendationRecord | None,
    *,
    sig_id: int,
) -> View:
    """Return the form, offering the practices that are already cited."""
    cited = proposed.recommendation.evidence if proposed else ()
    options = RecommendationOptions(themes, {f"P-{number}": "" for number in cited})
    return recommendation_modals.edit_modal(about, options, proposed, sig_id=sig_id)


def with_draft_banner(view: View, draft: Mapping[str, Any]) -> View:
    """Offer to restore a form's only draft."""
    return expandable.with_drafts(view, {expandable.draft_key(view.to_dict()): draft})


def founded(sig: Sig) -> Post:
    return paragraph(
        f"*{mrkdwn(sig.name)}* is set up, and you are its chair. Next: "
        "`/sig clusters` for the member clusters, `/sig members` for roles, and "
        "`/sig setup` to change the settings."
    )


is_last = property(lambda form: form.step == len(STEPS))


def report_chart(report: YearReport) -> bytes:
    """Return a PNG chart of the group's activity by quarter."""
    return report_charts.by_quarter(report).content


def calendar_block(meeting: Meeting) -> ActionsBlock:
    """Return *Add to my calendar* in a row of its own."""
    add = calendar_views.add_button(meeting)
    return ActionsBlock(block_id=f"calendar_{meeting.id}", elements=[add])


def list_row(text: str, label: str, buttons: Iterable[ButtonElement]) -> list[Block]:
    """Return a row of a list with its only button, or else a select with this label."""
    blocks = menus.menu_row(text, buttons)
    menu = getattr(blocks[0], "accessory", None)
    if not isinstance(menu, OverflowMenuElement):
        return blocks
    select = StaticSelectElement(
        action_id=menus.MORE, placeholder=label, options=menu.options
    )
    return [section(text, select)]


def change_menu(
    meeting: Meeting, *, placeholder: str = "Change reply"
) -> StaticSelectElement:
    menu = reply_menu(meeting)
    return StaticSelectElement(
        action_id=menu.action_id, placeholder=placeholder, options=menu.options
    )
