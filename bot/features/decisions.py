"""Decisions and written votes."""

from bot.domain.common import command_words as say
from bot.domain.common.command_words import Takes, Wording
from bot.domain.common.outbox import MessageKind
from bot.features.base import Feature, renderer
from bot.features.command import Command
from bot.intents.catalogue import Effect, IntentSpec
from bot.services import decisions
from handlers import decisions as decisions_handlers
from templates import decisions as decision_views

_COMMANDS = (
    Command(
        "/decision",
        handler=decisions_handlers.new_command,
        wordings=[Wording(f"{say.CREATE}, record, log", "(?!an? |the )")],
        fallback=decisions_handlers.new_command,
        use_case=decisions.record,
        help=(
            "record a consensus, vote, chair's decision or written procedure; any "
            "text you add goes into the form"
        ),
        intents=(
            IntentSpec(
                Effect.CHANGES,
                "{deciding}[ “{subject}”][ (until {last_day})]",
                arguments="{text}",
                name="/decision …",
            ),
        ),
    ),
    Command(
        "/decision list",
        handler=decisions_handlers.list_command,
        takes=Takes.NOTHING,
        wordings=[Wording(f"{say.LIST}, latest, last, recent", say.END)],
        use_case=decisions.list_decisions,
        help="list all decisions, including pending ones",
        button="List decisions",
        intents=(IntentSpec(Effect.READS, "Show the decisions"),),
    ),
    Command(
        "/decision show",
        "D-5",
        handler=decisions_handlers.show_command,
        takes=Takes.NUMBER,
        wordings=[Wording("", say.END), Wording(f"{say.SHOW}, {say.REMOVE}", say.END)],
        use_case=decisions.get_decision,
        help="show its details",
        intents=(IntentSpec(Effect.READS, "Show {D}", arguments="{D}"),),
    ),
    Command(
        "/decision supersede",
        "D-5",
        handler=decisions_handlers.supersede_command,
        takes=Takes.NUMBER_AND_TEXT,
        wordings=[Wording(f"{say.CHANGE}, replace", f"{say.END}|to |with |:")],
        use_case=decisions.record,
        help="record a decision that replaces it; add D-8 to use an existing one",
        intents=(
            IntentSpec(
                Effect.DESTROYS,
                "Replace {D}[ with {successor}]",
                arguments="{D}[ {successor}]",
            ),
        ),
        check=decisions_handlers.check_supersede,
    ),
)
_announcement = renderer(decisions.load_decision, decision_views.public)

FEATURE = Feature(
    commands=_COMMANDS,
    listeners=(decisions_handlers.bind,),
    renderers={
        MessageKind.DECISION_RECORDED: _announcement,
        MessageKind.DECISION_DECIDED: renderer(
            decisions.load_result, decision_views.decided
        ),
    },
    updates={
        MessageKind.DECISION_REFRESH: decisions.recorded_message,
    },
)
