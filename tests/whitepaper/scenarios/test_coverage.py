"""Paper coverage and contributor roles through Slack."""

from datetime import date
from itertools import product

import pytest

from bot.cli import whitepaper
from bot.domain.common.permissions import Role
from bot.domain.whitepaper.editions import ExportFormat
from bot.domain.whitepaper.outline import OutlineTemplate
from bot.services import practices
from bot.services.group import members
from bot.services.group.members import Origin
from bot.services.whitepaper import credit, outline
from storage.whitepaper import editions

from support.factories import make_content
from support.groups import TEAM, assign_role
from support.paper.scenarios_papers import CHANNEL, draft, files
from support.practices.review_group import DECLARED
from support.slack.forms import messages_with, share_practice

pytestmark = pytest.mark.extended

PNG = b"\x89PNG\r\n\x1a\n"


def accept_practice(slack, member, chair):
    share_practice(slack, member, channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "has been submitted"))
    chair.command("/practice", "accept P-1", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "has been accepted. I've notified")
    )


def chair_of(convenor):
    origin = Origin(team_id=TEAM, user_id="UCHAIR", channel_id=CHANNEL)
    return members.find(convenor.deps.db, origin)


def use_long_outline(convenor):
    outline.apply_template(
        *convenor.deps.db_and_clock, chair_of(convenor), template=OutlineTemplate.LONG
    )


def seed_chart_data(convenor):
    """Add enough practices for charts, and switch to the outline that has them."""
    args = (*convenor.deps.db_and_clock, chair_of(convenor))
    pairs = product(("EE", "DK", "PT", "FR"), ("telehealth", "ai", "prevention"))
    for country, theme in pairs:
        content = make_content(
            title=f"{theme} {country}", country=country, themes=(theme,)
        )
        practice = practices.submit(
            *args,
            nonce=content.title,
            change=lambda _, content=content: content,
            declaration=DECLARED,
        )
        practices.accept(*args, practice_id=practice.id)
    use_long_outline(convenor)


def draft_with_charts(slack, convenor, chair):
    seed_chart_data(convenor)
    draft(slack, chair)
    slack.wait_until(lambda: any(file.name.endswith(".html") for file in files(chair)))
    return {file.name: chair.download(file) for file in files(chair)}


def request_coverage(slack, person):
    person.command("/whitepaper", "coverage", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(person, CHANNEL, "Current coverage"))
    return messages_with(person, CHANNEL, "Current coverage")[-1]


