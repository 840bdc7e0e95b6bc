"""Public holidays of countries and their regions, from the ``holidays`` library.

A place is a country (``DE``) or a subdivision with extra holidays (``DE-BY``).
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass
from datetime import date, timedelta
from functools import cache, lru_cache

lazy import holidays.registry

from bot.domain.common.places.countries import COUNTRIES, from_nuts_prefix

_SATURDAY = 5
# The library's subdivision codes by NUTS prefix. The Italian and Portuguese ones left
# out only have a single town's feast day, which no NUTS code identifies. The other EU
# countries have no regional holidays.
_NUTS = """
DE1:BW DE2:BY DE271:Augsburg DE3:BE DE4:BB DE5:HB DE6:HH DE7:HE DE8:MV DE9:NI DEA:NW
DEB:RP DEC:SL DED:SN DEE:ST DEF:SH DEG:TH
ES11:GA ES12:AS ES13:CB ES21:PV ES22:NC ES23:RI ES24:AR ES3:MD ES41:CL ES42:CM ES43:EX
ES51:CT ES52:VC ES53:IB ES61:AN ES62:MC ES63:CE ES64:ML ES7:CN
FI2:01 FRF1:6AE FRF33:57 FRY1:971 FRY2:972 FRY3:973 FRY4:974 FRY5:976
ITH1:BZ PT2:20 PT3:30
CH011:VD CH012:VS CH013:GE CH021:BE CH022:FR CH023:SO CH024:NE CH025:JU CH031:BS
CH032:BL CH033:AG CH04:ZH CH051:GL CH052:SH CH053:AR CH054:AI CH055:SG CH056:GR CH057:TG
CH061:LU CH062:UR CH063:SZ CH064:OW CH065:NW CH066:ZG CH07:TI
UKC:ENG UKD:ENG UKE:ENG UKF:ENG UKG:ENG UKH:ENG UKI:ENG UKJ:ENG UKK:ENG UKL:WLS UKM:SCT
UKN:NIR
"""
_SUBDIVISIONS = {
    nuts: f"{from_nuts_prefix(nuts)}-{part}"
    for nuts, _, part in (entry.partition(":") for entry in _NUTS.split())
}


@dataclass(frozen=True, slots=True, kw_only=True)
class Holiday:
    """A public holiday. ``country`` is an ISO 3166-1 alpha-2 code.

    ``region`` is the subdivision's name if the holiday is regional.
    """

    day: date
    country: str
    name: str
    region: str = ""

    @property
    def where(self) -> str:
        """The name of the country or region that observes it."""
        country = COUNTRIES.get(self.country, self.country)
        return f"{self.region}, {country}" if self.region else country


@cache
def countries() -> frozenset[str]:
    """Return the countries whose holidays are known."""
    # ``list_supported_countries`` would load every country's rules (half a second).
    codes = holidays.registry.EntityLoader.get_country_codes(include_aliases=False)
    return frozenset(codes)


def places(
    country_codes: Iterable[str], regions: Iterable[str | None] = ()
) -> tuple[str, ...]:
    """Return the countries and their subdivisions that contain the NUTS ``regions``."""
    codes = tuple(country_codes)
    parts = {_subdivision_of(region) for region in regions if region}
    return (*codes, *sorted(part for part in parts if part and part[:2] in codes))


def on(day: date, place_codes: Collection[str]) -> tuple[Holiday, ...]:
    """Return the holidays in these places on a day. Unknown countries have none.

    A national holiday is not repeated for the country's regions.
    """
    holidays: dict[str, Holiday] = {}
    for place in sorted(place_codes, key=lambda place: "-" in place):
        country, _, part = place.partition("-")
        if country not in countries() or country in holidays:
            continue
        if name := _holidays_in_year(place, day.year).get(day):
            region = _subdivision_name(country, part) if part else ""
            holidays[place] = Holiday(
                day=day, country=country, name=name, region=region
            )
    return tuple(holidays.values())


def is_working_day(day: date, place_codes: Collection[str]) -> bool:
    """Whether people in all these places work on a day."""
    return day.weekday() < _SATURDAY and not on(day, place_codes)


def next_working_day(day: date, place_codes: Collection[str]) -> date:
    """Return the next day that is neither a weekend nor a holiday."""
    return working_day_from(day + timedelta(days=1), 1, place_codes)


def working_day_from(day: date, step: int, place_codes: Collection[str] = ()) -> date:
    """Return a working day itself, or else the next (``step`` 1) or previous one."""
    while not is_working_day(day, place_codes):
        day += timedelta(days=step)
    return day


def _subdivision_of(nuts: str) -> str | None:
    codes = (nuts[:length].upper() for length in range(len(nuts), 2, -1))
    return next((_SUBDIVISIONS[code] for code in codes if code in _SUBDIVISIONS), None)


@lru_cache(maxsize=2048)
def _holidays_in_year(place: str, year: int) -> Mapping[date, str]:
    country, _, part = place.partition("-")
    days = holidays.country_holidays(
        country, subdiv=part or None, years=year, language="en_US"
    )
    return dict(days)


@cache
def _subdivision_name(country: str, part: str) -> str:
    """Return the longest of a subdivision's names."""
    names = holidays.country_holidays(country).subdivisions_aliases.items()
    return max((name for name, code in names if code == part), key=len, default=part)
