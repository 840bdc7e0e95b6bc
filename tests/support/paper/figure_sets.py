"""Scores the figure check on the model-written texts in ``tests/data/figures``.

A file starts with one fictional practice per line: title, organisation, country and
description. The introduction that follows has its false figures in braces.
"""

import re
from dataclasses import replace
from pathlib import Path

from bot.domain.whitepaper import Paper
from bot.domain.whitepaper.assembly import assemble
from bot.domain.whitepaper.editors_check.checks import PaperProblem, check

from support.paper.factories_paper import AS_OF, make_section
from support.paper.young_group import short_practice, young_group

FOLDER = Path(__file__).parents[2] / "data" / "figures"


def score(name):
    """Return a set's false figures that are missed, and the false alarms."""
    head, text = (FOLDER / f"{name}.txt").read_text("utf-8").split("\n\n", 1)
    practices = tuple(_practice(*row) for row in enumerate(head.split("\n"), start=1))
    section = make_section("introduction", body=re.sub("[{}]", "", text))
    group = young_group(paper=Paper(title="T", sections=(section,)), recommendations=())
    findings = check(assemble(replace(group, practices=practices), as_of=AS_OF))
    alarms = [
        item.detail for item in findings if item.problem is PaperProblem.WRONG_FIGURE
    ]
    missed = []
    for figure in re.findall("{(.*?)}", text):
        if hits := [item for item in alarms if f"{item} ".startswith(f"{figure} ")]:
            alarms.remove(hits[0])
        else:
            missed.append(figure)
    return missed, alarms


def _practice(number, line):
    fields = ("title", "organisation", "country", "description")
    values = dict(zip(fields, line.split(" | "), strict=True))
    return short_practice(number, evidence="", nuts_name=None, **values)
