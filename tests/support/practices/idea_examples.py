"""Model-written examples of hurried answers to the three-question form.

Each has the activity, place and result, followed by the expected title and country for
a member of an Estonian cluster.
"""

from typing import NamedTuple


class IdeaExample(NamedTuple):
    what: str
    where: str
    result: str
    title: str
    country: str = "EE"


_LONG = "We visit people at home after a stroke and train with them. " * 50
_STORY = "In the first year forty people went back to work, in the second sixty. " * 13

IDEA_EXAMPLES = (
    # A cluster manager between two calls.
    IdeaExample(
        "we call every patient the day after they go home",
        "Estonia",
        "readmissions down 12%",
        "we call every patient the day after they go home",
    ),
    IdeaExample("digital prescriptions", "Tartu", "works", "digital prescriptions"),
    # A German manager who writes full sentences.
    IdeaExample(
        "Wir messen den Blutdruck in der Apotheke statt beim Arzt.",
        "Deutschland",
        "300 Leute, 40 davon zum Arzt geschickt",
        "Wir messen den Blutdruck in der Apotheke statt beim Arzt",
        "DE",
    ),
    IdeaExample(
        "Sprechstunde per Video für Pflegeheime",
        "Bayern, Deutschland",
        "weniger Fahrten (ca. 1.200/Jahr)",
        "Sprechstunde per Video für Pflegeheime",
        "DE",
    ),
    # A French manager on a phone, with line breaks.
    IdeaExample(
        "Une infirmière passe dans trois villages\n\nle mardi\nle jeudi",
        "Auvergne, France",
        "",
        "Une infirmière passe dans trois villages",
        "FR",
    ),
    # A Dane who likes emoji.
    IdeaExample(
        "🏥 nurses on e-bikes 🚲🚲",
        "🇩🇰 Danmark",
        "👍",
        "🏥 nurses on e-bikes 🚲🚲",
        "DK",
    ),
    IdeaExample("👩‍⚕️📱", "DK", "👩‍👩‍👧‍👦 happy", "👩‍⚕️📱", "DK"),
    # Greek and Ukrainian managers, each in their own script.
    IdeaExample(
        "Τηλεϊατρική στα νησιά",
        "Ελλάδα",
        "λιγότερα ταξίδια",
        "Τηλεϊατρική στα νησιά",
        "GR",
    ),
    IdeaExample(
        "Реабілітація ветеранів онлайн",
        "Львів, Україна",
        "120 людей щомісяця",
        "Реабілітація ветеранів онлайн",
        "UA",
    ),
    # A Dutch manager who only has a link.
    IdeaExample(
        "https://www.example.org/projects/2024/remote-rehab?lang=en&page=2",
        "NL",
        "see link",
        "https://www.example.org/projects/2024/remote-rehab?lang=en&page=2",
        "NL",
    ),
    # A whole report pasted in, with and without spaces.
    IdeaExample(
        _LONG.strip(),
        "Riga, Latvia",
        _STORY.strip(),
        "We visit people at home after a stroke and train with them. We visit people "
        "at home after a stroke…",
        "LV",
    ),
    IdeaExample("x" * 3000, "Latvia", "y" * 3000, "x" * 99 + "…", "LV"),
    # A Spaniard with Caps Lock on.
    IdeaExample(
        "TELEMONITORING FOR HEART FAILURE!!!",
        "SPAIN",
        "STILL RUNNING",
        "TELEMONITORING FOR HEART FAILURE!!!",
        "ES",
    ),
    # Uncertain answers.
    IdeaExample(
        "idk yet, something with AI for radiology waiting lists",
        "",
        "too early to say",
        "idk yet, something with AI for radiology waiting lists",
    ),
    IdeaExample(
        "  \n  App for diabetics   \n", " Latvia ", "\n", "App for diabetics", "LV"
    ),
    IdeaExample("?", "?", "?", "?"),
    # A Pole and a Finn who name the town first.
    IdeaExample(
        "Karta pacjenta w telefonie",
        "Kraków, Polska",
        "18 000 pacjentów w 2025",
        "Karta pacjenta w telefonie",
        "PL",
    ),
    IdeaExample(
        "Etäkuntoutus kotona",
        "Oulu, Suomi",
        "jonot lyhenivät",
        "Etäkuntoutus kotona",
        "FI",
    ),
    # A border location, and formatted text.
    IdeaExample(
        "shared ambulance across the border",
        "Estonia and Latvia",
        "2 minutes faster",
        "shared ambulance across the border",
    ),
    IdeaExample(
        "*Plan* & <b>tablet</b> @channel\n- a nurse\n- a cardiologist",
        "Vilnius, Lithuania",
        "- 412 checks\n- 37 sent to <#C1|hospital>",
        "*Plan* & <b>tablet</b> @channel",
        "LT",
    ),
)
