"""The white paper is written, drafted, edited in Word and published."""

from html import escape

from life.checks import editions
from life.events import MARKER
from life.rules.everyday import pass_days
from life.weights import weight
from support.paper.word_editor import WordEditor

_SECTIONS = ("introduction", "summary", "outlook")


@weight(12)
def write_section(group):
    group.editor.type(f"/whitepaper edit {group.pick(_SECTIONS)}").submit(body=...)


@weight(12)
def comment(group):
    verb = group.pick(["comment", "comment", "position"])
    group.member.type(f"/whitepaper {verb} {group.pick(_SECTIONS)}").submit()


@weight(10)
def manage_paper(group):
    topic = group.pick(["comments", "comments", "outline", "conflicts", "credit"])
    group.editor.type(f"/whitepaper {topic}").submit().press_any().press_any()


@weight(8)
def answer_comment(group):
    editor = group.editor.type("/whitepaper comments").press("outline_comments")
    editor.press("comments_answer").submit()


@weight(2)
def request_comments(group):
    group.chair.type("/whitepaper comments").press("comments_open").submit()


@weight(5)
def arrange_contents(group):
    group.editor.type("/whitepaper outline").press("contents_open").press_any()


@weight(8)
def recommend(group):
    group.member.type("/whitepaper recommend").submit()


@weight(22)
def consider_recommendation(group):
    person = group.chair if group.chance(0.5) else group.member
    number = group.number("recommendation")
    person.type(f"/whitepaper recommend R-{number}").press_any()


@weight(3)
def revise_recommendation(group):
    verb = group.pick(["amend", "reopen"])
    number = group.number("recommendation", "adopted")
    group.chair.type(f"/whitepaper {verb} R-{number}").submit()


@weight(4)
def draft(group):
    group.editor.type("/whitepaper draft")


@weight(1)
def draft_other_publication(group):
    kind = group.pick(["booklet", "position", "slides"])
    group.editor.type(f"/whitepaper draft {kind}")


@weight(1)
def publish(group):
    group.chair.type("/whitepaper publish").press("edition_publish")


@weight(1)
def publish_while_slack_fails(group):
    chair = group.chair.type("/whitepaper publish")
    group.bot.slack.faults.server_error(method="files.getUploadURLExternal")
    chair.press("edition_publish")
    group.bot.slack.faults.clear()
    pass_days(group, days=1)


@weight(1)
def withdraw_edition(group):
    label = group.pick(editions.published(group))
    group.chair.type(f"/whitepaper withdraw {label}").submit()


@weight(2)
def export_edition(group):
    label = group.pick(editions.published(group))
    kind = group.pick(["md", "html", "docx"])
    group.member.type(f"/whitepaper export {kind} {label}")


def _draft_file(group, *suffixes):
    """Return one of the last drafts, which may be long out of date."""
    if not group.bot.values("SELECT id FROM edition WHERE state = 'draft'"):
        draft(group)
    files = [file for output in group.history for file in output.files]
    drafts = [file for file in files if editions.is_draft(file.name)]
    return group.pick([file for file in drafts if file.name.endswith(suffixes)][-3:])


@weight(4)
def return_untouched_draft(group):
    file = _draft_file(group, ".docx", ".md")
    editions.check_no_change(group.editor.upload(file.name, file.data).last)


def send_edited_draft(group, person, form, edits=3):
    """Add sentences and a comment to a Word draft, and send it back."""
    file = _draft_file(group, ".docx")
    word = WordEditor(file.data)
    markers = MARKER.findall(" ".join(paragraph.text for paragraph in word.paragraphs))
    for marker in group.random.sample(markers, min(len(markers), edits)):
        text = f" {group.write(person, form)}"
        group.log.append(f"  {person} adds{text} after {marker}")
        if group.chance(0.7):
            word.append(marker, text)
        else:
            word.track(marker, escape(text), author=person.name)
    remark = group.write(person, "word_comment")
    word.comment(group.pick(markers), remark, author=person.name)
    return person.upload(file.name, word.save())


@weight(6)
def edit_in_word(group):
    send_edited_draft(group, group.editor, "word").press("whitepaper_import_take.*")


@weight(3)
def suggest_in_word(group):
    person = send_edited_draft(group, group.someone("member"), "word_suggestion")
    person.press("whitepaper_import_send")


@weight(3)
def decide_on_changes(group):
    group.editor.respond("whitepaper_(import|settle).*|practice_correction_.*")


@weight(4)
def object_to_changes(group):
    group.someone().respond("practice_correction_object")


@weight(3)
def undo_import(group):
    group.editor.type("/whitepaper undo").press("whitepaper_import_undo")
