"""The sample paper in the manual is the one that the demo produces."""

import re

import pytest

from tools import sample_paper


@pytest.mark.slow
def test_sample_paper_is_current(new_demo_folder):
    draft = sample_paper.build_edition(new_demo_folder()).markdown

    published = sample_paper.PAPER.read_text("utf-8")
    assert published == sample_paper.for_github(draft), "Run `make picture`."


def test_sample_paper_is_numbered_like_a_published_edition():
    text = sample_paper.PAPER.read_text("utf-8")

    numbers = re.findall(r"(?m)^#.*\(Recommendation (\d+)\)", text)
    assert [*map(int, numbers)] == [*range(1, 11)]
    assert not re.search(r"\b[PR]-\d", text)
