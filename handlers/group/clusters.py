"""`/sig clusters`: the member clusters and their profiles."""

from slack_sdk.models.views import View

from bot.domain.common.permissions import Permission
from bot.domain.group.cluster_profiles import BLANK, ClusterCard
from bot.domain.group.clusters import Cluster
from bot.domain.group.registers import EditResult
from bot.services.group import clusters
from bot.slack.router import Request, Router
from handlers.group.registers import RegisterHandlers, save
from templates.common.forms import RecordModalState
from templates.group import clusters as cluster_views


def bind(on: Router) -> None:
    handlers = RegisterHandlers(
        on=on,
        noun="cluster",
        listed=clusters.list_clusters,
        find=clusters.find,
        read=clusters.read,
        own=clusters.own_cluster,
        listing=cluster_views.listing,
        card=cluster_views.card,
        form=_form,
    )
    edit = clusters.edit_profile
    on.form(
        cluster_views.BASICS, on_submit=_submit_basics, expand=handlers.expanded_form
    )
    handlers.bind_form(
        cluster_views.PROFILE, _profile, edit=edit, add=edit, whole=_expanded_profile
    )
    on.action(cluster_views.BACK, handler=_go_back)


def _form(request: Request, state: RecordModalState, card: ClusterCard | None) -> View:
    if card is None or not card.may_manage:
        request.require(Permission.MANAGE_CLUSTERS)
    request.require(Permission.EDIT_OWN_CLUSTER)
    return cluster_views.basics(
        state, EditResult(stored=card.record if card else BLANK)
    )


def _submit_basics(request: Request) -> View:
    result = save(request, edit=clusters.edit_basics, add=clusters.add)
    state = request.modal_state.of(result.stored)
    if result.unsaved:
        return cluster_views.basics(state, result)
    return _profile(request, state, result)


def _expanded_profile(request: Request) -> View:
    cluster = request.read(
        clusters.get_editable, record_id=request.modal_state.record_id
    )
    return _profile(request, request.modal_state, EditResult(stored=cluster))


def _go_back(request: Request) -> None:
    result = save(request, edit=clusters.edit_profile, add=clusters.edit_profile)
    state = request.modal_state.of(result.stored)
    if result.unsaved:
        request.update_modal(_profile(request, state, result))
    else:
        request.update_modal(cluster_views.basics(state, result))


def _profile(
    request: Request, state: RecordModalState, result: EditResult[Cluster]
) -> View:
    return cluster_views.profile(state, result, request.read(clusters.networks))
