"""The state machine: Hypothesis draws a seed for each step."""

from contextlib import ExitStack, suppress

from hypothesis import assume
from hypothesis import strategies as st
from hypothesis.stateful import RuleBasedStateMachine, initialize, rule

from life.checks import (
    access,
    controls,
    editions,
    erasure,
    errors,
    messages,
    rights,
    titles,
)
from life.group import NothingToDoError
from life.rules import membership
from life.weights import all_weights

_CHECKS = (
    errors.check,
    messages.check_promises,
    messages.check_once,
    messages.check_delivered,
    erasure.check_output,
    access.check_consent,
    access.check_readers,
    titles.check,
    editions.check_published,  # last, as the others ask what was published before
)
_SEEDS = st.binary(min_size=4, max_size=4)
_PROGRESS = "SELECT max(id) FROM audit_event UNION ALL SELECT max(id) FROM outbox"


class Life(RuleBasedStateMachine):
    """Plays the ``opening`` rules, then random ones, and counts their outcomes."""

    def __init__(self, new_group, opening, counts):
        super().__init__()
        self._new_group = new_group
        self._opening = opening
        self._counts = counts
        self._stack = ExitStack()

    @initialize(seed=_SEEDS)
    def begin(self, seed):
        assume(any(seed))  # Hypothesis's first example is the same for every life
        self._counts.clear()  # it also plays a failing life twice
        self.group = self._stack.enter_context(self._new_group())
        self.group.checks = (rights.Rights(), *_CHECKS)
        for function in (membership.found_group, *self._opening):
            self._play(function, seed)

    @rule(seed=_SEEDS)
    def step(self, seed):
        # Hypothesis has no weights for rules, and would publish as often as it votes.
        self.group.random.seed(seed + bytes(self._counts.total()))
        weights = all_weights()
        (function,) = self.group.random.choices([*weights], weights.values())
        self._play(function, seed)

    def _play(self, function, seed):
        group = self.group
        number = self._counts.total() + 1
        group.random.seed(f"{seed.hex()} {number}")
        group.log.append(f"{number}. {function.__name__}")
        try:
            outcome = self._outcome_of(function)
        except Exception as error:
            file = group.folder / "steps.log"
            file.write_text("\n".join(group.log), "utf-8")
            error.add_note("\n".join([*group.log[-25:], f"All steps: {file}"]))
            raise
        self._counts[function.__name__, outcome] += 1

    def _outcome_of(self, function):
        group = self.group
        requests = group.requests
        progress = group.bot.values(_PROGRESS)
        with suppress(NothingToDoError):
            function(group)
        for person in group.present:
            if person.account:
                person.close()
        if group.requests == requests:
            return "idle"
        erasure.check_tables(group)
        editions.check_files_posted(group)
        if self._counts.total() % 10 == 0:  # it renders every message
            controls.check_messages(group)
        return "answered" if group.bot.values(_PROGRESS) == progress else "changed"

    def teardown(self):
        self._stack.close()
