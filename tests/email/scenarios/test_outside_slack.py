"""An email member and a guest take part, from the invitation to the published paper."""

import re
from dataclasses import replace
from datetime import date
from email import message_from_bytes, policy
from functools import partial

import pytest

from bot.domain.actions.drafts import ActionDraft
from bot.domain.common.errors import InvalidTransitionError
from bot.domain.common.outbox import MessageKind
from bot.domain.decisions import DecisionProposal
from bot.domain.meetings.decisions import DecisionKind, VoteChoice
from bot.domain.practices import Attribution, ShortFormAnswers
from bot.domain.practices.images import Picture, image_name
from bot.domain.recommendations import RecommendationStatus
from bot.domain.recommendations.rounds import ChairDecision
from bot.domain.whitepaper.paper_import.conflicts import (
    ConflictResolution,
    ConflictSide,
)
from bot.domain.whitepaper.paper_import.reimport import GeneratedEdit
from bot.jobs import erasures
from bot.services import decisions, inbox, practices, surveys
from bot.services.actions import commands as action_commands
from bot.services.actions import creation as action_creation
from bot.services.actions import queries as action_queries
from bot.services.email import subscriptions
from bot.services.group import members
from bot.services.group.unit_of_work import UnitOfWork, UserUnitOfWork
from bot.services.meetings import guests, rsvps
from bot.services.minutes import rewordings
from bot.services.overview import home, privacy
from bot.services.practices import corrections
from bot.services.practices import decisions as practice_decisions
from bot.services.practices.corrections import object_to, open_objections
from bot.services.recommendations import commands as recommendations
from bot.services.recommendations import rounds
from bot.services.scheduling import creation
from bot.services.whitepaper import editions, publishing
from bot.services.whitepaper.paper_import import commands as imports
from storage.group import members as member_rows
from storage.meetings import calendars as calendar_rows
from storage.practices import images as image_rows
from templates.common.forms import RecordModalState
from templates.common.text import markdown_inline
from templates.common.words import long_date
from templates.decisions import new_form
from templates.email.messages import build_email
from templates.inbox import listing
from templates.overview import privacy_texts
from templates.overview.home import summary
from templates.whitepaper.documents.drafts import build_draft
from templates.whitepaper.paper_import.previews import outcome

from support.groups import TEAM, onboard
from support.mail.email_group import *  # noqa: F403
from support.mail.email_group import ADDRESS, CHANNEL
from support.mail.web_client import links_in, visit
from support.meetings.scenarios_meetings import run_command
from support.paper.printed_paper import photo
from support.processes import wait_for
from support.slack.forms import messages_with

pytestmark = pytest.mark.extended

HOSPITAL = "Harbour Hospital"
ANSWERS = {"what": "Nurses call patients.", "where": "Malta", "result": "Fewer visits."}


def body(mail):
    return mail.get_body(("plain",)).get_content()


def answer(link, do, **values):
    return visit(link, do=do, **visit(link).hidden | values)


def run(group, caller, use_case, **arguments):
    return use_case(*group.deps.db_and_clock, caller, **arguments)


def email_member(group):
    token = group.link("agree").rpartition("/")[2]
    return subscriptions.verify_link(*group.deps.db_and_clock, token)[1]


def email_guest(group):
    sig = group.chair.sig
    with group.deps.db.read() as session:
        (guest,) = calendar_rows.guests(session, sig.id)
        person = guest.member.person
        actor = member_rows.actor(session, sig.id, person.id)
    return replace(group.chair, person=person, actor=actor)


def guest_terms(group):
    return {
        "sponsor": str(group.cluster.id),
        "organisation": HOSPITAL,
        "purpose": "Pharmacy",
        "expires_on": group.day(90),
        "may_submit": "yes",
    }


def invite_by_email(group, name="Sara Sample"):
    values = {"name": name, "email": f"guest.{ADDRESS}"}
    group.do(guests.invite, values=guest_terms(group) | values)
    return email_guest(group)


def invite_guest(group):
    account = members.SlackAccount(team_id=TEAM, user_id="UGUEST")
    group.do(members.invite, account=account, version=0, values=guest_terms(group))
    origin = members.Origin(team_id=TEAM, user_id="UGUEST", channel_id=CHANNEL)
    return members.find(group.deps.db, origin)


def share(group, author, title="Remote care", **answers):
    idea = ShortFormAnswers(title=title, may_print=True, **ANSWERS | answers)
    return run(group, author, practices.share, nonce=title, idea=idea)


