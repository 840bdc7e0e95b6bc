"""Finds and downloads the files of a model. Only ``download`` uses the network."""

import hashlib
from importlib.util import find_spec
from pathlib import Path

from bot.domain.common.errors import NotFoundError, UnavailableError

DEFAULT_MODEL = "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2"
CONFIG = "config.json"
TOKENIZER = "sentencepiece.bpe.model"
WEIGHTS = "model.safetensors"
_FILES = (CONFIG, TOKENIZER, WEIGHTS)
_PACKAGES = ("numpy", "sentencepiece", "huggingface_hub")
_DEFAULT_REVISION = "e8f8c211226b894fcb81acc59f3b34ba3efd5f42"
_DEFAULT_SHA256 = {
    CONFIG: "6300193cb75e01cf80c96decef7187dfb33094d97cc1490b7ead6ff134476e4e",
    TOKENIZER: "cfc8146abe2a0488e9e2a0c56de7952f7c11ab059eca145a0a727afce0db2865",
    WEIGHTS: "eaa086f0ffee582aeb45b36e34cdd1fe2d6de2bef61f8a559a1bbc9bd955917b",
}


def locate(model: str) -> Path:
    """Return the folder of a model, given that folder or its name on the hub.

    Raises:
        UnavailableError: The extra is missing.
        NotFoundError: A file is missing.
    """
    _require_packages()
    folder = Path(model).expanduser()
    problem = f"The folder {model} must contain {', '.join(_FILES)}."
    if not is_folder(model):
        folder = _cached_folder(model)
        problem = f"{model} hasn't been downloaded. Run: convenor model download"
    if not all((folder / name).is_file() for name in _FILES):
        raise NotFoundError(problem)
    return folder


def is_folder(model: str) -> bool:
    """Whether this names a local folder rather than a model on the hub."""
    return model.startswith(("/", ".", "~")) or Path(model).is_dir()


def download(model: str) -> Path:
    """Fetch a model into the hub's cache, verify it and return its folder.

    The checksums of the default model are pinned; any other is compared with the hub's.

    Raises:
        UnavailableError: The extra is missing, or a file is unavailable or corrupt.
    """
    _require_packages()
    import huggingface_hub as hub  # noqa: PLC0415 - optional

    _delete_partial_files(model)
    is_default = model == DEFAULT_MODEL
    revision = _DEFAULT_REVISION if is_default else None
    checksums = dict(_DEFAULT_SHA256) if is_default else {}
    for name in _FILES:
        try:
            path = Path(hub.hf_hub_download(model, name, revision=revision))
            if not is_default and name == WEIGHTS:
                metadata = hub.get_hf_file_metadata(hub.hf_hub_url(model, name))
                checksums[name] = str(metadata.etag)
        except Exception as error:  # its errors have no common base class
            reason = str(error).strip().partition("\n")[0]
            message = f"Can't download {name} of {model}: {reason}"
            raise UnavailableError(message) from error
        if name in checksums:
            _verify(path, checksums[name])
    return path.parent


def _delete_partial_files(model: str) -> None:
    """Delete what a killed download left; the hub neither resumes nor removes it."""
    from filelock import FileLock  # noqa: PLC0415 - optional

    repository = _repository(model)
    locks = repository.parent / ".locks" / repository.name
    for partial in repository.glob("blobs/*.incomplete"):
        checksum = partial.name.partition(".")[0]
        # A download that is still running holds this lock.
        with FileLock(locks / f"{checksum}.lock"):
            partial.unlink(missing_ok=True)


def _verify(path: Path, sha256: str) -> None:
    with path.open("rb") as file:
        actual = hashlib.file_digest(file, "sha256").hexdigest()
    if actual != sha256:
        path.resolve().unlink()
        path.unlink(missing_ok=True)
        raise UnavailableError(
            f"{path.name} had the wrong checksum and has been deleted. Run this again."
        )


def _repository(model: str) -> Path:
    """Follow the cache's layout, because the hub's own lookup imports its HTTP client.

    https://huggingface.co/docs/huggingface_hub/guides/manage-cache
    """
    from huggingface_hub.constants import HF_HUB_CACHE  # noqa: PLC0415 - optional

    return Path(HF_HUB_CACHE, f"models--{model.replace('/', '--')}")


def _cached_folder(model: str) -> Path:
    repository = _repository(model)
    revision = _DEFAULT_REVISION
    main = repository / "refs" / "main"
    if model != DEFAULT_MODEL and main.is_file():
        revision = main.read_text("ascii")
    return repository / "snapshots" / revision


def _require_packages() -> None:
    if not all(map(find_spec, _PACKAGES)):
        raise UnavailableError(
            "Search by meaning needs the extra convenor[semantic]. Install it with pip "
            "or, in a checkout, run: make semantic"
        )
