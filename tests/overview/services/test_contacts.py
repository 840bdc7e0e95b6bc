"""Who works on a topic, and what was decided about it, in the sample group."""

import json
from dataclasses import replace

import pytest

from bot.cli.demo_group import load_sample
from bot.domain.common.errors import NotAllowedError
from bot.domain.common.permissions import Role
from bot.domain.common.words import parse_query
from bot.domain.overview.contacts import credited_practices
from bot.domain.practices import Attribution
from bot.services import exchange
from bot.services.overview import contacts
from bot.services.overview.search import search
from templates.overview.contacts import listing

from support.groups import TEAM, add_caller
from who_may.scene import clock

pytestmark = pytest.mark.extended


@pytest.fixture
def member(database):
    sample = json.dumps(load_sample(TEAM, today=clock().date())).encode()
    sig = exchange.import_file(database, clock, sample).sig
    return add_caller(database, sig, Role.MEMBER)


def test_topic_leads_to_clusters_and_their_people(database, member):
    def answer(topic):
        found = contacts.find(database, clock, member, topic=topic)
        return listing(member.sig, topic, found).text

    text = answer("telemedicine")

    assert "Contact: <@UDENMARK>" in text
    assert "P-6" in text
    assert "Offer: Study visits" in text
    assert "nurse-led" not in text  # a request, not an offer
    assert "P-5" not in text  # personalised medicine
    assert "no cluster" in answer("quantum hospitals")
    name = "Connected-health cluster, Estonia"
    assert answer(name).startswith(f"*{name}*\nContact: <@UESTONIA>")


def test_guest_gets_no_contacts(database, member):
    guest = replace(member, actor=replace(member.actor, role=Role.EXTERNAL))

    with pytest.raises(NotAllowedError):
        contacts.find(database, clock, guest, topic="telemedicine")


def test_anonymous_and_retired_practices_name_no_cluster(database, member):
    hit = search(database, clock, member, words="in:practices drones").hits[0]
    practice = hit.record.practice
    content = replace(practice.content, attribution=Attribution.ANONYMOUS)
    anonymous = replace(hit.record, practice=replace(practice, content=content))
    retired = replace(hit.record, is_retired=True)
    hits = [hit, replace(hit, record=anonymous), replace(hit, record=retired)]

    assert credited_practices(hits, parse_query("drones")) == [practice]


def test_decisions_are_found_by_topic(database, member):
    for topic, ref in (("the licence", "D-2"), ("vouchers", "R-5")):
        words = f"in:decisions in:recommendations {topic}"
        assert search(database, clock, member, words=words).hits[0].record.ref == ref
