"""Posts a publication: its main files in one message, the rest in the thread."""

from collections.abc import Mapping

from bot.slack.files import FileUpload
from templates.common.files import OutgoingFile, UploadOutcome
from templates.whitepaper.documents.export import split_for_thread


def upload_publication(
    uploader: FileUpload, files: Mapping[str, bytes], *, comment: str
) -> UploadOutcome:
    """Upload the files, and move the progress message to the one that holds them."""
    main, others = split_for_thread(files)
    outcome = uploader.upload(_as_files(main), comment=comment)
    if outcome is not UploadOutcome.DONE:
        return outcome
    uploader.move_to(next(iter(main)))
    return uploader.upload(_as_files(others), in_thread=True)


def _as_files(files: Mapping[str, bytes]) -> list[OutgoingFile]:
    return [
        OutgoingFile(name=name, title=name, content=content)
        for name, content in files.items()
    ]
