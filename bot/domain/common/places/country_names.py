"""Names and abbreviations of European countries in European languages.

Taken from Unicode CLDR (https://cldr.unicode.org), with other scripts transliterated
and common unofficial names added. Names that differ only in accents are listed once
(see ``bot.domain.common.names``).
"""

import re
from collections.abc import Sequence
from functools import cache

from bot.domain.common import names
from bot.domain.common.places.countries import COUNTRIES, from_nuts_prefix

_NAMES = """
AL ALB, Albaniya, Albanija, Albánie, Albanien, Alvania, Albaania, an Albáin, l-Albanija,
  Albánsko, Shqipëri, Arnavutluk
AD AND, Andora, Andorre
AT AUT, Avstriya, Austrija, Rakousko, Østrig, Österreich, Aystria, Itävalta, Autriche,
  an Ostair, Ausztria, Austurríki, Avstrija, l-Awstrija, Østerrike, Oostenrijk, Rakúsko,
  Austri, Avusturya
BY BLR, Bjelorusija, Bělorusko, Leykorosia, Bielorrusia, Valgevene, Valko-Venäjä,
  Biélorussie, an Bhealarúis, Belarusz, Hvíta-Rússland, Bielorussia, Baltarusija,
  Baltkrievija, Belorusija, il-Belarussja, Białoruś, Bielorrússia, Bielorusko,
  Bjellorusi, Bilorus'
BE BEL, Belgiya, Belgija, Belgie, Belgien, Velgio, Bélgica, Belgia, Belgique, an Bheilg,
  Belgio, il-Belġju, Belgicko, Belgjikë, Belçika
BA BIH, Bosnia, Bosna i Khertsegovina, Bosna i Hercegovina, Bosna a Hercegovina,
  Bosnien-Hercegovina, Bosnien und Herzegowina, Vosnia - Erzegovini, Bosnia y
  Herzegovina, Bosnia ja Hertsegoviina, Bosnia ja Hertsegovina, Bosnie-Herzégovine, an
  Bhoisnia agus an Heirseagaivéin, Bosznia-Hercegovina, Bosnía og Hersegóvína, Bosnia ed
  Erzegovina, Bosnija ir Hercegovina, Bosnija un Hercegovina, il-Bożnija-Ħerzegovina,
  Bosnia-Hercegovina, Bosnië en Herzegovina, Bośnia i Hercegowina, Bósnia e Herzegovina,
  Bosnia și Herțegovina, Bosna in Hercegovina, Bosnjë-Hercegovinë, Bosnien och
  Hercegovina, Bosna-Hersek, Bosniya i Gertsegovina
BG BGR, B'lgariya, Bugarska, Bulharsko, Bulgarien, Voylgaria, Bulgaaria, Bulgarie, an
  Bhulgáir, Bulgarija, Bugarija, il-Bulgarija, Bulgarije, Bolgarija, Bullgari,
  Bulgaristan, Bolgariya
HR HRV, Kh'rvatiya, Hrvatska, Chorvatsko, Kroatien, Kroatia, Croacia, Horvaatia,
  Croatie, an Chróit, Horvátország, Croazia, Kroatija, Horvātija, Khrvatska, il-Kroazja,
  Kroatië, Chorwacja, Hrvaška, Kroaci, Hirvatistan, Khorvatiya
CY CYP, Kip'r, Kipar, Kypr, Cypern, Zypern, Kypros, Chipre, Küpros, Chypre, an Chipir,
  Cipar, Ciprus, Kýpur, Cipro, Kipras, Kipra, Ċipru, Cypr, Ciper, Qipro, Kibris
CZ CZE, ČR, Czech Republic, Chekhiya, Češka, Česko, Tjekkiet, Tschechien, Tsechia,
  Chequia, Tšehhi, Tšekki, Tchéquie, an tSeicia, Csehország, Tékkland, Cechia, Čekija,
  Čehija,
  Cheshka, ir-Repubblika Ċeka, Tsjekkia, Tsjechië, Czechy, Tchéquia, Cehia, Çeki,
  Tjeckien, Çekya
DK DNK, Daniya, Danska, Dánsko, Danmark, Dänemark, Dania, Dinamarca, Taani, Tanska, an
  Danmhairg, Danmörk, Danimarca, Danija, id-Danimarka, Denemarken, Danemarca, Danimarkë,
  Danimarka
EE EST, Estoniya, Estonija, Estonsko, Estland, Esthonia, Eesti, Viro, Estonie, an
  Eastóin, Észtország, Eistland, Estija, Igaunija, l-Estonja, Estoni, Estonya
FI FIN, Finlandiya, Finska, Finsko, Finnland, Finlandia, Soome, Suomi, Finlande, an
  Fhionlainn, Finnország, Suomija, Somija, il-Finlandja, Finlanda, Finlyandiya
FR FRA, Frantsiya, Francuska, Francie, Frankrig, Frankreich, Gallia, Francia,
  Prantsusmaa, Ranska, an Fhrainc, Franciaország, Frakkland, Prancūzija, Francija,
  Frantsija, Franza, Frankrike, Frankrijk, Francja, França, Franța, Francúzsko,
  Frantsuska, Fransa
DE DEU, Germaniya, Njemačka, Německo, Tyskland, Deutschland, Germania, Alemania,
  Saksamaa, Saksa, Allemagne, an Ghearmáin, Németország, Þýskaland, Vokietija, Vācija,
  Germanija, il-Ġermanja, Duitsland, Niemcy, Alemanha, Nemčija, Gjermani, Nemachka,
  Almanya, Nimechchina
GR GRC, G'rtsiya, Grčka, Řecko, Grækenland, Griechenland, Ellada, Grecia, Kreeka,
  Kreikka, Grèce, an Ghréig, Görögország, Grikkland, Graikija, Grieķija, Grtsija,
  il-Greċja, Hellas, Griekenland, Grecja, Grécko, Grčija, Greqi, Grchka, Grekland,
  Yunanistan, Gretsiya
HU HUN, Ungariya, Mađarska, Maďarsko, Ungarn, Oyggaria, Hungría, Ungari, Unkari,
  Hongrie, an Ungáir, Magyarország, Ungverjaland, Ungheria, Vengrija, Ungārija,
  l-Ungerija, Hongarije, Węgry, Ungaria, Madžarska, Hungari, Madjarska, Ungern,
  Macaristan, Ugorshchina
IS ISL, Islandiya, Island, Islandia, Islanti, Islande, an Íoslainn, Izland, Islanda,
  Islandija, l-Iżlanda, IJsland, İzlanda
IE IRL, Eire, Irlandiya, Irska, Irsko, Irland, Irlandia, Irlanda, Iirimaa, Irlanti,
  Irlande, Írország, Airija, Īrija, l-Irlanda, Ierland
IT ITA, Italiya, Italija, Itálie, Italien, Italia, Itaalia, an Iodáil, Olaszország,
  l-Italja, Włochy, Taliansko, Itali, İtalya
LV LVA, Latvijas Republika, Latviya, Latvija, Lotyšsko, Letland, Lettland, Letonia,
  Läti, Lettonie, an Laitvia, Lettország, Lettonia, il-Latvja, Łotwa, Letoni, Letonija,
  Letonya
LI LIE, Likhtenshchayn, Lihtenštajn, Lichtenštejnsko, Lichtenstain, Lichtinstéin,
  Lichtenšteinas, Lihtenšteina, Likhtenshtajn, il-Liechtenstein, Lichtenštajnsko,
  Lihtenshtajn, Likhtenshteyn
LT LTU, Lietuvos Respublika, Litva, Litvanija, Litauen, Lithoyania, Lituania, Leedu,
  Liettua, Lituanie, an Liotuáin, Litvánia, Litháen, Lietuva, il-Litwanja, Litouwen,
  Litwa, Lituani, Litvanya
LU LUX, Lyuksemburg, Luksemburg, Lucembursko, Luxemburg, Loyxemvoyrgo, Luxemburgo,
  Lucsamburg, Lúxemborg, Lussemburgo, Liuksemburgas, Luksemburga, il-Lussemburgu,
  Luxembursko
MT MLT, Malte
MD MDA, Republica Moldova, Moldavija, Moldavsko, Republik Moldau, Moldavia, Moldavie, an
  Mholdóiv, il-Moldova, Mołdawia, Moldavi, Moldavien
MC MCO, Monako, Monakas
ME MNE, Cherna gora, Crna Gora, Černá Hora, Mayrovoynio, Montainéagró, Svartfjallaland,
  Juodkalnija, Melnkalne, Tsrna Gora, il-Montenegro, Czarnogóra, Muntenegru, Čierna
  Hora, Mal i Zi, Karadağ, Chornogoriya
NL NLD, Holland, Niderlandiya, Nizozemska, Nizozemsko, Nederlandene, Niederlande, Kato
  Chores, Países Bajos, Alankomaat, Pays-Bas, an Ísiltír, Hollandia, Paesi Bassi,
  Nyderlandai, Nīderlande, Kholandija, in-Netherlands, Nederland, Holandia, Países
  Baixos, Țările de Jos, Holandsko, Holandë, Nederländerna, Hollanda, Niderlandi
MK MKD, Macedonia, Severna Makedoniya, Sjeverna Makedonija, Severní Makedonie,
  Nordmakedonien, Nordmazedonien, Voreia Makedonia, Macedonia del Norte,
  Põhja-Makedoonia, Pohjois-Makedonia, Macédoine du Nord, an Mhacadóin Thuaidh,
  Észak-Macedónia, Norður-Makedónía, Macedonia del Nord, Šiaurės Makedonija,
  Ziemeļmaķedonija, Severna Makedonija, il-Macedonja ta' Fuq, Nord-Makedonia,
  Noord-Macedonië, Macedonia Północna, Macedônia do Norte, Macedonia de Nord, Severné
  Macedónsko, Maqedonia e Veriut, Kuzey Makedonya, Pivnichna Makedoniya
NO NOR, Norvegiya, Norveška, Norsko, Norge, Norwegen, Norvigia, Noruega, Norra, Norja,
  Norvège, an Iorua, Norvégia, Noregur, Norvegija, Norveshka, in-Norveġja, Noorwegen,
  Norwegia, Norvegji, Norveç
PL POL, Polsha, Poljska, Polsko, Polen, Polonia, Poola, Puola, Pologne, an Pholainn,
  Lengyelország, Pólland, Lenkija, Polija, Polska, il-Polonja, Poloni, Polonya,
  Pol'shcha
PT PRT, Portugaliya, Portugalsko, Portogalia, Portugali, an Phortaingéil, Portugália,
  Portogallo, Portugalija, Portugāle, il-Portugall, Portugalska, Portekiz
RO ROU, Rum'niya, Rumunija, Rumunsko, Rumænien, Rumänien, Roymania, Rumanía, Rumeenia,
  Roumanie, an Rómáin, Rumunjska, Rúmenía, Rumānija, Romanija, ir-Rumanija, Roemenië,
  Rumunia, Romênia, Romunija, Rumani, Romanya, Rumuniya
RU RUS, Rusiya, Rusija, Rusko, Rusland, Russland, Rosia, Rusia, Venemaa, Venäjä, Russie,
  an Rúis, Oroszország, Krievija, ir-Russja, Rosja, Rusi, Ryssland, Rusya, Rosiya
SM SMR, Agios Marinos, Saint-Marin, San Mairíne, San Marinas
RS SRB, S'rbiya, Srbija, Srbsko, Serbien, Servia, Serbie, an tSeirbia, Szerbia, Serbija,
  is-Serbja, Servië, Serbi, Sirbistan, Serbiya
SK SVK, Slovak Republic, Slovakiya, Slovačka, Slovensko, Slovakiet, Slowakei,
  Eslovaquia, Slovakkia, Slovaquie, an tSlóvaic, Szlovákia, Slovacchia, Slovakija,
  Slovachka, is-Slovakkja, Slowakije, Słowacja, Slovacia, Slovaška, Sllovaki, Slovakien,
  Slovakya, Slovachchina
SI SVN, Sloveniya, Slovenija, Slovinsko, Slovenien, Slowenien, Eslovenia, Sloveenia,
  Slovénie, an tSlóivéin, Szlovénia, is-Slovenja, Słowenia, Slloveni, Slovenya
ES ESP, Ispaniya, Španija, Španělsko, Spanien, Ispania, España, Hispaania, Espanja,
  Espagne, an Spáinn, Španjolska, Spanyolország, Spánn, Spagna, Ispanija, Shpanija,
  Spanja, Spania, Spanje, Hiszpania, Espanha, Španielsko, İspanya
SE SWE, Shvetsiya, Švedska, Švédsko, Sverige, Schweden, Soyidia, Suecia, Rootsi, Ruotsi,
  Suède, an tSualainn, Svédország, Svíþjóð, Svezia, Švedija, Zviedrija, Shvedska,
  l-Iżvezja, Zweden, Szwecja, Suedia, Suedi, İsveç
CH CHE, Shveytsariya, Švicarska, Švýcarsko, Schweiz, Elvetia, Suiza, Šveits, Sveitsi,
  Suisse, an Eilvéis, Svájc, Sviss, Svizzera, Šveicarija, Šveice, Shvajtsarija,
  l-Iżvizzera, Zwitserland, Szwajcaria, Suíça, Švajčiarsko, Švica, Zvicër, Shvajtsarska,
  İsviçre
TR TUR, Turkey, Turtsiya, Turska, Turecko, Tyrkiet, Türkei, Toyrkia, Turquía, Türgi,
  Turkki, Turquie, an Tuirc, Törökország, Tyrkland, Turchia, Turkija, Turcija, Turtsija,
  it-Turkija, Tyrkia, Turkije, Turcja, Turcia, Turqi, Turkiet, Turechchina
UA UKR, Ukrayna, Ukrajina, Oykrania, Ucrania, Ukraina, an Úcráin, Ukrajna, Ucraina,
  l-Ukrajna, Oekraïne
GB GBR, Great Britain, Britain, England, Scotland, Wales, Northern Ireland, Obedinenoto
  kralstvo, Ujedinjeno Kraljevstvo, Spojené království, Storbritannien, Vereinigtes
  Königreich, Inomeno Vasileio, Reino Unido, Ühendkuningriik, Iso-Britannia,
  Royaume-Uni, an Ríocht Aontaithe, Egyesült Királyság, Bretland, Regno Unito, Jungtinė
  Karalystė, Apvienotā Karaliste, Obedineto Kralstvo, ir-Renju Unit, Storbritannia,
  Verenigd Koninkrijk, Wielka Brytania, Regatul Unit, Spojené kráľovstvo, Združeno
  kraljestvo, Mbretëria e Bashkuar, Birleşik Krallik, Velika Britaniya
VA VAT, Holy See, Vatikan, Vatikanstaten, Vatikanstadt, Vatikano, Ciudad del Vaticano,
  Vatikaani, État de la Cité du Vatican, Cathair na Vatacáine, Vatíkanið, Città del
  Vaticano, Vatikano Miesto Valstybė, Vatikāns, l-Istat tal-Belt tal-Vatikan,
  Vaticaanstad, Watykan, Cidade do Vaticano, Statul Cetății Vaticanului
US USA, United States of America, America
"""
_TRAILING_COUNTRY = re.compile(
    r"(.*\S)(?:, ?| [-\u2013] )([^,()]+)|(.*\S) ?\(([^()]+)\)"
)
_USUAL_ABBREVIATIONS = {"UK", "USA"}


