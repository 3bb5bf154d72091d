"""Translations of a lab, from gettext files such as `de.po` in its folder. The demo scripts share one such file.

A lab is judged and stored in its original language, and translated only for display. Each paragraph is one message, and
commands are not translated. The file is untrusted: an invalid translation is ignored, and reported with its line.
"""

import re
import unicodedata
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import NamedTuple, Protocol

import polib
from django import template

from core.lib.language import LANGUAGES, Phrase, language
from core.teaching.parsing.fields import BadLab, find_file, text_of
from core.teaching.parsing.text import misfits, paragraphs

FILES = {code: f"{code}.po" for code in LANGUAGES}
COMMENT = re.compile(r"^( *# )(\S.*)$", re.MULTILINE)
COMMAND = re.compile(r"`([^`]+)`")
ALIKE = {
    "[[marks]]": re.compile(r"\[\[([^\[\]|]+)(?:\|[^\[\]]+)?\]\]"),
    "links": re.compile(r"\]\(([^()]+)\)"),
    "placeholders": re.compile(r"\{[a-z]+\}"),
    "code spans": COMMAND,
}
"""What a translation has as its text has it."""
TIMES, SPARE = 3, 40  # how much longer than its text it may be: one paragraph can stand in a lesson ten thousand times

NO_CATALOGUE = "this is not a valid gettext (.po) file"
TOO_LONG = f"this translation is more than {TIMES} times as long as the original"
UNLIKE = "the {what} in this translation differ from the original: {which}"

register = template.Library()


class Text(NamedTuple):
    """An author's text, and `where` it is, for its translator. Of a program, only the comments are translated."""

    where: str
    words: str
    is_program: bool = False

    def messages(self) -> list[str]:
        """What there is to translate."""
        if self.is_program:
            return [comment for _, comment in COMMENT.findall(self.words)]
        return [
            piece for piece, is_prose in paragraphs(self.words) if is_prose and re.search(r"\w", COMMAND.sub("", piece))
        ]

    def translated(self, known: Mapping[str, str]) -> str:
        """With those of its messages that are `known`."""
        if self.is_program:
            return COMMENT.sub(
                lambda found: found[1] + message_key(known.get(message_key(found[2]), found[2])), self.words
            )
        pieces = paragraphs(self.words)
        return "\n".join(known.get(message_key(piece), piece) if is_prose else piece for piece, is_prose in pieces)


@dataclass(frozen=True, slots=True)
class Translations:
    """
    texts     language → an author's text → what is shown for it
    lacking   language → how many messages are shown in the author's words
    problems  what is wrong in the files
    """

    texts: dict[str, dict[str, str]] = field(default_factory=dict)
    lacking: dict[str, int] = field(default_factory=dict)
    problems: list[BadLab] = field(default_factory=list)

    def say(self, text: str) -> str:
        """An author's text, or a phrase of ours about one, in the language that is spoken now."""
        return text.translated(self.say) if isinstance(text, Phrase) else self.texts.get(language(), {}).get(text, text)


class Translated(Protocol):
    """A lab or a demo script."""

    @property
    def translations(self) -> Translations:
        """Of its texts."""


@register.filter
def translate_in(text: str, work: Translated) -> str:
    """`{{ step.title|translate_in:lab }}`. It is escaped like any other text of a stranger."""
    return work.translations.say(text)


def read_translations(folder: Path, texts: Sequence[Text], fill: Callable[[str], str] = str) -> Translations:
    """Return the usable translations in a folder. `fill` replaces the variables of a drill."""
    found = Translations()
    for code, name in FILES.items():
        if not find_file(folder, name).exists():
            continue
        wanted, known = {message_key(message) for text in texts for message in text.messages()}, {}
        try:
            entries = _catalogue(folder / name).translated_entries()
        except BadLab as error:
            found.problems.append(error)
            continue
        for entry in entries:
            entry.msgid, entry.msgstr = fill(entry.msgid), fill(entry.msgstr)
        for entry in (entry for entry in entries if entry.msgstr.strip() and message_key(entry.msgid) in wanted):
            if fault := next(_faults(message_key(entry.msgid), entry.msgstr), ""):
                found.problems.append(BadLab(name, entry.linenum or 1, fault))
            else:
                known[message_key(entry.msgid)] = entry.msgstr.strip()
        found.texts[code] = {text.words: text.translated(known) for text in texts}
        found.lacking[code] = len(wanted) - len(known)
    return found


def updated(folder: Path, code: str, texts: Iterable[Text]) -> polib.POFile:
    """The file of a language with the messages that there are now, in the order in which they are read. The translation of
    a text that was changed stays at its end, as obsolete. Raises BadLab."""
    path = find_file(folder, FILES[code])
    old, new = _catalogue(path) if path.exists() else polib.POFile(), polib.POFile(wrapwidth=0)
    new.header = old.header
    new.metadata = old.metadata | {"Language": code, "Content-Type": "text/plain; charset=UTF-8"}
    left, seen = {message_key(entry.msgid): entry for entry in old}, set()
    for where, message in ((text.where, message) for text in texts for message in text.messages()):
        if message_key(message) not in seen:
            seen.add(message_key(message))
            entry = left.pop(message_key(message), polib.POEntry())
            entry.msgid, entry.comment, entry.obsolete = message, message_key(where), False
            new.append(entry)
    reused = set(map(id, new))
    for entry in old:
        has_work = any((entry.msgstr, entry.msgstr_plural, entry.msgctxt, entry.tcomment, entry.occurrences))
        if has_work and id(entry) not in reused:
            entry.obsolete = True
            new.append(entry)
    return new


def _catalogue(path: Path) -> polib.POFile:
    """Raises BadLab."""
    text = text_of(path) + "\n"  # else polib would take a text that is the name of a file for that file
    try:
        return polib.pofile(text, encoding="utf-8")
    except OSError as error:
        line = re.search(r"\(line (\d+)\)", str(error))
        raise BadLab(path.name, int(line[1]) if line else 1, NO_CATALOGUE) from None


def _faults(text: str, translation: str) -> Iterator[str]:
    if len(translation) > TIMES * len(text) + SPARE:
        yield TOO_LONG
    for what, pattern in ALIKE.items():
        if odd := set(pattern.findall(text)) ^ set(pattern.findall(message_key(translation))):
            yield UNLIKE.format(what=what, which=", ".join(map(repr, sorted(odd))))
    if "<" in translation or "[" in translation:
        own = {problem for _, problem in misfits(text)}  # a choice is no Markdown, and may well say <none>
        yield from (problem for _, problem in misfits(translation) if problem not in own)


def message_key(text: str) -> str:
    """By this a message is known, wherever its lines end and however its accents are composed."""
    return unicodedata.normalize("NFC", " ".join(text.split()))
