"""Edits a drill's `scripts.txt` section by section, and keeps every other line. Pure.

The editor writes `== setup` in three parts: the commands that add users, those that create the starting cluster, and
below the comment FAULT those that break it. Without that comment, everything after the users is the fault.
"""

import re
from dataclasses import dataclass
from itertools import pairwise
from typing import NamedTuple, Self

from core.lib.kube.users import USERS
from core.teaching.drills.script import HEADING

FAULT = "# The fault"
FAULT_LINE = re.compile(rf"^{FAULT}\r?$\n?", re.MULTILINE)
USERS_LINES = re.compile(rf"(?:> kubectl annotate \S+ -n \S+ --overwrite '{re.escape(USERS)}=.*\n)*")
SECTION_START = re.compile(r"^==", re.MULTILINE)


class Section(NamedTuple):
    """`body` is the text between the offsets `start` and `end`, without the blank lines after it.

    `kind` is empty if the heading is invalid, and `cause` if all causes share the section.
    """

    kind: str
    name: str
    cause: str
    body: str
    heading: int
    start: int
    end: int


@dataclass(frozen=True, slots=True)
class Setup:
    """The parts of `== setup`. `start` is None if the section has no comment FAULT."""

    users: str
    start: str | None
    fault: str

    @classmethod
    def read(cls, body: str) -> Self:
        """Split the body of the section."""
        users = USERS_LINES.match(body)
        assert users is not None, "the pattern matches an empty text"
        *start, fault = FAULT_LINE.split(body[users.end() :], maxsplit=1)
        return cls(users[0], start[0] if start else None, fault)

    @property
    def body(self) -> str:
        """The text of the section."""
        start = "" if self.start is None else f"{self.start}{FAULT}\n"
        return f"{self.users}{start}{self.fault}"


def sections_of(text: str) -> list[Section]:
    """Return the sections in their order."""
    headings = [found.start() for found in SECTION_START.finditer(text)]
    sections, cause = [], ""
    for heading, following in pairwise([*headings, len(text)]):
        line, newline, rest = text[heading:following].partition("\n")
        found = HEADING.fullmatch(line.rstrip())
        kind, name = (found[1] or found[2], found[3] or "") if found else ("", "")
        cause = name if kind == "cause" else cause
        start = heading + len(line + newline)
        body = re.sub(r"(?:(?<=\n)|\A)(?:[ \t\r]*\n)*\Z", "", rest)
        sections.append(Section(kind, name, cause, body, heading, start, start + len(body)))
    return sections


def with_body(text: str, section: Section, body: str) -> str:
    """Return the file with other commands in one section. Raises ValueError if they would start a section."""
    before = text[: section.start].removesuffix("\n")
    return f"{before}\n{_as_body(body)}{text[section.end :]}"


def with_section(text: str, heading: str, body: str) -> str:
    """Return the file with a new section that all causes share. Raises ValueError like `with_body`."""
    section = f"== {heading}\n{_as_body(body)}"
    later = (each.heading for each in sections_of(text) if heading == "setup" or each.cause)
    if (offset := next(later, None)) is not None:
        return f"{text[:offset]}{section}\n{text[offset:]}"
    return f"{text.rstrip()}\n\n{section}".lstrip()


def without_section(text: str, section: Section) -> str:
    """Return the file without a section and the blank lines after it."""
    rest = text[section.end :].lstrip("\r\n")
    return text[: section.heading] + rest if rest else text[: section.heading].rstrip() + "\n"


def _as_body(script: str) -> str:
    if SECTION_START.search(script):
        raise ValueError("a line starts with ==")
    return f"{script.rstrip()}\n" if script.strip() else ""
