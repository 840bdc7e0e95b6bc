"""The kinds of word that show what a sentence in free notes does, on any subject."""

import re

from bot.domain.minutes.notes import assent, vocabulary
from bot.domain.minutes.notes.phrases import any_of
from bot.domain.minutes.notes.vocabulary import mentions

PAST = any_of(rf"""(?!\w*[^r]eed\b){vocabulary.PARTICIPLE}, did, got, gave, given, went,
    gone, came, met, spoke, spoken, held, won, built, took, taken, ran, drew, drawn,
    brought, told, began, begun, saw, shown, sold, chose, kept, left, lost, said,
    had(?= an? | the | h(?:er|is) | my ),
    (?:ha[sd]|have|is|are|was|were) (?:\w+ )?(?:put|set|run|had)""")
_THINKS = any_of("""think, feel, believe, know, see, doubt, fear, hope, expect, like,
    love, prefer, want, need, reckon, guess, suppose, assume, wonder, understand,
    remember, suspect, consider, agree, disagree, hear""")
_SAYS = any_of("""say, tell, report, explain, describe, present, show, mention, note,
    notice, observe, propose, suggest, recommend, confirm, inform, announce, add, point,
    stress, underline, warn, remind, insist, argue, complain, blame, admit, comment,
    answer, thank, welcome, greet, apologi[sz]e, discuss, talk(?!s? to),
    remark, count""")
_STANDS = any_of("""seem, remain, lack, miss, owe, join, leave, attend, arrive, come,
    live, work, wait""")
_OPINION = any_of(r"""(?:too|very|quite|rather|a bit) \w+,
    confusing, convincing, interesting, boring, (?:un)?clear, \w+ful, \w+less, weak,
    better, nicer, easier, (?:nice|overpriced)(?=\W*$)""")
# In the present tense, any other verb may be a task or a decision.
NO_WORK = any_of(rf"""am, is, are, was, were, be, ha(?:s|ve|d), do(?:es)? not, \w+n.t,
    can(?:not)?, could, would, may, might, (?:{_THINKS}|{_SAYS}|{_STANDS})(?:e?s)?,
    worr(?:y|ies), tries, continues, keeps? (?:at|on), looks? forward,
    finds? (?:it|this|that|(?:\w+ ){{1,4}}{_OPINION}),
    sends? (?:his |her |their |best )?(?:apologies|regrets|regards|greetings),
    asks? (?:if|whether|who|what|why|how|when|where),
    asks? for (?:(?:\w+ )?more|another) (?:time|weeks?|months?),
    (?:open|close|begin|start|end|finish)s? (?:with|at|the meeting|the call)""")
OFF_THE_LIST = (
    r"(?:(?:we|can be|can|is|was) ){0,2}(?<!not )(?<!t )(?<!not be )"
    r"(?:(?:take|remove|strike) (?:it|this)|taken|removed|struck)"
    r" (?:off|from) the (?:action )?list"
)
# "The visit is off", unlike "Jo is off this week".
IS_OFF = r"(?:(?<=is )|(?<=are ))off(?=[.,]|$| for good| the table)"
CALLED_OFF = any_of(rf"""{vocabulary.CANCELLED}, scrapp?(?:ed)?, shelved, called off,
    stopped(?! \w), stopped for good, no longer (?:needs?|ha(?:s|ve)) to,
    {IS_OFF}, unnecessary(?! \w), axed,
    (?<!not )(?:scrapp|abandon)ing(?= the ), binn(?:ed|ing), killed,
    decided against(?= the | an? ),
    (?<!not )(?<!t )forget (?:about )?(?:it|the), no longer going,
    we (?:will not|won.t|do not|don.t) (?:do|buy),
    not (?:\w+ ){{0,2}}pursu\w+,
    we (?:\w+ ){{0,3}}(?:drop|cancel|stop|strike|skip|abandon|forget),
    (?:drop|cancel|(?<!not )(?:dropp|cancell?|scrapp)ing)
    (?:(?:it|this)(?=\W*$|[,])|{vocabulary.THIS_ACTION}),
    we let (?:\w+ )?(?:go|fall), falls? away, (?:give|gave|given|giving) (?:\w+ )?up,
    no (?:need|point|sense), (?:not|\w+n.t) (?:\w+ ){{1,4}}any ?(?:more|further),
    not \w+ed further, will not be done, (?:need not|needn.t) bother,
    (?<=: )(?:won.t|will not) do(?=\W*$), closed without (?:a |any )?result,
    (?<!not )(?<!t )(?:delete|remove) (?:{vocabulary.THIS_ACTION}|the (?:action|task)),
    (?:not|\w+n.t) go(?:ing)? (?:ahead|forward), {OFF_THE_LIST},
    (?:proposed|suggested) (?:to )?(?:drop|cancel|scrap)\w*(?=.*{assent.AT_END})""")
