"""The demo page's colour contrast in light and dark mode."""

import re
from pathlib import Path

import pytest

from bot.playground import page

CSS = (Path(page.__file__).parent / "static" / "page.css").read_text("utf-8")
LIGHT, DARK = re.findall(r":root \{(.*?)\n\s*\}", CSS, re.DOTALL)[:2]
# Text needs a contrast of 4.5:1 and meaningful lines 3:1 (WCAG 2.2, success criteria
# 1.4.3 and 1.4.11).
TEXT = 4.5
LINE = 3
PAIRS = [
    ("ink", "paper", TEXT),
    ("ink", "soft", TEXT),
    ("ink", "private", TEXT),
    ("ink", "mention", TEXT),
    ("quiet", "paper", TEXT),
    ("quiet", "soft", TEXT),
    ("quiet", "private", TEXT),
    ("quiet", "mention", TEXT),
    ("accent", "paper", TEXT),
    ("accent", "soft", TEXT),
    ("accent", "private", TEXT),
    ("primary-ink", "primary", TEXT),
    ("danger", "paper", TEXT),
    ("danger", "soft", TEXT),
    ("danger-ink", "danger", TEXT),
    ("side-ink", "side", TEXT),
    ("side-ink", "side-here", TEXT),
    ("side-quiet", "side", TEXT),
    ("field", "paper", LINE),
    ("focus", "paper", LINE),
    ("side-focus", "side", LINE),
]


def luminance(colour: str) -> float:
    digits = colour if len(colour) == 6 else "".join(2 * digit for digit in colour)
    parts = [int(digits[i : i + 2], 16) / 255 for i in (0, 2, 4)]
    linear = [
        p / 12.92 if p <= 0.04045 else ((p + 0.055) / 1.055) ** 2.4 for p in parts
    ]
    return 0.2126 * linear[0] + 0.7152 * linear[1] + 0.0722 * linear[2]


def contrast(first: str, second: str) -> float:
    lighter, darker = sorted((luminance(first), luminance(second)), reverse=True)
    return (lighter + 0.05) / (darker + 0.05)


@pytest.mark.parametrize("rules", [LIGHT, DARK], ids=["day", "night"])
@pytest.mark.parametrize(("foreground", "background", "minimum"), PAIRS)
def test_contrast_meets_wcag_minimum(rules, foreground, background, minimum):
    colours = dict(re.findall(r"--([\w-]+): #([0-9a-f]+);", rules))

    assert contrast(colours[foreground], colours[background]) >= minimum
