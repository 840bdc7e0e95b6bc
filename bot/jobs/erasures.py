"""Completes erasures: cleans the bot's messages and minutes, and compacts the database.

Progress is stored, so a restart or a rate limit only delays it.
"""

import logging
import re
from collections.abc import Iterator, Mapping
from dataclasses import dataclass, field
from itertools import count
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot import documents
from bot.domain.common.errors import ConvenorError
from bot.domain.common.personal_data.person_names import NameForm
from bot.domain.common.personal_data.privacy import Erasure, PersonIdentifiers
from bot.slack import errors
from bot.slack import files as slack_files
from bot.slack.deps import Deps
from bot.slack.errors import RetryPolicy
from storage.common import jobs
from storage.common.database import Database
from storage.overview.privacy import erasure as erasure_rows
from storage.practices import corrections as correction_rows
from templates.common.messages import Post
from templates.overview import erased_quotes
from templates.practices.corrections import CorrectionTarget

logger = logging.getLogger(__name__)
_PAGE_SIZE = 200
_MINUTES_FILE = re.compile(r"minutes-(?:template-)?m-\d")
# Stored among the channels, so that the name is kept until this last step is done.
_DOWNLOADS = "downloads"


def finish(deps: Deps) -> None:
    """Continue all unfinished erasures, as far as Slack allows."""
    with deps.db.read() as session:
        pending = erasure_rows.unfinished(session)
    done = [erasure for erasure in pending if _redact_messages(deps, erasure)]
    if done and _compact(deps.db):
        with deps.db.begin() as session:
            for erasure in done:
                erasure_rows.finish(session, erasure.id)


def _compact(db: Database) -> bool:
    # A job's row holds its request, such as the names in the Delete button. If it were
    # deleted after the rewrite, its bytes would stay in the files.
    with db.read() as session:
        is_busy = jobs.any_unfinished(session)
    return not is_busy and db.compact()


def _redact_messages(deps: Deps, erasure: Erasure) -> bool:
    workspace = deps.workspaces.of(erasure.team_id)
    if workspace is None:
        return True  # the app is uninstalled, so no message can be edited
    if workspace.bot_user_id is None:
        return False
    if not erasure.cursors:
        return True
    cursors = {**erasure.cursors, _DOWNLOADS: ""}
    redactor = _Redactor(
        deps.db, workspace.client, workspace.bot_user_id, erasure.identifiers, cursors
    )
    try:
        for channel in erasure.cursors:
            if channel != _DOWNLOADS:
                redactor.redact_channel(channel)
        redactor.check_downloads()
    except errors.CALL_ERRORS as error:
        logger.info("An erasure will continue later: %s", type(error).__name__)
    with deps.db.begin() as session:
        erasure_rows.save_progress(session, erasure.id, cursors)
    return not cursors


@dataclass(frozen=True, slots=True)
class _Redactor:
    db: Database
    client: WebClient
    bot_user_id: str
    identifiers: PersonIdentifiers
    cursors: dict[str, str]
    checked_files: set[str] = field(default_factory=set)

    def redact_channel(self, channel: str) -> None:
        """Redact a channel and its threads, newest message first."""
        try:
            for page in self.client.conversations_history(
                channel=channel, latest=self.cursors[channel] or None, limit=_PAGE_SIZE
            ):
                for message in page["messages"]:
                    self._redact_thread(channel, message)
                    self.cursors[channel] = message["ts"]
        except SlackApiError as error:
            _skip_or_raise(error)
        del self.cursors[channel]

    def check_downloads(self) -> None:
        """Check the files in direct messages, which the outbox has no record of."""
        try:
            # Listed in full first, because deleting a file shifts the pages.
            for file in [each for each in self._own_files() if each.get("ims")]:
                self._check_file(file)
        except SlackApiError as error:
            _skip_or_raise(error)
        del self.cursors[_DOWNLOADS]

    def _own_files(self) -> Iterator[Mapping[str, Any]]:
        for page in count(1):
            listed = self.client.files_list(user=self.bot_user_id, page=page)
            yield from listed["files"]
            if page >= listed["paging"]["pages"]:
                return

    def _check_file(self, file: Mapping[str, Any]) -> None:
        """Delete the bot's own minutes or template if it may name the person."""
        is_minutes = _MINUTES_FILE.match(file.get("name") or "")
        is_own = file.get("user") == self.bot_user_id
        if not (is_minutes and is_own) or file["id"] in self.checked_files:
            return
        self.checked_files.add(file["id"])
        try:
            if self._may_name_person(file):
                self.client.files_delete(file=file["id"])
        except SlackApiError as error:
            _skip_or_raise(error)

    def _may_name_person(self, file: Mapping[str, Any]) -> bool:
        if not self.identifiers.names:
            return False
        try:
            data = slack_files.content_of(self.client, file)
            text = documents.read_text(file["name"], data)
        except ConvenorError:
            return True  # nothing is lost, since Download makes a new file
        # Part of a name counts: a table in a PDF can split it, and the chair may yet
        # remove it from the minutes.
        doubtful = self.identifiers.doubtful_mentions(text)
        has_part = any(each.form > NameForm.INITIALS for each in doubtful)
        return has_part or self.identifiers.redact(text) != text

    def _redact_thread(self, channel: str, parent: Mapping[str, Any]) -> None:
        try:
            self._redact_message(channel, parent)
            if parent.get("reply_count"):
                for page in self.client.conversations_replies(
                    channel=channel, ts=parent["ts"], limit=_PAGE_SIZE
                ):
                    for message in page["messages"]:
                        self._redact_message(channel, message)
        except SlackApiError as error:
            _skip_or_raise(error)

    def _redact_message(self, channel: str, message: Mapping[str, Any]) -> None:
        for file in message.get("files") or ():
            self._check_file(file)
        if message.get("user") != self.bot_user_id:
            return
        text = message.get("text") or ""
        blocks = message.get("blocks")
        before = [text, blocks]
        rest = erased_quotes.remove(text, blocks, self.identifiers, self._is_erased)
        text, blocks = after = self.identifiers.redact(rest)
        if after != before:
            content = Post(text=text).content() | {"blocks": blocks}
            self.client.chat_update(channel=channel, ts=message["ts"], **content)

    def _is_erased(self, target: CorrectionTarget) -> bool:
        with self.db.read() as session:
            found = correction_rows.ROWS.all(session, target.sig_id, id=target.id)
        return not any(correction.objector_id for correction in found)


def _skip_or_raise(error: SlackApiError) -> None:
    """Skip a permanent error; re-raise a temporary one to retry next time."""
    failure = errors.classify(error)
    if failure.is_temporary or failure.policy is RetryPolicy.OFF:
        raise error
    logger.warning("Slack may still name a deleted person: %s", failure.code)
