"""Tell what a meeting agreed from what someone else did, by the verb's subject."""

import re
from collections.abc import Sequence
from dataclasses import dataclass
from itertools import takewhile

from bot.domain.common.folding import fold_aligned
from bot.domain.minutes.notes import motions, vocabulary, vote_words
from bot.domain.minutes.notes.vocabulary import mentions, pattern

_TITLE_LINES = 10
_TITLE_WIDTH = 150
_GERMAN = re.compile(r" (?:und|die|das|ist|nicht|einen?) ")
_ENGLISH = re.compile(r" (?:and|the|is|not|to) ")
# A chair's own notes often have these signs of formal minutes, too.
_EVERYDAY_SIGNS = frozenset(
    {
        "apologies",
        "aob",
        "other business",
        "minutes of",
        "previous minutes",
        "it was agreed",
        "secretar",
        "treasurer",
        "chairman",
        "board meeting",
        "committee meeting",
        "matters arising",
        "quorum",
        "unanim",
    }
)
_ADVERBS = (
    r"\b(?:(?!assembly|previously|recently|subsequently|july)\w+ly|also|then|now"
    r"|therefore|further|however|thus|hereby|present|ha(?:s|ve))\b,? "
)
_MEETING = rf"(?:{vocabulary.GROUP}|{vote_words.BODY}|those|majority|consensus)"
_KIND = "council|committee|board|assembly|cabinet|authority"
_NAMED_BODY = rf"(\w+) ({_KIND})"
_OTHER_SUBJECT = (
    rf"\b{_NAMED_BODY} (?:ha[sd] |have )?(?:\w+ly )?"
    rf"(?:{vote_words.AGREES}|voted|passed)"
    rf"|\b{vote_words.PASSED} (?:\w+ly )?(?:by|at) (?:\w+ ){{0,3}}?{_NAMED_BODY}"
)
_ACTIVE = (
    r"((?:[\w-]+ ){1,3}?)(?:beschlie(?:ss|ß)t|beschloss|besluit|besloot"
    r"|(?:hat|haben|heeft|hebben) (?:\S+ ){0,12}(?:beschlossen|besloten|beslist)"
    r"|(?:a|ont) (?:decide|vote|approuve|adopte)|(?<!was )resolved (?:not )?to)\b"
)
_OURSELVES = rf"{_MEETING}|anwesenden|aanwezigen|gruppe|groep|groupe"
_SINGLE_VOTE = r"(.{2,60}?)(?::| -) (?:approve[sd]?|agree[sd]?|in favou?r)\.?"
_PERSON = rf"[a-z]{{1,3}}|they|{vocabulary.OFFICE}"
_PASSIVE = r"\b(?:was|were|is|are|been)(?: all)? (?:(?:\w+, )*\w+,? and )?$"
# Without the meeting or "it was", only a main clause counts: not "X, which was agreed".
_ASIDE = r"(?:\b(?:which|but|and they) (?!.*\bit (?:was|is) )[^,;:]*|,[^,]+, )$"
# In the verb's own clause, these make it a plan, a condition or hearsay.
_NOT_A_FACT = (
    r"\b(?:be|being|to|as|the|an?|not|yet|will|subsequently|had)(?: \w+ed and)? $"
    r"|\b(?:if|when|once|until|whether|nothing|who|^no|(?:some|several|two) members"
    r"|said|noted|advised|stated|explained|confirmed|informed|reported|recommended)\b"
    r"(?!.*(?:[,;]| and | it was $))"
)
_EARLIER = r" (?:(?:at|in|during) \w+ \w+ meeting|last \w+|in (?:19|20)\d\d|previously)"
# "... agreed that the fair was a success" has nothing to be done.
_OPINION = (
    r"(?! on | and |.*\b(?:will|would|shall|should|must|be|can|could|to|minutes|record"
    r"|(?:is|are|was) \w+(?:ed|ght))\b).*\b(?:was|were|is|are|had|looked|makes sense)\b"
)