def draft(group):
    snapshot, today = group.do(editions.load_snapshot)
    return build_draft(snapshot, as_of=today).edition


def reword_in_draft(group, old, new):
    edition = group.do(editions.save_edition, edition=draft(group))
    data = edition.markdown.replace(old, new).encode()
    preview = group.do(imports.preview_import, file_name="paper.md", data=data)
    applied = group.do(imports.apply_import, import_id=preview.import_id)
    return " ".join(outcome(applied.plan, {}))


def consult(group):
    values = {
        "statement": "Regions should fund calls.",
        "rationale": "It works.",
        "addressees": ["regional"],
    }
    record = group.do(recommendations.propose, nonce="r", values=values).record
    closing = {"closes_on": group.day(7)}
    group.do(rounds.open_round, number=1, version=record.version, values=closing)


def open_vote(group):
    ends_on = date.fromisoformat(group.day(7))
    proposal = DecisionProposal(
        text="Meet in May.", kind=DecisionKind.WRITTEN, ends_on=ends_on
    )
    return group.do(decisions.record, nonce="d", proposal=proposal)


def assign(group, owner, **fields):
    action = ActionDraft(title="Send the figures", cluster=owner, **fields)
    group.do(action_creation.record, draft=action, source="a")


def schedule(group):
    once = {"day": group.day(9), "time": "10:00", "repeats": "once"}
    group.do(
        creation.schedule, nonce="m", values=group.do(creation.form_defaults) | once
    )


def told(group, slack, user_id, words):
    group.mails()
    return [m for m in slack.person(user_id).direct_messages() if words in m.text]


@pytest.mark.slow
def test_from_invitation_to_published_paper(subscribed, slack, clock):
    group = subscribed
    guest = invite_guest(group)
    group.ask("remote care", "practices")
    answer(group.link("call"), "send", title="Remote care", **ANSWERS)
    clock.advance(days=4)
    assert "submitted" in answer(group.link("practice"), "send").text
    own = group.do(practices.find, number=1)

    group.do(
        practice_decisions.request_changes, practice_id=own.id, comment="Which town?"
    )
    assert "Which town?" in body(group.mails()[-1])
    assert "saved" in answer(group.link("edit"), "send", where="Mdina, Malta").text
    others = [share(group, guest, title, what=title) for title in ("Drones", "Lockers")]
    for practice in (own, *others):
        group.do(practices.accept, practice_id=practice.id)
    assert "has been accepted" in group.mails()[-1]["Subject"]

    assert "I'll send the authors" in reword_in_draft(group, "Nurses", "Doctors")
    assert "[deleted: Nurses] [added: Doctors]" in body(group.mails()[-1])
    answer(group.link("objection"), "send", reason="They are nurses.")
    (objection,) = told(group, slack, "UCHAIR", "They are nurses.")
    chair = slack.person("UCHAIR")
    chair.press(objection, "Restore earlier version")
    wait_for(lambda: "has been restored" in group.mails()[-1]["Subject"])
    consult(group)
    assert answer(group.link("position"), "support").status == 200

    snapshot, today, _ = group.do(publishing.prepare_publication)
    edition = build_draft(snapshot, as_of=today).edition
    publication = publishing.PublishRequest(edition=edition, practices={1, 2, 3})
    before = len(group.mails())
    group.do(publishing.publish, publication=publication)

    (mail,) = group.mails()[before:]
    assert "P-1" in body(mail)
    download = answer(links_in(mail)["paper"], "send")
    assert download.headers["Content-Type"] == "application/pdf"
    assert download.source.startswith("%PDF")
    (notice,) = told(group, slack, "UGUEST", "published")
    assert re.findall(r"P-\d", notice.text) == ["P-2", "P-3"]
    for words in ("Mdina", "Nurses call", HOSPITAL):
        assert words in edition.markdown
    assert "Island Office" not in edition.markdown

    group.do(publishing.withdraw, version="", reason="A wrong figure.")
    assert "stop sharing" in body(group.mails()[-1])
    assert answer(links_in(mail)["paper"], "send").status == 410
    assert not re.search(r"[*`<]|\u200b", "".join(map(body, group.mails())))
    assert slack.complaints == []


def test_first_email_says_who_invited_to_what_and_why(group):
    group.invite()
    schedule(group)
    guest = {"name": "Pharmacist", "email": f"guest.{ADDRESS}"}
    group.do(guests.invite, values=guest_terms(group) | guest)

    to_member, to_guest = map(body, group.mails())

    invited = f"Chair (chair) has invited you to the group “{group.chair.sig.name}”"
    assert f"{invited} to represent {group.cluster.name}." in to_member
    assert f"{invited} as a guest." in to_guest
    assert "Reason for the invitation: Pharmacy" in to_guest
    for mail in group.mails():
        assert mail["Subject"].startswith(f"[{group.chair.sig.name}] ")


