"""Themes: their defaults, order and merging."""

from collections.abc import Collection, Sequence
from dataclasses import dataclass

from bot.domain.common import names
from bot.domain.common.form_input import FormReader
from bot.domain.common.records import declared_fields
from bot.domain.group.clusters import Theme
from bot.domain.group.registers import RecordCard

BLANK = Theme(slug="", label="", position=0)
FIRST = "first"
LABEL_LIMIT = next(
    spec.kind.limit for spec in declared_fields(Theme) if spec.attribute == "label"
)
_SLUG_LIMIT = 40


@dataclass(frozen=True, slots=True, kw_only=True)
class ThemeUsage:
    """Usage counts of a theme; ``is_used`` also covers old revisions and merges."""

    practices: int = 0
    recommendations: int = 0
    offers: int = 0
    is_used: bool = False


@dataclass(frozen=True, slots=True, kw_only=True)
class ThemeCard(RecordCard[Theme]):
    """A theme with its usage, and its ``successor`` if it has been merged."""

    use: ThemeUsage
    successor: Theme | None = None


def new_slug(label: str, taken: Collection[str]) -> str:
    """Return a unique, permanent key for a new theme."""
    slug = names.slug(label, _SLUG_LIMIT, separator="_") or "theme"
    return names.unique_slug(slug, taken, separator="_")


def read_order(form: FormReader, themes: Sequence[Theme], slug: str) -> tuple[str, ...]:
    """Return the slugs in their new order; the form names the preceding theme."""
    order = [theme.slug for theme in themes if theme.slug != slug]
    after = form.choice("after", {FIRST, *order})
    if after is None:
        return tuple(theme.slug for theme in themes)
    index = 0 if after == FIRST else order.index(after) + 1
    return (*order[:index], slug, *order[index:])


def preceding_slug(themes: Sequence[Theme], slug: str) -> str:
    """Return the slug of the preceding theme."""
    order = [theme.slug for theme in themes]
    index = order.index(slug) if slug in order else len(order)
    return order[index - 1] if index else FIRST


def successors(themes: Collection[Theme]) -> dict[str, str]:
    """Map each slug to the slug it resolves to after merges."""
    into = {theme.slug: theme.merged_into for theme in themes}
    resolved = {}
    for slug in into:
        last = slug
        seen = {slug}
        while (following := into.get(last)) and following not in seen:
            seen.add(last := following)
        resolved[slug] = last
    return resolved


_LABELS = {
    "eprescription": "ePrescription and medication",
    "ehr_access": "Access to health records",
    "data_sharing": "Sharing of health data",
    "ai": "Artificial intelligence",
    "telehealth": "Telehealth and remote care",
    "personalised_medicine": "Personalised medicine and diagnostics",
    "robotics_iot": "Robotics, drones and Internet of Things",
    "prevention": "Prevention and healthy living",
    "procurement": "Procurement of innovation",
    "funding": "Funding of small companies",
    "regulation_hta": "Regulation and health technology assessment",
    "skills": "Skills and workforce",
    "internationalisation": "Internationalisation",
    "cluster_governance": "Governance of clusters",
}

DEFAULT_THEMES: tuple[Theme, ...] = tuple(
    Theme(slug=slug, label=label, position=position)
    for position, (slug, label) in enumerate(_LABELS.items(), start=1)
)
