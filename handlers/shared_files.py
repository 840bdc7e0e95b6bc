"""A file that somebody sends to the bot: looked at, and given to its feature."""

import copy
import logging
from dataclasses import dataclass

from slack_bolt import Args

from bot import slack_files
from bot.deps import Deps
from bot.domain.permissions import Permission
from bot.domain.whitepaper.markers import require_size
from bot.services import practices
from bot.services.callers import require_permission
from handlers.asking import Asking
from handlers.callers import caller, origin_of
from handlers.errors import guarded, tell
from handlers.listeners import FileKind
from templates.documents.exporting import is_paper
from templates.practices import imports as views

logger = logging.getLogger(__name__)


def register(on: Asking) -> None:
    """Bind the listeners of this feature."""
    on.listeners.event("file_shared", then=_Shared(on.deps, on.listeners.files).look)


@dataclass(frozen=True, slots=True)
class _Shared:
    deps: Deps
    kinds: list[FileKind]

    def look(self, args: Args) -> None:
        """Look at what somebody sends to the bot alone.

        In channels it is only asked for the names of files: an edited draft comes back
        under the name that the bot gave it.
        """
        event = args.body["event"]
        file_id, place = (
            str(event.get(key) or "") for key in ("file_id", "channel_id")
        )
        is_alone = place.startswith("D")
        if not file_id or event["user_id"] == args.context.bot_user_id:
            return
        if not is_alone and not is_paper(slack_files.name_of(args.client, file_id)):
            return
        if practices.is_first_sight(self.deps.db, self.deps.clock, file_id=file_id):
            later = copy.copy(args)
            later.body = {"user_id": event["user_id"], "file_id": file_id}
            if is_alone:
                guarded(self._give_on, failed=_say_directly)(later)
                return
            later.body["channel_id"] = place
            guarded(self._take_back, failed=_say_nothing)(later)

    def _take_back(self, args: Args) -> None:
        """Show whoever may take drafts back what this one would change."""
        who = caller(args, self.deps)
        require_permission(self.deps.clock, who, Permission.IMPORT_WHITEPAPER)
        args.context["member"] = who
        self._fetched(args).then(args)

    def _give_on(self, args: Args) -> None:
        groups = practices.groups(self.deps.db, origin_of(args))
        kind = self._fetched(args)
        if len(groups) > 1:
            tell(args, views.which_channel(groups, kind.command))
            return
        args.context["member"] = caller(args, self.deps, sig_id=groups[0].id)
        kind.then(args)

    def _fetched(self, args: Args) -> FileKind:
        """Fetch the file for its feature, and return which kind it is."""
        # A draft is the largest kind; each kind has its own limit besides.
        file = slack_files.fetch(
            args.client, args.body["file_id"], require=require_size
        )
        args.context["file"] = file
        return next(each for each in self.kinds if each.is_it(file.data))


def _say_nothing(_: Args, sentence: str) -> None:
    logger.info("A file in a channel was left alone: %s", sentence)


def _say_directly(args: Args, sentence: str) -> None:
    tell(args, views.not_read(sentence))