def test_position_is_given_from_the_link(subscribed):
    consult(subscribed)
    link = subscribed.link("position")

    assert answer(link, "object").status == 422
    assert answer(link, "support", version="0" * 54).status == 409
    assert answer(link, "object", reason="Too dear.", is_printed="yes").status == 200

    tally = subscribed.do(recommendations.get_recommendation, text=1).tally
    assert (tally.silent, tally.dissent) == ((), "Too dear.")


@pytest.mark.parametrize(("stance", "emails"), [("object", 1), ("support", 0)])
def test_objector_is_told_the_chairs_decision(subscribed, stance, emails):
    consult(subscribed)
    answer(subscribed.link("position"), stance, reason="Too dear.")
    record = subscribed.do(recommendations.get_recommendation, text=1).record
    ruling = ChairDecision(
        status=RecommendationStatus.ADOPTED, reason="Worth it.", version=record.version
    )

    subscribed.do(rounds.decide_as_chair, number=1, ruling=ruling)

    texts = [mail.get_body(["plain"]).get_content() for mail in subscribed.mails()]
    assert sum("adopted: Worth it." in text for text in texts) == emails


def test_vote_is_cast_from_the_link_on_the_wording_that_was_read(subscribed, clock):
    version = open_vote(subscribed).decision.version
    link = subscribed.link("vote")
    read = visit(link).hidden
    subscribed.do(
        rewordings.reword,
        number=1,
        version=version,
        values={"text": "June."},
        escape=markdown_inline,
    )

    assert visit(link, do="for", **read).status == 409
    assert "Your cluster's vote" not in visit(link).text
    assert answer(link, "against").status == 200
    assert "Your cluster's vote: Against." in visit(link).text

    clock.advance(days=6, hours=3)
    assert sum("Cast" in mail["Subject"] for mail in subscribed.mails()) == 1
    clock.advance(days=2)
    assert "Voting has closed" in answer(link, "for").text
    assert "Your cluster's vote: Against." in visit(link).text
    (ballot,) = subscribed.do(decisions.get_decision, number=1).recorded.ballots
    assert ballot.choice == "against"


def test_action_is_assigned_by_name_and_finished_from_the_link(subscribed, slack):
    (owner,) = subscribed.do(action_commands.email_owners)
    assign(subscribed, owner)
    link = subscribed.link("action")
    chair = slack.person("UCHAIR")
    action = subscribed.do(action_queries.editable, number=1)
    assert action.view.owner == "Island Office"
    run_command(slack, chair, "/sig", "members", "Island Office (not in Slack)")

    assert [answer(link, do).status for do in ("drop", "postpone")] == [422, 422]
    refused = answer(link, "postpone", due_on=subscribed.day(30), text="Still waiting")
    assert refused.status == 422
    assert "Still waiting" in refused.text
    assert "is now due" in answer(link, "postpone", due_on=subscribed.day(30)).text
    assert "A-1 is done" in answer(link, "done", text="Sent.").text
    assert told(subscribed, slack, "UCHAIR", "Island Office marked *A-1* as done")
    assert run(subscribed, invite_guest(subscribed), action_commands.email_owners) == {}


def test_email_member_is_chosen_in_the_assign_form(subscribed, slack):
    (owner,) = subscribed.do(action_commands.email_owners)
    assign(subscribed, None)
    chair = slack.person("UCHAIR")
    chair.command("/action", "assign A-1", channel=CHANNEL)
    slack.wait_until(lambda: chair.view)
    chair.fill({"cluster": owner})

    assert chair.submit().errors == {}
    assert subscribed.mails()[-1]["Subject"] == "Chair assigned A-1 to you"


def test_digest_links_to_everything_that_it_asks_for(subscribed, clock):
    clock.advance(days=7 - clock().weekday(), hours=5 - clock().hour)
    practice = share(subscribed, email_member(subscribed))
    subscribed.do(
        practice_decisions.request_changes, practice_id=practice.id, comment="Why?"
    )
    consult(subscribed)
    open_vote(subscribed)
    assign(subscribed, subscribed.cluster.key, due_on=clock().date())
    clock.advance(hours=6)

    (digest,) = (m for m in subscribed.mails() if "digest" in m["Subject"])

    links = links_in(digest)
    assert links.keys() == {"position", "vote", "action", "edit", "settings"}
    assert {visit(link).status for link in links.values()} == {200}


