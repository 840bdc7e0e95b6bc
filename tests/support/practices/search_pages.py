"""Search results built from practices, without a database."""

from bot.domain.common.words import parse_query
from bot.domain.overview.search import Results, hit_for, practice_record
from bot.domain.practices.search import PracticeLabels

from support.factories import NOW

LABELS = PracticeLabels(
    {"eprescription": "ePrescription and medication"}, {"net": "ScanBalt"}
)


def record_of(practice):
    return practice_record(practice, LABELS, NOW)


def hit_of(practice, words):
    return hit_for(record_of(practice), parse_query(words))


def make_results(words, *practices, total=None, offset=0):
    return Results(
        sig_id=1,
        zone="UTC",
        text=words,
        words=words,
        total=total or len(practices),
        offset=offset,
        hits=tuple(hit_of(practice, words) for practice in practices),
    )
