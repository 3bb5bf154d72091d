"""Adds the entries that a course lacks to the text of its `kit.toml`. Pure."""

import re
from collections.abc import Iterable

from core.classroom.kit_check.findings import Entry
from core.kits.config import FILE_NAME, text_of, toml_value
from core.kits.kit import Kit

ADVICE = {
    "git": 'Copy each repository into the kit, and uncomment its line. For the course itself, write ".".',
    "urls": "Download each file into the kit, and uncomment its line.",
    "helm": "Put the charts into each directory with helm pull, and uncomment its line.",
    "images": "Uncomment each image that your course relies on, and describe what it does.",
}
EXAMPLE = '# ports = [8080]\n# responses = [{ body = "Hello from $hostname\\n" }]\n'


def draft_config(kit: Kit, entries: Iterable[Entry]) -> str:
    """Return a valid `kit.toml`. An entry is a comment unless the kit has its files."""
    text = text_of(kit.files, FILE_NAME).rstrip("\n") + "\n"
    unique = {entry[:2]: entry for entry in sorted(entries, key=lambda entry: entry.is_found)}
    for table, advice in ADVICE.items():
        listed = sorted(entry for entry in unique.values() if entry.table == table)
        found = "".join(_line(entry) for entry in listed if entry.is_found)
        missing = "".join(_comment(entry) for entry in listed if not entry.is_found)
        if listed:
            text = _with_lines(text, table, found + (missing and f"# {advice}\n{missing}"))
    return text.lstrip("\n")


def _line(entry: Entry) -> str:
    return f"{toml_value(entry.key)} = {toml_value(entry.path)}\n"


def _comment(entry: Entry) -> str:
    return f"\n# [images.{toml_value(entry.key)}]\n{EXAMPLE}" if entry.table == "images" else f"# {_line(entry)}"


def _with_lines(text: str, table: str, lines: str) -> str:
    """TOML allows each table only once. The comments of an earlier draft are not repeated."""
    if table == "images":
        return text + "".join(f"\n{part.strip()}\n" for part in lines.split("\n\n") if part.split("\n")[0] not in text)
    present = set(text.splitlines(keepends=True))
    lines = "".join(line for line in lines.splitlines(keepends=True) if line not in present)
    header = re.search(rf"^[ \t]*\[ *{table} *\].*\n", text, re.MULTILINE)
    return text[: header.end()] + lines + text[header.end() :] if header else f"{text}\n[{table}]\n{lines}"