def test_edit_page_loses_nothing(subscribed):
    practice = share(subscribed, email_member(subscribed))
    subscribed.do(
        practice_decisions.request_changes, practice_id=practice.id, comment="Why?"
    )
    link = subscribed.link("edit")
    page = visit(link)
    form = dict(re.findall(r'<textarea id="(\w+)".*?>(.*?)<', page.text, re.DOTALL))
    assert "submitted for review" in answer(link, "send", **form).text
    assert subscribed.do(practices.find, number=1).content == practice.content

    for wrong, status in (
        ({"title": ""}, 422),
        ({"start": "soon"}, 422),
        (page.hidden, 409),
    ):
        refused = answer(link, "send", problem="Long queues.", **wrong)
        assert (refused.status, "Long queues.<" in refused.text) == (status, True)
    warned = answer(link, "send", problem=f"Ask {ADDRESS}")
    assert "contact details" in warned.text
    assert (
        "saved" in answer(link, "send", problem=f"Ask {ADDRESS}", **warned.hidden).text
    )
    assert "Withdraw P-1?" in answer(link, "ask_withdraw").text
    answer(link, "withdraw")
    assert "can no longer be changed" in visit(link).text


def test_reminder_to_reply_is_emailed_unless_reminders_are_off(subscribed, clock):
    schedule(subscribed)
    before = len(subscribed.mails())
    assert subscribed.do(rsvps.remind, text="M-1") == 1
    (reminder,) = subscribed.mails()[before:]
    assert "Will you attend?" in visit(links_in(reminder)["meeting"]).text

    visit(subscribed.link("settings"), do="data")
    visit(subscribed.link("data"), do="send", name="Office", may_reminders="no")
    before = len(subscribed.mails())
    clock.advance(days=1)
    subscribed.do(rsvps.remind, text="M-1")
    assert subscribed.mails()[before:] == []


def test_sender_learns_in_one_notice_who_was_not_reached(group, slack):
    group.invite()
    second = {
        "name": "Port Office",
        "cluster": group.cluster.key,
        "email": f"port.{ADDRESS}",
    }
    group.do(subscriptions.invite, values=second)
    assign(group, group.cluster.key)

    (notice,) = told(group, slack, "UCHAIR", "I couldn't send")

    assert "about an action item to Island Office and Port Office" in notice.text
    assert len(group.mails()) == 2  # only the requests for consent


def test_slack_only_message_is_reported_to_its_sender(subscribed, slack, clock):
    person = email_member(subscribed).person
    with subscribed.deps.db.begin() as session:
        work = UserUnitOfWork.for_caller(subscribed.chair, session, clock())
        work.notify_user(person, MessageKind.REVIEW_MISSING, 1, key="k")

    assert told(subscribed, slack, "UCHAIR", "this can't be sent by email")
    assert len(subscribed.mails()) == 1


def test_nothing_is_promised_to_an_author_who_has_unsubscribed(subscribed):
    author = email_member(subscribed)
    accepted = share(subscribed, author)
    waiting = share(subscribed, author, "Drones")
    subscribed.do(practices.accept, practice_id=accepted.id)
    link = subscribed.link("settings")
    assert "you also leave the group" in visit(link).text
    visit(link, do="nothing")

    said = reword_in_draft(subscribed, "Nurses", "Doctors")

    assert said == "I can't reach the author of P-1 about the changes."
    with pytest.raises(InvalidTransitionError, match="can't reach the author"):
        subscribed.do(
            practice_decisions.request_changes, practice_id=waiting.id, comment="Why?"
        )


def test_guest_practice_never_counts_for_the_sponsor(group):
    guest = invite_guest(group)
    survey = group.ask("remote care", "practices")
    practice = group.do(practices.accept, practice_id=share(group, guest).id)

    assert (practice.cluster_id, practice.interested_cluster_id) == (
        None,
        group.cluster.id,
    )
    assert (
        group.cluster.key
        in group.do(surveys.get_survey, survey_id=survey.id).unanswered
    )
    run(group, guest, privacy.erase, person_id=guest.person.id)
    credited = group.do(editions.current_document).contributors.organisations
    assert [organisation.name for organisation in credited] == [HOSPITAL]


def test_anonymous_guest_practice_names_no_organisation(group):
    guest = invite_guest(group)
    practice = share(group, guest)

    def hide(content):
        return replace(content, attribution=Attribution.ANONYMOUS)

    edited = run(
        group, guest, practices.edit, practice_id=practice.id, revision=1, change=hide
    )

    assert edited.practice.content.organisation == ""