DECIDED_AGAINST = "(?:decided|agreed) (?:not to|to not)"
_NAME = r"\w+(?:[ -]\w+)?"
_IN_CHARGE = "(?:responsible|in charge)"
_FROM_NOW = "from now(?: on)?"
# "Now responsible for marketing" is about something else.
_OF_THIS = r"(?! (?:for|of) (?!it\b|this\b|the ))"
NEW_OWNER = any_of(rf"""now {_IN_CHARGE}{_OF_THIS}, (?<!a )new owner,
    {_FROM_NOW},? {_NAME} is {_IN_CHARGE}{_OF_THIS},
    (?:{_IN_CHARGE}|is with {_NAME}) {_FROM_NOW},
    now {_NAME}.s (?:job|task|responsibility), (?<=: )now with,
    (?:transferred|delegated|(?<=: )assigned) to(?! the | an? ),
    replaces {_NAME} (?:for|on), looks? after (?:it|this)""")
TAKEOVER = any_of(rf"""(?:tak\w+|took|hand\w*) (?:\w+[ -]){{0,3}}?over, reassigned,
    will (?:\w+ ){{2,6}}instead of (?!an? |the )\w+,
    overtakes?, off (?:my|his|her) hands, do them instead,
    instead of (?:me|him|her), continues? with (?:it|this), pick\w* (?:it|this) up,
    (?<!not )(?<!n.t )(?:do|finish|complete|handle|take|see)(?:e?s)?
    (?:it|this|that)(?! is| was| as| off the),
    taking (?:it|this), mov\w+ (?:it |this )?from,
    (?:pass\w*|gives?|goes|hands?) (?:it |this |from {_NAME} )(?:on |over )?to,
    (?:passes|(?<=it )pass|(?:^|(?<=[-\d.:] )|(?<=so it ))goes|handed) to""")
# Only a takeover rules out a decision or a new task: a new owner may be either.
HANDOVER = f"(?:{TAKEOVER}|{NEW_OWNER})"
_AMOUNT = rf"an?|{vocabulary.FEW}|\d"
# Captures the length of a delay, apart from any "more".
EXTENSION = (
    rf"(?:(?:postponed|moved|extended|delayed|pushed)(?: back)? by ({_AMOUNT})"
    rf"|({_AMOUNT}) more|another) (week|month)s?"
)
_MONTH = rf"{vocabulary.MONTH_START}\w*"
DAY = rf"(?:\d\d?(?:th|[./] ?\d+|(?:\.| of)? {_MONTH})|\d{{4}}-\d\d-\d\d)"
CHANGE = any_of(rf"""{HANDOVER}, postpon\w+, delayed, pushed, slipped, extended, moved,
    slips? to, (?:needs?|gets) (?:(?:{_AMOUNT}) more|another) (?:week|month)s?,
    held over, new (?:date|deadline|time), (?:needs?|gets|time) (?:until|till),
    more time, try(?:ing)? again, (?<=[,] )now (?:due )?{DAY},
    we (?:move|push|shift|extend) (?:it|this|that|them),
    (?:proposed|suggested|agreed|decided) (?:to move|moving)(?=.* to \d)""")
ABSENCE = "(?:(?:is|am|are|be) (?:ill|away|off|leaving)|on (?:leave|holiday))"
_RESULT = f"{vocabulary.DONE}|(?!{CHANGE}){PAST}"
# In a link, a parameter follows the question mark directly.
_QUESTION_MARK = re.compile(r"\?(?![\w-])")
_IN_DOUBT = (
    rf"{vocabulary.RESERVATION}|{vocabulary.HEDGE}|not|\w+n['\u2019]t"
    "|no(?! (?:comment|change|amend|longer))"
    "|nor|nobody|none|never|nothing|be|when|once|until|whether|should|would|could"
    "|will|must|in part|half|some|first(?= )|almost|nearly|asked(?! the)|hopes?|thinks?"
    "|as good as|practically|more or less"
    f"|(?<!did )gets?|wants?|needs?|{vocabulary.DEADLINE}"
)


def is_question(text: str) -> bool:
    """Whether a text has a question mark that is not part of a link."""
    return before_question_mark(text) != text


def before_question_mark(text: str) -> str:
    """Return a text up to its first question mark, but keep any link whole."""
    return _QUESTION_MARK.split(text, maxsplit=1)[0]


def is_doubtful(sentence: str) -> bool:
    """Whether a sentence is a question, or has a negation, condition or reservation."""
    return is_question(sentence) or mentions(_IN_DOUBT, sentence)


def states_result(sentence: str) -> bool:
    """Whether a sentence says without reservation that something has happened."""
    return mentions(_RESULT, sentence) and not is_doubtful(sentence)
