"""Decides from the classifier's predictions whether to act, to guess or to ask."""

import re
from collections.abc import Callable, Mapping, Sequence
from functools import lru_cache

from bot.intents import classifier
from bot.intents.catalogue import (
    GREETING,
    INTERCHANGEABLE,
    OFF_TOPIC,
    OTHER_LANGUAGE,
    UNCLEAR,
    WAITING,
    Catalogue,
    Effect,
    Intent,
)
from bot.intents.choices import Choice, Recognition, choice_for
from bot.intents.classifier import Prediction
from bot.intents.context import Context
from bot.intents.slots import REFERENCE
from bot.intents.spelling import corrected
from bot.intents.time_slots import offers_choice_of_times
from bot.intents.vote_requests import VOTE_REQUEST
from bot.intents.wordings import is_denied, settled_intent

# The probability above which an intent is acted on, and above which it is offered.
_ACT_THRESHOLD = {Effect.READS: 0.6, Effect.CHANGES: 0.6, Effect.DESTROYS: 0.8}
_OFFER_THRESHOLD = {Effect.READS: 0.05, Effect.CHANGES: 0.25, Effect.DESTROYS: 0.5}
# A wrong answer that only shows something costs no more than a question back.
_GUESS_THRESHOLD = 0.35
# It must also be this many times as probable as the next intent.
_GUESS_LEAD = 2.5
# These need no confirmation, but would be alarming as a wrong answer.
_NEVER_GUESSED = frozenset({"/sig leave", "/sig pause", "/sig privacy"})
# Two dates with their times outweigh the verb, and look like a new meeting.
_MOVE = re.compile(
    r"(?i)(?:(?:I|we) (?:need|have|want|would like) to |please )?"
    r"(?:move|reschedule|postpone)\b"
)
_CLAUSE_END = re.compile(r"(?<=\?) |[.!,;] ")
# Higher than for a whole request, because the other clauses are ignored.
_CLAUSE_THRESHOLD = 0.8
# Unlike "Can you…?" and "How do I…?", these never ask for a change.
FACTUAL_QUESTION = re.compile(
    r"(?:which|who|whose|when|why(?! not| don)|did|does"
    r"|(?:must|has|was|were|is|are)(?=.*\?))"
    r"\b(?!.*\b(?:possible|ok|okay|way|able|can|could|chance)\b)[^.,;:!?]*\??",
    re.IGNORECASE,
)
# On its own, such a word does not say what the question is about.
_QUESTION_WORD = re.compile(
    r"wh(?:en|ere|o|at|y|ich)|how|wann|wer|was|wie|wo|wanneer|wat|waar|[cq]uando?"
    r"|qui(?:en)?|quoi|que|ou|donde|dove|chi|kiedy|kto|gdzie"
)
# Letters that none of the supported languages uses.
_FOREIGN_LETTERS = re.compile(r"\b[a-z]*[ãõåøæðþčšžřěůľťďňőűășțāēīūėįųļņğışđα-ωа-я]")


def classify_request(
    line: str, catalogue: Catalogue, context: Context | None
) -> Recognition:
    intents = catalogue.intents
    words = _words_of(line)
    if not any(len(word) > 1 for word in words):
        return Recognition(GREETING)
    kinds = frozenset(reference[0] for reference in REFERENCE.findall(line))
    is_question = FACTUAL_QUESTION.fullmatch(line)

    def possible(name: str) -> bool:
        is_change = is_question and name in intents and intents[name].changes_record
        is_misread = name == "/meeting schedule" and _MOVE.match(line)
        return not (is_change or is_misread) and _fits(name, kinds, catalogue)

    as_command = f"/{line.lower()}"
    exact = as_command if as_command in intents else classifier.phrase_intent(words)
    exact = settled_intent(line) or exact
    is_vote = VOTE_REQUEST.fullmatch(line)
    if exact and possible(exact):
        predictions = [Prediction(exact, 1.0)]
    elif REFERENCE.fullmatch(line.strip(" .?!")):
        name = next(
            (n for n in intents if n.endswith(" show") and possible(n)), UNCLEAR
        )
        predictions = [Prediction(name, 1.0)]
    else:
        predictions = _as_poll(line, _predict(line, possible, intents))
    predictions = [p for p in predictions if not is_denied(intents.get(p.intent), line)]
    predictions.append(Prediction(UNCLEAR, 0))
    best = predictions[0]
    if best.intent == OTHER_LANGUAGE or _is_foreign(line, words):
        return Recognition(OTHER_LANGUAGE)
    is_bare = _QUESTION_WORD.fullmatch(" ".join(words).removesuffix(" ?"))
    if is_bare:
        predictions = [p for p in predictions if not p.intent.endswith("…")]
    elif _is_likely(predictions, intents) and (
        is_vote or _is_familiar(line, intents.get(best.intent))
    ):
        if best.intent not in intents:
            return Recognition(best.intent)
        return Recognition(
            best.intent, [choice_for(best.intent, line, catalogue, context)]
        )
    if not any(word in classifier.model().vocabulary for word in words):
        return Recognition(UNCLEAR)
    choices = _nearest_choices(predictions, line, catalogue, context)
    is_harmless = choices and not choices[0].invocation.asks_first
    is_fair = is_harmless and not is_bare and _is_fair_guess(predictions, line, intents)
    return Recognition(UNCLEAR, choices, guess=best.intent if is_fair else "")


