"""Survey results as a spreadsheet and, for choices, a bar chart."""

from collections.abc import Sequence

from bot.domain.common.errors import UnavailableError
from bot.domain.common.files.tables import cell
from bot.domain.surveys import SurveyView
from templates.common import charts
from templates.common.charts import ChartPanel, ChartSeries
from templates.common.files import OutgoingFile, to_csv
from templates.common.text import truncate
from templates.common.words import long_date
from templates.surveys.messages import NO_ANSWER_LABEL, response_count

_COLUMNS = ("Answer", "Clusters", "Percent", "Cluster names")
_ALT_TEXT_LIMIT = 1000
_TITLE_LIMIT = 60


def files(view: SurveyView, *, colour: str = charts.BLUE) -> tuple[OutgoingFile, ...]:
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
    if not view.survey.choices:
        return (table_file,)
    try:
        image = chart(view, colour=colour)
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
    """Return CSV with a row per choice, or else per cluster; formulas are escaped."""
    if not view.survey.choices:
        return _quotation_table(view)
    rows = []
    for group in view.choice_counts:
        number = len(group.clusters)
        text = group.text or NO_ANSWER_LABEL
        names = "; ".join(view.names.get(key, key) for key in group.clusters)
        rows.append([cell(text), number, view.percent(number), cell(names)])
    return to_csv(_COLUMNS, *rows)


def chart(view: SurveyView, *, colour: str = charts.BLUE) -> bytes:
    """Return a PNG bar chart of how many clusters selected each choice.

    Raises:
        UnavailableError: The typesetter is not installed.
    """
    counts = choice_totals(view)
    series = ChartSeries(
        label="clusters", values=[number for _, number in counts], colour=colour
    )
    source = f"{view.group_name} survey, {long_date(view.last_day)}."
    return charts.bar_charts(
        view.survey.text,
        f"{source} {response_count(view)} The bars show the number of clusters.",
        names=[name for name, _ in counts],
        panels=[ChartPanel(title="", series=[series], of=len(view.answers))],
        columns=1,
    )


def alt_text(view: SurveyView) -> str:
    """Return the chart's alt text, within Slack's limit of 1,000 characters."""
    parts = [f"{name}: {number}" for name, number in choice_totals(view)]
    return truncate(f"{response_count(view)} {'; '.join(parts)}.", _ALT_TEXT_LIMIT)


def choice_totals(view: SurveyView) -> Sequence[tuple[str, int]]:
    """Return each choice with the number of clusters that selected it."""
    return [
        (group.text or NO_ANSWER_LABEL, len(group.clusters))
        for group in view.choice_counts
    ]


def _quotation_table(view: SurveyView) -> bytes:
    rows = []
    for answer in view.answers:
        name = view.names.get(answer.cluster, answer.cluster)
        rows.append([cell(answer.text or NO_ANSWER_LABEL), 1, "", cell(name)])
    return to_csv(_COLUMNS, *rows)
