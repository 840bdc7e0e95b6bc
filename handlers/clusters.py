"""`/sig clusters`: the member clusters and their profiles."""

from slack_sdk.models.views import View

from bot.domain.clusters import Cluster
from bot.domain.permissions import Permission
from bot.domain.registers import Edited
from bot.domain.registers.clusters import BLANK, ClusterCard
from bot.services import clusters
from handlers.asking import Ask, Asking
from handlers.registers import Register, save
from templates import clusters as views
from templates.forms import About


def register(on: Asking) -> None:
    bound = Register(
        on=on,
        noun="cluster",
        listed=clusters.listed,
        find=clusters.find,
        read=clusters.read,
        own=clusters.own,
        listing=views.listing,
        card=views.card,
        form=_form,
    )
    edit = clusters.edit_profile
    on.form(views.BASICS, take=_take_basics, whole=bound.whole)
    bound.submitted(views.PROFILE, _profile, edit=edit, add=edit, whole=_whole_profile)
    on.action(views.BACK, then=_go_back)


def _form(ask: Ask, about: About, card: ClusterCard | None) -> View:
    if card is None or not card.may_manage:
        ask.require(Permission.MANAGE_CLUSTERS)
    return views.basics(about, Edited(stored=card.record if card else BLANK))


def _take_basics(ask: Ask) -> View:
    edited = save(ask, edit=clusters.edit_basics, add=clusters.add)
    about = ask.about.of(edited.stored)
    return views.basics(about, edited) if edited.typed else _profile(ask, about, edited)


def _whole_profile(ask: Ask) -> View:
    cluster = ask.read(clusters.editable, record_id=ask.about.record_id)
    return _profile(ask, ask.about, Edited(stored=cluster))


def _go_back(ask: Ask) -> None:
    edited = save(ask, edit=clusters.edit_profile, add=clusters.edit_profile)
    about = ask.about.of(edited.stored)
    view = _profile(ask, about, edited) if edited.typed else views.basics(about, edited)
    ask.change(view)


def _profile(ask: Ask, about: About, edited: Edited[Cluster]) -> View:
    return views.profile(about, edited, ask.read(clusters.networks))
