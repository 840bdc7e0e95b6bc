"""Survey results as a spreadsheet and a bar chart."""

from collections.abc import Sequence

from bot.domain.common.errors import UnavailableError
from bot.domain.common.tables import cell
from bot.domain.surveys import SurveyView
from templates.common import charts
from templates.common.charts import ChartPanel, ChartSeries
from templates.common.files import OutgoingFile, to_csv
from templates.common.text import truncate
from templates.surveys.messages import NO_ANSWER_LABEL, response_count

_COLUMNS = ("Answer", "Clusters", "Percent", "Cluster names")
_LONGER_ANSWERS = "Longer answers"
_MAX_BARS = 20
_ALT_TEXT_LIMIT = 1000
_TITLE_LIMIT = 60


def files(view: SurveyView) -> tuple[OutgoingFile, ...]:
    """Return the chart, if available, and the table; none for a survey of practices."""
    if view.survey.is_for_practices or not view.answers:
        return ()
    name = f"answers-{view.survey.id}"
    title = truncate(view.survey.text, _TITLE_LIMIT)
    table_file = OutgoingFile(
        name=f"{name}.csv",
        title=f"{title} (table)",
        content=table(view),
        description="The answers as a table.",
    )
    try:
        image = chart(view)
    except UnavailableError:  # no typesetter; the message has the same figures
        return (table_file,)
    chart_file = OutgoingFile(
        name=f"{name}.png",
        title=f"{title} (chart)",
        content=image,
        description=alt_text(view),
    )
    return chart_file, table_file


def table(view: SurveyView) -> bytes:
    """Return the answers as CSV, with formulas escaped."""
    rows = []
    for group in view.answer_groups:
        number = len(group.clusters)
        text = group.text or NO_ANSWER_LABEL
        names = "; ".join(view.names.get(key, key) for key in group.clusters)
        rows.append([cell(text), number, view.percent(number), cell(names)])
    return to_csv(_COLUMNS, *rows)


def chart(view: SurveyView) -> bytes:
    """Return a PNG bar chart of each answer's share of the respondents.

    Raises:
        UnavailableError: The typesetter is not installed.
    """
    shares = _shares(view)
    percents = [view.percent(number) for _, number in shares]
    panel = ChartPanel(
        title="Share of responding clusters",
        series=[ChartSeries(label="percent", values=percents)],
        of=100,
        unit=" %",
    )
    return charts.bar_charts(
        view.survey.text,
        response_count(view),
        names=[name for name, _ in shares],
        panels=[panel],
        columns=1,
    )


def alt_text(view: SurveyView) -> str:
    """Return the chart's alt text, within Slack's limit of 1,000 characters."""
    parts = [f"{view.percent(number)} % {name}" for name, number in _shares(view)]
    return truncate(f"{response_count(view)} {'; '.join(parts)}.", _ALT_TEXT_LIMIT)


def _shares(view: SurveyView) -> Sequence[tuple[str, int]]:
    """Return the cluster count per answer, with long answers grouped together."""
    short = [group for group in view.answer_groups if group.is_short]
    shown = short[:_MAX_BARS]
    others = short[_MAX_BARS:]
    others += [group for group in view.answer_groups if not group.is_short]
    shares = [(group.text or NO_ANSWER_LABEL, len(group.clusters)) for group in shown]
    rest = sum(len(group.clusters) for group in others)
    return [*shares, (_LONGER_ANSWERS, rest)] if others else shares
