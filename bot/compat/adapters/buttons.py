"""Adapters for the functions that read a button's value before it had a type."""

from collections.abc import Mapping

from bot.domain.meetings.views import MeetingFilter
from bot.domain.overview.home import HomeList
from templates.inbox import RevisionsButton
from templates.matching.offers import OfferButton, OfferListPosition, OfferPageButton
from templates.meetings.calendars import FeedButton
from templates.overview.home.page import HomePageButton


def read_record_page(value: str) -> tuple[int, int]:
    record_id, _, offset = value.partition(":")
    return int(record_id), max(0, int(offset or 0))


def read_ids(value: str) -> tuple[int, int, str]:
    sig_id, object_id, rest = value.split(":", 2)
    return int(sig_id), int(object_id), rest


def read_member_page(value: str) -> tuple[int, str]:
    offset, _, only = value.partition(":")
    return int(offset), only


def read_revisions(value: str) -> tuple[int, Mapping[int, int]]:
    button = RevisionsButton.parse(value)
    return button.sig_id, button.revisions


def read_offer_page(value: str) -> OfferListPosition:
    return OfferPageButton.parse(value).position


def read_offer(value: str) -> tuple[int, OfferListPosition]:
    button = OfferButton.parse(value)
    return button.offer_id, button.position


def read_feed(value: str) -> tuple[int, str]:
    button = FeedButton.parse(value)
    return button.sig_id, button.fingerprint


def read_meeting_page(value: str) -> tuple[MeetingFilter, int]:
    period, _, offset = value.partition(":")
    return MeetingFilter(period), int(offset or 0)


def read_home_page(value: str) -> tuple[HomeList, int]:
    button = HomePageButton.parse(value)
    return button.part, button.offset


def read_question(value: str) -> tuple[int, int, str]:
    practice_id, sig_id, name = value.split(":")
    return int(practice_id), int(sig_id), name
