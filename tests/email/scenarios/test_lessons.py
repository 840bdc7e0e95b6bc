"""An author without Slack chooses the result and the lessons from their own text."""

import re
from html import unescape

import pytest

from bot.services import practices

from support.mail.email_group import *  # noqa: F403
from support.mail.web_client import visit
from support.practices.scenarios_reviews import load_practice

pytestmark = pytest.mark.extended

TEXT = "We call patients. Visits fell by 38 %. The grant ends. Start with one ward."


def ticks(page, **labels):
    patterns = (rf'name="({name}\w*:\w+)"> {label}' for name, label in labels.items())
    return {re.search(pattern, page.source)[1]: "on" for pattern in patterns}


def submit_practice(group):
    group.ask("home care", kind="practices")
    shared = visit(
        group.link("call"), do="send", title="Calls", what=TEXT, where="Malta"
    )
    link = unescape(re.search(r'<a href="([^"]+)">Next', shared.source)[1])
    page = visit(link)
    page = visit(link, do="send", **page.hidden, **ticks(page, evidence="Visits"))
    return link, visit(link, do="send", **page.hidden)


def test_confirmation_page_asks_for_the_lessons(subscribed, convenor):
    link, page = submit_practice(subscribed)
    chosen = ticks(
        page, difficulties="The grant", difficulty_kinds="Funding", transfer="Start"
    )

    for _ in range(2):  # a double click
        assert visit(link, do="send", **page.hidden, **chosen).status == 200

    content = load_practice(convenor).content
    assert content.evidence == "Visits fell by 38 %."
    assert content.difficulties == "The grant ends."
    assert content.difficulty_kinds == ("funding",)
    assert content.transfer == "Start with one ward."
    assert "no more questions" in visit(link).text


def test_acceptance_email_links_to_the_unanswered_question(subscribed, convenor):
    submit_practice(subscribed)

    subscribed.do(practices.accept, practice_id=load_practice(convenor).id)

    assert "main difficulty" in visit(subscribed.link("practice")).text


def test_outdated_page_shows_the_saved_answer_instead_of_replacing_it(
    subscribed, convenor
):
    link, page = submit_practice(subscribed)
    visit(link, do="send", **page.hidden, **ticks(page, difficulties="The grant"))

    again = visit(link, do="send", **page.hidden, difficulties="Nurses left.")

    assert "Nurses left." in again.text
    assert load_practice(convenor).content.difficulties == "The grant ends."
    assert "What should I do" in visit(link, do="send", **again.hidden).text
    visit(link, do="send", **again.hidden, removed_text="keep")
    assert load_practice(convenor).content.description.endswith("The grant ends.")


def test_edit_page_swaps_a_sentence(subscribed, convenor):
    link, page = submit_practice(subscribed)
    saved = visit(link, do="send", **page.hidden)
    link = unescape(re.search(r'<a href="([^"]+)">Read or', saved.source)[1])
    page = visit(link)
    swap = page.hidden | ticks(page, evidence="The grant") | {"evidence": ""}

    visit(link, do="send", removed_text="delete", **swap | {"version": "1"})  # outdated
    assert "What should I do" in visit(link, do="send", **swap).text
    visit(link, do="send", removed_text="keep", **swap)

    content = load_practice(convenor).content
    assert content.evidence == "The grant ends."
    assert content.description.endswith("Visits fell by 38 %.")
