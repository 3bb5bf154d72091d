"""Adds the entries that a course lacks to the text of its `kit.toml`. Pure."""

import re
import shlex
import tomllib
from collections.abc import Iterable, Mapping

from core.kubernetes.runtime.images import resolve
from core.lib.kube.aliases import CONTROLLERS
from core.teaching.kit_check.findings import CONTROLLER_ALIASES, IMAGE_ALIASES, NODE_ALIASES, PORT_ALIASES, Entry
from core.terminal.kits.config import FILE_NAME, text_of, toml_value
from core.terminal.kits.kit import Kit

ADVICE = {
    "git": 'Copy each repository into the kit, and uncomment its line. For the course itself, write ".".',
    "urls": "Download each file into the kit, and uncomment its line.",
    "helm": "Put the charts into each directory with helm pull, and uncomment its line.",
    IMAGE_ALIASES: "Uncomment each image that the simulated Ingress controller should replace.",
    CONTROLLER_ALIASES: "Uncomment each controller or class that the simulated controller should serve.",
    NODE_ALIASES: "Uncomment each node name that your course relies on.",
    PORT_ALIASES: "Uncomment each port that your course's cluster publishes on localhost.",
    "images": "Uncomment each image that your course relies on, and describe what it does.",
}
EXAMPLE = '# responses = [{ body = "Hello from $hostname\\n" }]\n'
VENDOR_ENV = {name: {"MYSQL_ALLOW_EMPTY_PASSWORD": "yes"} for name in ("mariadb", "mysql")}
"""A vendor's chart gives its replicas no root password."""
MONGO_ENTRYPOINT = '#!/bin/sh\n[ "$1" = mongod ] && exec "$@" --dbpath /tmp\nexec "$@"\n'
VENDOR_FILES = {"mongo": {"/usr/local/bin/docker-entrypoint.sh": MONGO_ENTRYPOINT}}
"""A vendor's chart runs MongoDB as a user that cannot write to /data/db."""


def draft_config(kit: Kit, entries: Iterable[Entry], ports: Mapping[str, set[int]]) -> str:
    """Return a valid `kit.toml`. An entry is a comment unless the kit has its files. `ports` are by image."""
    text = text_of(kit.files, FILE_NAME).rstrip("\n") + "\n"
    unique = _one_for_each_key(entries)
    for table, advice in ADVICE.items():
        listed = sorted(entry for entry in unique if entry.table == table)
        found = "".join(f"{entry.assignment}\n" for entry in listed if entry.is_found)
        missing = "".join(_comment(entry, sorted(ports.get(entry.key, ()))) for entry in listed if not entry.is_found)
        if listed:
            text = _with_lines(text, table, found + (missing and f"# {advice}\n{missing}"))
    return text.lstrip("\n")


def _one_for_each_key(entries: Iterable[Entry]) -> list[Entry]:
    """An entry whose files the kit has wins. An IngressClass and a GatewayClass can have the same name."""
    unique: dict[tuple[str, str], Entry] = {}
    for entry in sorted(entries, key=lambda entry: entry.is_found):
        is_both = entry.table == CONTROLLER_ALIASES and unique.get(entry[:2], entry) != entry
        unique[entry[:2]] = entry._replace(value=CONTROLLERS) if is_both else entry
    return list(unique.values())


def _comment(entry: Entry, ports: list[int]) -> str:
    if entry.table != "images":
        return f"# {entry.assignment}\n"
    if entry.value:
        return f"\n# {entry}\n{_vendor_build(str(entry.value))}"
    declared = f"# ports = {ports}\n" if ports else ""
    return f"\n# {entry}\n{declared}{EXAMPLE}"


def _vendor_build(original: str) -> str:
    """A vendor's chart can start the server through /run.sh, which the catalog's image lacks."""
    image = resolve(original)
    command = shlex.join([*image.entrypoint, *image.cmd])
    files = {"/run.sh": f'#!/bin/sh\nexec {command} "$@"\n'}
    keys = {"behaves_as": original, "env": VENDOR_ENV.get(original), "files": files | VENDOR_FILES.get(original, {})}
    return "".join(f"# {key} = {toml_value(value)}\n" for key, value in keys.items() if value)


def _with_lines(text: str, table: str, lines: str) -> str:
    """TOML allows each table only once. The comments of an earlier draft are not repeated."""
    if table == "images":
        return text + "".join(f"\n{part.strip()}\n" for part in lines.split("\n\n") if part.split("\n")[0] not in text)
    present = set(text.splitlines(keepends=True))
    lines = "".join(line for line in lines.splitlines(keepends=True) if line not in present)
    header = re.search(rf"^[ \t]*\[ *{table} *\].*\n", text, re.MULTILINE)
    if header:
        return text[: header.end()] + lines + text[header.end() :]
    try:
        tomllib.loads(f"{text}\n[{table}]")
    except tomllib.TOMLDecodeError:  # the file defines the table inline, or with dotted keys
        comments = (f"# [{table}] {line.removeprefix('# ')}" for line in lines.splitlines(keepends=True))
        return text + "".join(line for line in comments if line not in present)
    return f"{text}\n[{table}]\n{lines}"
