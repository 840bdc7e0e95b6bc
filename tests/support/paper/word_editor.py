"""Simulates editing a Word file in a program that is unaware of our markers."""

from io import BytesIO

import docx
from docx.oxml import parse_xml
from docx.oxml.ns import nsdecls, qn

from bot.domain.whitepaper.paper_import.tracking import KnownNames
from bot.paper_import.word.drafts import parse_original
from bot.paper_import.word.tracking import read_versions

_TRACKED = (
    '<w:ins {} w:id="900" w:author="{}" w:date="2026-12-01T00:00:00Z">'
    '<w:r><w:t xml:space="preserve">{}</w:t></w:r></w:ins>'
)


class WordEditor:
    """An open Word document."""

    def __init__(self, content):
        self.document = docx.Document(BytesIO(content))

    @property
    def paragraphs(self):
        """All editable paragraphs, excluding the generated table of contents."""
        # Compare style ids: looking up each paragraph's style by name is very slow.
        return [
            paragraph
            for paragraph in self.document.paragraphs
            if paragraph.text.strip()
            and not (paragraph._p.style or "").startswith("TOC")
        ]

    def find(self, words):
        return next(
            paragraph for paragraph in self.paragraphs if words in paragraph.text
        )

    def append(self, words, text):
        """Append text to the paragraph that contains these words."""
        self.find(words).add_run(text)

    def replace(self, words, new):
        self._rewrite(self.find(words), new)

    def _rewrite(self, paragraph, new):
        for run in paragraph.runs[1:]:
            run._r.getparent().remove(run._r)
        paragraph.runs[0].text = new

    def add_before(self, words, text):
        self.find(words).insert_paragraph_before(text)

    def delete(self, words):
        paragraph = self.find(words)._p
        paragraph.getparent().remove(paragraph)

    def track(self, words, text, *, author):
        """Append text as a tracked change."""
        markup = _TRACKED.format(nsdecls("w"), author, text)
        self.find(words)._p.append(parse_xml(markup))

    def track_paragraph(self, words, text, *, author):
        """Insert a paragraph before another as a tracked change."""
        mark = f'<w:pPr><w:rPr><w:ins w:id="901" w:author="{author}"/></w:rPr></w:pPr>'
        added = _TRACKED.format("", author, text)
        paragraph = parse_xml(f"<w:p {nsdecls('w')}>{mark}{added}</w:p>")
        self.find(words)._p.addprevious(paragraph)

    def track_deletion(self, words, *, author):
        """Delete a paragraph's text as a tracked change."""
        for run in self.find(words).runs:
            deletion = parse_xml(
                f'<w:del {nsdecls("w")} w:id="902" w:author="{author}"/>'
            )
            run._r.addprevious(deletion)
            deletion.append(run._r)
            for text in run._r.findall(qn("w:t")):
                text.tag = qn("w:delText")

    def comment(self, words, text, *, author):
        self.document.add_comment(self.find(words).runs, text=text, author=author)

    def edit_randomly(self, rng, sentence):
        """Insert a sentence or delete a paragraph; return the removed text."""
        paragraph = rng.choice(self.paragraphs)
        before = paragraph.text
        kind = rng.choice(["write", "write", "add", "replace", "delete"])
        if kind == "write":
            paragraph.add_run(f" {sentence}")
        elif kind == "add":
            paragraph.insert_paragraph_before(sentence)
        elif kind == "replace":
            self._rewrite(paragraph, sentence)
            return before
        else:
            paragraph._p.getparent().remove(paragraph._p)
            return before + sentence
        return ""

    def save(self):
        output = BytesIO()
        self.document.save(output)
        return output.getvalue()


def reimport_word(data, markdown):
    """Read an edited Word file as an upload does, without its tracked changes."""
    original = parse_original(markdown)
    return read_versions(data, markdown, original, (), KnownNames()).untracked
