"""The rendering context of one user: names, channels and local time."""

import re
from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from datetime import UTC, datetime, tzinfo
from zoneinfo import ZoneInfo, ZoneInfoNotFoundError

Format = Callable[["RenderContext", datetime], str]

_TOKEN = re.compile(r"\{(\w+)\}")
_RELATIVE_DAYS = {-1: "yesterday", 0: "today", 1: "tomorrow"}
_UNITS = ((86_400, "day"), (3_600, "hour"), (60, "minute"))


@dataclass(frozen=True, slots=True, kw_only=True)
class RenderContext:
    """A user's view of names and time; `places` are the conversations in menus."""

    names: Mapping[str, str] = field(default_factory=dict)
    channels: Mapping[str, str] = field(default_factory=dict)
    people: Mapping[str, str] = field(default_factory=dict)
    places: Mapping[str, str] = field(default_factory=dict)
    apps: tuple[str, ...] = ()
    zone: tzinfo = UTC
    now: float = 0.0

    def local_time(self, seconds: float) -> datetime:
        """Convert a timestamp to the user's local time.

        Raises:
            ValueError: The timestamp is out of range.
        """
        try:
            return datetime.fromtimestamp(seconds, self.zone)
        except (OverflowError, OSError) as error:
            raise ValueError(str(error)) from None

    def format_date(self, seconds: float, template: str) -> str:
        """Expand Slack's date tokens, leaving unknown ones as they are.

        https://docs.slack.dev/messaging/formatting-message-text#date-formatting

        Raises:
            ValueError: The timestamp is out of range.
        """
        local = self.local_time(seconds)

        def expand(match: re.Match[str]) -> str:
            formatter = _FORMATS.get(match[1])
            return formatter(self, local) if formatter else match[0]

        return _TOKEN.sub(expand, template)


def zone_named(name: str) -> tzinfo:
    """Return the named time zone, or UTC if it is unknown."""
    try:
        return ZoneInfo(name)
    except ZoneInfoNotFoundError, ValueError:
        return UTC


def format_day(local: datetime) -> str:
    """Format a date with its weekday."""
    return f"{local:%A} {_long(local)}"


def _long(local: datetime) -> str:
    return f"{local.day} {local:%B} {local.year}"


def _short(local: datetime) -> str:
    return f"{local.day} {local:%b} {local.year}"


def _relative(formatter: Callable[[datetime], str]) -> Format:
    def format_relative(ctx: RenderContext, local: datetime) -> str:
        today = ctx.local_time(ctx.now).date()
        return _RELATIVE_DAYS.get((local.date() - today).days) or formatter(local)

    return format_relative


def _ago(ctx: RenderContext, local: datetime) -> str:
    elapsed = ctx.now - local.timestamp()
    for seconds, unit in _UNITS:
        if (count := round(abs(elapsed) / seconds)) >= 1:
            amount = f"{count} {unit}{'s' if count > 1 else ''}"
            return f"{amount} ago" if elapsed > 0 else f"in {amount}"
    return "now"


_FORMATS: dict[str, Format] = {
    "date": lambda _ctx, local: _long(local),
    "date_num": lambda _ctx, local: f"{local:%Y-%m-%d}",
    "date_slash": lambda _ctx, local: f"{local:%d/%m/%Y}",
    "date_short": lambda _ctx, local: _short(local),
    "date_long": lambda _ctx, local: format_day(local),
    "date_pretty": _relative(_long),
    "date_short_pretty": _relative(_short),
    "date_long_pretty": _relative(format_day),
    "day_divider_pretty": _relative(format_day),
    "time": lambda _ctx, local: f"{local:%H:%M}",
    "time_secs": lambda _ctx, local: f"{local:%H:%M:%S}",
    "ago": _ago,
}
