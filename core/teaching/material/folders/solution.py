"""Splits `solution.txt` into the commands of each step, and writes the `begin`, `next` and `open` between them."""

import re
from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Self

from core.teaching.authoring.solutions.player import END
from core.teaching.material.folders.text_files import lines_of, terminated, typed_text, with_content

NAVIGATION = re.compile(r"(?m)^> (?=(?:begin|next|open)(?: |[^\S\n]*$))")
NOT_OUTPUT = re.compile(r"> |#|\|( |$)|\s*$")
COMPARABLE_TITLE = re.compile(r"\w[\w ,:;?!'()/-]*[\w?!')]")
"""Any other title could be read as a command, a comment or a pattern, so the solution does not expect it."""
BEGIN, NEXT, OPEN = "begin", "next", "open"


@dataclass(frozen=True, slots=True)
class Section:
    """The lines of one step.

    entry       the command that enters the step, with its expected output; empty if there is none
    title       the title of the step when the entry was read
    is_skipped  whether the solution leaves the step with `open`, and so need not pass it
    """

    entry: str = ""
    title: str = ""
    body: str = ""
    is_skipped: bool = False

    @property
    def script(self) -> str:
        """The commands, without the empty lines around them."""
        return terminated(self.body.strip("\n"))

    def with_script(self, script: str) -> Self:
        """Only the editor moves between steps, so a `next` in the script becomes a command of the shell."""
        if self.script in (script, terminated(typed_text(script))):
            return self
        body = with_content(self.body, NAVIGATION.sub("> $ ", typed_text(script)))
        if body.endswith("\\\n"):  # the following `next` would continue that line
            body += "\n"
        return replace(self, body=body, is_skipped=False)


@dataclass(frozen=True, slots=True)
class Solution:
    """`sections` has the steps that the solution reaches, by key. `ending` starts with the last `next`."""

    preamble: str = ""
    sections: Mapping[str, Section] = field(default_factory=dict)
    ending: str = ""

    def with_section(self, key: str, section: Section) -> Self:
        """Replace the lines of a step."""
        return replace(self, sections={**self.sections, key: section})

    def text(self, titles: Mapping[str, str], find: Callable[[str], str | None]) -> str:
        """Return the file for steps with these keys and titles. `find` returns the key that a name means."""
        pieces = [self.preamble, *self._section_texts(titles, find), self.ending]
        return "".join(map(terminated, pieces))

    def _section_texts(self, titles: Mapping[str, str], find: Callable[[str], str | None]) -> Iterator[str]:
        keys = list(titles)
        while keys and not self.ending and keys[-1] not in self.sections:
            keys.pop()
        word = BEGIN
        for key in keys:
            section = self.sections.get(key, Section())
            is_passed_over = word == OPEN and section.is_skipped and not section.entry and not section.body
            if not is_passed_over or key == keys[-1]:
                entry = _opening(section, key, find) if word == OPEN else _entry(section, word, titles[key])
                yield entry + _separated(entry, section.body)
            word = OPEN if section.is_skipped else NEXT


def read_sections(text: str, titles: Mapping[str, str], find: Callable[[str], str | None]) -> Solution:
    """Split a solution for steps with these keys and titles. `find` returns the key that a name means."""
    keys, lines = list(titles), lines_of(text)
    start = next((index for index, line in enumerate(lines) if line.startswith("> ")), len(lines))
    if not keys or not text:
        return Solution(text)
    sections, place, index = {}, 0, start
    entry = _entry_at(lines, start) if _word(lines, start) == BEGIN else []
    while True:
        body_start = index + len(entry)
        index, target = _next_move(lines, body_start, keys, place, find)
        is_skipped = _word(lines, index) == OPEN
        body = "".join(lines[body_start:index])
        sections[keys[place]] = Section("".join(entry), titles[keys[place]], body, is_skipped)
        if target == len(keys):
            return Solution("".join(lines[:start]), sections, "".join(lines[index:]))
        sections |= {key: Section(is_skipped=True) for key in keys[place + 1 : target]}
        place, entry = target, _entry_at(lines, index)


def new_solution() -> Solution:
    """Return a solution that goes through all steps without doing anything."""
    return Solution(ending=f"> {NEXT}\n{END}\n")


def without_output(script: str, words: Sequence[str]) -> str:
    """Remove the expected output of the commands that start with one of these words."""
    kept, is_affected = [], False
    for line in lines_of(script):
        if line.startswith("> "):
            is_affected = line[2:].strip().partition(" ")[0] in words
        if not is_affected or NOT_OUTPUT.match(line):
            kept.append(line)
    return "".join(kept)


def _word(lines: Sequence[str], index: int) -> str:
    is_command = index < len(lines) and lines[index].startswith("> ")
    return lines[index][2:].rstrip().partition(" ")[0] if is_command else ""


def _argument(line: str) -> str:
    return line[2:].rstrip().partition(" ")[2]


def _entry_at(lines: Sequence[str], index: int) -> list[str]:
    has_output = index + 1 < len(lines) and not NOT_OUTPUT.match(lines[index + 1])
    return list(lines[index : index + 1 + has_output])


def _next_move(
    lines: Sequence[str], start: int, keys: list[str], place: int, find: Callable[[str], str | None]
) -> tuple[int, int]:
    """Return the index of the line that leaves the step at `place`, and the place that it leads to."""
    for index in range(start, len(lines)):
        if _word(lines, index) == NEXT:
            return index, place + 1
        if _word(lines, index) == OPEN and (key := find(_argument(lines[index]))) in keys[place + 1 :]:
            return index, keys.index(str(key))
    return len(lines), len(keys)


def _entry(section: Section, word: str, title: str) -> str:
    lines = lines_of(section.entry)
    is_unchanged = _word(lines, 0) == word and (len(lines) == 1 or title == section.title)
    if is_unchanged:
        return terminated(section.entry)
    needs_no_begin = word == BEGIN and not lines and section.title and section.body.startswith("> ")
    if needs_no_begin:
        return ""
    return f"> {word}\n{title}\n" if COMPARABLE_TITLE.fullmatch(title) else f"> {word}\n"


def _opening(section: Section, key: str, find: Callable[[str], str | None]) -> str:
    lines = lines_of(section.entry)
    is_unchanged = _word(lines, 0) == OPEN and find(_argument(lines[0])) == key
    return terminated(section.entry) if is_unchanged else f"> {OPEN} {key}\n"


def _separated(entry: str, body: str) -> str:
    """Keep a first line without `>` from becoming the expected title."""
    could_be_title = entry.count("\n") == 1 and not NOT_OUTPUT.match(body.partition("\n")[0])
    return f"\n{body}" if could_be_title else body
