"""Records the commands of users who are not students, with the files that they name, for *Save as demo*."""

import posixpath
import re
from dataclasses import replace
from fnmatch import translate

import orjson

from core.linux.kernel.encoding import to_bytes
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
            last.files = dict([*last.files.items(), *row.files.items()][:FILES_MAX])
            last.save()


def _named_files(text: str, directory: str, home: Tree) -> dict[str, str | None]:
    """Hidden files are never stored, because `~/.kube` and `~/.docker` hold credentials."""
    words = WORD.findall(text.replace("~", HOME).replace("$HOME", HOME))[:FILES_MAX]
    patterns = [posixpath.normpath(posixpath.join(directory, word)) for word in words if word.strip("*/")]
    if READS_DIRECTORY.search(text):
        patterns += [f"{pattern}/*" for pattern in patterns]
    is_named = re.compile("|".join(map(translate, patterns))).fullmatch
    paths = [path for path, inode in home.items() if inode.kind == FILE and "/." not in path and is_named(HOME + path)]
    hidden = [path.removeprefix(HOME) for path in patterns if "/." in path]
    files: dict[str, str | None] = {path[1:]: None for path in hidden if path in home}
    space = SIZE_MAX
    for path in paths[:FILES_MAX]:
        content = to_bytes(home[path].data[: space + 1]).decode(errors="replace")
        is_text = len(home[path].data) <= space and not home[path].zeros and not re.search("[\0\ufffd]", content)
        files[path[1:]] = content if is_text else None
        space -= len(content) * is_text
    return files
