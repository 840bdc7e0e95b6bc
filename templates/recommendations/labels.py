"""Labels for a recommendation's addressees and time horizon."""

from collections.abc import Mapping

from templates.common.words import inside, look_up, series

ADDRESSEES: Mapping[str, str] = {
    "eu": "European institutions",
    "national": "National governments",
    "regional": "Regional authorities",
    "local": "Local authorities",
    "payer": "Health insurers and other payers",
    "care_provider": "Care providers",
    "cluster": "Clusters",
    "industry": "Industry",
    "funder": "Funders",
    "research": "Research organisations",
    "": "No addressee",
}


HORIZONS: Mapping[str, str] = {
    "short": "short term",
    "medium": "medium term",
    "long": "long term",
}


def addressees(slugs: tuple[str, ...]) -> str:
    """List a recommendation's addressees."""
    names = [inside(look_up(ADDRESSEES, slug)) for slug in slugs]
    return series(
        [f"E{name[1:]}" if name == "european institutions" else name for name in names]
    )