@dataclass(frozen=True, slots=True)
class Assembly:
    """The body that met: the ``title`` of its minutes, and whether they are formal."""

    title: str = ""
    is_formal: bool = False
    names: frozenset[str] = frozenset()
    speaks_german: bool = False
    has_only_everyday_signs: bool = False

    @classmethod
    def of(cls, lines: Sequence[str], present: Sequence[str]) -> Assembly:
        """Describe the body from the lines of its minutes and who was present."""
        text = fold_aligned("\n".join(lines))
        signs = set(pattern(rf"\b{vote_words.FORMAL_SIGN}").findall(text))
        head = (line[:_TITLE_WIDTH] for line in lines[:_TITLE_LINES])
        title = " ".join(takewhile(lambda t: not mentions(vocabulary.PRESENT, t), head))
        names = frozenset(fold_aligned(" ".join(present)).split())
        # A recap may mention a treasurer and a quorum, but it has no attendance list.
        is_formal = len(signs) > (1 if present else 2)
        return cls(
            fold_aligned(title),
            is_formal,
            names,
            _is_german(text),
            has_only_everyday_signs=signs <= _EVERYDAY_SIGNS,
        )

    @property
    def may_be_casual(self) -> bool:
        """Whether decisions may be worded like "We use Teams from now on"."""
        return self.has_only_everyday_signs or not self.is_formal

    def is_other_body(self, sentence: str) -> bool:
        """Whether a body that the title does not name decides: "the County Council"."""
        active = pattern(_ACTIVE).match(fold_aligned(sentence))
        if active and not self._may_decide(active[1]):
            return True
        match = pattern(_OTHER_SUBJECT).search(fold_aligned(sentence))
        if match is None or mentions("(?:and|it was) (?:agreed|resolved)", sentence):
            return False
        name, kind = filter(None, match.groups())
        if mentions(vote_words.OWN_BODY, name) or name in self.title:
            return False
        is_other_kind = mentions(_KIND, self.title) and kind not in self.title
        is_named = f"{name} {kind}".title() in sentence
        return mentions(vote_words.OTHER_BODY, name) or (is_named and is_other_kind)

    def _may_decide(self, opening: str) -> bool:
        """Whether the words before a verb are this meeting, or no subject at all."""
        first, *others = opening.split()
        if first not in vocabulary.ARTICLES or not others:
            return first not in self.names or mentions(_OURSELVES, opening)
        if others[-1] in self.title or self._is_meeting(opening, "^", " $"):
            return True
        return mentions(_OURSELVES, opening) and not mentions(
            vote_words.OTHER_BODY, others[-1]
        )

    def is_single_vote(self, sentence: str) -> bool:
        """Whether a sentence is a line of a roll call: "Anna Berg - approved"."""
        vote = pattern(_SINGLE_VOTE).fullmatch(fold_aligned(sentence))
        return vote is not None and self.names.issuperset(vote[1].split())

    def agrees(self, sentence: str) -> bool:
        """Whether formal minutes say that this meeting agreed or approved something."""
        if not self.is_formal:
            return False
        text = pattern(_ADVERBS).sub("", fold_aligned(sentence))
        return motions.states(vote_words.AGREEMENT, sentence) or any(
            self._is_decision(text[: verb.start()], verb[0], text[verb.end() :])
            for verb in pattern(rf"\b{vote_words.AGREES}\b").finditer(text)
        )

    def may_record(self, sentence: str) -> bool:
        """Whether formal minutes may record a resolution here, in whatever form."""
        is_sentence = not (sentence.isupper() or sentence.istitle())
        return self.is_formal and is_sentence and mentions(vote_words.HINT, sentence)

    def _is_decision(self, before: str, verb: str, after: str) -> bool:
        is_aside = pattern(_ASIDE).search(before)
        before = re.split(r" (?:so|but) ", before)[-1]
        is_fact = motions.is_about_this_meeting(before) and not (
            pattern(_NOT_A_FACT).search(before) or pattern(_EARLIER).match(after)
        )
        if not is_fact or (verb.startswith("agree") and pattern(_OPINION).match(after)):
            return False
        if after.startswith(" by "):
            return self._is_meeting(after, r"^ by (?:\w+ ){0,2}", r"\b")
        # "The board agreed", and "The board read the offer and agreed".
        if self._is_meeting(before, r"\b", "(?:,[^,]+,)? $") or self._is_meeting(
            before, r"(?:^|[,:-] )(?:the \w+ )?", r" (?:.* )?and $"
        ):
            return True
        is_news = is_aside or mentions(vote_words.NEWS, before + verb)
        if is_news or not verb.endswith("ed"):
            return False
        return bool(pattern(_PASSIVE).search(before)) or self._is_terse(
            before, verb, after
        )

    def _is_terse(self, before: str, verb: str, after: str) -> bool:
        """Whether the meeting is left out: "Agreed to pay", "Accounts approved"."""
        if not before and re.match(r" minutes(?:$| \d)", after):  # a page's header
            return False
        has_no_subject = re.search(r"(?:^|[-:;.\d] |discuss\w+,? (?:and )?)$", before)
        if has_no_subject or mentions("^(?:the )?minutes", before):
            return True
        subject = before.rstrip().rpartition(" ")[2]
        is_person = subject in self.names or mentions(_PERSON, subject)
        # A person is elected, but agrees or approves.
        is_object = not is_person or verb.endswith(("elected", "appointed"))
        is_reply = verb == "agreed" and before.count(" ") == 1  # "Jo agreed"
        return is_object and not is_reply and bool(re.match(r"\W*$| as ", after))

    def _is_meeting(self, text: str, start: str, end: str) -> bool:
        """Whether the meeting is named between two patterns, perhaps as "the PC"."""
        if pattern(rf"{start}(?!they){_MEETING}{end}").search(text):
            return True
        short = pattern(rf"{start}the (\w{{2,4}}){end}").search(text)
        words = self.title.split()
        initials = "".join(word[0] for word in words)
        return short is not None and (short[1] in initials or short[1] in words)


def _is_german(text: str) -> bool:
    """Whether a text is German, rather than short notes with a long disclaimer."""
    leads = [_german_lead(line) for line in text.split("\n")]
    german_lines = sum(lead > 0 for lead in leads)
    english_lines = sum(lead < 0 for lead in leads)
    return sum(leads) > 0 and german_lines >= english_lines


def _german_lead(line: str) -> int:
    """Return how many more common German words a line has than English ones."""
    return len(_GERMAN.findall(line)) - len(_ENGLISH.findall(line))