def test_accepting_several_practices_sends_one_email(subscribed):
    author = email_member(subscribed)
    shared = [share(subscribed, author, title) for title in ("Calls", "Visits")]

    subscribed.do(practices.accept_all, revisions={p.id: p.revision for p in shared})

    (text,) = [text for text in map(body, subscribed.mails()) if "accepted" in text]
    assert "Calls" in text
    assert "Visits" in text


def test_publication_is_allowed_straight_after_sharing(subscribed):
    subscribed.ask("remote care", "practices")
    shared = answer(subscribed.link("call"), "send", title="Remote care", **ANSWERS)
    consent, details = re.findall(r'<a href="(.*?)"', shared.text)

    assert answer(details, "send", problem="Long queues.").status == 200
    assert "may be published" in visit(consent).text
    assert subscribed.do(practices.find, number=1).consent is None
    answer(consent, "send")
    assert subscribed.do(practices.find, number=1).status == "submitted"


@pytest.mark.parametrize(
    ("result", "subject"), [("Fewer visits.", "Permission"), ("", "More details")]
)
def test_request_about_an_idea_says_what_is_missing(subscribed, clock, result, subject):
    idea = ShortFormAnswers(title="Remote care", **ANSWERS | {"result": result})
    run(subscribed, email_member(subscribed), practices.share, nonce="i", idea=idea)
    clock.advance(days=4)

    (mail,) = (m for m in subscribed.mails() if "Remote care" in m["Subject"])

    assert mail["Subject"].startswith(subject)
    assert mail["Subject"] in body(mail)


def test_inbox_offers_to_ask_an_email_author(subscribed, clock):
    idea = ShortFormAnswers(title="Remote care", **ANSWERS)
    run(subscribed, email_member(subscribed), practices.share, nonce="i", idea=idea)
    clock.advance(days=15)

    with subscribed.deps.db.read() as session:
        work = UserUnitOfWork.for_caller(subscribed.chair, session, clock())
        assert "Ask the author" in str(listing(inbox.pending(work)).content())


@pytest.mark.parametrize("ask", [consult, open_vote])
@pytest.mark.parametrize("has_colleague", [False, True])
def test_chair_learns_that_a_cluster_cannot_be_asked(group, slack, ask, has_colleague):
    if has_colleague:
        group.invite()
        visit(group.link("agree"), do="send")
    values = {"name": "Port", "cluster": group.cluster.key, "email": f"p.{ADDRESS}"}
    group.do(subscriptions.invite, values=values)

    ask(group)

    notices = told(group, slack, "UCHAIR", "to Port: I can't reach them")
    assert len(notices) == (0 if has_colleague else 1)


def test_chair_learns_that_the_objector_was_not_reached(subscribed, slack):
    author = email_member(subscribed)
    subscribed.do(practices.accept, practice_id=share(subscribed, author).id)
    reword_in_draft(subscribed, "Nurses", "Doctors")
    answer(subscribed.link("objection"), "send", reason="They are nurses.")
    visit(subscribed.link("settings"), do="nothing")

    subscribed.do(corrections.decide, correction_id=1, restores=True)

    assert told(subscribed, slack, "UCHAIR", "about a practice to Island Office")


@pytest.mark.parametrize(
    ("credit", "sentence"),
    [
        (Attribution.ORGANISATION, f"were contributed by {{}} and {HOSPITAL}."),
        (Attribution.ANONYMOUS, "Contributors include {}."),
    ],
)
def test_summary_credits_the_guests_organisation(subscribed, credit, sentence):
    guest = invite_guest(subscribed)
    own = share(subscribed, guest, "Drones")
    change = partial(replace, attribution=credit, organisation=HOSPITAL)
    run(
        subscribed, guest, practices.edit, practice_id=own.id, revision=1, change=change
    )
    for practice in (own, share(subscribed, email_member(subscribed))):
        subscribed.do(practices.accept, practice_id=practice.id)

    assert sentence.format(subscribed.cluster.name) in draft(subscribed).markdown


def test_guests_first_email_offers_the_paper(group):
    schedule(group)
    guest = {"name": "Pharmacist", "email": ADDRESS}
    group.do(guests.invite, values=guest_terms(group) | guest)
    (mail,) = group.mails()
    assert "white paper" in body(mail)
    link = links_in(mail)["agree"]

    assert "Get the white paper by email?" in visit(link).text
    assert "now subscribed" in answer(link, "send").text


