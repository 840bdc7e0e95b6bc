"""Pages about oneself: whether e-mails come, and one's data."""

from bot.domain.mailboxes import Purpose
from bot.services import mailboxes, privacy
from handlers.linked.visit import Visit
from templates import linked as views
from templates.linked import NOTHING, SEND, Page
from templates.privacy import words


def settings(visit: Visit) -> Page:
    """Agree to e-mails, stop them, or ask for other links."""
    if visit["do"] == SEND:
        visit.run(mailboxes.agree)
        return views.thanks("You take part by e-mail. Each one says how to stop.")
    if visit["do"] == NOTHING:
        visit.run(mailboxes.stop, person_id=visit.link.person_id)
        return views.thanks("Your address is deleted, and no more e-mails come.")
    if visit["do"] in {"renew", "data"}:
        visit.run(mailboxes.renew if visit["do"] == "renew" else privacy.send_link)
        return views.thanks("Please look for today's e-mail with the new link.")
    notice = words.notice(visit.who.sig.name, privacy.uses(), visit.deps.keeping)
    own = visit.run(mailboxes.shown).own
    has_agreed = bool(own and own.agreed_at)
    if visit.link.purpose is Purpose.AGREE and not has_agreed:
        return views.agreeing(words.lines(notice))
    return views.settings(words.lines(notice), has_agreed=has_agreed)


def data(visit: Visit) -> Page:
    """See one's data, take it, correct it, or have it deleted."""
    person_id, chosen = visit.link.person_id, visit.run(privacy.choices)
    match visit["do"]:
        case "file":
            copy = words.as_json(visit.who.sig.name, visit.run(privacy.copy))
            return Page("", file=copy)
        case "preview":
            found = visit.run(privacy.preview, person_id=person_id)
            said = words.lines(words.preview(found, visit.deps.keeping))
            return Page("Delete your data?", said, {"erase": "Delete for good"})
        case "erase":
            visit.run(privacy.erase, person_id=person_id)
            return views.thanks(words.DELETED)
        case views.SEND:
            given = {each: visit[f"may_{each}"] for each in chosen.said}
            answers = {each: word == "yes" for each, word in given.items() if word}
            visit.run(privacy.choose, name=visit["name"], said=answers)
            return views.thanks(words.CHOSEN)
    return views.data(chosen, words.lines(words.stored(visit.run(privacy.copy))))
