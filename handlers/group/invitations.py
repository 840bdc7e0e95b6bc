"""Invites everyone in the group's channel to join."""

from bot.domain.common.errors import NotAllowedError
from bot.domain.common.permissions import Permission
from bot.services.group import checklist as checklist_service
from bot.services.group import members
from bot.slack import lookups
from bot.slack.callers import profile_from
from bot.slack.router import Request, Router
from templates.common import buttons
from templates.group import checklist


def bind(on: Router) -> None:
    on.action(checklist.INVITE, handler=_invite)


def _invite(request: Request) -> None:
    sig_id, _ = buttons.read(request.value)
    if request.known_caller is None:
        request = request.for_group(sig_id)
    request.require(Permission.MANAGE_MEMBERS)
    channel = str(request.caller.sig.channel_id)
    accounts = lookups.channel_accounts(request.args.client, channel)
    profiles = {
        user_id: profile_from(account, request.origin.team_id)
        for user_id, account in accounts.items()
        if not account.get("deleted") and not account.get("is_bot")
    }
    eligible = [user for user, profile in profiles.items() if _may_join(profile)]
    invited = request.save(checklist_service.invite, user_ids=eligible)
    request.reply(
        checklist.invitations_sent(
            invited,
            already=len(eligible) - invited,
            guests=len(profiles) - len(eligible),
        )
    )


def _may_join(profile: members.Profile) -> bool:
    try:
        members.require_may_join(profile)
    except NotAllowedError:
        return False
    return True
