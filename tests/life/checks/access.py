"""Nothing is printed without consent, and nobody sees what their role may not."""

import re
from collections import defaultdict

from life.checks import editions
from life.events import MARKER

_PUBLICATION = re.compile(r"white-paper|booklet|position|slides|proof")
# A name that someone has typed into a text is printed as written.
_NOT_TYPED = "(?<!thanks to )(?<!Action: )"
_EDITORS = {"chair", "vice_chair", "secretariat", "editor"}
_READERS = {
    "draft": set(),
    "rejected": _EDITORS,
    "withdrawn": _EDITORS,
    "changes_requested": {*_EDITORS, "reviewer"},
}
_MEMBERS_ONLY_FORMS = ("section", "comment", "recommendation", "offer")
_BODY = ("problem", "description", "evidence", "transfer")
_REVISIONS = """
    SELECT r.*, status, p.author_id AS owner_id, accepted_revision,
        EXISTS (
            SELECT 1 FROM consent
            WHERE practice_id = p.id AND publish AND withdrawn_on IS NULL
        ) AS has_consent
    FROM practice_revision r JOIN practice p ON p.id = r.practice_id
"""
_OWN_SECTIONS = "SELECT body FROM section_revision WHERE author_id = :person"
_NAMED = """
    SELECT person_id FROM consent
    WHERE attribution = 'name_and_organisation' AND withdrawn_on IS NULL
"""


def _revisions(group):
    """Return the revisions that have each marker in the body of their text.

    A title is left out, because agendas and other records refer to a practice by it.
    """
    by_marker = defaultdict(list)
    for row in group.bot.rows(_REVISIONS):
        body = " ".join(row[name] or "" for name in _BODY)
        for marker in MARKER.findall(body):
            if marker not in row["title"]:
                by_marker[marker].append(row)
    return by_marker


def _is_public(row):
    is_accepted = (
        row["accepted_revision"] and row["revision"] <= row["accepted_revision"]
    )
    is_allowed = row["has_consent"] and row["visibility"] == "public"
    return is_accepted and is_allowed and row["status"] not in {"rejected", "withdrawn"}


def check_consent(group, event):
    for output in event.outputs:
        for name, text in output.file_texts.items():
            if _PUBLICATION.search(name) and not editions.is_reprint(group, output):
                _check_printed_texts(group, name, text)
                if not name.endswith(".pdf"):  # a page break can part any two words
                    _check_printed_names(group, name, text)


def _check_printed_texts(group, name, text):
    revisions = _revisions(group)
    for marker in set(MARKER.findall(text)) & revisions.keys():
        author = group.written[marker].author
        rows = revisions[marker]
        has_refused = author.is_reserved and rows[0]["owner_id"] == author.id
        is_allowed = any(map(_is_public, rows)) and not has_refused
        assert is_allowed, f"{name} prints {marker} without consent"


def _check_printed_names(group, name, text):
    named = group.bot.values(_NAMED)
    for person in group.present:
        if re.search(f"{_NOT_TYPED}{person.name}", " ".join(text.split())):
            is_allowed = person.id in named and not person.is_reserved
            assert is_allowed, f"{name} names {person} without consent"


def check_readers(group, event):
    revisions = None
    for output in event.outputs:
        reader = output.reader
        markers = set(MARKER.findall(output.text)) - group.shown_before(output)
        if reader:
            markers -= reader.uploaded
        foreign = {m for m in markers if group.written[m].author is not reader}
        if not foreign or editions.is_reprint(group, output):
            continue
        revisions = revisions or _revisions(group)
        role = reader.role if reader else "member"
        for marker in sorted(foreign):
            if rows := revisions.get(marker):
                is_allowed = any(_may_read(reader, role, row) for row in rows)
            else:
                is_internal = _is_internal(group, marker, output)
                is_allowed = not is_internal or role not in {"external", None}
            assert is_allowed, f"The role {role} may not see {marker} in {output}"


def _is_internal(group, marker, output):
    form = group.written[marker].form
    if form == "word_comment":  # one on a practice is passed on to its author
        return "has a suggestion for" not in output.text
    if form == "comment_answer":  # the commenter was sent it, and it is in their data
        return not _was_sent(group, marker, output)
    if "my-data.json" in output.file_texts:  # it has the revisions that they saved
        saved = group.bot.values(_OWN_SECTIONS, person=output.reader.id)
        if any(marker in body for body in saved):
            return False
    return form.startswith(_MEMBERS_ONLY_FORMS)


def _was_sent(group, marker, output):
    return any(
        "Your comment on" in each.text and marker in each.text
        for each in group.history
        if each.reader is output.reader and each is not output
    )


def _may_read(reader, role, row):
    if _is_public(row) or (reader and row["owner_id"] == reader.id):
        return True
    if row["status"] in _READERS:
        return role in _READERS[row["status"]]
    return role not in {"external", None}
