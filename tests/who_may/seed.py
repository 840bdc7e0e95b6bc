"""Seeds the test group: the demo's sample group plus the records that roles need."""

from dataclasses import replace
from datetime import timedelta

from bot.domain.common.permissions import Role
from bot.domain.common.personal_data.privacy import NOTICE_VERSION
from bot.domain.common.references import RecordKind
from bot.domain.funding import FundingScheme
from bot.domain.group.clusters import Cluster, Hub, Network, Theme
from bot.domain.group.members import ProposedCluster
from bot.domain.group.models import Membership, Person, Sig
from bot.domain.group.successions import SuccessionKind, SuccessionPlan
from bot.domain.matching import Introduction, Offer, OfferKind
from bot.domain.practices import Practice, Review, ShortFormAnswers, Visibility
from bot.services import exchange, matching, mergers, practices, surveys
from bot.services.group import members, themes
from bot.services.group.members import Caller
from bot.services.group.unit_of_work import UnitOfWork
from bot.services.practices import reviews
from storage import funding
from storage import matching as offer_rows
from storage.group import cluster_proposals as proposal_rows
from storage.group import clusters as cluster_rows
from storage.group import guests as external_rows
from storage.group import members as member_rows
from storage.group import networks as network_rows
from storage.group import sigs
from storage.group import themes as theme_rows
from storage.practices import records as practice_rows
from storage.practices import reviews as review_rows

from support.exchange.exchange_files import CORPUS
from support.factories import NOW
from support.practices.review_group import ACCEPT, CHANGES, DECLARED
from who_may import seed_meetings, seed_whitepaper
from who_may.scene import EXPIRED, NO_SUBMIT, TODAY, Scene, clock, make_content

SURVEY_DEADLINE = "2026-12-04"


def seed_scene(scene: Scene, name: str) -> Scene:
    """Fill an empty scene."""
    with scene.database.begin() as session:
        sig = sigs.add(session, Sig(name=name))
    exchange.import_file(scene.database, clock, CORPUS, sig_id=sig.id)
    with scene.database.begin() as session:
        bound = sigs.bind(session, sig.id, team_id=scene.team, channel_id=scene.channel)
        scene.sig = sigs.save(
            session,
            replace(bound, name=name, quiet_from=bound.quiet_until),
        )
        _seed_registers(scene, session)
        _seed_members(scene, session)
    _seed_records(scene)
    return scene


def _seed_registers(scene, session):
    ids = scene.ids
    sig_id = scene.sig.id
    for key in ("home", "other", "ends", "ends_too", "stays"):
        cluster = Cluster(
            key=key,
            name=scene.mark(f"Cluster {key}"),
            name_original=scene.mark(f"Klaster {key}"),
            acronym=f"{key.upper()}",
            country="EE",
            city=scene.mark("Tartu"),
            hubs=(Hub(city=scene.mark("Narva")),),
            s3_priorities=(scene.mark("Health data"),),
        )
        setattr(ids, key, cluster_rows.add_cluster(session, sig_id, cluster).id)
    network = Network(
        slug="spare",
        name=scene.mark("Spare network"),
        kind="network",
        relation="liaison",
        next_step=scene.mark("Call them"),
    )
    ids.network = network_rows.ROWS.add(session, sig_id, network).id
    scheme = FundingScheme(slug="spare", name=scene.mark("Spare scheme"))
    ids.scheme = funding.ROWS.add(session, sig_id, scheme).id
    for position, slug in enumerate(("spare", "first", "second"), start=90):
        theme = Theme(
            slug=slug,
            label=scene.mark(f"Theme {slug}"),
            position=position,
            description=scene.mark("What it is about"),
        )
        setattr(ids, f"theme_{slug}", theme_rows.add_theme(session, sig_id, theme).id)


