"""Currencies by their ISO 4217 codes, with plain English names: those in use.

Codes for metals, funds, testing and settlement between banks are not in it.
"""

from collections.abc import Sequence
from functools import cache

from bot.domain import names

_NAMES = """
AED UAE dirham|AFN Afghan afghani|ALL Albanian lek|AMD Armenian dram|AOA Angolan kwanza
ARS Argentine peso|AUD Australian dollar|AWG Aruban florin|AZN Azerbaijani manat
BAM Bosnian convertible mark|BBD Barbados dollar|BDT Bangladeshi taka|BGN Bulgarian lev
BHD Bahraini dinar|BIF Burundian franc|BMD Bermudian dollar|BND Brunei dollar
BOB Bolivian boliviano|BRL Brazilian real|BSD Bahamian dollar|BTN Bhutanese ngultrum
BWP Botswana pula|BYN Belarusian rouble|BZD Belize dollar|CAD Canadian dollar
CDF Congolese franc|CHF Swiss franc|CLP Chilean peso|CNY Chinese yuan
COP Colombian peso|CRC Costa Rican colón|CUP Cuban peso|CVE Cape Verdean escudo
CZK Czech koruna|DJF Djiboutian franc|DKK Danish krone|DOP Dominican peso
DZD Algerian dinar|EGP Egyptian pound|ERN Eritrean nakfa|ETB Ethiopian birr|EUR Euro
FJD Fijian dollar|FKP Falkland Islands pound|GBP Pound sterling|GEL Georgian lari
GHS Ghanaian cedi|GIP Gibraltar pound|GMD Gambian dalasi|GNF Guinean franc
GTQ Guatemalan quetzal|GYD Guyanese dollar|HKD Hong Kong dollar|HNL Honduran lempira
HTG Haitian gourde|HUF Hungarian forint|IDR Indonesian rupiah|ILS Israeli shekel
INR Indian rupee|IQD Iraqi dinar|IRR Iranian rial|ISK Icelandic króna
JMD Jamaican dollar|JOD Jordanian dinar|JPY Japanese yen|KES Kenyan shilling
KGS Kyrgyz som|KHR Cambodian riel|KMF Comorian franc|KPW North Korean won
KRW South Korean won|KWD Kuwaiti dinar|KYD Cayman Islands dollar|KZT Kazakh tenge
LAK Lao kip|LBP Lebanese pound|LKR Sri Lankan rupee|LRD Liberian dollar
LSL Lesotho loti|LYD Libyan dinar|MAD Moroccan dirham|MDL Moldovan leu
MGA Malagasy ariary|MKD Macedonian denar|MMK Burmese kyat|MNT Mongolian tögrög
MOP Macanese pataca|MRU Mauritanian ouguiya|MUR Mauritian rupee|MVR Maldivian rufiyaa
MWK Malawian kwacha|MXN Mexican peso|MYR Malaysian ringgit|MZN Mozambican metical
NAD Namibian dollar|NGN Nigerian naira|NIO Nicaraguan córdoba|NOK Norwegian krone
NPR Nepalese rupee|NZD New Zealand dollar|OMR Omani rial|PAB Panamanian balboa
PEN Peruvian sol|PGK Papua New Guinean kina|PHP Philippine peso|PKR Pakistani rupee
PLN Polish złoty|PYG Paraguayan guaraní|QAR Qatari riyal|RON Romanian leu
RSD Serbian dinar|RUB Russian rouble|RWF Rwandan franc|SAR Saudi riyal
SBD Solomon Islands dollar|SCR Seychelles rupee|SDG Sudanese pound|SEK Swedish krona
SGD Singapore dollar|SHP Saint Helena pound|SLE Sierra Leonean leone
SOS Somali shilling|SRD Surinamese dollar|SSP South Sudanese pound
STN São Tomé and Príncipe dobra|SVC Salvadoran colón|SYP Syrian pound
SZL Swazi lilangeni|THB Thai baht|TJS Tajik somoni|TMT Turkmen manat
TND Tunisian dinar|TOP Tongan pa'anga|TRY Turkish lira|TTD Trinidad and Tobago dollar
TWD New Taiwan dollar|TZS Tanzanian shilling|UAH Ukrainian hryvnia
UGX Ugandan shilling|USD US dollar|UYU Uruguayan peso|UZS Uzbek som
VES Venezuelan bolívar|VND Vietnamese đồng|VUV Vanuatu vatu|WST Samoan tālā
XAF Central African CFA franc|XCD East Caribbean dollar|XCG Caribbean guilder
XOF West African CFA franc|XPF CFP franc|YER Yemeni rial|ZAR South African rand
ZMW Zambian kwacha|ZWG Zimbabwe gold
"""
CURRENCIES: dict[str, str] = {
    code: name
    for code, _, name in (
        entry.partition(" ") for entry in _NAMES.strip().replace("\n", "|").split("|")
    )
}
# The euro first, then the other currencies of Europe by their codes.
EUROPEAN: tuple[str, ...] = (
    "EUR",
    *("ALL", "AMD", "AZN", "BAM", "BGN", "BYN", "CHF", "CZK", "DKK", "GBP", "GEL"),
    *("GIP", "HUF", "ISK", "MDL", "MKD", "NOK", "PLN", "RON", "RSD", "RUB", "SEK"),
    *("TRY", "UAH"),
)
# Signs and words for the money of Europe, as people write them beside an amount.
_ALSO = """
EUR €, euros, euro's, euroa, eurot, eurų, eiro, eura, euri, evro, euró, eurów, eur.
GBP £, pound, pounds, sterling, pounds sterling, British pounds, UK pounds
CHF Fr., SFr, Franken, Schweizer Franken, francs suisses, Swiss francs, franchi svizzeri
PLN zł, złoty, złote, złotych, zlotys, Polish zlotys
CZK Kč, koruna, koruny, korun, Czech korunas, Czech crowns, korun českých
HUF Ft, forint, forints, Hungarian forints
SEK kr, krona, kronor, Swedish kronor, Swedish krone, Swedish crowns, svenska kronor
DKK kr, krone, kroner, Danish kroner, Danish crowns, danske kroner
NOK kr, krone, kroner, Norwegian kroner, Norwegian crowns, norske kroner
ISK kr, króna, krónur, krona
RON leu, lei, Romanian lei
MDL leu, lei, Moldovan lei
BGN lev, leva, lv, Bulgarian leva
TRY ₺, TL, lira, liras, Turkish liras
UAH ₴, hryvnia, hryvnias, hryven
RSD dinar, dinars, dinara, Serbian dinars
MKD denar, denars, denari
ALL lek, lekë
GEL ₾, lari
USD $, US$, dollars, US dollars
CAD dollars, Canadian dollars
AUD dollars, Australian dollars
"""


def meant(
    typed: str, country: str | None = None, *, is_whole: bool = False
) -> Sequence[str]:
    """Return the codes that a word or a sign stands for; kr has several.

    In their own country (the first two letters of a code) they have one.
    """
    found = names.named(typed, _known(), is_whole=is_whole)
    at_home = tuple(code for code in found if code[:2] == country)
    return at_home or found


@cache
def _known() -> names.Index[str]:
    also = [entry.split(" ", 1) for entry in _ALSO.strip().split("\n")]
    return names.index(
        [(word, code) for code, name in CURRENCIES.items() for word in (code, name)]
        + [(name, code) for code, listed in also for name in listed.split(", ")]
    )
