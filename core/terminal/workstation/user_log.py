"""Records the commands of users who are not students, with the files that they name, for *Save as demo*."""

import posixpath
import re
from collections.abc import Iterator
from dataclasses import replace
from fnmatch import fnmatchcase

import orjson

from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import FILE, Tree
from core.models import Cluster, UserCommand
from core.simulator.engine.clock import WallClock
from core.terminal.workstation.image import HOME
from core.terminal.workstation.pending_lines import Line

COMMANDS_MAX = 500  # of one user in one cluster; older ones are deleted
SIZE_MAX = 64 << 10  # characters of a command, and of its files
FILES_MAX = 50  # of a command
WORD = re.compile(r"[\w.*~/-]+")
READS_DIRECTORY = re.compile(r" (?:-R?[fkr]|--filename|--from-file|kustomize|build)\b")
KUSTOMIZATIONS = ("/kustomization.yaml", "/kustomization.yml", "/Kustomization")
NOT_STORED = re.compile("[\0\ufffd]|PRIVATE KEY-----")


def with_user_entry(line: Line, text: str, directory: str, home: Tree) -> Line:
    """Add the fields of a `UserCommand` to a line. Raises DatabaseError or Cluster.DoesNotExist."""
    cluster, text = Cluster.read(line.cluster), text[:SIZE_MAX].encode(errors="replace").decode()
    entry = {
        "time": WallClock().now(cluster),
        "seq": cluster.journal_seq,
        "text": text.replace("\0", ""),
        "directory": directory,
        "files": _named_files(text, directory, home),
    }
    return replace(line, user_entry=orjson.dumps(entry).decode())


def store(lines: list[Line]) -> None:
    """Add lines that have a user entry to the log."""
    for line in lines:
        row = UserCommand(cluster_id=line.cluster, home_id=line.home, **orjson.loads(line.user_entry))
        log = UserCommand.objects.filter(cluster=line.cluster, home=line.home)
        if not line.is_continuation:
            row.save()
            log.filter(pk__in=log.reverse().values("pk")[COMMANDS_MAX:]).delete()
        elif last := log.last():
            last.text = f"{last.text}\n{row.text}"[:SIZE_MAX]
            last.files = _within_limits(last.files | row.files)
            last.save()


def _named_files(text: str, directory: str, home: Tree) -> dict[str, str | None]:
    """Hidden files are never stored, because `~/.kube` and `~/.docker` hold credentials."""
    files: dict[str, str | None] = {}
    paths = list(_named_paths(text, directory, home))
    while paths and len(files) < FILES_MAX:
        if (path := paths.pop(0))[1:] in files:
            continue
        inode = home[path]
        is_omitted = "/." in path or inode.zeros or len(inode.data) > SIZE_MAX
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
    kept, space = {}, SIZE_MAX
    for path, text in list(files.items())[:FILES_MAX]:
        kept[path] = text if len(text or "") <= space else None
        space -= len(kept[path] or "")
    return kept
