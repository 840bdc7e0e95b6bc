"""Nobody gains rights by their own act, or speaks for a cluster unconfirmed."""

_LEADERS = {"chair", "vice_chair", "secretariat"}
_MEMBERS = """
    SELECT user_id, role, CASE WHEN is_confirmed THEN cluster_id END AS speaks_for
    FROM membership JOIN person ON person.id = person_id
"""
_VOTES = """
    SELECT user_id, decision_id AS record, cluster_id, choice
    FROM ballot JOIN person ON person.id = person_id
    UNION SELECT user_id, recommendation_id, cluster_id, stance
    FROM recommendation_position JOIN person ON person.id = person_id
"""


class Rights:
    """Compares the actor's standing with what it was before their request."""

    def __init__(self):
        self._roles = {}  # also of those who have left
        self._clusters = {}
        self._votes = []

    def __call__(self, group, event):
        members = {row["user_id"]: row for row in group.bot.rows(_MEMBERS)}
        votes = [dict(row) for row in group.bot.rows(_VOTES)]
        account = event.actor.account if event.actor else None
        if account and account in members and self._roles:
            has_voted = any(
                v["user_id"] == account and v not in self._votes for v in votes
            )
            self._check(account, members[account], has_voted=has_voted)
        self._roles |= {user: row["role"] for user, row in members.items()}
        known = group.bot.values("SELECT user_id FROM person")  # unless erased
        self._roles = {user: self._roles[user] for user in self._roles if user in known}
        self._clusters = {user: row["speaks_for"] for user, row in members.items()}
        self._votes = votes

    def _check(self, account, now, *, has_voted):
        role = self._roles.get(account)
        if role in _LEADERS and account in self._clusters:
            return
        cluster = self._clusters.get(account)
        assert now["speaks_for"] in {None, cluster}, f"{account} confirmed themselves"
        if role in {"external", "observer"}:
            assert now["role"] == role, f"{account} is no longer {role}"
        if has_voted and now["role"] != "editor":  # an editor enters a meeting's votes
            assert cluster, f"{account} voted without being confirmed"