def _seed_members(scene, session):
    ids = scene.ids
    for role in Role:
        is_external = role is Role.EXTERNAL
        membership = {"cluster_id": None if is_external else ids.home}
        if is_external:
            membership |= _guest_terms(scene)
        scene.callers[role.value] = _add_member(
            scene, session, role.value, role, **membership
        )
    for name, terms in (
        (EXPIRED, {"expires_on": TODAY - timedelta(days=1)}),
        (NO_SUBMIT, {"may_submit": False}),
    ):
        membership = _guest_terms(scene) | terms
        scene.callers[name] = _add_member(
            scene, session, name, Role.EXTERNAL, **membership
        )
    # A second chair is needed, or the chair could not leave.
    _add_member(scene, session, "second", Role.CHAIR)
    for name in ("author", "partner"):
        member = _add_member(scene, session, name, Role.MEMBER, cluster_id=ids.other)
        scene.callers[name] = member
    guest = _add_member(scene, session, "guest", Role.EXTERNAL, **_guest_terms(scene))
    ids.guest = guest.person.id
    for person_id in (guest.person.id, scene.callers["external"].person.id):
        organisation = scene.mark(f"Hospital {person_id}")
        external_rows.set_organisation(
            session, scene.sig.id, person_id, name=organisation
        )
    ids.someone = _add_member(
        scene, session, "someone", Role.MEMBER, cluster_id=ids.home
    ).person.id
    ids.claimant = _add_member(
        scene,
        session,
        "claimant",
        Role.ALTERNATE,
        cluster_id=ids.other,
        is_confirmed=False,
    ).person.id
    ids.proposal = _add_cluster_proposal(scene, session, "newcomer")
    ids.declined = _add_cluster_proposal(scene, session, "latecomer")
    former = _add_member(scene, session, "gone", Role.MEMBER, cluster_id=ids.home)
    ids.gone = former.person.id
    chair = scene.callers["chair"].person.id
    member_rows.end(session, scene.sig.id, ids.gone, by=chair, now=NOW)


def _add_cluster_proposal(scene, session, name) -> int:
    newcomer = _add_member(scene, session, name, Role.MEMBER)
    proposed = ProposedCluster(name=scene.mark(f"Cluster of a {name}"), country="LV")
    return proposal_rows.store(
        session, scene.sig.id, newcomer.person.id, proposed=proposed
    ).id


def _guest_terms(scene) -> dict:
    return {
        "sponsor_cluster_id": scene.ids.home,
        "purpose": scene.mark("Advice"),
        "expires_on": TODAY + timedelta(days=90),
    }


def _add_member(scene, session, name, role, **membership) -> Caller:
    person = member_rows.add_person(
        session,
        Person(
            team_id=scene.team,
            user_id=scene.account(name),
            display_name=scene.mark(f"Name of {name}"),
            notice_version=NOTICE_VERSION,
            notice_seen_at=NOW,
        ),
    )
    member_rows.set_membership(
        session,
        Membership(sig_id=scene.sig.id, person_id=person.id, role=role, **membership),
    )
    actor = member_rows.actor(session, scene.sig.id, person.id)
    return Caller(sig=scene.sig, person=person, actor=actor)


def seed_surveys(scene) -> None:
    """Create two surveys, one of them closed."""
    for name in ("over", "open"):
        values = {"text": scene.mark(f"What is {name}?"), "until": SURVEY_DEADLINE}
        if name == "over":
            values["choices"] = f"{scene.mark('Money')}\nTime"
        view = scene.do(
            surveys.send_survey, "chair", nonce=f"call-{name}", values=values
        )
        setattr(scene.ids, f"call_{name}", view.survey.id)
        answer = {"text": scene.mark("Money"), "name": ["named"]}
        scene.do(surveys.answer, "author", survey_id=view.survey.id, values=answer)
    scene.do(surveys.end, "chair", survey_id=scene.ids.call_over)


def _seed_records(scene):
    """Create the records that the use cases act on."""
    _seed_practices(scene)
    with scene.database.begin() as session:
        _seed_reviews(scene, session)
        _seed_offers(scene, session)
    _seed_history(scene)
    seed_meetings.seed_minutes(scene)
    seed_meetings.seed_actions(scene)
    seed_meetings.seed_agenda(scene)
    seed_meetings.seed_email_guest(scene)
    seed_meetings.seed_polls(scene)
    seed_surveys(scene)
    seed_whitepaper.seed_sections(scene)
    seed_meetings.seed_series(scene)
    seed_whitepaper.seed_paper_imports(scene)
    seed_whitepaper.seed_recommendations(scene)


