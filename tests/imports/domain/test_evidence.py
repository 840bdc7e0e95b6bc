"""Prose with commas is not a table."""

from bot.domain.imports.spreadsheets.evidence import is_clearly_a_table

ROWS = "Action, Owner\nBook the room, Anna\nSend the slides, Piet\nPay the bill, Jo\n"


def test_rows_under_a_title_are_a_table():
    assert is_clearly_a_table(f"Open actions\n{ROWS}")


def test_rows_among_many_lines_without_cells_are_prose():
    assert not is_clearly_a_table(f"{ROWS}Survey\nIt ran.\nFlyer\nIt is late.\n")


def test_letter_is_prose_even_if_its_sentences_have_the_words_of_headings():
    for ending in (" is ready.", " of the subsidy scheme is"):
        letter = (
            "Dear all,\n\nBruno, Clara, David and I were there, Ingrid sent apologies."
            f"\n\nClara has finished, and the summary{ending}\n\n"
            "Clara will send the invitation, and Bruno will book the bus.\n\n"
            "Best regards,\nAnna"
        )
        assert not is_clearly_a_table(letter), ending
