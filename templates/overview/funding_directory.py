"""The directory of funding schemes, as files in the paper's design."""

from collections.abc import Iterator
from datetime import date
from itertools import groupby

from bot.domain.funding import FundingDirectory, FundingScheme
from bot.domain.whitepaper import Edition, colours
from bot.domain.whitepaper.editions import ExportFormat, PublicationKind
from templates.common.files import (
    CREATION_FAILED,
    NO_PERMISSION,
    DeliveryMessages,
    OutgoingFile,
)
from templates.common.text import (
    HARD_BREAK,
    markdown_inline,
    markdown_link,
    yaml_string,
)
from templates.common.words import long_date
from templates.funding.facts import scheme_facts
from templates.whitepaper.documents import publications
from templates.whitepaper.documents.export import export, file_name
from templates.whitepaper.documents.pages import DESIGN

_TITLE = "Funding schemes for companies"
_ADVICE = "Please check the terms with the funder before you apply."
SENDING = DeliveryMessages(
    started="I'll send you the directory in a direct message.",
    progress="Preparing the funding directory…",
    done="Here's the funding directory to pass on to your companies.",
    refused=f"{NO_PERMISSION} `files:write`.",
    uncertain="Slack didn't confirm the upload. If no files appear, please try again.",
    error_prefix=CREATION_FAILED,
    unreachable="I can't send you the directory by direct message.",
)


def files(directory: FundingDirectory) -> Iterator[OutgoingFile]:
    """Yield the PDF and Word files, or a web page if neither can be made here."""
    edition = Edition(
        version=directory.today.isoformat(),
        as_of=directory.today,
        sha256="",
        fingerprint="",
        markdown=markdown(directory),
    )
    forms = list(publications.formats())
    if len(forms) > 1:
        forms.remove(ExportFormat.HTML)
    for form in forms:
        yield OutgoingFile(
            name=file_name(edition.version, form, "funding-schemes-"),
            title=_TITLE,
            content=export(edition, form).content,
        )


def markdown(directory: FundingDirectory) -> str:
    """Return the directory's text, with a section for each state of the calls."""
    today = directory.today
    parts = [
        _front_matter(directory),
        f"# {_TITLE} {{#title-page}}",
        markdown_inline(directory.group_name),
        f"As of {long_date(today)}. {_ADVICE}",
    ]
    for state, schemes in groupby(directory.schemes, lambda each: each.state(today)):
        parts.append(f"## {state.word}")
        for scheme in schemes:
            parts += _entry(scheme, today)
    return "\n\n".join(parts)


def _front_matter(directory: FundingDirectory) -> str:
    metadata = {
        "title": _TITLE,
        "group": directory.group_name,
        "date": directory.today.isoformat(),
        "layout": PublicationKind.POSITION,
        "accent": colours.accent(directory.accent),
        "design": DESIGN,
    }
    lines = [f"{name}: {yaml_string(value)}" for name, value in metadata.items()]
    return "\n".join(["---", *lines, "---"])


def _entry(scheme: FundingScheme, today: date) -> Iterator[str]:
    yield f"### {markdown_inline(scheme.name)}"
    # One paragraph, so that a scheme's facts stay close to its description.
    lines: list[str] = [markdown_inline(scheme.description or "")]
    for label, text in scheme_facts(scheme, today).items():
        lines.append(f"**{label}:** {markdown_inline(text)}")
    if scheme.website:
        lines.append(f"**Website:** {markdown_link(scheme.website)}")
    yield HARD_BREAK.join(filter(None, lines))
