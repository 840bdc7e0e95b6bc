"""An erased person's texts in a message with several notifications."""

from functools import reduce

from bot.domain.common.personal_data.privacy import PersonIdentifiers
from templates.common import combined
from templates.common.messages import Post, button
from templates.overview import erased_quotes
from templates.practices.comparison import DIFF_LEGEND
from templates.practices.corrections import RESTORE
from templates.whitepaper.paper_import.messages import APPLY

POSTS = (
    Post.of("From <@U1>", "Be bolder.", button("Apply", APPLY, "{}")),
    Post.of("From <@U2>", "Be brief.", button("Apply", APPLY, "{}")),
    Post.of("From <@U1>", "Use bold type.", DIFF_LEGEND),
    Post.of("<@U1> has left."),
    Post.of("Too bold.", button("Restore", RESTORE, "1:1")),
    Post.of("Too brief.", button("Restore", RESTORE, "2:1")),
)
CONTENT = reduce(combined.join, POSTS).content()


def test_only_their_parts_are_removed():
    person = PersonIdentifiers(account="U1")

    rest = str(erased_quotes.remove(*CONTENT.values(), person, lambda t: t.id == 1))

    assert "bold" not in rest
    assert all(text in rest for text in ("Be brief.", "Too brief.", "has left."))


def test_other_messages_are_unchanged():
    before = [*CONTENT.values()]
    person = PersonIdentifiers(account="U3")

    assert erased_quotes.remove(*before, person, lambda _: False) == before