def _seed_practices(scene):
    """Submit a separate practice for each state that a step needs."""
    ids = scene.ids
    ids.number_of = {}
    ids.waiting = _submit_practice(scene, "waiting", visibility=Visibility.SIG_ONLY)
    ids.accepted = _submit_practice(scene, "accepted", visibility=Visibility.SIG_ONLY)
    ids.newer = _submit_practice(scene, "newer")
    for practice_id in (ids.accepted, ids.newer):
        scene.do(practices.accept, "chair", practice_id=practice_id)
    ids.edited = _submit_practice(scene, "edited", visibility=Visibility.SIG_ONLY)
    _edit_practice(scene, ids.edited)
    ids.sent_back = _submit_practice(scene, "sent back", visibility=Visibility.SIG_ONLY)
    task = scene.do(reviews.start_review, "reviewer", practice_id=ids.sent_back)
    scene.do(
        reviews.submit_review,
        "reviewer",
        review_id=task.review.id,
        change=lambda _: CHANGES,
    )
    ids.rejected = _submit_practice(scene, "rejected")
    scene.do(
        practices.reject,
        "chair",
        practice_id=ids.rejected,
        reason=scene.mark("Too early"),
    )
    _seed_other_states(scene)
    idea = ShortFormAnswers(what=scene.mark("We call every patient"))
    ids.idea = scene.do(practices.share, "author", nonce="idea", idea=idea).id
    ids.practice_of = {}
    ids.draft_of = {}
    ids.idea_of = {}
    with scene.database.begin() as session:
        author = scene.callers["author"]
        ids.imported = _add_draft(scene, session, author, "imported").id
        for caller in scene.callers.values():
            user = caller.person.user_id
            ids.draft_of[user] = f"draft {user}"
            _add_draft(scene, session, caller, ids.draft_of[user])
            own = _add_draft(scene, session, caller, f"own {user}")
            number = sigs.next_number(session, scene.sig.id, RecordKind.PRACTICE)
            own = practice_rows.submit(session, own.submit(number, NOW), f"own {user}")
            ids.practice_of[user] = own.id
            shared = _add_draft(scene, session, caller, f"idea {user}")
            number = sigs.next_number(session, scene.sig.id, RecordKind.PRACTICE)
            shared = shared.share(number, NOW)
            shared = practice_rows.submit(session, shared, f"idea {user}")
            ids.idea_of[user] = shared.id


def _seed_other_states(scene):
    """Create practices in states that need no action but can be commented on."""
    ids = scene.ids
    ids.taken_up = _submit_practice(scene, "taken up")
    task = scene.do(reviews.start_review, "reviewer", practice_id=ids.taken_up)
    review = {"review_id": task.review.id, "change": lambda _: ACCEPT}
    scene.do(reviews.submit_review, "reviewer", **review)
    ids.withdrawn = _submit_practice(scene, "withdrawn")
    task = scene.do(reviews.start_review, "reviewer", practice_id=ids.withdrawn)
    ids.review_over = task.review.id
    scene.do(practices.withdraw, "author", practice_id=ids.withdrawn)
    ids.replaced = _submit_practice(scene, "replaced")
    ids.published = _submit_practice(scene, "published")
    for practice_id in (ids.replaced, ids.published):
        scene.do(practices.accept, "chair", practice_id=practice_id)
    newer = ids.number_of[ids.newer]
    scene.do(practices.supersede, "chair", practice_id=ids.replaced, newer=newer)
    with scene.database.begin() as session:
        practices.publish(
            UnitOfWork(session=session, sig=scene.sig, now=NOW), ids.published
        )


def _submit_practice(scene, nonce, **changes) -> int:
    text = make_content(scene, f"About {nonce}", **changes)
    submitted = scene.do(
        practices.submit,
        "author",
        nonce=nonce,
        change=lambda _: text,
        declaration=DECLARED,
        needed=0,
    )
    scene.ids.number_of[submitted.id] = submitted.number
    return submitted.id


