"""The earlier minutes and the recommendations that a meeting can approve."""

import re
from calendar import month_abbr
from collections.abc import Iterator
from dataclasses import dataclass, field

_MINUTES = r"(?<!\d )\b(?:minutes|protokoll|proc[eè]s-verbal|notulen|acta)\b"
# Wider than `states_adoption`, because a match approves nothing by itself.
_APPROVE = (
    r"approv|adopt|accept|confirm|agreed|\bok\b|genehmig|approuv|goedgekeurd|aprob"
)
_QUALIFIER = (
    r"(?:the|last|previous|earlier|draft|meetings?(?:'s)?|of|from|for|held|on|and|as"
    r"|to|that|it|we|group|members|was|were|are|be|been|have|a|an|true|accurate"
    r"|correct\w*|record|unanimously|with(?:out)?|no|one|changes?|amend\w+|circulated"
    r"|comments?|min|is|signed|resolved|m-\d+|\d+(?:st|nd|rd|th)?|(?:jan|febr)uary|march|april|may"
    rf"|{'|'.join(month_abbr[1:]).lower()}|sept"
    rf"|june|july|august|\w+ber|(?:{_APPROVE})\w*|{_MINUTES})"
)
_REFERENCE = re.compile(r"\b[MR]-\d{1,6}\b")
# Stands for the minutes of the previous meeting, where notes give no number.
LAST_MINUTES = "M"


@dataclass(frozen=True, slots=True, kw_only=True)
class Approval:
    """Minutes (M-3) or a recommendation (R-2) in the ``version`` that was shown.

    ``obstacle`` says why saving the notes cannot approve it. ``is_reversal`` means
    that these minutes have approved it already, and selecting it takes that back;
    ``is_repeated`` means that the notes still approve it, and ``is_refused`` that they
    answer No.
    """

    ref: str
    title: str = ""
    version: int = 0
    selected: bool = False
    obstacle: str = ""
    is_reversal: bool = False
    is_repeated: bool = False
    is_refused: bool = field(default=False, compare=False)

    @property
    def is_minutes(self) -> bool:
        """Whether it is a set of minutes rather than a recommendation."""
        return self.ref.startswith("M")

    @property
    def number(self) -> int:
        """The number of the meeting or recommendation."""
        return int(self.ref[2:])


def mentioned_approvals(text: str) -> Iterator[str]:
    """Yield the references of what a text may say was approved."""
    lines = [line for line in text.split("\n") if line.strip()]
    for above, line in zip(["", *lines], lines, strict=False):
        if not re.search(_APPROVE, line, re.IGNORECASE):
            continue
        passage = f"{above} {line}"  # the heading may name the subject
        refs = _REFERENCE.findall(passage)
        yield from (ref for ref in refs if ref.startswith("R"))
        if re.search(_MINUTES, passage, re.IGNORECASE):
            yield from (ref for ref in refs if ref.startswith("M"))
            if "M-" not in line:
                yield LAST_MINUTES


def only_approves_minutes(decision: str) -> bool:
    """Whether a decision says that minutes are approved, and nothing else."""
    text = decision.lower()
    if not (re.search(_MINUTES, text) and re.search(_APPROVE, text)):
        return False
    return all(re.fullmatch(_QUALIFIER, w) for w in re.findall(r"\w[\w'-]*", text))


def only_names_minutes(text: str) -> bool:
    """Whether a text is the approval of minutes, or only its heading."""
    return only_approves_minutes(f"{text} approved")


def states_adoption(decision: str, ref: str, title: str) -> bool:
    """Whether a decision records that this recommendation is adopted."""
    text = decision.lower().replace(title.lower(), "recommendation")
    refs = [f"R-{number}" for number in re.findall(r"\br-? ?(\d+)", text)]
    is_named = ref in refs if refs else "recommendation" in text
    is_denied = re.search(r"\bnot\b|n['\u2019]t\b|reject|postpon|defer", text)
    return bool(is_named and re.search("adopt|approv|accept", text) and not is_denied)
