"""Paper coverage through Slack: an immediate summary, then charts in private."""

from datetime import date
from itertools import product

from bot.cli import whitepaper
from bot.domain.whitepaper.editions import ExportFormat
from bot.domain.whitepaper.outline import OutlineTemplate
from bot.services import practices
from bot.services.group import members
from bot.services.group.members import Origin
from bot.services.whitepaper import outline
from storage.whitepaper import editions

from support.factories import a_content
from support.groups import TEAM
from support.review_board import DECLARED
from support.scenarios_forms import seen, share
from support.scenarios_papers import CHANNEL, draft, files

PNG = b"\x89PNG\r\n\x1a\n"


def accepted(slack, member, chair):
    share(slack, member, channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "has been submitted"))
    chair.command("/practice", "accept P-1", channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "has been accepted. I've notified"))


def chair_of(convenor):
    origin = Origin(team_id=TEAM, user_id="UCHAIR", channel_id=CHANNEL)
    return members.find(convenor.deps.db, origin)


def with_long_outline(convenor):
    outline.apply_template(
        *convenor.deps.given, chair_of(convenor), template=OutlineTemplate.LONG
    )


def with_enough_for_charts(convenor):
    """Charts are in the long outline, once there are enough practices to show."""
    given = (*convenor.deps.given, chair_of(convenor))
    places = product(("EE", "DK", "PT", "FR"), ("telehealth", "ai", "prevention"))
    for country, theme in places:
        content = a_content(
            title=f"{theme} {country}", country=country, themes=(theme,)
        )
        practice = practices.submit(
            *given,
            nonce=content.title,
            change=lambda _, content=content: content,
            declaration=DECLARED,
        )
        practices.accept(*given, practice_id=practice.id)
    with_long_outline(convenor)


def drafted_with_charts(slack, convenor, chair):
    with_enough_for_charts(convenor)
    draft(slack, chair)
    slack.wait_until(lambda: any(e.name.endswith(".html") for e in files(chair)))
    return {each.name: chair.download(each) for each in files(chair)}


def ask(slack, person):
    person.command("/whitepaper", "coverage", channel=CHANNEL)
    slack.wait_until(lambda: seen(person, CHANNEL, "Current coverage"))
    return seen(person, CHANNEL, "Current coverage")[-1]


def test_words_come_at_once_and_pictures_with_their_words_in_private(slack, convenor):
    member, chair = slack.person("UMEMBER"), slack.person("UCHAIR")
    accepted(slack, member, chair)

    told = ask(slack, member)
    place = slack.workspace.direct_channel(member.id).id
    slack.wait_until(lambda: seen(member, place, "Here are the coverage charts"))
    sent = files(member, place)

    assert told.ephemeral
    assert "1 practice from 1 country" in told.text
    assert "none yet" in told.text
    assert "coverage.png" in {each.name for each in sent}
    assert all(member.download(each).startswith(PNG) for each in sent)
    assert files(member, CHANNEL) == []
    assert slack.complaints == []


def test_the_drafts_files_have_the_pictures_that_the_paper_names(slack, convenor):
    sent = drafted_with_charts(slack, convenor, slack.person("UCHAIR"))

    assert b"](coverage.png)" in sent["white-paper-0.1.md"]
    assert "coverage.png" in sent
    assert b'src="data:image/png;base64,' in sent["white-paper-0.1.html"]


def test_the_command_line_writes_the_same_pictures_and_the_edition_keeps_them(
    slack, convenor, settings, tmp_path
):
    sent = drafted_with_charts(slack, convenor, slack.person("UCHAIR"))

    written = whitepaper.write(
        settings.database_url,
        tmp_path / "paper",
        as_of=date(2001, 1, 1),
        formats=[
            ExportFormat.MARKDOWN,
            ExportFormat.HTML,
            ExportFormat.DOCX,
            ExportFormat.PDF,
        ],
    )
    with convenor.deps.db.read() as session:
        edition = editions.find(session, 1, "")
        kept = editions.pictures(session, edition.id)

    assert {path.name: path.read_bytes() for path in written} == sent
    assert {each.name: each.content for each in kept} == {
        name: data for name, data in sent.items() if name.endswith(".png")
    }
    assert kept


def test_a_group_without_practices_hears_what_to_do(slack, convenor):
    member = slack.person("UMEMBER")

    told = ask(slack, member)

    assert "0 practices from 0 countries" in told.text
    assert "There's nothing to chart yet" in told.text


def test_without_uploads_the_words_are_said_to_be_the_same(slack, convenor, caplog):
    member, chair = slack.person("UMEMBER"), slack.person("UCHAIR")
    accepted(slack, member, chair)
    slack.installation.scopes.discard("files:write")

    ask(slack, member)
    place = slack.workspace.direct_channel(member.id).id

    slack.wait_until(lambda: seen(member, place, "not allowed to upload files here"))
    assert "Files cannot be uploaded here" in caplog.text


def open_roles(slack, person, text="credit"):
    person.command("/whitepaper", text, channel=CHANNEL)
    slack.wait_until(lambda: person.view is not None)


def test_somebody_corrects_their_own_roles_and_the_next_draft_says_so(slack, convenor):
    member, chair = slack.person("UMEMBER"), slack.person("UCHAIR")
    accepted(slack, member, chair)
    with_long_outline(convenor)
    before = draft(slack, chair)["md"]

    open_roles(slack, member)
    member.fill({"roles": ["software", "data_curation"]})
    assert member.submit().errors == {}
    slack.wait_until(lambda: seen(member, CHANNEL, "You will be credited"))
    (told,) = seen(member, CHANNEL, "You will be credited")
    after = draft(slack, chair)["md"]

    assert told.ephemeral
    assert "Data curation and Software" in told.text
    assert "Data curation; Software" not in before
    assert "Data curation; Software" in after
    assert "Supervision" in after
    assert slack.complaints == []


def test_editors_correct_what_others_are_credited_with_and_members_do_not(
    slack, convenor
):
    member, chair = slack.person("UMEMBER"), slack.person("UCHAIR")

    member.command("/whitepaper", "credit <@UCHAIR|chair>", channel=CHANNEL)
    slack.wait_until(lambda: seen(member, CHANNEL, "can edit other people's credits"))
    chair.command("/whitepaper", "credit nobody", channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "I can't find that person"))
    chair.command("/whitepaper", "status", channel=CHANNEL)
    slack.wait_until(lambda: seen(chair, CHANNEL, "There are no editions"))
    member.command("/whitepaper", "status", channel=CHANNEL)
    slack.wait_until(lambda: seen(member, CHANNEL, "There are no editions"))
    open_roles(slack, chair, "credit <@UMEMBER|member>")
    chair.fill({"roles": ["resources"]})
    assert chair.submit().errors == {}

    slack.wait_until(lambda: seen(chair, CHANNEL, "<@UMEMBER> will be credited"))
    assert slack.complaints == []
