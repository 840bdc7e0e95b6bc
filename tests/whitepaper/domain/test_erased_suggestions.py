"""An erased person's suggestions in a message with several notifications."""

from templates.common import combined
from templates.common.messages import Post
from templates.whitepaper import erased_suggestions


def test_only_their_part_is_removed():
    theirs = Post.of("<@U1> suggests changes to the white paper.", "Be bolder.")
    other = Post.of("<@U2> suggests changes to the white paper.", "Be brief.")
    content = combined.join(theirs, other).content()

    rest = str(erased_suggestions.remove(**content, account="U1"))

    assert "Be bolder." not in rest
    assert "Be brief." in rest
    assert erased_suggestions.remove(**content, account="U3") == [*content.values()]
