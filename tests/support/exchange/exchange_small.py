"""A small group with work in progress, for tests of nested records."""

from support.exchange.exchange_files import export_json
from support.exchange.exchange_full import COMMENTS, DRAFTS, WINDOWS

AT = "2026-11-01T08:00Z"
LATER = "2026-11-02T08:00Z"


def make_revision(number, body=None, **overrides):
    data = {"revision": number, "author": "m", "reason": f"{number}.", "at": AT}
    return data | ({} if body is None else {"body_md": body}) | overrides


def make_round(**overrides):
    return {"number": 1, "opened_at": AT, "closes_at": "2026-11-20T08:00Z"} | overrides


def make_position(cluster, stance, said_at=AT, **overrides):
    return {"cluster": cluster, "stance": stance, "said_at": said_at} | overrides


def small_group():
    """Return a small group with work in progress."""
    return {
        "clusters": [
            {"id": "c", "name": "C", "country": "EE"},
            {"id": "d", "name": "D", "country": "DK"},
        ],
        "members": [{"id": "m", "role": "member", "name": "m", "cluster": "c"}],
        "meetings": [
            {
                "id": "M-1",
                "title": "First",
                "starts_local": "2026-11-03T10:00",
                "tz": "Europe/Brussels",
                "status": "held",
                "agenda": [{"title": "One"}, {"title": "Two"}],
            }
        ],
        "decisions": [
            {"id": "D-1", "text": "So be it.", "status": "proposed", "kind": "vote"}
        ],
        "action_items": [
            {"id": "A-1", "title": "Write", "status": "open", "meeting": "M-1"}
        ],
        "recommendations": [
            {
                "id": "R-1",
                "title": "Do it",
                "statement": "It is good.",
                "status": "discussed",
                "rounds": [make_round(positions=[make_position("c", "support")])],
            }
        ],
        "white_paper": {
            "title": "Paper",
            "sections": [
                {
                    "key": key,
                    "title": key,
                    "mode": "handwritten",
                    "body_md": "Two.",
                    "revision": 2,
                    "revisions": [make_revision(1, "One."), make_revision(2)],
                }
                for key in ("executive_summary", "methodology")
            ],
        },
    }


def paper_of(data):
    return data["white_paper"]


def summary_of(data):
    return paper_of(data)["sections"][0]


def with_comments(data):
    """Add comments on the group's paper."""
    keys = {"m-ee": "m", "chair": "m", "cl-ee": "c"}
    paper_of(data)["comment_windows"] = _replace_keys(WINDOWS, keys)
    paper_of(data)["comments"] = _replace_keys(COMMENTS, keys)
    paper_of(data)["edited_drafts"] = _replace_keys(DRAFTS, keys)
    return data


def _replace_keys(value, names):
    if isinstance(value, list):
        return [_replace_keys(item, names) for item in value]
    if isinstance(value, dict):
        return {name: _replace_keys(item, names) for name, item in value.items()}
    return names.get(value, value) if isinstance(value, str) else value


def with_minutes(data):
    """Record the meeting as held, with minutes."""
    data["meetings"][0] |= {
        "notes": [
            {"position": 1, "point": 2, "text": "A note.", "author": "m"},
            {"position": 2, "text": "One more."},
        ],
        "minutes": [
            {"revision": 1, "body_md": "First.", "at": AT, "notes": 2, "actions": 1}
        ],
        "approval": {"revision": 1, "approved_on": "2026-11-10", "person": "m"},
    }
    data["action_items"][0] |= {"point": 1, "carried": [{"meeting": "M-1"}]}
    data["decisions"][0]["ballots"] = [{"cluster": "c", "choice": "for", "cast_at": AT}]
    return data


def export_to(database, tmp_path, name="out", sig_id=None):
    return export_json(database, tmp_path / name, sig_id)
