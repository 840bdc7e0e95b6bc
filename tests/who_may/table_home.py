"""What each use case asks that App Home is made of, or that keeps forms."""

from who_may.asking import Case, Table, Theirs

_TYPED = Theirs(words="what one types oneself into a form of the group")

HOME: Table = {
    "unsent.find": (Case(_TYPED, lambda _scene, _who: {"form": "form:"}),),
    "unsent.keep": (
        Case(_TYPED, lambda _scene, _who: {"form": "form:", "view": "V", "typed": {}}),
    ),
    "unsent.forget": (Case(_TYPED, lambda _scene, _who: {"view": "V"}),),
    "home.read": (
        Case(
            Theirs(words="one's own things of the group"),
            lambda _scene, _who: {"places": {}},
        ),
    ),
}
