"""A running job, and its progress message, which a restart reuses."""

import logging
from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import dataclass, field
from datetime import datetime, timedelta
from typing import Any

from slack_sdk import WebClient
from slack_sdk.errors import SlackApiError

from bot.domain.common.errors import NotSavedError
from bot.domain.common.jobs import MAX_ATTEMPTS, JobRecord
from bot.slack import errors, posting
from bot.slack.durable_jobs.leases import JobLeases
from bot.slack.files import FileUpload, MessageLocation
from storage.common import uploaded_files
from templates.common.files import OutgoingFile, UploadOutcome
from templates.common.messages import Post

logger = logging.getLogger(__name__)
# Slack's clock decides what is found in a channel, and ours may be ahead.
_CLOCK_SKEW = timedelta(minutes=10)


def button_request(action_id: str, value: str = "") -> dict[str, Any]:
    """Return a button press, as the request that resumes a job."""
    return {"actions": [{"action_id": action_id, "value": value}]}


@dataclass(slots=True)
class Job:
    """One attempt at a job; ``needs_retry`` if its result was not posted."""

    record: JobRecord
    leases: JobLeases
    client: WebClient
    progress: JobFileUpload | None = None
    needs_retry: bool = False

    @property
    def started_at(self) -> datetime:
        """When the first attempt began."""
        return self.record.created_at

    @property
    def is_resumed(self) -> bool:
        """Whether an earlier attempt may have done part of the work."""
        return self.record.attempts > 1

    @property
    def can_retry(self) -> bool:
        """Whether a further attempt would be made."""
        return self.record.attempts < MAX_ATTEMPTS

    def file_upload(self, to: str, sig_id: int | None = None) -> FileUpload:
        """Return the job's progress message for a person or channel.

        The files that follow it are recorded as those of the group ``sig_id``.
        """
        self.progress = JobFileUpload(self.client, to, job=self, sig_id=sig_id)
        return self.progress

    def report(self, post: Post) -> bool:
        """Replace the progress message; False if none was posted."""
        upload = self.progress or JobFileUpload(self.client, "", job=self)
        upload.location = upload.location or self.earlier_message
        upload.show(post)
        return upload.location is not None

    @property
    def earlier_message(self) -> MessageLocation | None:
        """The progress message that an earlier attempt recorded."""
        channel = self.record.channel_id
        ts = self.record.ts
        return MessageLocation(channel, ts) if channel and ts else None

    def save_progress(self, **progress: Any) -> bool:
        """Save progress; False if another process has taken the job over."""
        return self.leases.save_progress(self.record.key, **progress)


@dataclass(slots=True)
class JobFileUpload(FileUpload):
    """Posts and uploads once across attempts, and is silent after a takeover."""

    job: Job = field(kw_only=True)
    sig_id: int | None = field(default=None, kw_only=True)

    def start(self, post: Post) -> None:
        """Post the progress message, or reuse that of an earlier attempt.

        Nothing is posted if another process has taken over the job.
        """
        job = self.job
        self.location = job.earlier_message or self._find_message()
        if self.location is not None:
            self.show(post)
        elif job.save_progress():
            payload = {"key": job.record.key}
            metadata = {"event_type": posting.EVENT_TYPE, "event_payload": payload}
            self._post(post, metadata=metadata)
            self._save_progress()

    def show(self, post: Post) -> None:
        """Update the progress message."""
        if self.location is None or not self._save_progress():
            return
        channel, ts = self.location
        try:
            self.client.chat_update(channel=channel, ts=ts, **post.content())
        except errors.CALL_ERRORS as error:
            logger.warning(
                "The progress message was not updated: %s", errors.error_code(error)
            )
            self.job.needs_retry = errors.is_temporary(error)
        else:
            self.job.needs_retry = False

    def upload(self, files: Iterable[OutgoingFile], **options: Any) -> UploadOutcome:
        """Upload the files, unless an earlier attempt has."""
        try:
            uploaded = self._uploaded_titles() if self.job.record.is_uploading else ()
        except errors.CALL_ERRORS as error:
            logger.info("A job cannot check its uploads: %s", errors.error_code(error))
            return UploadOutcome.UNCERTAIN
        files = [file for file in files if file.title not in uploaded]
        if not self._save_progress(is_uploading=True):
            return UploadOutcome.UNCERTAIN
        return FileUpload.upload(self, files, **options)

    def move_to(self, file_name: str) -> None:
        """Continue in the message with the files, unless an earlier attempt has."""
        if self.location is None or not self._save_progress():
            return
        if self.job.is_resumed:
            channel, ts = self.location
            parent = next(self._history(channel, "0", thread=ts), {})
            if parent.get("files"):
                return
        FileUpload.move_to(self, file_name)
        self._save_progress()

    def _record(self, files: Mapping[str, OutgoingFile]) -> None:
        if self.sig_id is None:
            return
        try:
            with self.job.leases.db.begin() as session:
                for file_id, file in files.items():
                    uploaded_files.add(session, self.sig_id, file_id, file.source)
        except NotSavedError:  # people must get their data out when the disk is full
            logger.warning("An upload could not be recorded.")

    def _save_progress(self, **progress: Any) -> bool:
        """Save where the message is now, too: it may have moved to the files."""
        channel, ts = self.location or (None, None)
        return self.job.save_progress(channel_id=channel, ts=ts, **progress)

    def _find_message(self) -> MessageLocation | None:
        """Look for a message that was posted just before the process died."""
        if not self.job.is_resumed:
            return None
        channel = self.recipient
        if channel.startswith(("U", "W")):
            try:
                channel = self.client.conversations_open(users=channel)["channel"]["id"]
            except SlackApiError:
                return None
        since = f"{(self.job.started_at - _CLOCK_SKEW).timestamp():.6f}"
        for message in self._history(channel, since):
            payload = (message.get("metadata") or {}).get("event_payload") or {}
            if payload.get("key") == self.job.record.key:
                return MessageLocation(channel, str(message["ts"]))
        return None

    def _uploaded_titles(self) -> Collection[str]:
        """Return the titles of files in the message, its thread and later messages."""
        if self.location is None:
            return ()
        channel, ts = self.location
        messages = [*posting.history(self.client, channel, None, ts)]
        # The last attempt may have died just after deleting the progress message.
        with errors.ignoring("thread_not_found"):
            messages += posting.history(self.client, channel, ts, "0")
        return {
            file.get("title")
            for message in messages
            for file in message.get("files", ())
        }

    def _history(
        self, channel: str, since: str, thread: str | None = None
    ) -> Iterator[Mapping[str, Any]]:
        try:
            yield from posting.history(self.client, channel, thread, since)
        except SlackApiError as error:
            # Without the history scope, a duplicate is better than a lost result.
            logger.info(
                "A job cannot check what it posted: %s", errors.error_code(error)
            )
