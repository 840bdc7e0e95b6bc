"""What the demo's page suggests trying."""

_EMAIL_STEP = (
    "Type /sig mail, select “Add someone without Slack” and enter any address. Open "
    "the mailbox and follow the link to take part by email."
)
_MEETING_STEP = (
    "As {}, type /meeting schedule and choose a date three working days ahead. Save "
    "it, then select “Skip to next day” until its reminder is in the channel."
)
_LATER_STEPS = (
    (
        "Type “/action I will book a room by tomorrow” and save it. Then type /action "
        "list and select “Done” beside it."
    ),
    "Type /whitepaper draft. Accept the new practice to add it, and open the PDF.",
    (
        "Download the Word draft from the channel and correct a sentence in a "
        "practice. Attach the file in the channel and select “Import”."
    ),
    "Paste a numbered list headed “Agenda” into a message to Convenor, and confirm it.",
    (
        "For a template with that agenda, type /meeting next and select “Minutes "
        "template” under “More”. Fill it in, skip to the day after the meeting, send "
        "it to Convenor and save the preview."
    ),
    _EMAIL_STEP,
)
SAMPLE_STEPS = (
    "As Cluster manager Estonia, type /practice and share one for the white paper.",
    _MEETING_STEP.format("Chair"),
    *_LATER_STEPS,
)
EMPTY_STEPS = (
    (
        "As Anna Example, create the group with /sig setup. Then, as Bruno Exemplo, "
        "type /practice and share one for the white paper."
    ),
    _MEETING_STEP.format("Anna Example"),
    *_LATER_STEPS,
    "Type /sig members invite and choose Greta Gast. Switch to her to be a guest.",
)
