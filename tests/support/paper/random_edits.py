"""The edits that people make to a draft, chosen at random.

Each edit returns its description, or None if the draft has no place for it.
"""

import itertools
import re
from dataclasses import dataclass

from support.paper.open_draft import CHAPTER, RECORD, SUBHEADING, Kind
from support.paper.printed_paper import photo

_AUTOMATIC_CHAPTERS = (
    *("Summary", "Recommendations", "Practices", "Cross-cutting analysis"),
    *("About the group", "About this paper"),
)
_FURTHER = "Further practices"
# With many of its ten chapters gone, a file would count as an excerpt.
_FEWEST_CHAPTERS = 7
_ADDRESSEES = ("Regional authorities", "National governments", "European institutions")
_ADJECTIVES = ("quiet", "rural", "shared", "modest", "patient", "steady", "winter")
_NOUNS = ("harbours", "bridges", "lanterns", "gardens", "ferries", "markets", "mills")
_SENTENCES = (
    "Members often mention {}.",
    "Little is known so far about {}.",
    "One region has asked for {} instead.",
)
_FACTS = re.compile(r"(\w+) \w+ · (\w+), (\w+)")
_NOT_PROSE = re.compile(r"Funding\.|Related rec|Evidence:|Addressed to:|.* · ")
_AUTOMATIC_WORD = re.compile(
    r"(?:Licence: .* may|Evidence:|Related recommendation:) (\w+)"
    r"|Digitalisation brings together (two) clusters from"
)


@dataclass(frozen=True)
class Edit:
    name: str
    description: str

    def __str__(self):
        return f"{self.name}: {self.description}"


class Editor:
    """Makes random choices in an open draft; no phrase is typed twice."""

    def __init__(self, draft, rng):
        self.draft = draft
        self.rng = rng
        self._phrases = [*map(" ".join, itertools.product(_ADJECTIVES, _NOUNS))]
        rng.shuffle(self._phrases)

    def make(self, edits, count):
        """Make this number of edits, each drawn from ``edits``."""
        made = []
        while len(made) < count:
            edit = self.rng.choice(edits)
            if description := edit(self):
                made.append(Edit(edit.__name__, description))
        return made

    def pick(self, choices):
        choices = list(choices)
        return self.rng.choice(choices) if choices else None

    def phrase(self):
        return self._phrases.pop()

    def title(self):
        return self.phrase().capitalize()

    def sentence(self):
        return self.pick(_SENTENCES).format(self.phrase())

    def word_of(self, block):
        """Return a word that occurs once, after any label and before another word."""
        text = re.sub(r"^Lessons for others\.", "", block.text)
        words = re.findall(r"(?<= )[a-z]{4,}(?= )", text)
        return self.pick(word for word in words if block.text.count(word) == 1)

    def records(self, letter):
        pattern = re.compile(rf"\({letter}-\d+\)$")
        return [b for b in self.draft.blocks if b.level and pattern.search(b.text)]

    def inside(self, headings):
        return [block for heading in headings for block in self.draft.part(heading)[1:]]

    def written_chapters(self):
        chapters = self.draft.headings(CHAPTER)
        return [
            block for block in chapters if block.original not in _AUTOMATIC_CHAPTERS
        ]

    def themes(self):
        """Return the theme headings; the last is always Further practices."""
        chapters = self.draft.headings(CHAPTER)
        blocks = self.inside(b for b in chapters if b.original == "Practices")
        return [block for block in blocks if block.level == SUBHEADING]

    def written_paragraphs(self):
        blocks = self.inside(self.written_chapters())
        return [block for block in blocks if block.kind is Kind.PARAGRAPH]

    def loose_paragraphs(self):
        """Return the paragraphs that have no label and are not a field of their own."""
        found = self.written_paragraphs()
        for practice in self.records("P"):
            part = self.draft.part(practice)
            start, end = (
                next(n for n, block in enumerate(part) if block.text.startswith(label))
                for label in ("The approach.", "Results.")
            )
            found += [b for b in part[start + 1 : end] if b.kind is Kind.PARAGRAPH]
        return found

    def prose(self, headings=None):
        """Return the blocks in people's own words."""
        everywhere = [*self.written_chapters(), *self.records("P"), *self.records("R")]
        blocks = self.inside(headings or everywhere)
        return [
            b for b in blocks if b.text and not (b.level or _NOT_PROSE.match(b.text))
        ]

    def untouched(self, pattern):
        """Pick a block that starts like this, and is still as in the draft."""
        blocks = (b for b in self.draft.blocks if b.text == b.original)
        return self.pick(block for block in blocks if re.match(pattern, block.text))

    def end_of(self, heading):
        """Return the block that follows a part."""
        return self.draft.after(self.draft.part(heading)[-1])

    def is_whole(self, heading):
        return all(map(self.draft.can_cut_before, (heading, self.end_of(heading))))

    def can_lose_a_chapter(self):
        chapters = self.draft.headings(CHAPTER)
        return sum(bool(block.original) for block in chapters) > _FEWEST_CHAPTERS

    def change(self, block, old, new):
        description = f"{old!r} to {new!r} in {block.text!r}"
        self.draft.replace(block, old, new)
        return description

    def reorder(self, movable, places):
        """Move one of these parts in front of another block."""
        if not (heading := self.pick(movable)):
            return None
        unchanged = (heading, self.end_of(heading))
        if not (place := self.pick(b for b in places if b not in unchanged)):
            return None
        self.draft.move(self.draft.part(heading), before=place)
        return f"{heading.text!r} before {place.text!r}"

    def reorder_records(self, letter):
        """Move a record among those under the same heading."""
        records = self.records(letter)
        heading = self.pick(records)
        above = self.draft.blocks[: self.draft.blocks.index(heading)]
        parent = next(b for b in reversed(above) if 0 < b.level < heading.level)
        siblings = [block for block in self.draft.part(parent) if block in records]
        return self.reorder([heading], [*siblings, self.end_of(parent)])

    def delete_part(self, headings):
        if not (heading := self.pick(headings)):
            return None
        self.draft.delete(self.draft.part(heading))
        return repr(heading.text)


