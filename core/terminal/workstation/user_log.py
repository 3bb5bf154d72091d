"""Records the commands of users who are not students, with the files that they name, for the editor of exercises."""

import posixpath
import re
from collections.abc import Iterator
from contextlib import suppress
from dataclasses import replace
from fnmatch import fnmatchcase
from typing import Any

import orjson
from django.db import DatabaseError

from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import FILE, Tree
from core.models import Cluster, UserCommand
from core.simulator.engine.clock import WallClock
from core.terminal.workstation.image import HOME
from core.terminal.workstation.pending_lines import Line

COMMANDS_MAX = 500  # of one user in one cluster; older ones are deleted
SIZE_MAX = 64 << 10  # characters of a command, and of its files
FILES_MAX = 50  # of a command
NAMES_MAX = 100  # files of a command, including those without their text, and its lines in a container
CARD = "by-hand"  # in place of a terminal, for an action in a role's card
MORE = "…"  # the name that stands for the files or lines beyond NAMES_MAX
WORD = re.compile(r"[\w.*~/-]+")
READS_DIRECTORY = re.compile(r" (?:-R?[fkr]|--filename|--from-file|kustomize|build)\b")
KUSTOMIZATIONS = ("/kustomization.yaml", "/kustomization.yml", "/Kustomization")
NOT_STORED = re.compile("[\0\ufffd]|PRIVATE KEY-----")


def with_user_entry(line: Line, text: str, directory: str, home: Tree, terminal: str = "") -> Line:
    """Add the fields of a `UserCommand` to a line. Raises DatabaseError or Cluster.DoesNotExist."""
    cluster, text = Cluster.read(line.cluster), _storable(text)
    entry = {
        "time": WallClock().now(cluster),
        "seq": cluster.journal_seq,
        "text": text,
        "terminal": terminal,
        "directory": directory,
        "files": named_files(text, directory, home),
        "start_revision": cluster.revision,
    }
    return replace(line, user_entry=orjson.dumps(entry).decode())


def with_result(line: Line, terminal: str, values: dict[str, Any]) -> Line:
    """Make a line update the command that a terminal is running (`CommandResults`)."""
    values = {name: _storable(value) if isinstance(value, str) else value for name, value in values.items()}
    if "status" in values:
        with suppress(DatabaseError, Cluster.DoesNotExist):
            values["end_revision"] = Cluster.read(line.cluster).revision
    return replace(line, user_entry=orjson.dumps({"terminal": terminal, "result": values}).decode())


def card_entry(cluster: Cluster, action: str) -> dict[str, Any]:
    """Return the fields of a `UserCommand` for an action that a role's card is about to send."""
    position = {"time": WallClock().now(cluster), "seq": cluster.journal_seq, "start_revision": cluster.revision}
    return position | {"text": action, "terminal": CARD}


def add_card_entry(cluster_id: int, home_id: int, entry: dict[str, Any]) -> None:
    """Add the action of a role's card to the log, after it has succeeded."""
    add(cluster_id, home_id, entry | {"end_revision": Cluster.read(cluster_id).revision})


def add(cluster_id: int, home_id: int, entry: dict[str, Any]) -> None:
    """Add a command to a user's log, and delete the oldest ones beyond the limit."""
    log = UserCommand.objects.filter(cluster=cluster_id, home=home_id)
    UserCommand.objects.create(cluster_id=cluster_id, home_id=home_id, **entry)
    log.filter(pk__in=log.reverse().values("pk")[COMMANDS_MAX:]).delete()


def is_cut(command: UserCommand) -> bool:
    """Return whether the log may have only the start of a command."""
    return len(command.text) >= SIZE_MAX


def _storable(text: str) -> str:
    return text.replace("\0", "")[:SIZE_MAX].encode(errors="replace").decode()


def store(lines: list[Line]) -> None:
    """Add lines that have a user entry to the log."""
    for line in lines:
        entry = orjson.loads(line.user_entry)
        log = UserCommand.objects.filter(cluster=line.cluster, home=line.home)
        if not (line.is_continuation or "result" in entry):
            add(line.cluster, line.home, entry)
        elif last := log.filter(terminal=entry.get("terminal", "")).last():
            _update(last, entry)
            last.save()


def _update(row: UserCommand, entry: dict[str, Any]) -> None:
    if "result" not in entry:
        row.text = f"{row.text}\n{entry['text']}"[:SIZE_MAX]
        row.files = _within_limits(row.files | entry["files"])
    elif (text := entry["result"].get("container_line")) is None:
        for name, value in entry["result"].items():
            setattr(row, name, value)
    elif len(row.container_lines) < NAMES_MAX and sum(map(len, row.container_lines)) + len(text) < SIZE_MAX:
        row.container_lines.append(text)
    elif MORE not in row.container_lines:
        row.container_lines.append(MORE)


def named_files(text: str, directory: str, home: Tree) -> dict[str, str | None]:
    """Return the files that a command names. Hidden ones get no text: `~/.kube` and `~/.docker` hold credentials."""
    files: dict[str, str | None] = {}
    paths = list(_named_paths(text, directory, home))
    while paths and len(files) <= NAMES_MAX:
        if (path := paths.pop(0))[1:] in files:
            continue
        inode = home[path]
        is_omitted = "/." in path or inode.zeros or len(inode.data) > SIZE_MAX or len(files) >= FILES_MAX
        if is_omitted or NOT_STORED.search(content := to_text(inode.data)):
            files[path[1:]] = None
            continue
        files[path[1:]] = content
        if path.endswith(KUSTOMIZATIONS):
            paths += _named_paths(f" -k {content}", HOME + posixpath.dirname(path), home)
        elif path.endswith(".sh") or content.startswith("#!"):
            paths += _named_paths(content, directory, home)
    return _within_limits(files)


def _named_paths(text: str, directory: str, home: Tree) -> Iterator[str]:
    words = WORD.findall(text.replace("~", HOME).replace("$HOME", HOME))
    names = {posixpath.normpath(posixpath.join(directory, word)) for word in words if word.strip("*/")}
    patterns = sorted(name for name in names if "*" in name)[:FILES_MAX]
    folders = tuple(f"{name}/" for name in names) if READS_DIRECTORY.search(text) else ()
    for path, inode in home.items():
        full = HOME + path
        if "/." in path:
            if full in names:
                yield path
        elif inode.kind == FILE:
            matches = (fnmatchcase(full, each) for each in patterns if each.count("/") == full.count("/"))
            if full in names or full.startswith(folders) or any(matches):
                yield path


def _within_limits(files: dict[str, str | None]) -> dict[str, str | None]:
    kept: dict[str, str | None] = {}
    space = SIZE_MAX
    for path, text in list(files.items())[:NAMES_MAX]:
        kept[path] = text if len(text or "") <= space and len(kept) < FILES_MAX else None
        space -= len(kept[path] or "")
    return kept | {MORE: None} if len(files) > NAMES_MAX else kept
