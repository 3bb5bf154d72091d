"""Decides whether a missing file is the user's own, or one that the real image may have or create."""

import re
import tomllib
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import FileSystem
from core.linux.kernel.inodes import WHITEOUT, parent_of
from core.linux.kernel.overlay import Overlay
from core.linux.kernel.task import Task
from core.linux.programs.assumptions import copy_markers, is_deliberately_wrong, is_misspelled, is_unknown_image
from core.linux.programs.servers import INTERPRETERS, OWN_BINARY, STAND_IN, STAND_IN_ENTRYPOINT

FILES_UNKNOWN = "the files of the image {image} are unknown, so the real image may have this one"
OMITTED = "only some files of the image {image} are simulated, so the real image may have {path}"
NOT_CREATED = "a stand-in runs in place of the image {image}, whose real program may create {path}"
COPIED = "the files that were copied from an unknown image may include {path}"
NO_REAL_WORK = "a stand-in runs in place of the image {image}, so this command may succeed with the real program"
NO_PROGRAM = "cluster-viz: no simulated program named {command} is on the PATH; enter help for an overview"
IN_CONTAINER = (
    "cluster-viz: this shell runs in a container, which has no {command}; enter exit to return to the workstation"
)
CLUSTER_CLIENTS = ("kubectl", "k", "helm", "docker")
STAND_INS = frozenset({OWN_BINARY, STAND_IN, STAND_IN_ENTRYPOINT, *INTERPRETERS})
ABSOLUTE_PATH = re.compile(r"(?<![^\s'\"<])/[\w./-]{1,200}")
ALWAYS_FAILS = re.compile(r"(?:\S*sh -c )?(?:\S*false|exit \d+)")
COMMAND_MAX = 1024  # characters in which to look for paths


def explain_missing_file(system: System) -> None:
    """Follow an error about the last missing path with a notice, unless that file is the user's own."""

    def explain() -> None:
        if system.missing_path and (notice := file_notice(system.task, system.missing_path)):
            system.write_notice(notice)
            if is_unknown_image(system.spec):
                system.warn(notice)

    if system.spec.application and system.spec.root is None:
        system.once(explain, "notice")


def is_omitted(application: Mapping[str, Any], path: str) -> bool:
    """Return whether the real image may have a path that the catalog lacks. A description lists all of its files."""
    if "software" not in application or is_deliberately_wrong(path) or _matches(path, _table()["user"]):
        return False
    patterns = list(_patterns(application))
    if _matches(parent_of(path), application.get("volumes", ())):
        return False
    return _matches(path, patterns) or any(each.startswith(f"{path}/") for each in patterns)


def image_notice(files: Overlay, path: str) -> str:
    """Return the notice for a missing path that the real image may have, or nothing."""
    spec = files.spec
    if files.mount_of(path) is not None or _is_temporary(path) or _is_users_error(files, path):
        return ""
    if is_unknown_image(spec):
        return FILES_UNKNOWN.format(image=spec.image)
    return OMITTED.format(image=spec.image, path=path) if is_omitted(spec.application, path) else ""


def file_notice(task: Task, path: str) -> str:
    """Like `image_notice`, and also for a path that a program would create if it were not a stand-in."""
    files = task.overlay_at("")
    writer = next(filter(_runs_stand_in, _writers(task, path)), None)
    is_copied = any(files.get(each) is not None for each in copy_markers(path))
    if is_copied and not _is_users_error(files, path):
        return COPIED.format(path=path)
    if writer is None or _is_users_error(files, path):
        return image_notice(files, path)
    return NOT_CREATED.format(image=writer.spec.image, path=path)


def command_notice(task: Task, command: str) -> str:
    """Return the notice for a failed probe or hook. Its command need not print an error, as `test -f` does not."""
    files, command = task.overlay_at(""), command[:COMMAND_MAX]
    paths = (_missing_path(files, each) for each in ABSOLUTE_PATH.findall(command))
    if missing := [path for path in paths if path]:
        return next(filter(None, (file_notice(task, path) for path in missing)), "")
    if ALWAYS_FAILS.fullmatch(command) or is_deliberately_wrong(command) or not _runs_stand_in(task):
        return ""
    return NO_REAL_WORK.format(image=task.spec.image)


def _missing_path(files: Overlay, path: str) -> str:
    """Return the path without symbolic links, or nothing if it exists."""
    try:
        FileSystem(files).find(path)
    except SystemCallError as error:
        return error.missing_path
    return ""


def _runs_stand_in(task: Task) -> bool:
    return any(each.program in STAND_INS for each in task.state.processes) and is_unknown_image(task.spec)


def _writers(task: Task, path: str) -> Iterator[Task]:
    """Yield the containers that can write to a path in /tmp or in a volume."""
    if (mount := task.overlay_at("").mount_of(path)) is None:
        yield from [task] if _is_temporary(path) else ()
    elif not mount.is_generated:
        for other in task.pod.tasks.values():
            if any(each.name == mount.name and not each.read_only for each in other.spec.mounts):
                yield other


def _is_temporary(path: str) -> bool:
    return path.startswith("/tmp/")


def _is_users_error(files: Overlay, path: str) -> bool:
    """Return whether a path was deleted, misspells an existing name, or says that it does not exist."""
    if is_deliberately_wrong(path):
        return True
    while path != "/" and files.get(parent_of(path)) is None:
        path = parent_of(path)
    if path in files.upper and files.upper[path].kind == WHITEOUT:
        return True
    return is_misspelled(path.rpartition("/")[2], files.names(parent_of(path)))


def _patterns(application: Mapping[str, Any]) -> Iterator[str]:
    table = _table()
    yield from application.get("omits", ())
    for bases, patterns in table["bases"].items():
        if application["base"] in bases.split():
            yield from patterns
    if application.get("program") or "has" not in application:
        yield from (f"{parent}/{name}*" for parent in table["software"] for name in application["software"])
    if "has" not in application:
        yield from table["unlisted"]


def _matches(path: str, patterns: Iterable[str]) -> bool:
    return any(fnmatchcase(f"{path}/", f"{each}/*") for each in patterns)


@cache
def _table() -> dict[str, Any]:
    return tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))


def explain_missing_program(system: System, command: str) -> None:
    """Say why a command is missing, but only on a terminal, because scripts and goals compare output."""
    is_in_pod = command in CLUSTER_CLIENTS and bool(system.task.pod.name)
    if (is_in_pod or system.spec.explains_missing_programs) and command and "/" not in command and system.isatty(2):
        with suppress(SystemCallError):
            system.print((IN_CONTAINER if is_in_pod else NO_PROGRAM).format(command=command), 2)