# --- Text ---


def reword(editor, headings=None):
    block = editor.pick(editor.prose(headings))
    word = editor.word_of(block)
    return word and editor.change(block, word, editor.phrase())


def retitle_record(editor):
    heading = editor.pick([*editor.records("P"), *editor.records("R")])
    return editor.change(heading, heading.text.split()[0], editor.title())


def add_paragraph(editor):
    above, text = editor.pick(editor.loose_paragraphs()), editor.sentence()
    editor.draft.insert(text, before=editor.draft.after(above))
    return f"{text!r} after {above.text!r}"


def delete_paragraph(editor):
    block = editor.pick(editor.loose_paragraphs())
    editor.draft.delete([block])
    return repr(block.text)


def move_paragraph(editor):
    written = editor.written_paragraphs()
    block = editor.pick(editor.pick([written, editor.loose_paragraphs()]))
    if not block:
        return None
    # A practice has no footnotes.
    places = written if block.has_footnote else editor.loose_paragraphs()
    unchanged = (block, editor.draft.after(block))
    if not (place := editor.pick(b for b in places if b not in unchanged)):
        return None
    editor.draft.move([block], before=place)
    return f"{block.text!r} before {place.text!r}"


def strike_word(editor):
    block = editor.pick(editor.prose())
    if not (word := editor.word_of(block)):
        return None
    description = f"{word!r} in {block.text!r}"
    editor.draft.strike(block, word)
    return description


def edit_automatic_text(editor):
    block = editor.untouched(_AUTOMATIC_WORD)
    found = _AUTOMATIC_WORD.match(block.text)
    return editor.change(block, found[1] or found[2], editor.phrase())


# --- The cover and chapters ---


def change_title(editor):
    block = editor.untouched(r"Digitalisation white paper$|Good practices and")
    return block and editor.change(block, block.text, editor.title())


def reorder_chapters(editor):
    chapters = editor.draft.headings(CHAPTER)
    places = filter(editor.draft.can_cut_before, chapters)
    return editor.reorder(filter(editor.is_whole, chapters), places)


def rename_chapter(editor):
    chapters = editor.draft.headings(CHAPTER)
    block = editor.pick(block for block in chapters if block.text == block.original)
    return block and editor.change(block, block.text, editor.title())


def add_chapter(editor):
    place, title = editor.pick(editor.draft.headings(CHAPTER)), editor.title()
    editor.draft.insert(title, before=place, level=CHAPTER)
    editor.draft.insert(editor.sentence(), before=place)
    return f"{title!r} before {place.text!r}"


