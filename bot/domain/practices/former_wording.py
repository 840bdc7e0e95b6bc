"""The wording of earlier releases, so that their forms and exports can be read.

Offline forms circulate for months, and are matched by their labels, options and help.
"""

from collections.abc import Mapping

# Field -> its former column headings and questions.
LABELS: Mapping[str, tuple[str, ...]] = {
    "title_original": ("Title in its own language",),
    "language": ("Language of that title",),
    "problem": (
        "Which problem does it solve?",
        "What problem does it solve?",
        "Problem",
    ),
    "description": ("What is done?", "Description"),
    "stakeholders": ("Who takes part", "Who takes part?", "Who is involved?"),
    "target_groups": ("Whom it is for",),
    "organisation": ("Organisation in charge",),
    "scope": ("How wide it reaches",),
    "type": ("Kind of practice",),
    "stage": ("How far is it?",),
    "funding_total": ("Money in total",),
    "funding_eu": ("Part of it from the EU",),
    "funding_programme": ("Programme that paid",),
    "evidence": (
        "How do you know that it works?",
        "How do you know it works?",
        "Evidence",
    ),
    "evidence_level": ("What is this based on?", "Type of evidence"),
    "transfer": (
        "What can others take over?",
        "What could others adopt?",
        "Transferability",
    ),
    "transfer_readiness": ("How ready is it for others?",),
    "twinning_role": (
        "Does it offer or look for experience?",
        "Are you offering or seeking experience?",
    ),
    "looking_for": (
        "What it looks for or offers",
        "What does it look for or offer?",
        "What is offered or sought",
        "What are you offering or looking for?",
        "Offered or sought",
    ),
    "valid_as_of": ("Facts as of",),
    "submitter_role": ("Role of who submitted it",),
    "funding": ("Money",),
    "resources": ("Resources needed",),
    "difficulties": ("What was difficult?",),
}
# Field -> stored value -> the option's former label.
OPTIONS: Mapping[str, Mapping[str, str]] = {
    "evidence_level": {
        "descriptive": "Described by those involved",
        "before_after": "Before and after compared",
        "controlled": "Compared with a control group",
    },
    "transfer_readiness": {"ready_for_transfer": "Ready for others to take over"},
    "twinning_role": {
        "offers": "It offers its experience to others",
        "seeks": "It looks for the experience of others",
    },
    "status": {
        "submitted": "waiting for acceptance",
        "changes_requested": "back with its author for changes",
        "rejected": "not accepted",
        "superseded": "replaced by a newer one",
    },
}
# Field -> former help lines, which must not be mistaken for answers.
HINTS: Mapping[str, tuple[str, ...]] = {
    "title": (
        (
            "One line that a stranger understands, for example: Digital prescriptions"
            " in all pharmacies. Up to 100 characters."
        ),
    ),
    "title_original": ("As people call it at home. Up to 150 characters.",),
    "problem": (
        "Two or three sentences. Up to 500 characters.",
        "What problem does it solve? Two or three sentences. Up to 500 characters.",
    ),
    "summary": ("One sentence: what is it and who gains? Up to 160 characters.",),
    "description": (
        (
            "How it works, who takes part, what is new. No information about patients"
            " who could be recognised. Best within 1,500 characters; up to 40,000 "
            "fit."
        ),
    ),
    "stakeholders": (
        (
            "Kinds of organisations: hospitals, companies, patients' bodies. Up to "
            "500 characters."
        ),
    ),
    "organisation": (
        (
            "Who runs it? It may be another organisation than yours. Up to 150 "
            "characters."
        ),
    ),
    "country": ("Its name or its two letters.",),
    "start": ("As exact as you know: 2021, 2021-03 or 2021-03-15.",),
    "end": ("Leave it empty when it goes on.",),
    "resources": ("Money with its currency, people, time. Up to 300 characters.",),
    "funding_total": ("A whole amount in figures, for example 1 200 000.",),
    "funding_currency": ("Its three letters or its name, for example EUR.",),
    "evidence": (
        (
            "At least one sentence, best with a figure and its year. Up to 500 "
            "characters."
        ),
    ),
    "evidence_level": (
        (
            "Choose one: No evidence yet; Described by those involved; Survey; "
            "Monitoring data; Before and after compared; Compared with a control "
            "group; Peer-reviewed study."
        ),
    ),
    "difficulties": (
        "Failures teach too; others will thank you. Up to 300 characters.",
    ),
    "transfer": (
        (
            "What would work elsewhere, what would not, and what they need first. Up "
            "to 1000 characters."
        ),
    ),
    "transfer_readiness": (
        (
            "Choose one: Still a pilot; Lessons only; Ready for others to take over; "
            "Already adapted elsewhere."
        ),
    ),
    "trl": ("Leave it empty for policies and the like.",),
    "twinning_role": (
        (
            "Choose one: It offers its experience to others; It looks for the "
            "experience of others; Both."
        ),
    ),
    "looking_for": (
        (
            "For example: a hospital that tries it for six months. No contact data: "
            "people ask in the group. Up to 200 characters."
        ),
    ),
    "valid_as_of": (
        (
            "When did you last know that all of this is true? 2021, 2021-03 or "
            "2021-03-15."
        ),
    ),
    "interest_disclosure": (
        (
            "Does anybody who wrote this earn money by it? Say who, and how. Up to "
            "200 characters."
        ),
    ),
    "submitter_role": (
        "Your role, for example project manager. No name. Up to 150 characters.",
    ),
}
INTRODUCTION = (
    ("Write your answers below the questions and leave the headings (##) as they are."),
    "What you do not know may stay empty.",
    (
        "Please write nothing about patients who could be recognised, and no "
        "contact data."
    ),
    (
        "Then send this file back. Who gave it to you may ask, and confirms the "
        "printing."
    ),
    ("For another practice, copy everything from “# Practice” on and put it below."),
    "A line of your own text that begins with # needs a \\ in front of it.",
)