def test_subject_survives_folding(group, clock):
    head = {"to": ADDRESS, "mail_from": ADDRESS, "message_id": "<a@b>", "date": clock()}
    for title in ("“Snowmobile nurse”", "Snowmobile nurse", "Sähkö ja lämpö"):
        for length in range(1, 60):
            subject = f"A suggestion {'x' * length} for P-3 {title}"
            mail = build_email(group.chair.sig, subject, "", None, **head)
            received = message_from_bytes(mail.as_bytes(), policy=policy.default)
            assert received["Subject"] == subject


@pytest.mark.parametrize(
    ("ask", "page"),
    [(open_vote, "vote"), (consult, "position"), (lambda g: g.ask("Why?"), "call")],
)
def test_deadline_reads_the_same_everywhere(subscribed, slack, ask, page):
    ask(subscribed)

    (deadline,) = re.findall(r"respond by (.*):", body(subscribed.mails()[-1]))

    assert ", 23:59 " in deadline
    assert (
        page == "call" or long_date(date.fromisoformat(subscribed.day(7))) in deadline
    )
    assert deadline in visit(subscribed.link(page)).text
    assert deadline in str(slack.person("UCHAIR").messages(CHANNEL))


def test_practices_accepted_together_are_one_list(subscribed, slack):
    authors = (email_member(subscribed), invite_guest(subscribed)) * 3
    shared = [share(subscribed, a, f"Idea {n}") for n, a in enumerate(authors)]
    before = len(subscribed.mails())

    subscribed.do(practices.accept_all, revisions={p.id: p.revision for p in shared})

    (mail,) = subscribed.mails()[before:]
    (message,) = told(subscribed, slack, "UGUEST", "accepted")
    for text in (body(mail), message.text):
        assert (text.count("accepted"), text.count("•")) == (1, 3)


def test_result_of_a_written_vote_is_emailed_once_to_members(subscribed, clock):
    invite_guest(subscribed)
    open_vote(subscribed)
    run(
        subscribed,
        email_member(subscribed),
        decisions.vote,
        number=1,
        choice=VoteChoice.FOR,
    )
    before = len(subscribed.mails())

    for _ in range(2):
        clock.advance(days=9)
        subscribed.mails()

    (mail,) = (m for m in subscribed.mails()[before:] if "D-1" in m["Subject"])
    assert "Meet in May" in mail["Subject"]
    assert "1 in favour" in body(mail)


def test_withdrawal_of_a_written_vote_is_emailed_once(subscribed):
    open_vote(subscribed)
    before = len(subscribed.mails())

    for _ in range(2):
        subscribed.do(decisions.withdraw, number=1)

    (mail,) = subscribed.mails()[before:]
    assert "D-1 withdrawn: Meet in May" in mail["Subject"]
    assert "Voting has stopped" in body(mail)


def test_written_vote_belongs_to_no_meeting(group, clock):
    schedule(group)
    clock.advance(days=10)
    options = group.do(decisions.form_options)

    form = new_form(RecordModalState(), options)

    assert "By consensus at M-1" in str(form.to_dict())
    assert open_vote(group).meeting is None


def test_editor_learns_that_a_conflicts_author_was_not_reached(subscribed, slack):
    group = subscribed
    group.do(practices.accept, practice_id=share(group, email_member(group)).id)
    visit(group.link("settings"), do="nothing")
    edition = group.do(editions.save_edition, edition=draft(group))
    for word in ("Doctors", "Midwives"):
        data = edition.markdown.replace("Nurses", word).encode()
        preview = group.do(imports.preview_import, file_name=f"{word}.md", data=data)
        group.do(imports.apply_import, import_id=preview.import_id)
    assert not told(group, slack, "UCHAIR", "I couldn't send")  # the import says so
    (conflict,) = group.do(imports.list_conflicts)
    resolution = ConflictResolution(
        conflict_id=conflict.id,
        side=ConflictSide.FROM_FILE,
        base_revision=group.do(imports.get_conflict, conflict_id=conflict.id).revision,
    )

    group.do(imports.resolve_conflict, resolution=resolution)

    assert told(group, slack, "UCHAIR", "about a practice to Island Office")


