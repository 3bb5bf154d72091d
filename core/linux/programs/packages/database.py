"""What APT and apk share: the known packages, and how their files are installed and removed."""

import re
import tomllib
from collections.abc import Mapping, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import EXECUTABLE, parent_of
from core.linux.kernel.processes import DEFAULT_PATH
from core.linux.programs.languages import is_language_tool, suggest_description

APT, APK = "apt", "apk"
LISTS = {APT: "/var/lib/dpkg/info", APK: "/lib/apk/db"}
"""Where `NAME.list` names the files that a package has installed."""
DIRECTORIES = {
    APT: dict.fromkeys(("apache2", "apache2ctl", "apachectl", "gosu", "nginx"), "/usr/sbin"),
    APK: {"bash": "/bin", "httpd": "/usr/sbin", "su-exec": "/sbin", "tini": "/sbin"},
}
"""The tools that are not in /usr/bin."""
TOOLCHAIN = re.compile(r"build-|golang|py3?-|jdk|jre|maven|-dev$")
NO_NETWORK = "packages come from the simulator, so this does not test the network"


class Package(NamedTuple):
    """A table of `packages.toml`, under its first name for one package manager."""

    name: str
    manager: str
    table: Mapping[str, Any]

    @property
    def list_path(self) -> str:
        """The file that lists what it has installed."""
        return f"{LISTS[self.manager]}/{self.name}.list"


@cache
def packages_of(manager: str) -> dict[str, Package]:
    """Return the packages by each of their names."""
    tables = tomllib.loads(Path(__file__).with_name("packages.toml").read_text(encoding="utf-8"))
    named = ((table.get(manager, [key]), table) for key, table in tables.items())
    return {name: Package(names[0], manager, table) for names, table in named for name in names}


def installable(manager: str) -> list[str]:
    """Return the sorted names of the packages that can be installed."""
    return sorted(name for name, package in packages_of(manager).items() if not package.table.get("preinstalled"))


def select(system: System, manager: str, words: Sequence[str]) -> list[Package]:
    """Return the packages that a command names, or refuse all of them."""
    found = {}
    for word in dict.fromkeys(words):
        name = re.split(r"[=<>~]", word)[0]
        package = packages_of(manager).get(name)
        if package is None or (package.table.get("preinstalled") and not _has_tools(system, package)):
            if is_language_tool(name.partition("-")[0]) or TOOLCHAIN.search(name):
                suggest_description(system)
            else:
                notice(system, f"to see the packages that you can install, run: {manager} list")
            system.not_simulated(f"the package {name[:80]}")
        if name != word:
            notice(system, f"the simulator has only one version of {name}")
        found[package.name] = package
    return list(found.values())


def is_installed(system: System, package: Package) -> bool:
    """Return whether a package was installed, or came with the image. BusyBox's tools do not count."""
    return bool(system.kind_of(package.list_path)) or (package.manager == APT and _has_tools(system, package))


def install(system: System, package: Package) -> None:
    """Write the files that the container lacks. Raises SystemCallError."""
    table, links = package.table, package.table.get("links", {})
    files = {path: text for path, text in table.get("files", {}).items() if not system.kind_of(path)}
    for tool in table.get("tools", ()):
        if tool in table.get("programs", {}) or not _path_of(system, tool):
            directory = DIRECTORIES[package.manager].get(tool, "/usr/bin")
            files[f"{directory}/{tool}"] = f"{EXECUTABLE}{table.get('programs', {}).get(tool, tool)}\n"
    added = [path for path in (*files, *links) if not system.kind_of(path, follow=False)]
    for path, text in files.items():
        write(system, path, text)
    for directory in (*table.get("directories", ()), *map(parent_of, links)):
        _make_directory(system, directory)
    for path in (each for each in links if each in added):
        system.symlink(links[path], path)
    write(system, package.list_path, "".join(f"{path}\n" for path in added))


def remove(system: System, package: Package) -> None:
    """Delete what an installed package has added, or the tools of one that came with the image."""
    if system.kind_of(package.list_path):
        paths = [*system.read_file(package.list_path).split("\n")[:100], package.list_path]
    else:
        paths = [_path_of(system, tool) for tool in package.table.get("tools", ())]
    for path in paths:
        with suppress(SystemCallError):
            system.unlink(path)


def write(system: System, path: str, text: str) -> None:
    """Write a file, and create its directories. Raises SystemCallError."""
    _make_directory(system, parent_of(path))
    system.write_file(path, text, permissions=0o755 if text.startswith(EXECUTABLE) else 0o644)


def lock_error(system: System, path: str) -> SystemCallError | None:
    """Return why the process cannot change the installed packages."""
    try:
        write(system, path, "")
    except SystemCallError as error:
        return error
    return None


def notice(system: System, message: str) -> None:
    """Write a message of the simulator."""
    system.once(lambda: system.write_notice(message), "notice")


def _has_tools(system: System, package: Package) -> bool:
    return "tools" in package.table and all(_path_of(system, tool) for tool in package.table["tools"])


def _path_of(system: System, tool: str) -> str:
    paths = [f"{directory}/{tool}" for directory in DEFAULT_PATH.split(":")]
    return system.once(lambda: next(filter(system.kind_of, paths), ""), "which")


def _make_directory(system: System, path: str) -> None:
    if not system.kind_of(path):
        _make_directory(system, parent_of(path))
        system.mkdir(path, 0o755)
