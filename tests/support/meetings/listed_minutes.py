"""Short notes with two decisions and an action, and the lists in their minutes."""

from bot.domain.minutes import lists

ROOM = "Action: Anna Tamm to book a room by 1 June 2027"
SLIDES = "Action: Piet Sousa to send the slides by 2 June 2027"
GREEN = "Decision: The logo is green"
FRENCH = "Decision: We go French"
NOTES = f"Present: Anna Tamm\n\n{GREEN}\nDecision: We buy a van\n\n{ROOM}\n"
LOGO = "- **D-1** The logo is green (adopted)\n"
VAN = "- **D-2** We buy a van (adopted)\n"


def body(group, number=1):
    return group.record(number).newest.body


def refs(group, number=1):
    return list(lists.read_entries(body(group, number)))
