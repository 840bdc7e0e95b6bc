"""What is said about personal data, as plain text by heading: for Slack and the web.

The notice is that of GDPR, article 13. Whoever lets it say that more is kept without
being asked for changes ``NOTICE_VERSION``, and everybody is shown it once more.
"""

import json
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from bot.domain.privacy import Copy, Keeping, Preview, Use
from bot.domain.text import normalise_line, shortened
from templates.documents.words import sentence_case

Parts = Mapping[str, str]
Uses = Mapping[Use, Sequence[str]]
DELETED = "The data is deleted. My old messages lose the name in the next minutes."
CHOSEN = "Saved. It holds from now on, and for the paper from its next draft."
ELSEWHERE = "The chair corrects your role and your cluster."
_TELLING = (
    *("user_id", "display_name", "zone", "role", "title", "cluster", "email"),
    *("meeting", "answer", "text"),
)
_FEW, _WORDS = 3, 60


def notice(group: str, uses: Uses, keeping: Keeping) -> Parts:
    """Return the privacy notice."""
    periods = "".join(
        f"{sentence_case(period.word)}: {f'{days} days' if days else 'no limit'}. "
        for period, days in keeping.days.items()
    )
    return {
        "Who is responsible": f"{group}, through its chair. Slack and whoever runs "
        "Convenor for the group store the data for it; Slack may do so outside Europe.",
        "What is stored": "what you write in forms and commands here, as listed below. "
        "No messages of the channel; an e-mail address only if you get e-mails. "
        "Please write nothing about patients.",
        **{use.word: f"{'; '.join(listed)}." for use, listed in uses.items()},
        "Why": "to run the group, which is its legitimate interest. Printing your text "
        "or your name needs your consent, which you can take back at any time.",
        "How long": f"while you are in the group. {periods}Practices that your cluster "
        "shared stay with the group under the name of the organisation. A published "
        "paper cannot be called back.",
        "Your rights": "see what is stored about you, get a copy, have it corrected or "
        "deleted, object, or complain to your data protection authority.",
    }


def overview(found: Copy) -> Parts:
    """Say how much there is of each kind, with a few entries that one knows again."""
    parts = {}
    for what, rows in found.items():
        known = [*dict.fromkeys(filter(None, map(_known_by, rows)))]
        said = "; ".join(known[:_FEW]) + ("; and more" if known[_FEW:] else "")
        if said:
            parts[sentence_case(_counted({what: len(rows)}))] = said
        else:
            parts[sentence_case(what)] = str(len(rows))
    return parts


def _known_by(row: Mapping[str, Any]) -> str:
    names = [e for e in _TELLING if row.get(e)]
    names = ["title"] if "title" in names and "role" not in names else names
    return ", ".join(shortened(normalise_line(str(row[e])), _WORDS) for e in names)


def stored(found: Copy) -> Parts:
    """Return everything, a line for each entry."""
    return {
        f"{sentence_case(what)} ({len(rows)})": "".join(
            "\n• " + "; ".join(_fact(*each) for each in _in_order(row)) for row in rows
        )
        for what, rows in found.items()
    }


def lines(parts: Parts) -> Sequence[str]:
    """Return the same as lines."""
    return "\n".join(f"{head}: {text}" for head, text in parts.items()).split("\n")


def as_json(group: str, found: Copy) -> bytes:
    """Return the copy for programs (GDPR, article 20)."""
    whole = {"group": group, "data": found}
    return json.dumps(whole, ensure_ascii=False, indent=2, default=str).encode()


def preview(found: Preview, keeping: Keeping) -> Parts:
    """Say what goes, what stays, and why."""
    names = "".join(f", “{each}”" for each in found.names)
    made = "each night and " if keeping.is_nightly else "only "
    backups = f"My backups, made {made}before an update, stay {keeping.backups} days."
    parts = {
        "What goes": f"{_counted(found.goes)}. The place in the group ends.",
        "Taken out of all texts and my own messages": f"mentions in Slack{names}. "
        "File names are included. A first name alone or a misspelling stays.",
        "What stays, without the name": found.stays
        and f"{_counted(found.stays)}. A shared practice belongs to its cluster, the "
        "rest to the group's record; the log keeps a pseudonym.",
        "What is published": found.published
        and f"edition {', '.join(found.published)} keeps its text with the name. The "
        "next one is without it.",
        "Other groups here": found.is_elsewhere
        and "they keep what they have, with Slack id and name. Please ask in each.",
        "Out of my reach": "pictures, files and e-mails that went out, the direct "
        f"messages with me, and what people wrote in Slack. {backups} Whoever runs the "
        "server may have other copies.",
    }
    return {head: str(text) for head, text in parts.items() if text}


def _counted(numbers: Mapping[str, int]) -> str:
    return "; ".join(f"{what} ({n})" if n > 1 else what for what, n in numbers.items())


def _in_order(row: Mapping[str, Any]) -> Sequence[tuple[str, Any]]:
    return sorted(row.items(), key=lambda each: isinstance(each[1], datetime))


def _fact(name: str, value: Any) -> str:
    if isinstance(value, datetime) and value.tzinfo:
        value = f"{value.astimezone(UTC):%-d %B %Y, %H:%M} UTC"
    elif isinstance(value, bool):
        value = "yes" if value else "no"
    elif name in {"kind", "verb", "state", "status"}:
        value = str(value).replace("_", " ")
    return f"{name.replace('_', ' ')}: {value}"
