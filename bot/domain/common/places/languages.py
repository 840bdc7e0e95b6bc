"""All 183 ISO 639-1 language codes with their English names.

Withdrawn codes, such as ``sh`` (2000), are not included.
"""

from collections.abc import Sequence
from functools import cache

from bot.domain.common import names

_NAMES = """
aa Afar|ab Abkhazian|ae Avestan|af Afrikaans|ak Akan|am Amharic|an Aragonese|ar Arabic
as Assamese|av Avaric|ay Aymara|az Azerbaijani|ba Bashkir|be Belarusian|bg Bulgarian
bi Bislama|bm Bambara|bn Bengali|bo Tibetan|br Breton|bs Bosnian|ca Catalan|ce Chechen
ch Chamorro|co Corsican|cr Cree|cs Czech|cu Church Slavonic|cv Chuvash|cy Welsh
da Danish|de German|dv Divehi|dz Dzongkha|ee Ewe|el Greek|en English|eo Esperanto
es Spanish|et Estonian|eu Basque|fa Persian|ff Fulah|fi Finnish|fj Fijian|fo Faroese
fr French|fy Western Frisian|ga Irish|gd Scottish Gaelic|gl Galician|gn Guarani
gu Gujarati|gv Manx|ha Hausa|he Hebrew|hi Hindi|ho Hiri Motu|hr Croatian|ht Haitian
hu Hungarian|hy Armenian|hz Herero|ia Interlingua|id Indonesian|ie Interlingue|ig Igbo
ii Sichuan Yi|ik Inupiaq|io Ido|is Icelandic|it Italian|iu Inuktitut|ja Japanese
jv Javanese|ka Georgian|kg Kongo|ki Kikuyu|kj Kuanyama|kk Kazakh|kl Greenlandic
km Khmer|kn Kannada|ko Korean|kr Kanuri|ks Kashmiri|ku Kurdish|kv Komi|kw Cornish
ky Kyrgyz|la Latin|lb Luxembourgish|lg Ganda|li Limburgish|ln Lingala|lo Lao
lt Lithuanian|lu Luba-Katanga|lv Latvian|mg Malagasy|mh Marshallese|mi Māori
mk Macedonian|ml Malayalam|mn Mongolian|mr Marathi|ms Malay|mt Maltese|my Burmese
na Nauru|nb Norwegian Bokmål|nd North Ndebele|ne Nepali|ng Ndonga|nl Dutch
nn Norwegian Nynorsk|no Norwegian|nr South Ndebele|nv Navajo|ny Chichewa|oc Occitan
oj Ojibwa|om Oromo|or Odia|os Ossetian|pa Punjabi|pi Pali|pl Polish|ps Pashto
pt Portuguese|qu Quechua|rm Romansh|rn Rundi|ro Romanian|ru Russian|rw Kinyarwanda
sa Sanskrit|sc Sardinian|sd Sindhi|se Northern Sami|sg Sango|si Sinhala|sk Slovak
sl Slovenian|sm Samoan|sn Shona|so Somali|sq Albanian|sr Serbian|ss Swati
st Southern Sotho|su Sundanese|sv Swedish|sw Swahili|ta Tamil|te Telugu|tg Tajik
th Thai|ti Tigrinya|tk Turkmen|tl Tagalog|tn Tswana|to Tonga|tr Turkish|ts Tsonga
tt Tatar|tw Twi|ty Tahitian|ug Uyghur|uk Ukrainian|ur Urdu|uz Uzbek|ve Venda
vi Vietnamese|vo Volapük|wa Walloon|wo Wolof|xh Xhosa|yi Yiddish|yo Yoruba|za Zhuang
zh Chinese|zu Zulu
"""
LANGUAGES = names.table(_NAMES)
# The official languages of the European Union and its neighbours, sorted by name.
_OF_EUROPE = """
bg bs ca cs cy da de el en es et eu fi fo fr ga gl hr hu hy is it ka lb lt lv mk mt nb
nl nn no pl pt rm ro se sk sl sq sr sv tr uk
"""
EUROPEAN: tuple[str, ...] = tuple(sorted(_OF_EUROPE.split(), key=LANGUAGES.__getitem__))
# Native names, where they differ from the English ones.
_NATIVE_NAMES = """
bg balgarski|bs bosanski|cs čeština, český|da dansk|de Deutsch|el Ellinika|es español
et eesti|fi suomi|fr français|ga Gaeilge|hr hrvatski|hu magyar|is íslenska|it italiano
lb Lëtzebuergesch|lt lietuvių|lv latviešu|mk makedonski|mt Malti|no norsk
nl Nederlands, Flemish, Vlaams
pl polski|pt português|ro română|sk slovenčina|sl slovenščina|sq shqip|sr srpski
sv svenska|tr Türkçe|uk ukrayinska
"""


def find_codes(text: str) -> Sequence[str]:
    """Return the codes of the languages named in a text."""
    return names.find_in_text(text, _index())


@cache
def _index() -> names.Index:
    return names.index(LANGUAGES, _NATIVE_NAMES)
