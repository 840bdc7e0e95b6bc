"""Decoding files in the encodings common in Europe."""

import pytest

from bot.domain.common.errors import InvalidInputError
from bot.domain.common.files.encodings import decode, decode_unambiguous
from bot.domain.practices.offline_form import read

from support.practices.filled_forms import QUESTIONS, as_markdown, as_table

# By country: the code pages of Windows, Mac and older programs, and sample texts.
SAMPLES = {
    "Poland": (
        "cp1250 mac-latin2 cp852 iso8859-2",
        "Zdalna opieka kardiologiczna w Łodzi",
        "Pielęgniarka z tabletem, a lekarz na łączu.",
    ),
    "Czechia": (
        "cp1250 mac-latin2 cp852",
        "Dálková péče o pacienty se srdečním selháním",
        "Nemocnice Česká Lípa",
    ),
    "Hungary": (
        "cp1250 mac-latin2",
        "Távoli szívvizsgálat Győr környékén",
        "Egy nővér EKG-t készít, az orvos videón csatlakozik.",
    ),
    "Slovenia": ("cp1250", "Pregled srca na daljavo", "Zdravstveni dom Šentjur"),
    "Croatia": ("cp1250", "Praćenje bolesnika na daljinu", "Opća bolnica Čakovec"),
    "Romania": ("cp1250", "Consultaţii la distanţă în Iaşi", "Spitalul judeţean"),
    "France": (
        "cp1252 mac-roman iso8859-15",
        "Contrôle du cœur à distance",
        "Une infirmière enregistre un ECG près du patient.",
    ),
    "Germany": (
        "cp1252 mac-roman cp850 iso8859-1",
        "Fernüberwachung für Herzkranke",
        "Täglich Gewicht und Blutdruck; Universitätsklinikum Gießen",
    ),
    "Spain": (
        "cp1252 mac-roman",
        "Atención a distancia en los pueblos",
        "Hospital de A Coruña",
    ),
    "Portugal": ("cp1252", "Atenção à distância nas aldeias", "Hospital de São João"),
    "Denmark": ("cp1252 mac-roman", "Fjernovervågning på Sjælland", "Region Sjælland"),
    "Finland": ("cp1252", "Etäseuranta sydänpotilaille", "Pohjois-Häme"),
    "Estonia": (
        "cp1257 cp1252",
        "Südamekontroll külades",
        "Õde teeb EKG ja arst liitub video teel.",
    ),
    "Latvia": ("cp1257", "Attālināta sirds pārbaude", "Rēzeknes slimnīca"),
    "Lithuania": ("cp1257", "Nuotolinė širdies patikra", "Šiaulių ligoninė"),
    "Türkiye": ("cp1254", "Köylerde uzaktan kalp kontrolü", "İzmir Şehir Hastanesi"),
    "Greece": ("cp1253", "Έλεγχος εξ αποστάσεως", "Γενικό Νοσοκομείο Χανίων"),
    "Bulgaria": ("cp1251", "Сърдечен преглед от разстояние", "Болница в Пловдив"),
}
UNICODE = {"utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32"}
RARE = {"mac-latin2", "cp850", "cp852"}


@pytest.mark.extended
@pytest.mark.parametrize("write", [as_markdown, as_table])
@pytest.mark.parametrize("country", SAMPLES)
def test_form_decodes_alike_in_every_encoding(country, write):
    pages, title, summary = SAMPLES[country]
    form = write({"title": title, "summary": summary, "country": country})
    name = "form.md" if write is as_markdown else "form.csv"

    for encoding in (*pages.split(), *UNICODE):
        data = form.encode(encoding, "replace")
        result = read(name, data, QUESTIONS)
        if result.encodings and encoding in RARE:  # the right one is offered
            assert encoding in {candidate.page for candidate in result.encodings}
            result = read(name, data, QUESTIONS, page=encoding)

        (practice,) = result.practices
        assert (encoding, result.encodings) == (encoding, ())
        assert (practice.content.title, practice.content.summary) == (title, summary)
        assert result.notes or encoding in RARE | UNICODE


@pytest.mark.extended
def test_ambiguous_encoding_offers_both_candidates():
    data = "## Title\nHélène".encode("cp1252")

    result = read("form.md", data, QUESTIONS)

    assert not result.is_valid
    assert [candidate.word for candidate in result.encodings] == [
        "Hélčne",
        "Hélène",
    ]
    for candidate in result.encodings:
        chosen = read("form.md", data, QUESTIONS, page=candidate.page)
        assert chosen.is_valid
        assert chosen.practices[0].content.title == candidate.word


@pytest.mark.parametrize(
    ("data", "page", "message"),
    [
        ("Hélène".encode("cp1252"), None, "“Hélčne” or “Hélène”"),
        ("Õde töötab Põlvas\nja ".encode() + b"V\xf5rus", None, "line 2 is .* “V.rus”"),
        (b"\xff\xfe\x00", None, "incomplete or damaged"),
        (b"\x81\x8d\xff", None, "can't read the characters"),
        (b"PK\x03\x04", None, "a Word, Excel or zip file"),
        (bytes(range(32)) * 9, None, "isn't a text file"),
    ],
)
def test_undecodable_file_is_rejected_with_cause(data, page, message):
    with pytest.raises(InvalidInputError, match=message) as error:
        decode_unambiguous(data, "Save it as UTF-8.")
    assert str(error.value).endswith("Save it as UTF-8.")


def test_unknown_encoding_error_lists_supported_ones():
    with pytest.raises(
        InvalidInputError, match=r"“klingon”. Use one of: utf-8, .*cp1250"
    ):
        decode(b"x", "", page="klingon")


def test_line_endings_are_normalised():
    assert decode_unambiguous(b"a\r\nb\rc\nd", "") == "a\nb\nc\nd"