def split_chapter(editor):
    part = editor.inside([editor.pick(editor.written_chapters())])
    place = editor.pick([block for block in part if block.kind is Kind.PARAGRAPH][1:])
    if not place:
        return None
    heading = editor.draft.insert(editor.title(), before=place, level=CHAPTER)
    return f"{heading.text!r} before {place.text!r}"


def join_chapters(editor):
    written = editor.written_chapters()
    heading = editor.pick(b for b in map(editor.end_of, written) if b in written)
    if not heading or not editor.can_lose_a_chapter():
        return None
    editor.draft.delete([heading])
    return f"{heading.text!r} to the one above"


def delete_chapter(editor):
    if not editor.can_lose_a_chapter():
        return None
    about = [b for b in editor.draft.blocks if b.original == "About the group"]
    chapters = [*editor.written_chapters(), *about]
    return editor.delete_part(filter(editor.is_whole, chapters))


# --- Themes, practices and recommendations ---


def reorder_themes(editor):
    themes = editor.themes()
    return editor.reorder((b for b in themes if b.text != _FURTHER), themes)


def reorder_practices(editor):
    return editor.reorder_records("P")


def reorder_recommendations(editor):
    return editor.reorder_records("R")


def move_practice(editor):
    practice = editor.pick(editor.records("P"))
    others = (b for b in editor.themes() if practice not in editor.draft.part(b))
    theme = editor.pick(others)
    siblings = [block for block in editor.draft.part(theme) if block.level == RECORD]
    place = editor.pick([*siblings, editor.end_of(theme)])
    return _put_under(editor, practice, theme, place)


def move_practice_to_new_theme(editor):
    place = editor.pick(editor.themes())
    theme = editor.draft.insert(editor.title(), before=place, level=SUBHEADING)
    return _put_under(editor, editor.pick(editor.records("P")), theme, place)


def _put_under(editor, practice, theme, place):
    if place:
        editor.draft.move(editor.draft.part(practice), before=place)
        edited = editor.rng.random() < 0.5 and reword(editor, [practice])
        moved = f"{practice.text!r} under {theme.text!r}, before {place.text!r}"
        return f"{moved}, and {edited}" if edited else moved
    return None


def delete_practice(editor):
    return editor.delete_part(editor.records("P"))


def delete_recommendation(editor):
    recommendations = editor.records("R")
    return len(recommendations) > 1 and editor.delete_part(recommendations)


def correct_organisation(editor):
    block = editor.untouched(_FACTS)
    return block and editor.change(block, _FACTS.match(block.text)[1], editor.title())


def correct_place(editor):
    if not (block := editor.untouched(_FACTS)):
        return None
    _, region, country = _FACTS.match(block.text).groups()
    other = "Latvia" if country == "Estonia" else "Estonia"
    return editor.change(block, *editor.pick([(region, "Valga"), (country, other)]))


def correct_amount(editor):
    block = editor.untouched(r"Funding\.")
    thousands = block and re.search(r"\d+", block.text)[0]
    return block and editor.change(block, thousands, str(int(thousands) + 15))


def correct_addressee(editor):
    if not (block := editor.untouched("Addressed to:")):
        return None
    old = next(name for name in _ADDRESSEES if name in block.text)
    return editor.change(block, old, editor.pick(n for n in _ADDRESSEES if n != old))


def add_picture(editor):
    practice = editor.pick(editor.records("P"))
    part = editor.draft.part(practice)
    if not editor.draft.takes_pictures or any(b.kind is Kind.OTHER for b in part):
        return None
    place = editor.pick(part[2:])
    size = (editor.rng.randrange(200, 400), 150)
    editor.draft.insert_picture(photo(size), before=place)
    return f"in {practice.text!r} before {place.text!r}"


TEXT_EDITS = (reword, add_paragraph, delete_paragraph)
ALL_EDITS = (
    *(*TEXT_EDITS, move_paragraph, strike_word, edit_automatic_text, change_title),
    *(reorder_chapters, rename_chapter, add_chapter, split_chapter, join_chapters),
    *(delete_chapter, reorder_themes, reorder_practices, reorder_recommendations),
    *(move_practice, move_practice_to_new_theme, delete_practice),
    *(delete_recommendation, correct_organisation, correct_place, correct_amount),
    *(correct_addressee, retitle_record, add_picture),
)
