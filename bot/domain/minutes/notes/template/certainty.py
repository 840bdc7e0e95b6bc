"""Whether an entry in a template is clear enough to be ticked without asking."""

import re
from collections.abc import Sequence

from bot.domain.common import dates
from bot.domain.common.capitals import CAPITALISED
from bot.domain.common.folding import fold_aligned
from bot.domain.group.owners import means_everyone
from bot.domain.minutes.notes import vocabulary
from bot.domain.minutes.notes.actions import ActionReader
from bot.domain.minutes.notes.models import ProposedAction
from bot.domain.minutes.notes.phrases import set_of
from bot.domain.minutes.notes.vocabulary import HEDGE, mentions, pattern

_UNSURE = f"{HEDGE}|tb[acd]|i think|unclear|not sure"
# One word is enough for a doubt; `vote_words.py` needs a phrase to overrule a vote.
PUT_OFF = r"deferred|postponed|skipped|pending|still open"
# An outcome has a subject. These words are only about the meeting and its timing.
_PROCEDURE = set_of("""a an the this that it its we they there is are was were be been
    will shall have has had do did to of for in on at as and but so about until till out
    over no not none nobody nothing only just yet still more again later next same
    above below back today now time month item point topic question agenda
    agreement result outcome conclusion reached taken made open left wait waiting see
    think come moved carried forward ran hold tabled parked dropped tie info information
    noted confirmed defined continued continue need needs needed january february march
    april may june july august september october november december keine
    entscheidung""")
_AGREED = r"^(?:\w+ ){0,2}(?<!not )(?<!'t )(?<!be )(?:agreed|decided)\b"
_UNDECIDED = (
    r"(?:un)?deci[ds]\w*|proposes|suggests|^proposal(?=:)|no agreement"
    r"|(?:^|to |until )(?:the )?next meeting$"
)
_DEBATE = r"(?<!panel )discuss\w*|talk|agreed?|consensus|quorum|vot(?:e|ed|ing)"
_NOT = r"not|\w+n't|(?:do|did|ca|could)nt|cannot"
_NOT_YET = rf"no|{_NOT}|yet|to be|will|next|later|again|still|needs?|more"
_NO_OUTCOME = (
    rf"{vocabulary.NOTHING}|.*\?.*|.*:|\w+(?: or \w+)?"
    rf"|(?:see|same as|no time|not(?! to )|we did not|{PUT_OFF})\b.*"
)
_NO_TASK = (
    rf"(?:{_NOT}|nothing|already|has(?! to )|had|was|did|sent|made|\w\w+[^e\W]ed"
    r"|(?:is|are)(?! to | going | in charge | responsible )) "
)
_OTHER_SUBJECT = re.compile(
    rf"(?:(?:[;,.]| but| so| and then)(?: [a-z]+)?| asks| tells) ({CAPITALISED}) "
    r"(?:[a-z]|[A-Z]{2})"
)
_DEADLINE = r"\b(?:by|before|until|till?|due|bis) \d"


def is_outcome(text: str) -> bool:
    """Whether a line states something, rather than a doubt or "none"."""
    is_void = pattern(_NO_OUTCOME).fullmatch(fold_aligned(text).rstrip(".!"))
    return not (is_void or mentions(_UNSURE, text))


def is_settled(decision: str) -> bool:
    """Whether a decision has a subject, and nothing says that it is yet to be taken."""
    folded = fold_aligned(decision)
    if _PROCEDURE.issuperset(re.findall(r"[^\W\d]+", folded)):
        return False
    text = pattern(_AGREED).sub("", folded)
    is_debated = mentions(_DEBATE, text) and mentions(_NOT_YET, text)
    is_open = is_debated or mentions(f"{PUT_OFF}|{_UNDECIDED}", text)
    return not is_open


def are_clear(
    actions: Sequence[ProposedAction], line: str, reader: ActionReader
) -> bool:
    """Whether a line leaves no doubt about its actions' owners, tasks and dates."""
    # In "Anna can't, so Piet calls", the first name is not the owner.
    others = (name for each in actions for name in _OTHER_SUBJECT.findall(each.text))
    if any(map(reader.people.is_known, others)):
        return False
    if len(pattern(_DEADLINE).findall(fold_aligned(line))) > len(actions):
        return False
    now = dates.DateContext(day=reader.held_on)
    return all(_is_plain(each, line) and _has_clear_due(each, now) for each in actions)


def _is_plain(action: ProposedAction, line: str) -> bool:
    """Whether it is clear who is meant, and that they are to do something."""
    who = line.partition(" to ")[0]
    is_limited = mentions(vocabulary.RESERVATION, who)
    if is_limited and any(map(means_everyone, action.owners)):  # "all except Piet"
        return False
    if " or " in who and action.owners:
        return False
    task = action.text.removeprefix(" and ".join(action.owners)).lstrip()
    return not pattern(_NO_TASK).match(fold_aligned(task))


def _has_clear_due(action: ProposedAction, now: dates.DateContext) -> bool:
    """Whether a task with a due date names no other."""
    if action.due is None:
        return True
    found = dates.find(action.text, now)
    if action.due_text not in action.text:  # it was set apart
        return not found.is_sure
    reading = found.reading
    return not (isinstance(reading, dates.AmbiguousDate) and reading.days[1:])
