"""The manual's rendered pages and its table of contents. Each process reads a file once.

The README's tables of pages are the only table of contents. A row with a bold word starts a chapter, and the rows
before the first chapter are the task pages.
"""

import re
from dataclasses import dataclass, field
from functools import cache
from pathlib import PurePosixPath

from django.utils.safestring import SafeString

from core.dashboard.manual.files import DECISIONS, README, address_of, page_names, path_of
from core.dashboard.manual.rendering import Page, render_line, render_page

CHAPTER_ROW = re.compile(r"\| \*\*(?P<title>.+)\*\* \| \|")
PAGE_ROW = re.compile(r"\| \[(?P<title>[^]]+)\]\((?P<name>[\w/-]+\.md)\) \| (?P<topic>.+) \|")


@dataclass(frozen=True, slots=True)
class Entry:
    """A page in the table of contents. The links in `topic` are relative to the manual's first page."""

    title: str
    address: str
    topic: SafeString


@dataclass(frozen=True, slots=True)
class Chapter:
    """A group of pages."""

    title: str
    entries: list[Entry] = field(default_factory=list)


@cache
def contents() -> list[Chapter]:
    """Return the chapters. The first has the task pages."""
    chapters = [Chapter("Get started")]
    for line in _read(README).splitlines():
        if row := CHAPTER_ROW.fullmatch(line):
            chapters.append(Chapter(row["title"]))
        elif row := PAGE_ROW.fullmatch(line):
            topic = render_line(row["topic"], README, "")
            chapters[-1].entries.append(Entry(row["title"], address_of(row["name"]), topic))
    return chapters


@cache
def page_at(address: str) -> Page:
    """Return the page. Raises KeyError if there is none."""
    name = page_names()[address]
    return render_page(_list_of_decisions() if name == DECISIONS else _read(name), name)


def all_pages() -> list[Page]:
    """Return every page."""
    return [page_at(address) for address in page_names()]


def _list_of_decisions() -> str:
    lines = ["# Decision records"]
    for address, name in page_names().items():
        if name.startswith(f"{DECISIONS}/"):
            lines.append(f"- [{page_at(address).title}](decisions/{PurePosixPath(name).name})")
    return "\n".join(lines)


def _read(name: str) -> str:
    return path_of(name).read_text(encoding="utf-8")