def _is_fair_guess(
    predictions: Sequence[Prediction], line: str, intents: Mapping[str, Intent]
) -> bool:
    """Whether the best intent only shows something, and is clearly ahead."""
    best, second, *_ = _pooled(predictions)
    intent = intents.get(best.intent)
    return (
        intent is not None
        and intent.effect is Effect.READS
        and intent.name not in _NEVER_GUESSED
        and best.probability > _GUESS_THRESHOLD
        and best.probability > _GUESS_LEAD * second.probability
        and _is_familiar(line, intent)
    )


def _words_of(text: str) -> list[str]:
    """Return the classifier's words, with typing mistakes corrected."""
    model = classifier.model()
    return [
        word
        if word in model.vocabulary or word in model.foreign
        else corrected(word, _keywords(word[:1]))
        for word in classifier.words_of(text)
    ]


@lru_cache(maxsize=64)
def _keywords(initial: str) -> list[str]:
    """Return the words that the classifier relies on, the most influential first."""
    model = classifier.model()
    influence = {
        word: sum(abs(weight) for _, weight in model.weights[word])
        for word in model.vocabulary
        if word.startswith(initial) and word in model.weights
    }
    return sorted(influence, key=lambda word: (-influence[word], word))


def _as_poll(line: str, predictions: list[Prediction]) -> list[Prediction]:
    """Take a request to schedule one of several times for a date poll."""
    is_scheduling = predictions and predictions[0].intent == "/meeting schedule"
    if is_scheduling and offers_choice_of_times(line):
        return [Prediction("/meeting poll", 1.0)]
    return predictions


def _predict(
    line: str, is_possible: Callable[[str], bool], intents: Mapping[str, Intent]
) -> list[Prediction]:
    """Classify a request; if in doubt, let its only clear clause decide.

    Background such as "My director asked me." dilutes the request itself.
    """
    predictions = classifier.classify(_words_of(line), is_possible)
    if _is_likely(predictions, intents):
        return predictions
    candidates = {p.intent for p in predictions[:2]} & {WAITING, *intents}
    clear = []
    for clause in _CLAUSE_END.split(line):
        ranked = classifier.classify(_words_of(clause), is_possible)
        if ranked[0].intent in candidates and ranked[0].probability > _CLAUSE_THRESHOLD:
            clear.append(ranked)
    return clear[0] if len(clear) == 1 else predictions


def _is_likely(
    predictions: Sequence[Prediction], intents: Mapping[str, Intent]
) -> bool:
    """Whether the best intent is probable enough, with any that would do as well."""
    best, *_ = _pooled(predictions)
    intent = intents.get(best.intent)
    return best.probability > _ACT_THRESHOLD[intent.effect if intent else Effect.READS]


def _pooled(predictions: Sequence[Prediction]) -> Sequence[Prediction]:
    """Count the second intent towards the best one, if either would do."""
    pair = {p.intent for p in predictions[:2]}
    if not any(pair <= group for group in INTERCHANGEABLE):
        return predictions
    probability = sum(p.probability for p in predictions[:2])
    return [Prediction(predictions[0].intent, probability), *predictions[2:]]


def _fits(name: str, kinds: frozenset[str], catalogue: Catalogue) -> bool:
    if name not in catalogue.intents:
        return not kinds or name in {UNCLEAR, OTHER_LANGUAGE}
    command, _, rest = name.removesuffix(" …").partition(" ")
    word = rest.partition(" ")[0]
    is_available = word in catalogue.commands.get(command, ())
    return is_available and _accepts(catalogue.intents[name], kinds)


@lru_cache(maxsize=4096)
def _accepts(intent: Intent, kinds: frozenset[str]) -> bool:
    return intent.accepts(kinds)


def _is_foreign(line: str, words: Sequence[str]) -> bool:
    """Whether a request seems to be in a language without training sentences."""
    model = classifier.model()
    alphabetic = [word for word in words if word.isalpha() and len(word) > 1]
    hits = sum(word in model.foreign for word in alphabetic)
    hits += len(_FOREIGN_LETTERS.findall(line))
    return bool(hits) and hits * 2 >= sum(
        word in model.vocabulary for word in alphabetic
    )


def _is_familiar(line: str, intent: Intent | None) -> bool:
    """Whether at least half of the words are known; free text need not be."""
    texts = [line]
    if intent and "{text}" in intent.line:
        slot = classifier.tag(line, intent.name, is_required=False)
        texts.append(line.replace(slot, "", 1))
    for text in texts:
        words = [word for word in _words_of(text) if len(word) > 1]
        known = sum(word in classifier.model().vocabulary for word in words)
        if words and 2 * known >= len(words):
            return True
    return False


def _nearest_choices(
    predictions: Sequence[Prediction],
    line: str,
    catalogue: Catalogue,
    context: Context | None,
) -> list[Choice]:
    """Return up to two different commands that are probable enough to offer."""
    distinct: dict[str, Choice] = {}
    for prediction in predictions[:4]:
        if prediction.intent == OFF_TOPIC:
            break  # anything less likely would be a wild guess
        intent = catalogue.intents.get(prediction.intent)
        if intent and prediction.probability > _OFFER_THRESHOLD[intent.effect]:
            choice = choice_for(intent.name, line, catalogue, context)
            distinct.setdefault(choice.label, choice)
    return list(distinct.values())[:2]