def test_coverage_replies_with_summary_and_sends_charts_by_dm(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    accept_practice(slack, member, chair)

    reply = request_coverage(slack, member)
    channel = slack.workspace.direct_channel(member.id).id
    slack.wait_until(
        lambda: messages_with(member, channel, "Here are the coverage charts")
    )
    uploads = files(member, channel)

    assert reply.ephemeral
    assert "1 practice from 1 country" in reply.text
    assert "none yet" in reply.text
    assert "coverage.png" in {file.name for file in uploads}
    assert all(member.download(file).startswith(PNG) for file in uploads)
    assert files(member, CHANNEL) == []
    assert slack.complaints == []


@pytest.mark.slow
def test_draft_includes_referenced_charts(slack, convenor):
    uploads = draft_with_charts(slack, convenor, slack.person("UCHAIR"))

    assert b"](coverage.png)" in uploads["white-paper-0.1.md"]
    assert "coverage.png" in uploads
    assert b'src="data:image/png;base64,' in uploads["white-paper-0.1.html"]


@pytest.mark.slow
def test_cli_and_stored_edition_have_same_charts_as_slack(
    slack, convenor, settings, tmp_path
):
    uploads = draft_with_charts(slack, convenor, slack.person("UCHAIR"))

    paths = whitepaper.write(
        settings.database_url,
        tmp_path / "paper",
        as_of=date(2001, 1, 1),
        formats=[
            ExportFormat.GFM,
            ExportFormat.HTML,
            ExportFormat.DOCX,
            ExportFormat.PDF,
        ],
    )
    with convenor.deps.db.read() as session:
        edition = editions.find(session, 1, "")
        pictures = editions.pictures(session, edition.id)

    assert {path.name: path.read_bytes() for path in paths} == uploads
    assert {picture.name: picture.content for picture in pictures} == {
        name: data for name, data in uploads.items() if name.endswith(".png")
    }
    assert pictures


def test_coverage_without_practices_has_no_charts(slack, convenor):
    member = slack.person("UMEMBER")

    reply = request_coverage(slack, member)

    assert "0 practices from 0 countries" in reply.text
    assert "There's nothing to chart yet" in reply.text


def test_refused_chart_upload_is_reported(slack, convenor, caplog):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    accept_practice(slack, member, chair)
    slack.installation.scopes.discard("files:write")

    request_coverage(slack, member)
    channel = slack.workspace.direct_channel(member.id).id

    slack.wait_until(
        lambda: messages_with(member, channel, "not allowed to upload files here")
    )
    assert "Files cannot be uploaded here" in caplog.text


def open_roles(slack, person, text="credit"):
    person.command("/whitepaper", text, channel=CHANNEL)
    slack.wait_until(lambda: person.view is not None)


@pytest.mark.slow
def test_own_role_override_appears_in_next_draft(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")
    accept_practice(slack, member, chair)
    use_long_outline(convenor)
    before = draft(slack, chair)["md"]

    open_roles(slack, member)
    member.fill({"roles": ["software", "data_curation"]})
    assert member.submit().errors == {}
    slack.wait_until(lambda: messages_with(member, CHANNEL, "You will be credited"))
    (reply,) = messages_with(member, CHANNEL, "You will be credited")
    after = draft(slack, chair)["md"]

    assert reply.ephemeral
    assert "Data curation and Software" in reply.text
    assert "Data curation; Software" not in before
    assert "Data curation; Software" in after
    assert "Supervision" in after
    assert slack.complaints == []


def test_only_editors_edit_others_roles(slack, convenor):
    member = slack.person("UMEMBER")
    chair = slack.person("UCHAIR")

    member.command("/whitepaper", "credit <@UCHAIR|chair>", channel=CHANNEL)
    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "can edit other people's credits")
    )
    chair.command("/whitepaper", "credit nobody", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "I can't find that person"))
    chair.command("/whitepaper", "status", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(chair, CHANNEL, "There are no editions"))
    member.command("/whitepaper", "status", channel=CHANNEL)
    slack.wait_until(lambda: messages_with(member, CHANNEL, "There are no editions"))
    open_roles(slack, chair, "credit <@UMEMBER|member>")
    chair.fill({"roles": ["resources"]})
    assert chair.submit().errors == {}

    slack.wait_until(
        lambda: messages_with(chair, CHANNEL, "<@UMEMBER> will be credited")
    )
    assert slack.complaints == []


def test_concurrent_role_change_reopens_modal_with_selection(slack, convenor):
    deps = convenor.deps
    member = slack.person("UMEMBER")
    assign_role(deps.db, CHANNEL, "UMEMBER", Role.MEMBER, "EE")
    member.command("/whitepaper", "credit", channel=CHANNEL)
    slack.wait_until(lambda: member.view is not None)
    member.fill({"roles": ["software"]})
    chair = members.find(
        deps.db, Origin(team_id=TEAM, user_id="UCHAIR", channel_id=CHANNEL)
    )
    current = credit.roles_form_data(
        deps.db, deps.clock, caller=chair, text="<@UMEMBER>"
    )
    credit.save_roles(
        deps.db,
        deps.clock,
        caller=chair,
        person_id=current.person_id,
        version=current.version,
        chosen=["resources"],
    )

    assert member.submit().errors == {}
    assert "changed these roles to: Resources." in str(member.view)
    assert "software" in str(member.view["blocks"][-1]["element"]["initial_options"])
    assert member.submit().errors == {}

    slack.wait_until(
        lambda: messages_with(member, CHANNEL, "in the next draft with: Software")
    )
    assert slack.complaints == []
