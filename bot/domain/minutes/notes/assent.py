"""Recognise a proposal in free notes, and the words with which a meeting accepts it."""

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.vocabulary import mentions, pattern

_EVERYONE = any_of("""every(?:one|body)(?: else)?, we(?: all)?, they all,
    all(?: clusters| members| of us| present)?, the (?:group|team|others|members)""")
_THAT = any_of("that, this, it, (?:the|this|that|her|his) (?:idea|proposal|suggestion)")
_IS = "(?:is|are|was|were)"
UNOPPOSED = "(?:no objections?|no(?:body| one) objected)"
_CONSENT = any_of(rf"""{_EVERYONE} (?:{_IS} )?(?:all )?(?:ok(?:ay)?|fine|happy)
    (?:(?:with|about) {_THAT}|for this), {_EVERYONE} (?:{_IS} )?(?:ok(?:ay)?|fine),
    {_EVERYONE} {_IS} in favou?r,
    {_EVERYONE} (?:agree[sd]?|said yes)(?: (?:with|on|to) {_THAT})?,
    {_EVERYONE} (?:accept|approv|support)e?[sd]? {_THAT},
    no(?:body| one) was against(?: {_THAT})?,
    (?:there {_IS} )?{UNOPPOSED}(?: {_IS} raised)?,
    (?:ok(?:ay)?|fine) (?:for|by|with) {_EVERYONE},
    (?:so |{_THAT} {_IS} )?(?:agreed|accepted|approved|decided)(?: by {_EVERYONE})?,
    {_EVERYONE} (?:agreed|decided) to do (?:so|{_THAT}),
    we(?:.ll| will)? (?:do|go with) {_THAT}""")
_PREAMBLE = any_of(rf"""yes, good idea, {_EVERYONE} liked {_THAT}, in the end,
    after (?:\w+ ){{0,2}}discussion""")
_ASSENT = rf"(?:{_PREAMBLE},? (?:so |and )?)?{_CONSENT}"
AT_END = rf"(?:[.,;]|,? and| -) {_ASSENT}(?=[.!]?$)"
_VERDICT = (
    rf"(?:{_PREAMBLE},? )?{_EVERYONE} "
    rf"(?:decided (?:against {_THAT}|not to(?: do {_THAT})?|yes|no)|said no)"
)
_PROPOSES = r"(?<!the )(?<!not )(?:propose[sd]?|suggest(?:s|ed)?)"
# "The ministry proposed a law" is news, and "The results suggest" proposes nothing.
_OUTSIDER = rf"(?:the|an?|our) (?!chair|secretar|group|team)(?:\w+ ){{1,3}}{_PROPOSES}"
# A later date for a task changes that task, and is no decision for the register.
_DELAY = r"new deadline|more time|(?:postpon|mov|extend)\w* it"
_WISH = any_of(r"""could, should, (?:shall|do) we, would (?:like|prefer), wants? to,
    (?:idea|proposal|suggestion)(?= from| by|:| is| was), (?:how|what) about,
    discussed (?:whether|if)""")


def is_answer(sentence: str) -> bool:
    """Whether a sentence only answers the one before it, as "Everyone agreed" does."""
    text = fold_aligned(sentence)
    return bool(pattern(rf"(?:{_ASSENT}|{_VERDICT})[.!]?").fullmatch(text))


def is_proposal(sentence: str) -> bool:
    """Whether a sentence is like "Anna suggested meeting online"."""
    has_subject = mentions(rf"{_PROPOSES} \S+ \S+", sentence)
    return has_subject and not mentions(f"^{_OUTSIDER}|{_DELAY}", sentence)


def is_accepted_proposal(sentence: str) -> bool:
    """Whether a sentence is like "Anna suggested Riga, everyone was fine with that"."""
    ending = rf"{_PROPOSES} [^,;]{{1,200}}?{AT_END}"
    return is_proposal(sentence) and mentions(ending, sentence)


def may_be_proposal(sentence: str) -> bool:
    """Whether a sentence is like "We could meet online"."""
    return mentions(f"{_PROPOSES}|{_WISH}", sentence)