def test_objection_outlasts_its_erased_author_without_the_reason(subscribed, slack):
    group = subscribed
    author = email_member(group)
    group.do(practices.accept, practice_id=share(group, author).id)
    reword_in_draft(group, "Nurses", "Doctors")
    text = body(group.mails()[-1])
    assert text.index("[added: Doctors]") < text.index("or object to them:")
    link = group.link("objection")
    for reason in ("Wrong.", "They are nurses."):
        answer(link, "send", reason=reason)
        assert told(group, slack, "UCHAIR", reason)
    assert "nonce" not in str(privacy_texts.stored(run(group, author, privacy.copy)))

    run(group, author, privacy.erase, person_id=author.person.id)
    erasures.finish(group.deps)

    for message in slack.person("UCHAIR").direct_messages():
        assert "They are nurses." not in f"{message.text} {message.blocks}"
    assert "Restore earlier version" in str(slack.person("UCHAIR").direct_messages())
    with group.deps.db.read() as session:
        work = UnitOfWork(session=session, sig=author.sig, now=group.deps.clock())
        (objection,) = open_objections(work)
    assert not objection.correction.objection


@pytest.mark.parametrize("is_erased", [False, True])
def test_accept_all_says_notified_only_if_true(subscribed, slack, is_erased):
    author = email_member(subscribed)
    share(subscribed, author)
    share(subscribed, invite_guest(subscribed), "Drones")
    if is_erased:
        run(subscribed, author, privacy.erase, person_id=author.person.id)
    chair = slack.person("UCHAIR")
    waiting = run_command(slack, chair, "/practice", "review", "Drones")

    chair.press(waiting, "Accept all practices")

    wait_for(lambda: "2 practices accepted" in str(chair.messages(CHANNEL)))
    assert ("notified" in str(chair.messages(CHANNEL))) is not is_erased


def test_copy_of_own_data_names_the_pictures_of_own_practices(subscribed):
    author = email_member(subscribed)
    number = share(subscribed, author).number
    with subscribed.deps.db.begin() as session:
        for each, alt in ((number, "Our van"), (number + 1, "Their bus")):
            picture = Picture(name=image_name(each), alt=alt, content=photo((90, 60)))
            image_rows.save(session, author.sig.id, picture)

    copy = str(run(subscribed, author, privacy.copy))

    assert "Our van" in copy
    assert "Their bus" not in copy


def test_objection_to_a_change_that_was_reversed_is_not_passed_on(subscribed):
    author = email_member(subscribed)
    subscribed.do(practices.accept, practice_id=share(subscribed, author).id)
    reword_in_draft(subscribed, "Nurses", "Doctors")
    reword_in_draft(subscribed, "Doctors", "Nurses")

    with pytest.raises(InvalidTransitionError, match="reversed"):
        run(subscribed, author, object_to, correction_id=1, reason="No.")


def test_upheld_objection_keeps_what_was_written_since(subscribed):
    author = email_member(subscribed)
    subscribed.do(practices.accept, practice_id=share(subscribed, author).id)
    reword_in_draft(subscribed, "Nurses", "Doctors")
    view = run(subscribed, author, object_to, correction_id=1, reason="No.")
    disputed = view.after.description
    reword_in_draft(subscribed, disputed, f"{disputed} It runs daily.")

    decided = subscribed.do(corrections.decide, correction_id=1, restores=True)

    expected = f"{view.before.description} It runs daily."
    assert decided.practice.content.description == expected
    assert "Later edits have been kept" in body(subscribed.mails()[-1])


def test_forwarded_word_comment_goes_when_its_author_is_erased(subscribed, slack):
    group = subscribed
    commenter = email_member(group)
    group.do(practices.accept, practice_id=share(group, group.chair).id)
    edition = group.do(editions.save_edition, edition=draft(group))
    notes = [
        GeneratedEdit(anchor="p-1", by=name, said=said, is_thread=True)
        for name, said in (
            (commenter.person.display_name, "Too cold."),
            ("Odile Example", "Too warm."),
        )
    ]
    data = edition.markdown.encode()
    preview = group.do(imports.preview_import, file_name="a.md", data=data, notes=notes)
    group.do(imports.save_as_comments, import_id=preview.import_id)
    assert told(group, slack, "UCHAIR", "Too cold.")

    run(group, commenter, privacy.erase, person_id=commenter.person.id)
    erasures.finish(group.deps)

    messages = str(slack.person("UCHAIR").direct_messages())
    assert "Too cold." not in messages
    assert "Too warm." in messages


def test_email_guest_gets_the_word_comments_of_their_invited_name_only(group):
    values = guest_terms(group) | {"name": "Sara Sample", "email": "sara@example.org"}
    group.do(guests.invite, values=values)
    guest = email_guest(group)
    data = group.do(editions.save_edition, edition=draft(group)).markdown.encode()
    notes = [
        GeneratedEdit(by="Sara Sample", said="Too cold.", is_thread=True),
        GeneratedEdit(by="Odile Example", said="Too warm.", is_thread=True),
    ]
    group.do(imports.preview_import, file_name="a.md", data=data, notes=notes)
    assert "Too cold." in str(run(group, guest, privacy.copy))

    run(group, guest, privacy.choose, name="Odile Example", consents={})

    copy = str(privacy_texts.stored(run(group, email_guest(group), privacy.copy)))
    assert "Too warm." not in copy
    assert "ask the chair" in copy


