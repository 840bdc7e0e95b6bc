"""Posts a publication: its main files in one message, the rest in the thread."""

from collections.abc import Mapping

from bot.slack_files import Parcel
from templates.documents.exporting import bundled
from templates.files import File, Upload


def deliver(parcel: Parcel, files: Mapping[str, bytes], *, comment: str) -> Upload:
    """Upload the files, and move the progress message to the one that holds them."""
    main, others = bundled(files)
    upload = parcel.upload(_named(main), comment=comment)
    if upload is not Upload.DONE:
        return upload
    parcel.move_to(next(iter(main)))
    return parcel.upload(_named(others), in_thread=True)


def _named(files: Mapping[str, bytes]) -> list[File]:
    return [File(name=name, title=name, content=each) for name, each in files.items()]
