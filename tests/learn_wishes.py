"""Weighs which words speak for which command: `make wishes`.

A softmax regression on the sentences beside ``templates/wishes/reading.py``, which a
language model wrote and sorted. It takes half a minute and gives the same each time.
"""

import math
import random
import re
from collections import Counter, defaultdict
from itertools import chain

from templates.wishes.reading import (
    GIVEN,
    HERE,
    LEARNED,
    TOKEN,
    Learned,
    Place,
    marks,
    plain,
    source,
    written,
)

_ROUNDS = 5
_STEP = 5.0
# A mark that one sentence has says nothing; nor does a weight that is next to none.
_FEWEST = 2
_LEAST = 3


def sentences():
    """Yield each sentence with the command it stands for."""
    for path in sorted(HERE.glob("*.txt")):
        for line in path.read_text("utf-8").splitlines():
            if line.startswith("# "):
                command = line.removeprefix("# ")
            elif line:
                yield command, line


def learn(known):
    """Return how much each mark speaks for each command."""
    commands = sorted({command for command, _ in known})
    seen = [(commands.index(command), marks(text)) for command, text in known]
    often = Counter(chain.from_iterable(found for _, found in seen))
    rare = {
        mark: math.log(len(seen) / count) + 1
        for mark, count in often.items()
        if count >= _FEWEST
    }
    examples = [(number, _unit(found, rare)) for number, found in seen]
    weights = _regress(examples, len(commands))
    return Learned(
        source=source(),
        commands=commands,
        weights=dict(_rounded(weights, rare)),
        places=_places(known),
    )


def _unit(found, rare):
    """Return the marks of a sentence as a vector of length one."""
    there = sorted(mark for mark in found if mark in rare)
    length = math.sqrt(sum(rare[mark] ** 2 for mark in there)) or 1
    return [(mark, rare[mark] / length) for mark in there]


def _regress(examples, many):
    weights = defaultdict(lambda: [0.0] * many)
    order = random.Random(1)  # noqa: S311 - the same order each time
    for number in range(_ROUNDS):
        order.shuffle(examples)
        step = _STEP * (1 - number / _ROUNDS)
        for right, vector in examples:
            rows = [(weights[mark], value) for mark, value in vector]
            scores = [sum(row[at] * value for row, value in rows) for at in range(many)]
            top = max(scores)
            powers = [math.exp(score - top) for score in scores]
            whole = sum(powers)
            for at, power in enumerate(powers):
                wrong = power / whole - (at == right)
                for row, value in rows:
                    row[at] -= step * wrong * value
    return weights


def _rounded(weights, rare):
    for mark, row in weights.items():
        middle = sum(row) / len(row)
        kept = {at: round((each - middle) * rare[mark]) for at, each in enumerate(row)}
        if kept := [each for each in kept.items() if abs(each[1]) > _LEAST]:
            yield mark, kept


def _places(known):
    """Say of each word whether it is given to a command, or stands beside what is."""
    inside, around, before, after, elsewhere = (Counter() for _ in range(5))
    for text in (text for command, text in known if command.endswith(GIVEN)):
        parts = re.split(r"[][]", text)
        lead, what, rest = (
            [plain(w) for w in TOKEN.findall(each)] for each in parts[:3]
        )
        inside.update(what)
        around.update(lead + rest)
        before.update(lead[-1:])
        after.update(rest[:1])
        elsewhere.update(lead + what + rest)
    return {
        word: Place(
            inside=_odds(inside[word] + 0.5, around[word] + 0.5),
            before=_odds(before[word] + 0.2, elsewhere[word] - before[word] + 2),
            after=_odds(after[word] + 0.2, elsewhere[word] - after[word] + 2),
        )
        for word in sorted(elsewhere)
    }


def _odds(speaks, against):
    return round(10 * math.log(speaks / against))


if __name__ == "__main__":
    LEARNED.write_bytes(written(learn(list(sentences()))))
    print(f"{LEARNED.name}: {LEARNED.stat().st_size:,} bytes")
