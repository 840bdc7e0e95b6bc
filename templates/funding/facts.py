"""What Slack, the directory and the paper say about a funding scheme."""

from datetime import date

from bot.domain.funding import CallState, FundingScheme
from templates.common.words import country, long_date


def scheme_facts(scheme: FundingScheme, today: date) -> dict[str, str]:
    """Return the facts that are known, unescaped and by label."""
    by_label = {
        "Who can apply": _applicants(scheme),
        "Amount": scheme.amount,
        "Deadline": _deadline(scheme, today),
    }
    return {label: text for label, text in by_label.items() if text}


def _applicants(scheme: FundingScheme) -> str:
    place = country(scheme.country) if scheme.country else ""
    if not scheme.eligible:
        return f"Applicants in {place}" if place else ""
    if place in scheme.eligible:
        return scheme.eligible
    return f"{scheme.eligible.removesuffix('.')} ({place})"


def _deadline(scheme: FundingScheme, today: date) -> str:
    day = long_date(scheme.ends_on) if scheme.ends_on else "None given"
    state = scheme.state(today)
    if state is CallState.CLOSED:
        return f"{day} (closed)"
    if scheme.starts_on and state is CallState.UPCOMING:
        return f"{day} (opens on {long_date(scheme.starts_on)})"
    return day if scheme.ends_on else ""
