"""The outlines that all maps are drawn from."""

import re
from collections import Counter
from itertools import pairwise

from templates.whitepaper.documents.graphics import europe_map


def has_inner_border(country):
    edges = Counter()
    for ring in country.path.split("Z"):
        points = re.findall(r"-?\d+,-?\d+", ring)
        edges.update({frozenset(edge) for edge in pairwise(points + points[:1])})
    return max(edges.values()) > 1


def test_no_border_runs_through_a_country():
    assert [c.code for c in europe_map.outlines() if has_inner_border(c)] == []