def test_home_lists_a_written_vote_until_the_cluster_has_voted(subscribed):
    member = email_member(subscribed)
    open_vote(subscribed)

    def shown():
        return summary.screen(run(subscribed, member, home.read, offsets={})).text

    assert "D-1" in shown()
    answer(subscribed.link("vote"), "for")
    assert "D-1" not in shown()


def test_departing_email_guest_is_named(group, slack):
    schedule(group)
    invite_by_email(group)

    visit(group.link("settings"), do="nothing")

    assert told(group, slack, "UCHAIR", "Sara Sample (guest) has left")


def test_erased_guest_is_not_called_a_member(group, slack):
    guest = invite_guest(group)

    run(group, guest, privacy.erase, person_id=guest.person.id)

    assert told(group, slack, "UCHAIR", "A guest has left")


def test_email_guest_owns_an_action_by_name(group):
    schedule(group)
    invite_by_email(group)
    answer(group.link("agree"), "send")

    (owner,) = group.do(action_commands.email_owners)
    assign(group, owner)

    assert group.do(action_queries.editable, number=1).view.owner == "Sara Sample"
    assert "A-1 is done" in answer(group.link("action"), "done").text


@pytest.mark.parametrize(
    ("typed", "shown", "button", "owner"),
    [
        ("Island Office", "Island Office", "Save", "Island Office"),
        ("Sara", "Sara Office", "Save", "Sara Office"),
        ("Office", "Who do you mean", "Assign to Sara Office", "Sara Office"),
    ],
)
def test_typed_action_keeps_its_owner(
    subscribed, slack, *, typed, shown, button, owner
):
    invite_by_email(subscribed, "Sara Office")
    chair = slack.person("UCHAIR")
    preview = run_command(slack, chair, "/action", f"{typed} to call", "Is this right?")
    assert f"*Owner:* {shown}" in preview.text

    chair.press(preview, button)

    slack.wait_until(lambda: messages_with(chair, CHANNEL, "A-1"))
    assert subscribed.do(action_queries.editable, number=1).view.owner == owner


def test_typed_action_keeps_an_unsubscribed_owner_in_the_form(group):
    invite_by_email(group)
    action = group.do(action_creation.interpret, text="Sara to call").draft

    options = group.do(action_creation.form_options, draft=action)

    assert options.by_email == {action.cluster: "Sara Sample"}


def test_guest_shares_a_practice_from_the_call(group, slack):
    guest = slack.person(invite_guest(group).person.user_id)
    onboard(group.deps.db, CHANNEL, guest.id)
    group.ask("remote care", "practices")
    group.mails()
    (call,) = messages_with(guest, CHANNEL, "remote care")

    guest.press(call, "Share a practice")

    slack.wait_until(lambda: guest.view)
    guest.fill(ANSWERS | {"title": "Calls", "publish": "publish"})
    assert guest.submit().errors == {}


@pytest.mark.slow
def test_guest_downloads_the_paper_from_the_notice(group, slack):
    group.do(practices.accept, practice_id=share(group, invite_guest(group)).id)
    snapshot, today, _ = group.do(publishing.prepare_publication)
    edition = build_draft(snapshot, as_of=today).edition
    publication = publishing.PublishRequest(edition=edition, practices={1})
    group.do(publishing.publish, publication=publication)
    (notice,) = told(group, slack, "UGUEST", "published")
    guest = slack.person("UGUEST")
    onboard(group.deps.db, CHANNEL, guest.id)

    guest.press(notice, "Download")

    (file,) = slack.wait_until(lambda: guest.direct_messages()[-1].files)
    assert "1.0.pdf" in str(file)


def test_questions_about_the_open_poll_count_the_email_member(subscribed, slack):
    subscribed.poll()
    chair = slack.person("UCHAIR")
    channel = slack.workspace.direct_channel(chair.id).id

    chair.say(channel, "who did not vote?")
    slack.wait_until(lambda: messages_with(chair, channel, subscribed.cluster.name))

    chair.say(channel, "which date is winning?")
    slack.wait_until(lambda: messages_with(chair, channel, "When can your cluster"))
