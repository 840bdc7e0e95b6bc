"""The examples on which the classifiers for free notes are trained."""

import hashlib

from support.paths import ROOT

FOLDER = ROOT / "tests" / "data" / "notes_training"


def rows_in(name):
    lines = (FOLDER / f"{name}.txt").read_text("utf-8").splitlines()
    return [line.split(" | ") for line in lines if not line.startswith("#")]


def examples_hash():
    texts = (path.read_bytes() for path in sorted(FOLDER.glob("*.txt")))
    return hashlib.sha256(b"".join(texts)).hexdigest()
