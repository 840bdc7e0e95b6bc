"""Paths of the checkout, the test data and the manual's images."""

from pathlib import Path

ROOT = Path(__file__).parents[2]
DATA = ROOT / "tests" / "data"
IMAGES = ROOT / "docs" / "images"
