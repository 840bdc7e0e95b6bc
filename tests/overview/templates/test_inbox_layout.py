"""Where the inbox puts its buttons."""

import pytest

from bot.domain.inbox import Inbox
from templates import inbox as inbox_views

from support.factories import make_practice


@pytest.mark.parametrize("render", [inbox_views.rows, inbox_views.blocks])
def test_accept_all_follows_the_last_practice(render):
    first, second, idea = (make_practice(number=n, id=n) for n in (1, 2, 3))

    blocks = render(Inbox(sig_id=1, submitted=(first, second), ideas=(idea,)))

    *_, practice, accept, other = (str(block.to_dict()) for block in blocks)
    assert "P-2" in practice
    assert "Accept all practices" in accept
    assert "P-3" in other
