"""Consent to be named with a practice does not extend to minutes."""

import pytest

from bot.domain.common.personal_data.privacy import Consent
from bot.services.group import owners
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.overview import privacy

from who_may.scene import Scene, clock
from who_may.seed import seed_scene

NAME = "Harbour Quartermaster"


@pytest.mark.slow
def test_name_consent_for_practices_does_not_apply_to_minutes(database):
    group = seed_scene(Scene(database), "Group")
    group.do(privacy.choose, "author", name=NAME, consents={Consent.NAME: True})
    assert group.do(privacy.choices, "author").consents[Consent.NAME]

    with database.read() as session:
        work = UnitOfWork(session=session, sig=group.sig, now=clock())
        key = work.directory().people[group.callers["author"].person.id]
        label = owners.printed_names(work, {key})[key]

    assert label
    assert NAME not in label
