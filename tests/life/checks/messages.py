"""A promised message arrives once, and one event sends nobody two direct messages."""

import re
from collections import Counter
from html import unescape


def _authors(group, text):
    numbers = re.findall(r"\bP-(\d+)", text)[:1]
    return [group.author_of(int(number)) or "an erased author" for number in numbers]


def _authors_to_ask(group, text):
    """Return no one if the request is planned, as it waits for the weekly limit."""
    query = """
        SELECT number FROM practice JOIN outbox ON object_id = practice.id
        WHERE kind = 'practice_permission' AND (
            state = 'pending' OR sent_at > date(:now, '-7 days')
        )
    """
    planned = group.bot.values(query, now=group.bot.now)
    return [] if any(f"*P-{n}*" in text for n in planned) else _authors(group, text)


def _corrected_authors(group, text):
    query = """
        SELECT number FROM practice JOIN practice_correction c
        ON practice_id = practice.id WHERE c.created_at >= :now
    """
    numbers = group.bot.values(query, now=group.bot.now)
    unreached = re.findall(r"P-\d+", " ".join(re.findall("I can't reach.*", text)))
    return [group.author_of(n) for n in numbers if f"P-{n}" not in unreached]


def _commenters(group, _text):
    query = "SELECT person_id FROM section_comment WHERE updated_at >= :now"
    ids = group.bot.values(query, now=group.bot.now)
    return [p for p in group.present if p.role and p.id in ids]


def _mentioned(group, text):
    return [person for person in group.present if f"<@{person.account}>" in text]


def _chairs_unaware(group, text):
    """Return the chairs who have not had an objection, which is sent only once."""
    ref = re.search(r"P-\d+", text)[0]
    words = f"objects to the editors' changes in *{ref} "
    told = {output.reader for output in group.history if words in output.text}
    return [p for p in group.present if p.role == "chair" and p not in told]


def _with_role(*roles):
    return lambda group, _text: [p for p in group.present if p.role in roles]


# The words of a reply, and whom they promise a message.
_PROMISES = {
    r"I've (notified|sent|sent your comment to) the author\b": _authors,
    r"I'll ask the author of": _authors_to_ask,
    r"I'll send the (other )?authors the changes": _corrected_authors,
    r"I'll let the author know": _commenters,
    r"I'll let them (and the channel )?know": _mentioned,
    r"I'll let the chair know": _with_role("chair"),
    r"objection to the changes .* sent to the chair": _chairs_unaware,
    r"to the editors as suggestions\.": _with_role("editor"),
}
_TO_ACTOR = r"I'll send (you|it to you) .*in a direct message"
_TO_CHANNEL = r"I'll (announce it in the channel|notify the group)|I'm posting"


def check_promises(group, event):
    sent = [output for output in event.outputs if output.kind in {"message", "email"}]
    readers = {output.reader for output in sent}
    for reply in event.replies if event.actor else ():
        text = reply.body.get("text", "")
        missed = _promised(group, event.actor, text) - readers
        if "I've notified" in text:  # a repeated request gets the same answer
            missed -= _told_already(group, text)
        assert not missed, f"A promised message did not reach {missed}: {text}"


def _told_already(group, text):
    news = re.match(r".* has been \w+|", text)[0]
    if not news:
        return set()
    wordings = [re.escape(news), re.escape(unescape(news).replace("*", ""))]
    if accepted := re.fullmatch(r"\*(P-\d+).* accepted", news):
        wordings.append(rf"of yours have been accepted.*\b{accepted[1]}\b")
    told = re.compile("|".join(wordings), re.DOTALL)
    earlier = (o for o in group.history if o.kind in {"message", "email"})
    return {o.reader for o in earlier if told.search(o.text)}


def _promised(group, actor, text):
    """Return who is promised a message; None stands for the channel."""
    readers = set()
    for words, find in _PROMISES.items():
        if re.search(words, text):
            readers.update(set(find(group, text)) - {actor, None})
    if re.search(_TO_ACTOR, text):
        readers.add(actor)
    if re.search(_TO_CHANNEL, text):
        readers.add(None)
    return readers


def check_once(group, event):
    posted = [o for o in event.outputs if o.kind == "message" and o.key]
    if posted:
        keys = Counter(o.key for o in group.history if o.kind == "message")
        repeated = [output.key for output in posted if keys[output.key] > 1]
        assert not repeated, f"Posted twice: {repeated}"
    counts = Counter()
    for output in event.outputs:
        is_direct = output.kind in {"message", "email"} and output.reader
        is_attachment = output.files and not output.body["text"]
        if is_direct and not is_attachment and output.reader is not event.actor:
            # Several things can happen while time passes, but not the same one twice.
            # A calendar needs one invitation for each meeting of a series.
            is_invitation = output.kind == "email" and "When: " in output.text
            # The minutes stand in for the channel's post, not for a personal message.
            is_minutes = (
                output.kind == "email" and "minutes are attached" in output.text
            )
            # The names to check after an erasure are a list to work through.
            is_review = (output.key or "").startswith("erasure:")
            is_separate = is_invitation or is_minutes or is_review or not event.actor
            topic = output.body["text"] if is_separate else ""
            counts[output.reader, output.kind, topic] += 1
    twice = [key for key, count in counts.items() if count > 1]
    assert not twice, f"Two messages for one event: {twice}"


def check_delivered(group, event):
    failed = group.bot.rows("SELECT key, reason FROM outbox WHERE state = 'failed'")
    assert not failed, f"Messages have failed: {dict(failed)}"
