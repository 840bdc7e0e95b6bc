"""Action ids of the buttons on meeting messages that other features handle."""

DECISION = "meeting_decision"


ACTION = "meeting_action"


AGENDA = "agenda_show"
