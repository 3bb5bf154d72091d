"""What the check reports."""

from typing import NamedTuple

IMAGE, URL, COMMAND, API_VERSION, FILE = "image", "url", "command", "api", "file"


class Entry(NamedTuple):
    """A key of `kit.toml` that would solve a problem. `is_found` means that the kit already has the files at `path`."""

    table: str
    key: str
    path: str = ""
    is_found: bool = False


class Problem(NamedTuple):
    """Something that will not work. `message` is in the reader's language."""

    kind: str
    subject: str
    message: str
    entry: Entry | None = None


class Finding(NamedTuple):
    """A problem at one line of a file."""

    path: str
    line: int
    problem: Problem

    def __str__(self) -> str:
        kind, subject, message, _ = self.problem
        return f"{self.path}:{self.line}: {kind} {subject}: {message}"


class Report(NamedTuple):
    """`checked` counts the files that were read, and `draft` is the text of a `kit.toml`."""

    checked: int
    findings: list[Finding]
    draft: str
    notices: list[str]
