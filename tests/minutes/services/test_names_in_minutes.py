"""Consent to be named with a practice does not extend to minutes."""

from bot.domain.common.privacy import Consent
from bot.services.group import owners
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.overview import privacy

from who_may.building import build
from who_may.scene import Scene, clock

NAME = "Harbour Quartermaster"


def test_minutes_do_not_name_an_author_who_is_named_with_a_practice(database):
    scene = build(Scene(database), "Group")
    scene.do(privacy.choose, "author", name=NAME, said={Consent.NAME: True})
    assert scene.do(privacy.choices, "author").said[Consent.NAME]

    with database.read() as session:
        work = UnitOfWork(session=session, sig=scene.sig, now=clock())
        key = work.directory().people[scene.callers["author"].person.id]
        printed = owners.printed_names(work, {key})[key]

    assert printed
    assert NAME not in printed
