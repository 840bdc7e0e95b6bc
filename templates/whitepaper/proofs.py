"""The proof that is sent before publishing: its file, messages and button."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Self

from bot.domain.common.errors import UnavailableError
from bot.domain.whitepaper import Edition, EditionState
from bot.domain.whitepaper.changes import compare_editions
from bot.domain.whitepaper.editions import SNAPSHOT_DIGITS, ExportFormat
from templates.common import forms, messages
from templates.common.button_values import read_number, read_text
from templates.common.buttons import command_button
from templates.common.files import UploadOutcome
from templates.common.messages import Post, paragraph
from templates.common.text import mrkdwn
from templates.whitepaper.documents.drafts import PaperDraft
from templates.whitepaper.documents.export import export, file_name
from templates.whitepaper.documents.pages import embed_pictures, read_front_matter

NEW_OBJECTION = (
    ":warning: *Nothing has been published yet.* An author has objected to the "
    "editors' changes since your proof."
)
_FILE_PREFIX = "proof-of-white-paper-"
_INTRODUCTIONS = {
    UploadOutcome.DONE: (
        "The proof above is exactly what will be published. Only you can see it."
    ),
    UploadOutcome.REFUSED: (
        "I'm not allowed to upload files here, so I can't show you the proof."
    ),
    UploadOutcome.UNCERTAIN: (
        "Slack didn't confirm the upload. If the proof is missing, run `/whitepaper "
        "publish` again."
    ),
}


@dataclass(frozen=True, slots=True, kw_only=True)
class PublishButton:
    """The value of *Publish*, which identifies the proof that it belongs to.

    ``checksum`` covers every byte, and ``snapshot`` all but the number and date. The
    buttons of earlier releases have neither. ``objections`` are the ids of the
    authors' objections that were listed with the proof.
    """

    sig_id: int
    checksum: str = ""
    snapshot: str = ""
    objections: tuple[int, ...] = ()

    @classmethod
    def of(
        cls, sig_id: int, proof: Edition | None, objections: Iterable[int] = ()
    ) -> Self:
        """Return the button for a proof, or one that asks for a proof."""
        if proof is None:
            return cls(sig_id=sig_id)
        snapshot = proof.fingerprint[:SNAPSHOT_DIGITS]
        return cls(
            sig_id=sig_id,
            checksum=proof.sha256,
            snapshot=snapshot,
            objections=tuple(objections),
        )

    @classmethod
    def read(cls, value: str) -> Self:
        """Parse a button's value."""
        fields = messages.read_value(value)
        return cls(
            sig_id=read_number(fields.get("g", 0)),
            checksum=read_text(fields.get("c", "")),
            snapshot=read_text(fields.get("s", "")),
            objections=tuple(map(read_number, read_text(fields.get("o", "")).split())),
        )

    @property
    def value(self) -> str:
        """The button's value."""
        fields = {"g": self.sig_id, "c": self.checksum, "s": self.snapshot}
        if self.objections:
            fields["o"] = " ".join(map(str, self.objections))
        return forms.pack_metadata(fields)

    def is_proof_of(self, edition: Edition) -> bool:
        """Whether the proof showed exactly this edition."""
        return edition.sha256 == self.checksum

    def edition_among(self, editions: Iterable[Edition]) -> Edition | None:
        """Return the edition that this proof has already been published as."""
        released = (item for item in editions if item.state is not EditionState.DRAFT)
        return next(filter(self.is_proof_of, released), None)


def started() -> Post:
    """Report that work has started."""
    return paragraph("Preparing the proof of the white paper…")


def sending_by_dm() -> Post:
    """Tell a user who asked in a channel where to find the proof."""
    return paragraph(
        "I'll send you the proof in a direct message. Nothing is published until you "
        "select *Publish* there."
    )


def proof_file(draft: PaperDraft) -> tuple[dict[str, bytes], str]:
    """Return the PDF by name; failing that, the web page and the reason."""
    try:
        pdf = export(draft.edition, ExportFormat.PDF, pictures=draft.pictures)
    except UnavailableError as error:
        name = file_name(draft.version, ExportFormat.HTML, _FILE_PREFIX)
        return {name: embed_pictures(draft.page, draft.pictures)}, str(error)
    return {file_name(draft.version, ExportFormat.PDF, _FILE_PREFIX): pdf.content}, ""


def comment(draft: PaperDraft) -> str:
    """Return the comment above the file, which notifications also show."""
    return f"Proof of edition {draft.version} of the white paper."


def introduction(outcome: UploadOutcome, notice: str, problem: str) -> str:
    """Return the text above the check; ``notice`` says why there is a new proof."""
    lines = [notice, _INTRODUCTIONS[outcome], mrkdwn(problem)]
    return "\n".join(filter(None, lines))


def changed_since(proof: str, edition: Edition) -> str:
    """Say that nothing was published, and how the edition differs from the proof."""
    if not proof:
        return (
            ":warning: *Nothing has been published yet.* Please read the proof first."
        )
    changes = compare_editions(proof, edition.markdown)
    summary = changes.summary
    if read_front_matter(proof)[0].snapshot == edition.fingerprint[:SNAPSHOT_DIGITS]:
        summary = "Only its date or edition number is different."
    elif not changes.changes:
        summary = "The title page or the licence details are different."
    return (
        ":warning: *Nothing has been published, because the paper has changed since "
        f"your proof.* {mrkdwn(summary)} I've made a new proof."
    )


def published(edition: Edition) -> Post:
    """Replace the question under a proof."""
    return paragraph(f"You've published this proof as edition {edition.version}.")


def already_published(edition: Edition, sig_id: int) -> Post:
    """Answer a second press of *Publish*."""
    text = f"This proof has already been published as edition {edition.version}."
    if edition.state is EditionState.WITHDRAWN:
        text += " That edition has since been withdrawn."
    return paragraph(text, command_button("New proof", "/whitepaper publish", sig_id))


def nothing_new(edition: Edition, sig_id: int) -> Post:
    """Report that the paper is the same as its latest published edition."""
    command = f"/whitepaper export pdf {edition.version}"
    return paragraph(
        f"Nothing has changed since edition {edition.version} was published.",
        command_button("Download PDF", command, sig_id),
    )
