"""Decides whether a command may replace a file: only if that loses nothing but cluster-viz's output of the same kind."""

import os
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path
from typing import IO, NamedTuple

PAGE_MAX = 256 << 20  # bytes of an HTML file that are searched
HTML_START = b"<!doctype html"


class ForeignFile(Exception):
    """Writing would destroy a file's content. The message names the file, and says what to do instead."""


class OutputKind(NamedTuple):
    """`name` completes "it is not …". `recognizes` returns whether a file with content is safe to replace."""

    name: str
    recognizes: Callable[[IO[bytes]], bool]
    remedy: str = "choose another file, or delete this one first"


def check_replaceable(path: Path, kind: OutputKind) -> None:
    """Raise ForeignFile unless `path` is missing, empty, a device or a pipe, or of this kind."""
    if not os.path.isfile(path):
        return
    with suppress(OSError), path.open("rb") as file:
        if not file.peek(1) or kind.recognizes(file):
            return
    raise ForeignFile(f"{path} exists and is not {kind.name}; {kind.remedy}")


def page_kind(name: str, body_class: str) -> OutputKind:
    """Return the kind of the HTML files that cluster-viz writes with this class on their body."""
    marks = (" · cluster-viz</title>".encode(), f'<body class="{body_class}"'.encode())

    def recognizes(file: IO[bytes]) -> bool:
        page = file.read(PAGE_MAX).lstrip()
        return page[: len(HTML_START)].lower() == HTML_START and all(mark in page for mark in marks)

    return OutputKind(name, recognizes)
