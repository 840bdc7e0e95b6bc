"""Model-written examples of hurried answers to the three-question form.

Each has the activity, place and result, followed by the expected title and country for
a member of an Estonian cluster.
"""

from typing import NamedTuple


class Typed(NamedTuple):
    what: str
    where: str
    result: str
    title: str
    country: str = "EE"


_LONG = "We visit people at home after a stroke and train with them. " * 50
_STORY = "In the first year forty people went back to work, in the second sixty. " * 13

TYPED = (
    # A cluster manager between two calls.
    Typed(
        "we call every patient the day after they go home",
        "Estonia",
        "readmissions down 12%",
        "we call every patient the day after they go home",
    ),
    Typed("digital prescriptions", "Tartu", "works", "digital prescriptions"),
    # A German manager who writes full sentences.
    Typed(
        "Wir messen den Blutdruck in der Apotheke statt beim Arzt.",
        "Deutschland",
        "300 Leute, 40 davon zum Arzt geschickt",
        "Wir messen den Blutdruck in der Apotheke statt beim Arzt",
        "DE",
    ),
    Typed(
        "Sprechstunde per Video für Pflegeheime",
        "Bayern, Deutschland",
        "weniger Fahrten (ca. 1.200/Jahr)",
        "Sprechstunde per Video für Pflegeheime",
        "DE",
    ),
    # A French manager on a phone, with line breaks.
    Typed(
        "Une infirmière passe dans trois villages\n\nle mardi\nle jeudi",
        "Auvergne, France",
        "",
        "Une infirmière passe dans trois villages",
        "FR",
    ),
    # A Dane who likes emoji.
    Typed(
        "🏥 nurses on e-bikes 🚲🚲",
        "🇩🇰 Danmark",
        "👍",
        "🏥 nurses on e-bikes 🚲🚲",
        "DK",
    ),
    Typed("👩‍⚕️📱", "DK", "👩‍👩‍👧‍👦 happy", "👩‍⚕️📱", "DK"),
    # Greek and Ukrainian managers, each in their own script.
    Typed(
        "Τηλεϊατρική στα νησιά",
        "Ελλάδα",
        "λιγότερα ταξίδια",
        "Τηλεϊατρική στα νησιά",
        "GR",
    ),
    Typed(
        "Реабілітація ветеранів онлайн",
        "Львів, Україна",
        "120 людей щомісяця",
        "Реабілітація ветеранів онлайн",
        "UA",
    ),
    # A Dutch manager who only has a link.
    Typed(
        "https://www.example.org/projects/2024/remote-rehab?lang=en&page=2",
        "NL",
        "see link",
        "https://www.example.org/projects/2024/remote-rehab?lang=en&page=2",
        "NL",
    ),
    # A whole report pasted in, with and without spaces.
    Typed(
        _LONG.strip(),
        "Riga, Latvia",
        _STORY.strip(),
        "We visit people at home after a stroke and train with them. We visit people "
        "at home after a stroke…",
        "LV",
    ),
    Typed("x" * 3000, "Latvia", "y" * 3000, "x" * 99 + "…", "LV"),
    # A Spaniard with Caps Lock on.
    Typed(
        "TELEMONITORING FOR HEART FAILURE!!!",
        "SPAIN",
        "STILL RUNNING",
        "TELEMONITORING FOR HEART FAILURE!!!",
        "ES",
    ),
    # Uncertain answers.
    Typed(
        "idk yet, something with AI for radiology waiting lists",
        "",
        "too early to say",
        "idk yet, something with AI for radiology waiting lists",
    ),
    Typed("  \n  App for diabetics   \n", " Latvia ", "\n", "App for diabetics", "LV"),
    Typed("?", "?", "?", "?"),
    # A Pole and a Finn who name the town first.
    Typed(
        "Karta pacjenta w telefonie",
        "Kraków, Polska",
        "18 000 pacjentów w 2025",
        "Karta pacjenta w telefonie",
        "PL",
    ),
    Typed(
        "Etäkuntoutus kotona",
        "Oulu, Suomi",
        "jonot lyhenivät",
        "Etäkuntoutus kotona",
        "FI",
    ),
    # A border location, and formatted text.
    Typed(
        "shared ambulance across the border",
        "Estonia and Latvia",
        "2 minutes faster",
        "shared ambulance across the border",
    ),
    Typed(
        "*Plan* & <b>tablet</b> @channel\n- a nurse\n- a cardiologist",
        "Vilnius, Lithuania",
        "- 412 checks\n- 37 sent to <#C1|hospital>",
        "*Plan* & <b>tablet</b> @channel",
        "LT",
    ),
)
