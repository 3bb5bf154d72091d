"""The manual's rendered pages and its table of contents. Each process reads a file once.

The README's tables of pages are the table of contents of the guide, and a folder's `index.md` has that of the folder.
A row with a bold word starts a chapter, and the rows before the first chapter are the task pages.
"""

import posixpath
import re
import threading
from dataclasses import dataclass, field
from functools import cache

from django.utils.safestring import SafeString

from core.web.dashboard.manual.files import README, address_of, page_names, path_of
from core.web.dashboard.manual.rendering import Page, render_line, render_page
from core.web.dashboard.manual.search import SearchIndex

_INDEX_LOCK = threading.Lock()
CHAPTER_ROW = re.compile(r"\| \*\*(?P<title>.+)\*\* \| \|")
PAGE_ROW = re.compile(r"\| \[(?P<title>[^]]+)\]\((?P<name>[\w/-]+\.md)(?P<fragment>#[\w-]+)?\) \| (?P<topic>.+) \|")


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
def contents(source: str = README) -> list[Chapter]:
    """Return the chapters that the file `source` lists."""
    chapters = [Chapter("Get started")]
    for line in _read(source).splitlines():
        if row := CHAPTER_ROW.fullmatch(line):
            chapters.append(Chapter(row["title"]))
        elif row := PAGE_ROW.fullmatch(line):
            topic = render_line(row["topic"], source, "")
            name = posixpath.join(posixpath.dirname(source), row["name"])
            address = address_of(name) + (row["fragment"] or "")
            chapters[-1].entries.append(Entry(row["title"], address, topic))
    return [chapter for chapter in chapters if chapter.entries]


def navigation(address: str) -> list[Chapter]:
    """Return the chapters of the guide, followed by those of the folder that has this page."""
    folder = address.partition("/")[0]
    index = f"docs/{folder}/index.md"
    if index in page_names().values():
        return [*contents(), *contents(index)]
    return contents()


@cache
def page_at(address: str) -> Page:
    """Return the page. Raises KeyError if there is none."""
    name = page_names()[address]
    return render_page(_read(name), name)


def all_pages() -> list[Page]:
    """Return every page."""
    return [page_at(address) for address in page_names()]


def search_index() -> SearchIndex:
    """Return the index of every page. The first search builds it, and simultaneous ones wait for that."""
    with _INDEX_LOCK:
        return _search_index()


@cache
def _search_index() -> SearchIndex:
    return SearchIndex(all_pages())


def _read(name: str) -> str:
    return path_of(name).read_text(encoding="utf-8")
