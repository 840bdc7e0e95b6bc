"""A group with a drafted paper, for tests of importing edited drafts."""

from dataclasses import dataclass

from bot.domain.common.permissions import Role
from bot.services.whitepaper import editions as whitepaper
from bot.services.whitepaper.paper_import import commands as whitepaper_imports
from bot.services.whitepaper.sections import ensure_paper
from bot.uploads.whitepaper import everyone, read_upload
from storage.whitepaper import sections
from templates.whitepaper.documents import drafts as documents

from support.people import Group

INTRODUCTION = "Our mandate.\n\nOur method.\n\nOur thanks.\n"
OUTLOOK = "The next edition follows.\n"


@dataclass
class PaperFixture:
    """A group's chair and editor, with helpers for working on the paper."""

    group: Group
    chair: object
    editor: object

    def do(self, use_case, caller=None, **arguments):
        return self.group.do(use_case, caller or self.editor, **arguments)

    def stored(self, key):
        with self.group.database.read() as session:
            return next(
                stored
                for stored in sections.list_sections(session, self.group.sig.id)
                if stored.section.key == key
            )

    def body(self, key):
        return self.stored(key).body

    def bodies(self):
        """Return all user-written text, by section."""
        with self.group.database.read() as session:
            all_sections = sections.list_sections(session, self.group.sig.id)
            return {
                stored.section.key: stored.body
                for stored in all_sections
                if stored.body
            }

    def write(self, key, body):
        stored = self.stored(key)
        with self.group.database.begin() as session:
            return sections.write(
                session,
                stored.id,
                body,
                author_id=self.chair.person.id,
                reason="",
                base_revision=stored.section.revision,
                now=self.group.clock(),
            )

    def update_section(self, key, **values):
        with self.group.database.begin() as session:
            sections.update(session, self.stored(key), **values)

    def draft(self):
        """Create and store an edition, and return its Markdown."""
        snapshot, as_of = self.do(whitepaper.load_snapshot)
        edition = documents.build_draft(snapshot, as_of=as_of).edition
        return self.do(whitepaper.save_edition, edition=edition).markdown

    def preview_import(self, markdown, caller=None, name="draft.md"):
        data = markdown.encode()
        return self.do(
            whitepaper_imports.preview_import, caller, file_name=name, data=data
        )

    def apply_import(self, preview, caller=None):
        return self.do(
            whitepaper_imports.apply_import, caller, import_id=preview.import_id
        )

    def import_draft(self, markdown, caller=None):
        """Preview an edited draft and confirm the import."""
        return self.apply_import(self.preview_import(markdown, caller), caller)

    def import_unplaced(self, text):
        """Import a paper that has this text before its first chapter."""
        paper = f"{text}\n\n## Outlook\n\n{OUTLOOK}\n## Introduction\n\n{INTRODUCTION}"
        upload = read_upload(
            self.group.database,
            self.group.sig.id,
            paper.encode(),
            name="paper.md",
            names=everyone,
        )
        return self.import_draft(upload.plain.data.decode())


def seed_paper(database):
    """Return a group whose paper has an introduction and an outlook."""
    group = Group(database)
    fixture = PaperFixture(
        group=group,
        chair=group.add(Role.CHAIR, "UCHAIR"),
        editor=group.add(Role.EDITOR, "UEDITOR"),
    )
    with database.begin() as session:
        ensure_paper(session, group.sig)
    fixture.write("introduction", INTRODUCTION)
    fixture.write("outlook", OUTLOOK)
    return fixture
