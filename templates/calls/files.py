"""What came in as a table, and as a picture with percentages."""

from collections.abc import Sequence

from bot.domain.calls import Standing
from bot.domain.errors import UnavailableError
from bot.domain.tables import cell
from templates import charts
from templates.calls import NOTHING_SAID, taking_part
from templates.charts import Panel, Series
from templates.files import File, spreadsheet
from templates.text import cut

_COLUMNS = ("Answer", "Clusters", "Percent", "Which")
_IN_MORE_WORDS = "Answers in more words"
_ROWS = 20
_DESCRIPTION = 1000
_TITLE = 60


def files(found: Standing) -> tuple[File, ...]:
    """Make the picture, where it can be drawn, and the table; of practices neither."""
    if found.call.is_for_practices or not found.said:
        return ()
    name, title = f"answers-{found.call.id}", cut(found.call.text, _TITLE)
    made = File(
        name=f"{name}.csv",
        title=f"{title} (table)",
        content=table(found),
        description="The answers as a table.",
    )
    try:
        picture = chart(found)
    except UnavailableError:  # the typesetter is not installed; the message says it all
        return (made,)
    drawn = File(
        name=f"{name}.png",
        title=f"{title} (picture)",
        content=picture,
        description=in_words(found),
    )
    return drawn, made


def table(found: Standing) -> bytes:
    """Return the answers for a spreadsheet; no cell is a formula."""
    rows = []
    for each in found.wordings:
        number, text = len(each.clusters), each.text or NOTHING_SAID
        which = "; ".join(found.names.get(key, key) for key in each.clusters)
        rows.append([cell(text), number, found.percent(number), cell(which)])
    return spreadsheet(_COLUMNS, *rows)


def chart(found: Standing) -> bytes:
    """Return how many of those who answered said what, as a picture (PNG).

    Raises:
        UnavailableError: the typesetter is not installed.
    """
    shares = _shares(found)
    percents = [found.percent(number) for _, number in shares]
    panel = Panel(
        title="Of the clusters that answered",
        series=[Series(label="percent", values=percents)],
        of=100,
        unit=" %",
    )
    return charts.bars(
        found.call.text,
        taking_part(found),
        names=[name for name, _ in shares],
        panels=[panel],
        columns=1,
    )


def in_words(found: Standing) -> str:
    """Say what the picture shows; Slack takes 1,000 characters."""
    said = [f"{found.percent(number)} % {name}" for name, number in _shares(found)]
    return cut(f"{taking_part(found)} {'; '.join(said)}.", _DESCRIPTION)


def _shares(found: Standing) -> Sequence[tuple[str, int]]:
    """Return each answer with its clusters; long ones are one figure together."""
    counted = [each for each in found.wordings if each.is_short]
    shown, others = counted[:_ROWS], counted[_ROWS:]
    others += [each for each in found.wordings if not each.is_short]
    named = [(each.text or NOTHING_SAID, len(each.clusters)) for each in shown]
    rest = sum(len(each.clusters) for each in others)
    return [*named, (_IN_MORE_WORDS, rest)] if others else named
