from datetime import date

import pytest

from bot.domain.common.errors import InvalidTransitionError
from bot.domain.practices import (
    LIMITS,
    REQUIRED,
    PracticeContent,
    PracticeStatus,
    Visibility,
    check_limits,
    check_submission,
    tidy,
)
from bot.domain.practices.validation import changed_fields, is_web_link

from support.factories import NOW, make_consent, make_content, make_practice


def test_complete_content_has_no_errors():
    assert check_submission(make_content()) == {}


@pytest.mark.parametrize("name", REQUIRED)
def test_missing_required_field_is_reported(name):
    empty = {"themes": (), "country": None}.get(name, "")

    problems = check_submission(make_content(**{name: empty}))

    assert list(problems) == [name]
    assert problems[name].startswith("Please enter")


def test_whitespace_counts_as_empty():
    content = tidy(make_content(title=" \n\t\u200b "))

    assert "title" in check_submission(content)


@pytest.mark.parametrize(("name", "limit"), LIMITS.items())
def test_length_limit_is_inclusive(name, limit):
    fits = check_limits(make_content(**{name: "x" * limit}))
    too_long = check_limits(make_content(**{name: "x" * (limit + 1)}))

    assert name not in fits
    assert str(limit) in too_long[name]


def test_length_is_counted_after_nfc_normalisation():
    decomposed = "e\N{COMBINING ACUTE ACCENT}" * 100

    content = tidy(make_content(title=decomposed))

    assert content.title == "é" * 100
    assert check_limits(content) == {}


def test_end_is_compared_with_start_at_shared_precision():
    assert check_limits(make_content(start="2021-06", end="2021")) == {}
    assert "end" in check_limits(make_content(start="2021-06", end="2021-05-30"))
    assert "end" in check_limits(make_content(start="2021", end="2020-12"))


@pytest.mark.parametrize(
    "link", ["https://example.org", "http://example.org/a_(b)?c=d#e"]
)
def test_http_urls_are_valid_links(link):
    assert is_web_link(link)


@pytest.mark.parametrize(
    "link",
    [
        "javascript:alert(1)",
        "data:text/html,x",
        "ftp://example.org",
        "example.org",
        "https://",
        "https://exa mple.org",
        "https://example.org/<script>",
        "https://example.org/|x",
        "https://[::1",
        "https://example.org/" + "a" * 500,
    ],
)
def test_other_strings_are_invalid_links(link):
    assert not is_web_link(link)
    assert "links" in check_limits(make_content(links=(link,)))


def test_too_many_links_or_themes_are_rejected():
    links = tuple(f"https://example.org/{n}" for n in range(6))

    assert "links" in check_limits(make_content(links=links))
    assert "themes" in check_limits(make_content(themes=tuple("abcdef")))


def test_nuts_prefix_is_not_valid_country_code():
    assert "country" in check_limits(make_content(country="EL"))
    assert check_limits(make_content(country="GR")) == {}


def test_draft_can_be_submitted_and_accepted():
    draft = make_practice(number=None, status=PracticeStatus.DRAFT)

    submitted = draft.submit(7, NOW)
    accepted = submitted.accept(NOW)

    assert (draft.ref, submitted.ref) == ("draft", "P-7")
    assert submitted.submitted_at == accepted.accepted_at == NOW
    assert accepted.status is PracticeStatus.ACCEPTED


@pytest.mark.parametrize(
    "status", sorted(set(PracticeStatus) - {PracticeStatus.DRAFT, PracticeStatus.IDEA})
)
def test_only_drafts_and_ideas_can_be_submitted(status):
    with pytest.raises(InvalidTransitionError, match="P-7 is"):
        make_practice(status=status).submit(8, NOW)


@pytest.mark.parametrize(
    "status",
    sorted(
        set(PracticeStatus) - {PracticeStatus.SUBMITTED, PracticeStatus.UNDER_REVIEW}
    ),
)
def test_only_practices_in_review_can_be_accepted(status):
    with pytest.raises(InvalidTransitionError):
        make_practice(status=status).accept(NOW)


@pytest.mark.parametrize(
    ("changes", "expected"),
    [
        pytest.param({}, True, id="accepted, public, consented"),
        pytest.param({"status": PracticeStatus.PUBLISHED}, True, id="published"),
        pytest.param({"status": PracticeStatus.SUBMITTED}, False, id="submitted"),
        pytest.param({"consent": None}, False, id="no consent"),
        pytest.param(
            {"consent": make_consent(publish=False)}, False, id="not to print"
        ),
        pytest.param(
            {"consent": make_consent(withdrawn_on=date(2026, 11, 22))},
            False,
            id="consent taken back",
        ),
        pytest.param(
            {"content": make_content(visibility=Visibility.SIG_ONLY)},
            False,
            id="for members only",
        ),
    ],
)
def test_is_printable_needs_acceptance_visibility_and_consent(changes, expected):
    assert make_practice(**changes).is_printable is expected


def test_changed_fields_lists_differences():
    after = make_content(title="Another", links=("https://example.org",))

    assert changed_fields(make_content(), after) == ("title", "links")
    assert changed_fields(PracticeContent(), PracticeContent()) == ()
