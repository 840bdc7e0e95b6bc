"""Survey results as a spreadsheet and a bar chart."""

from collections.abc import Sequence

from bot.domain.calls import Standing
from bot.domain.errors import UnavailableError
from bot.domain.tables import cell
from templates import charts
from templates.calls import NOTHING_SAID, taking_part
from templates.charts import Panel, Series
from templates.files import File, spreadsheet
from templates.text import cut

_COLUMNS = ("Answer", "Clusters", "Percent", "Cluster names")
_IN_MORE_WORDS = "Longer answers"
_ROWS = 20
_DESCRIPTION = 1000
_TITLE = 60


def files(found: Standing) -> tuple[File, ...]:
    """Return the chart, if available, and the table; none for a call for practices."""
    if found.call.is_for_practices or not found.said:
        return ()
    name, title = f"answers-{found.call.id}", cut(found.call.text, _TITLE)
    table_file = File(
        name=f"{name}.csv",
        title=f"{title} (table)",
        content=table(found),
        description="The answers as a table.",
    )
    try:
        image = chart(found)
    except (
        UnavailableError
    ):  # the typesetter is not installed; the message has the same figures
        return (table_file,)
    chart_file = File(
        name=f"{name}.png",
        title=f"{title} (chart)",
        content=image,
        description=in_words(found),
    )
    return chart_file, table_file


def table(found: Standing) -> bytes:
    """Return the answers as CSV, with formulas escaped."""
    rows = []
    for each in found.wordings:
        number, text = len(each.clusters), each.text or NOTHING_SAID
        which = "; ".join(found.names.get(key, key) for key in each.clusters)
        rows.append([cell(text), number, found.percent(number), cell(which)])
    return spreadsheet(_COLUMNS, *rows)


def chart(found: Standing) -> bytes:
    """Return a PNG bar chart of each answer's share of the respondents.

    Raises:
        UnavailableError: The typesetter is not installed.
    """
    shares = _shares(found)
    percents = [found.percent(number) for _, number in shares]
    panel = Panel(
        title="Share of responding clusters",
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
    """Return the chart's alt text, within Slack's limit of 1,000 characters."""
    parts = [f"{found.percent(number)} % {name}" for name, number in _shares(found)]
    return cut(f"{taking_part(found)} {'; '.join(parts)}.", _DESCRIPTION)


def _shares(survey: Standing) -> Sequence[tuple[str, int]]:
    """Return the cluster count per answer, with long answers grouped together."""
    counted = [each for each in survey.wordings if each.is_short]
    shown, others = counted[:_ROWS], counted[_ROWS:]
    others += [each for each in survey.wordings if not each.is_short]
    named = [(each.text or NOTHING_SAID, len(each.clusters)) for each in shown]
    rest = sum(len(each.clusters) for each in others)
    return [*named, (_IN_MORE_WORDS, rest)] if others else named
