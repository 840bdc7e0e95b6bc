"""What the annual report names, as opposed to counts.

The report leaves the group, so it names only what the white paper may print.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, replace
from datetime import date

from bot.domain.common.personal_data.name_search import NameSearch
from bot.domain.common.personal_data.person_names import NameForm
from bot.domain.meetings import Decision
from bot.domain.meetings.decisions import DecisionKind
from bot.domain.minutes.approvals import only_approves_minutes
from bot.domain.recommendations import Recommendation
from bot.domain.recommendations.log_entries import ReopeningEntry
from bot.domain.surveys import SurveyView
from bot.domain.whitepaper.document import CaseBox, Document
from bot.domain.whitepaper.markup.titled_references import with_titles
from bot.domain.whitepaper.numbering import references_in

# A record's number or a Slack mention, neither of which an outsider can look up.
_INTERNAL = re.compile(r"(?<![\w/-])[PRMAD][-\u2010\u2011]\d+\b|<[@#!]")


@dataclass(frozen=True, slots=True, kw_only=True)
class HeldMeeting:
    """A meeting; ``clusters`` is 0 if its attendance was not recorded."""

    day: date
    title: str
    clusters: int


@dataclass(frozen=True, slots=True, kw_only=True)
class ReportContents:
    """One year's records, and the paper that describes the group as it is today."""

    paper: Document
    meetings: tuple[HeldMeeting, ...]
    practices: tuple[CaseBox, ...]
    recommendations: tuple[Recommendation, ...]
    decisions: tuple[Decision, ...]
    surveys: tuple[SurveyView, ...]

    @property
    def themes(self) -> list[tuple[str, int]]:
        """The number of practices under each theme, the highest first."""
        labels = (theme.label for box in self.practices for theme in box.themes)
        return Counter(labels).most_common()


def select_contents(
    paper: Document,
    *,
    meetings: Iterable[HeldMeeting],
    accepted: Collection[int | None],
    decided: Mapping[int, date],
    surveys: Iterable[SurveyView],
    member_names: Iterable[str],
) -> ReportContents:
    """Select what to name, given the year's practices and decisions by number."""
    searches = [NameSearch(name) for name in member_names]
    recommendations = [item.recommendation for item in paper.recommendations]
    in_force = [entry.decision for entry in paper.decisions if not entry.superseded_by]
    return ReportContents(
        paper=paper,
        meetings=tuple(
            replace(meeting, title="")
            if _is_internal(meeting.title, searches)
            else meeting
            for meeting in sorted(meetings, key=lambda meeting: meeting.day)
        ),
        practices=tuple(box for box in paper.register if box.number in accepted),
        recommendations=tuple(
            item for item in recommendations if item.decision in decided
        ),
        decisions=tuple(
            replace(decision, decided_on=decided[decision.number])
            for decision in in_force
            if decision.number in decided
            and decision.kind != DecisionKind.RULING
            and not only_approves_minutes(decision.text)
            and not ReopeningEntry.match(decision.text)
            and not _is_internal(_as_printed(decision, paper), searches)
        ),
        surveys=tuple(view for view in surveys if _is_reported(view, searches)),
    )


def _is_reported(view: SurveyView, searches: Iterable[NameSearch]) -> bool:
    """Whether a survey has final answers to a question that outsiders may read."""
    survey = view.survey
    if view.is_open or survey.is_withdrawn or survey.is_for_practices:
        return False
    text = "\n".join([survey.text, *(survey.choices or ())])
    return bool(view.answers) and not _is_internal(text, searches)


def _as_printed(decision: Decision, paper: Document) -> str:
    """Return a decision's text with titles, if it cites only printed records.

    An adoption keeps its numbers, as the report lists recommendations separately.
    """
    adoptions = {item.recommendation.decision for item in paper.recommendations}
    is_printed = paper.refs.issuperset(references_in(decision.text))
    if is_printed and decision.number not in adoptions:
        return with_titles(decision.text, paper)
    return decision.text


def _is_internal(text: str, searches: Iterable[NameSearch]) -> bool:
    """Whether a text cites a record's number or may name a member."""
    if _INTERNAL.search(text):
        return True
    mentions = (mention for search in searches for mention in search.find(text))
    # Initials would match abbreviations such as AI and EU.
    return any(mention.form is not NameForm.INITIALS for mention in mentions)
