"""Reads a unit's file and drop-ins, and builds its command line. Reference: systemd.unit(5), systemd.service(5)."""

import re
import shlex
from collections.abc import Iterator
from contextlib import suppress
from hashlib import sha256

from core.kubernetes.runtime.node_files import FileTree
from core.kubernetes.runtime.systemd.records import UNITS, WANTS, Definition
from core.lib.kube.go.duration import parse_duration
from core.linux.kernel.inodes import DEVICE, SYMLINK, Inode

DIRECTORIES = ("/etc/systemd/system", "/run/systemd/system", "/usr/lib/systemd/system")  # the first one wins
LOADED, NOT_FOUND, MASKED, BAD_SETTING = "loaded", "not-found", "masked", "bad-setting"
TEXT_MAX, DROP_INS_MAX, VALUES_MAX, WORDS_MAX = 8 << 10, 16, 32, 200
RESTART_LEAST, RESTART_MOST = 1.0, 86_400.0  # seconds
VARIABLE = re.compile(r"\$\{(\w+)\}")
LISTS = ("ExecStart", "Environment", "EnvironmentFile")  # an empty value resets these
USED = frozenset((*LISTS, "Restart", "RestartSec", "Description", "Documentation", "WantedBy", "After", "Wants"))


class StartFailed(Exception):
    """A unit's process exits at once with `code`, after it has logged `lines`."""

    def __init__(self, *lines: str, code: int = 1) -> None:
        self.lines, self.code = lines, code


def load_unit(files: FileTree, unit: str) -> Definition:
    """Return a unit as its files define it now."""
    path = next((each for folder in DIRECTORIES if files.stat(each := f"{folder}/{unit}.service")), "")
    if (file := files.stat(path)) is None:
        return Definition(NOT_FOUND)
    if file.kind == DEVICE or not file.size:
        return Definition(MASKED, (path,))
    paths = (path, *_drop_ins(files, unit))
    values: dict[str, list[str]] = {}
    for name, value in _settings(files, paths):
        values[name] = [*values.get(name, ()), value][-VALUES_MAX:] if value else []

    def last(name: str) -> str:
        return "".join(values.get(name, ())[-1:])

    restarts = last("Restart") in ("always", "on-failure")
    return Definition(
        LOADED if len(values.get("ExecStart", ())) == 1 else BAD_SETTING,
        paths,
        sha256(repr([text_of(files, each) for each in paths]).encode()).hexdigest()[:16],
        last("Description"),
        last("ExecStart"),
        tuple(word for line in values.get("Environment", ()) for word in _words(line))[:VALUES_MAX],
        tuple(values.get("EnvironmentFile", ())),
        _seconds(last("RestartSec")) if restarts else None,
    )


def ignored_settings(files: FileTree, definition: Definition) -> list[str]:
    """Return the names of the settings in a unit's files that the simulator does not use."""
    return list(dict.fromkeys(name for name, _ in _settings(files, definition.paths) if name not in USED))[:VALUES_MAX]


def command_of(files: FileTree, definition: Definition) -> tuple[str, ...]:
    """Return the command line. Unlike the unit's own files, environment files are read at each start.

    Raises FileNotFoundError for an environment file without the prefix `-`.
    """
    assignments = list(definition.environment)
    for path in definition.environment_files:
        if files.read(path.removeprefix("-")) is None and not path.startswith("-"):
            raise FileNotFoundError(path)
        assignments += (" ".join(_words(line)) for line in _lines(text_of(files, path.removeprefix("-"))))
    variables = dict(each.partition("=")[::2] for each in assignments)
    command: list[str] = []
    for word in _words(definition.exec_start):
        if re.fullmatch(r"\$\w+", word):
            command += _words(variables.get(word[1:], ""))
        else:
            command.append(VARIABLE.sub(lambda name: variables.get(name[1], ""), word, count=VALUES_MAX))
    return tuple(word[:1000] for word in command[:WORDS_MAX])


def link_of(unit: str) -> str:
    """Return the path of the symbolic link that enables a unit."""
    return f"{WANTS}/{unit}.service"


def is_enabled(files: FileTree, unit: str) -> bool:
    """Return whether `systemctl enable` has linked a unit."""
    return f"{unit}.service" in files.names(WANTS)


def wanted_units(files: FileTree, unit: str) -> list[str]:
    """Return the other units that start with a unit, because its `Wants` names them."""
    settings = _settings(files, load_unit(files, unit).paths)
    names = {word for name, value in settings if name == "Wants" for word in value.split()}
    return [other for other in UNITS if other != unit and f"{other}.service" in names]


def starts_at_boot(files: FileTree, unit: str) -> bool:
    """Return whether a unit is enabled, or an enabled unit wants it."""
    return any(each == unit or unit in wanted_units(files, each) for each in UNITS if is_enabled(files, each))


def link_to(path: str) -> Inode:
    """Return a symbolic link."""
    return Inode(SYMLINK, path, 0o777)


def text_of(files: FileTree, path: str) -> str:
    """Return the part of a file that systemd reads here. The text is stored in records, so it has no NUL characters."""
    return (files.read(path) or "")[:TEXT_MAX].replace("\0", "")


def _drop_ins(files: FileTree, unit: str) -> list[str]:
    """Drop-ins apply in the order of their names. One in an earlier directory hides another of the same name."""
    folders = [f"{folder}/{unit}.service.d" for folder in reversed(DIRECTORIES)]
    found = {name: f"{folder}/{name}" for folder in folders for name in files.names(folder) if name.endswith(".conf")}
    return [found[name] for name in sorted(found)[:DROP_INS_MAX]]


def _settings(files: FileTree, paths: tuple[str, ...]) -> Iterator[tuple[str, str]]:
    for path in paths:
        is_in_section = False
        for line in _lines(text_of(files, path)):
            if line.startswith("["):
                is_in_section = line in ("[Unit]", "[Service]", "[Install]")
            elif is_in_section and "=" in line:
                name, _, value = line.partition("=")
                yield name.strip(), value.strip()


def _lines(text: str) -> Iterator[str]:
    lines = (line.strip() for line in text.replace("\\\n", " ").splitlines())
    return (line for line in lines if line and line[0] not in "#;")


def _words(line: str) -> list[str]:
    try:
        return shlex.split(line)[:WORDS_MAX]
    except ValueError:
        return line.split()[:WORDS_MAX]


def _seconds(text: str) -> float:
    with suppress(ValueError):
        seconds = parse_duration(f"{text}s" if text[-1:].isdigit() else text.replace("min", "m"))
        return min(max(seconds, RESTART_LEAST), RESTART_MOST)
    return RESTART_LEAST
