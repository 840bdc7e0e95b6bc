"""What the demo's page suggests trying."""

_EMAIL_STEP = (
    "Type /sig mail, select “Add someone without Slack” and enter any address. Open "
    "the mailbox and follow the link to take part by email."
)
_MINUTES_STEP = (
    "Skip on until the secretariat, or else the chair, gets the minutes template. "
    "Fill it in, send it to Convenor after the meeting and save the preview."
)
SAMPLE_STEPS = (
    "As Cluster manager Estonia, type /practice and share one, allowing publication.",
    "As Chair, type /practice accept P-25.",
    (
        "Download the Word draft from the channel and correct a sentence in any "
        "practice. Attach the file in the channel and select “Import”."
    ),
    "Type /whitepaper draft. The new edition has your practice and your correction.",
    _EMAIL_STEP,
    "Select “Skip to next day” until the meeting reminder arrives.",
    "As Chair, paste a numbered list headed “Agenda” into a message to Convenor.",
    _MINUTES_STEP,
)
EMPTY_STEPS = (
    "As Anna Example, type /sig setup and complete all steps of the checklist.",
    "As Bruno Exemplo, type /practice and share one, allowing publication.",
    "As Anna Example, type /practice review, accept it and select “Create draft”.",
    (
        "Download the Word draft and correct a sentence in the practice. Attach the "
        "file in the channel and select “Import”."
    ),
    _EMAIL_STEP,
    "Type /sig members invite and choose Greta Gast. Switch to her to be a guest.",
    (
        "As Anna Example, paste a numbered list headed “Agenda” into a message to "
        "Convenor. Then select “Skip to next day”."
    ),
    _MINUTES_STEP,
)
