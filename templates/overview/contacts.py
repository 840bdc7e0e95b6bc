"""The clusters that work on a topic, and their contacts."""

from collections.abc import Sequence

from bot.domain.group.models import Sig
from bot.domain.overview.contacts import ClusterContacts
from templates.common import buttons
from templates.common.messages import Post, fallback_text, paragraph
from templates.common.text import mrkdwn, truncate
from templates.common.words import count
from templates.group.members import member_name

_MAX_CLUSTERS = 20
_MAX_PEOPLE = 3
_MAX_REASONS = 3
_LINE_LENGTH = 150


def listing(sig: Sig, topic: str, clusters: Sequence[ClusterContacts]) -> Post:
    """List the clusters, each with its contacts and the reasons for naming it."""
    search = buttons.open_button("Search everything", f"/sig search {topic}", sig.id)
    subject = f"to contact about “{mrkdwn(topic)}”"
    if not clusters:
        return paragraph(f"I found no cluster {subject}.", search)
    if clusters[0].cluster.name == topic:
        return paragraph(_entry(clusters[0]))
    head = f"I found *{count(len(clusters), 'cluster')}* {subject}."
    if len(clusters) > _MAX_CLUSTERS:
        head += f" Here are the first {_MAX_CLUSTERS}."
    entries = [_entry(contacts) for contacts in clusters[:_MAX_CLUSTERS]]
    return Post.of(head, *entries, [search], text=fallback_text(head, *entries))


def _entry(contacts: ClusterContacts) -> str:
    people = ", ".join(map(member_name, contacts.people[:_MAX_PEOPLE]))
    reasons = [
        *(f"{p.ref} {p.content.title}" for p in contacts.practices),
        *(f"Offer: {text}" for text in contacts.offers),
        *(f"Regional priority: {text}" for text in contacts.priorities),
    ]
    lines = [
        f"*{_short(contacts.cluster.name)}*",
        f"Contact: {people}" if people else "No contact is listed.",
        *(f"• {_short(reason)}" for reason in reasons[:_MAX_REASONS]),
    ]
    return "\n".join(lines)


def _short(text: str) -> str:
    return truncate(mrkdwn(text), _LINE_LENGTH)