def _edit_practice(scene, practice_id):
    scene.do(
        practices.edit,
        "author",
        practice_id=practice_id,
        revision=1,
        change=lambda before: replace(before, summary=scene.mark("Another summary")),
    )
    scene.do(
        practices.save_edit,
        "editor",
        practice_id=practice_id,
        revision=2,
        change=lambda before: replace(before, title=scene.mark("Not sent yet")),
    )


def _add_draft(scene, session, caller, nonce) -> Practice:
    draft = Practice(
        sig_id=scene.sig.id,
        author_id=caller.person.id,
        cluster_id=caller.actor.cluster_id or scene.ids.home,
        content=make_content(scene, f"Text {nonce}", visibility=Visibility.PUBLIC),
    )
    return practice_rows.add_draft(session, draft, nonce)


def _seed_reviews(scene, session):
    """Make everyone a reviewer of one practice, which real use would not allow."""
    ids = scene.ids
    ids.review_of = {}
    for caller in scene.callers.values():
        review = review_rows.add(
            session,
            Review(
                sig_id=scene.sig.id,
                practice_id=ids.waiting,
                revision=1,
                reviewer_id=caller.person.id,
                cluster_id=caller.actor.cluster_id,
                opinion=replace(CHANGES, comment=scene.mark("So far")),
                asked_at=NOW,
            ),
        )
        ids.review_of[caller.person.user_id] = review.id


def _seed_offers(scene, session):
    ids = scene.ids
    ids.offer_of = {}
    ids.introduction_of = {}
    need = OfferKind.NEED, ids.home, scene.callers["member"].person.id
    ids.need_agreed = _add_offer(scene, session, *need, nonce="agreed")
    partner = scene.callers["partner"].person
    offer = OfferKind.OFFER, ids.other, partner.id
    ids.offer = _add_offer(scene, session, *offer, nonce="theirs")
    ids.offer_asked = _add_offer(scene, session, *offer, nonce="asked")
    for caller in scene.callers.values():
        user = caller.person.user_id
        person_id = caller.person.id
        need = OfferKind.NEED, ids.home, person_id
        ids.offer_of[user] = _add_offer(scene, session, *need, nonce=user)
        introduction, _ = offer_rows.propose(
            session,
            Introduction(
                sig_id=scene.sig.id,
                need_id=ids.offer_of[user],
                offer_id=ids.offer_asked,
                need_person_id=person_id,
                offer_person_id=partner.id,
            ),
        )
        ids.introduction_of[user] = introduction.id


def _add_offer(scene, session, kind, cluster_id, person_id, *, nonce) -> int:
    offer = Offer(
        sig_id=scene.sig.id,
        nonce=nonce,
        kind=kind,
        cluster_id=cluster_id,
        person_id=person_id,
        theme="first",
        text=scene.mark("Test beds for remote monitoring in two hospitals"),
        until=TODAY + timedelta(days=90),
        stated_on=TODAY,
        practice_id=scene.ids.accepted,
        may_print=True,
    )
    return offer_rows.add_offer(session, offer).id


def _seed_history(scene):
    """Create history that can be undone: one merger of each kind."""
    ids = scene.ids
    merger = SuccessionPlan(
        predecessors=(ids.ends, ids.ends_too),
        new=(scene.mark("Cluster merged"),),
        country="EE",
        effective_on=TODAY,
        note=scene.mark("As decided"),
    )
    ids.plan = replace(
        merger,
        kind=SuccessionKind.RENAME,
        predecessors=(ids.stays,),
        new=(scene.mark("Cluster renamed"),),
    )
    preview = scene.do(mergers.preview, "chair", plan=merger)
    record = scene.do(
        mergers.commit, "chair", plan=merger, nonce="once", digest=preview.digest
    )
    ids.succession = record.id
    proposal = scene.do(
        matching.propose, "member", need_id=ids.need_agreed, offer_id=ids.offer
    )
    ids.agreed = proposal.introduction.id
    for name in ("member", "partner"):
        scene.do(matching.answer, name, introduction_id=ids.agreed, yes=True)
    scene.do(members.decline_cluster, "chair", proposal_id=ids.declined, version=1)
    scene.do(themes.merge, "chair", record_id=ids.theme_second, into="first")