def find_codes(text: str) -> Sequence[str]:
    """Return the codes of the countries named in a text: EE for "Tallinn, Estonia"."""
    code = from_nuts_prefix(text.replace(".", ""))
    return (
        (code,)
        if code in COUNTRIES and _is_code(text)
        else names.find_in_text(text, _index())
    )


def is_country(text: str) -> bool:
    """Return whether the text is exactly a country's name or code."""
    if _is_code(text):
        return bool(find_codes(text))
    return bool(names.find_in_text(text, _index(), is_whole=True))


def split_country(text: str) -> tuple[str, str]:
    """Split "Baltic Health, Estonia" or "Baltic Health (Estonia)" into name and code.

    A text that doesn't end like this is returned whole, with an empty code.
    """
    match = _TRAILING_COUNTRY.fullmatch(text)
    if match is None:
        return text, ""
    name, place = (part.strip() for part in match.groups() if part)
    place = place.removeprefix("the ")
    # "SA" or "EST" is more likely a legal form or an acronym.
    is_name = place.replace(".", "")[3:] or place in _USUAL_ABBREVIATIONS
    if is_name and is_country(place):
        return name, find_codes(place)[0]
    return text, ""


def _is_code(text: str) -> bool:
    return len(text.replace(".", "")) == len("EE")


@cache
def _index() -> names.Index:
    return names.index(COUNTRIES, _NAMES, by_code=False)
