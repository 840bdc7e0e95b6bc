"""A group with a drafted paper, for tests of importing edited drafts."""

from dataclasses import dataclass

from bot.domain.common.permissions import Role
from bot.services import whitepaper
from bot.services.whitepaper import imports as whitepaper_imports
from bot.services.whitepaper.common import ensure_paper
from storage.whitepaper import sections
from templates.whitepaper import documents

from support.people import Group

INTRODUCTION = "Our mandate.\n\nOur method.\n\nOur thanks.\n"
OUTLOOK = "The next edition follows.\n"


@dataclass
class Desk:
    """A group's chair and editor, with helpers for working on the paper."""

    group: Group
    chair: object
    editor: object

    def do(self, use_case, caller=None, **arguments):
        return self.group.do(use_case, caller or self.editor, **arguments)

    def kept(self, key):
        with self.group.database.read() as session:
            return next(
                each
                for each in sections.list_sections(session, self.group.sig.id)
                if each.section.key == key
            )

    def body(self, key):
        return self.kept(key).body

    def bodies(self):
        """Return all user-written text, by section."""
        with self.group.database.read() as session:
            listed = sections.list_sections(session, self.group.sig.id)
            return {each.section.key: each.body for each in listed if each.body}

    def write(self, key, body):
        kept = self.kept(key)
        with self.group.database.begin() as session:
            return sections.write(
                session,
                kept.id,
                body,
                author_id=self.chair.person.id,
                reason="",
                base_revision=kept.section.revision,
                now=self.group.clock(),
            )

    def change(self, key, **values):
        with self.group.database.begin() as session:
            sections.update(session, self.kept(key), **values)

    def draft(self):
        """Create and store an edition, and return its Markdown."""
        snapshot, as_of = self.do(whitepaper.load_snapshot)
        edition = documents.build_draft(snapshot, as_of=as_of).edition
        return self.do(whitepaper.save_edition, edition=edition).markdown

    def look(self, markdown, caller=None, name="draft.md"):
        data = markdown.encode()
        return self.do(
            whitepaper_imports.preview_import, caller, file_name=name, data=data
        )

    def take(self, looked, caller=None):
        return self.do(
            whitepaper_imports.apply_import, caller, import_id=looked.import_id
        )

    def bring(self, markdown, caller=None):
        """Preview an edited draft and confirm the import."""
        return self.take(self.look(markdown, caller), caller)


def a_desk(database):
    """Return a group whose paper has an introduction and an outlook."""
    group = Group(database)
    desk = Desk(
        group=group,
        chair=group.add(Role.CHAIR, "UCHAIR"),
        editor=group.add(Role.EDITOR, "UEDITOR"),
    )
    with database.begin() as session:
        ensure_paper(session, group.sig)
    desk.write("introduction", INTRODUCTION)
    desk.write("outlook", OUTLOOK)
    return desk
