"""Collects the confidential values of logged commands and their files. A dry run stores none of them in the cluster."""

import re
from collections.abc import Iterator, Mapping
from pathlib import PurePosixPath

from core.lib.confidential import Value, values_in_entry, values_in_text
from core.lib.confidential.texts import SECRET_COMMAND
from core.models import UserCommand

SECRET_SOURCES = re.compile(rf"{SECRET_COMMAND.pattern}((?:\\\n|[^;|&\n])*)|secretGenerator:(.*(?:\n[ -].*)*)")
VARIABLE = re.compile(r"^([\w.-]+)=(?!=*$)(.*)", re.MULTILINE)


def logged_values(commands: list[UserCommand], more_files: Mapping[str, str | None] | None = None) -> Iterator[Value]:
    """The commands are read together, because one can set a variable that another writes to a Secret."""
    texts = [text for row in commands for text in (row.text, *row.container_lines, *row.files.values()) if text]
    texts += filter(None, (more_files or {}).values())
    yield from values_in_text("\n---\n".join(dict.fromkeys(texts)))
    for row in commands:
        for name, content in _secret_files(row):
            for key, text in VARIABLE.findall(content) or [(name, content)]:
                yield from values_in_entry(key, text)


def _secret_files(row: UserCommand) -> Iterator[tuple[str, str]]:
    """Yield the name and the content of each file from which a command makes a Secret. It can name their folder."""
    sources = SECRET_SOURCES.findall("\n".join(filter(None, [row.text, *row.files.values()])))
    words = set(re.findall(r"[\w.-]+", " ".join(map("".join, sources))))
    for path, content in row.files.items():
        parts = PurePosixPath(path).parts
        if content and words.intersection(parts[-2:]):
            yield parts[-1], content
