"""The wordings for which a sentence in informal notes is suggested as a decision."""

from bot.domain.minutes.notes import assent, vocabulary
from bot.domain.minutes.notes.phrases import any_of

_ALL = "(?:all|everyone|everybody)"
_US = any_of(r"""we, us(?! to), every(?:one|body), all(?= three| of us| members|\W*$),
    the group, common, joint""")
_CHOSEN = any_of("""agreed, decided, concluded, voted, accepted, approved, adopted,
    chosen?, selected, picked, rejected, turned down, declined, signed off,
    settled(?! up)""")
_CHOICE = any_of(r"""agreement(?= that| on| to|\W*$), decision, consensus, conclusion,
    approval for, green light""")
_ELSEWHERE = " in | at | last"
# A bare "Everybody agreed" may answer an opinion.
_OF_SOMETHING = rf"(?:{_CHOSEN}(?= \w)|{_CHOICE})(?!{_ELSEWHERE})"

# "We accepted the offer", and "Compromise accepted by everyone".
_BY_US = any_of(rf"""{_US} (?:\S+ ){{0,3}}{_OF_SOMETHING},
    (?:{_CHOSEN}|{_CHOICE}|ok) (?:by|from) {_US},
    we (?:\w+ ){{0,5}}(?:agree|decide|chosen?|opted|voted|established|concluded),
    we (?:\w+ ){{0,2}}(?:validated|fixed|went (?:for|with)),
    we (?:dropped|scrapped|shelved|abandoned|confirmed|reversed|made up our minds),
    (?:we|group) (?:endorsed|supported(?= \w+ing)),
    group (?:approves|decides|agrees|accepts), {_ALL} agrees? (?:that|to)""")

# "Looked at both and chose the library", and "Outcome: no fee".
_WITHOUT_SUBJECT = any_of(rf"""^agreed, ^was (?:agreed|decided),
    ^(?:going|went) (?:with|for), ^green light,
    ^(?:\w+ed [^.]+ and )?{_CHOSEN}(?= the | an? | against| for | on | to ),
    landed [io]n, settled(?! up), approved that, also agreed, (?<=[,] )agreed(?=\W*$),
    (?:consensus|final|outcome|verdict|^conclusion)(?=:), ^vote:? \d+ (?:to \d+ )?for,
    (?:the|a|our) (?:\w+ )?decision, (?:final|our) (?:choice|answer), unanimous(?:ly)?,
    there was agreement (?:that|to)""")

# What a group approves itself, unlike an abstract or a grant.
_OWN_MATTER = any_of("""proposal, suggestion, outline, structure, title, draft, plan,
    budget, programme, questionnaire, logo, design, timeline, date, format""")
_OWN_APPROVAL = (
    rf"^(?!our )(?:\S+ ){{0,2}}{_OWN_MATTER}(?: \S+){{0,8}}?(?<! not)(?<! be) "
    rf"{_CHOSEN}(?! by |{_ELSEWHERE})"
)
_PASSIVE = any_of(rf"""{_OWN_APPROVAL}, (?:is|was) chosen, it was concluded,
    it is (?:agreed|approved|accepted|validated),
    (?:this|that) (?:is|was) (?:\w+ )?(?:agreed|decided),
    (?:idea|proposal) .* (?:is|was) (?:rejected|turned down),
    (?:accepted|admitted) as (?:an? )?(?:new )?(?:member|observer),
    (?:(?:was|is) (?:elected|appointed)|stays|remains|continues)(?: as)?
    {vocabulary.ELECTED_OFFICE}, (?:is|are) fixed, fixed(?=:| at), set at""")

_UNOPPOSED = any_of(rf"""{assent.UNOPPOSED} to,
    ^{_ALL} (?:is |are |was |were )?(?:ok|fine|happy) to(?! see| hear| be| have),
    ^(?!\w+ (?:presented|showed) ).*(?:[,] {assent.UNOPPOSED}|\b{_ALL}
    (?:\w+ )?(?:ok|fine|happy) with (?:that|this|it))""")

# These only say how things will be.
_ARRANGEMENT = r"the \w+(?: \w+)?|it|fee|price|title|participation|membership|meetings"
_PLAN = any_of(rf"""we(?:.re| are) (?:not )?going (?:to|with|for|ahead),
    we(?:.re| are) (?:switch|stick|renam)ing,
    we(?: will|.ll| won.t)(?! see| hear| know), so we (?:start|begin) with,
    from now on, out of scope, will be (?:\w+ ){{1,3}}instead of,
    (?:^|^from \w+,? |so )(?:{_ARRANGEMENT}) will(?: not| only)?
    (?:be|have|start|take place)""")

DECISION_WORDS = f"{_BY_US}|{_WITHOUT_SUBJECT}|{_PASSIVE}|{_UNOPPOSED}|{_PLAN}"
