"""apt and apt-get. As in Debian's images, you have to update the package list before you can install."""

from collections.abc import Callable, Collection, Mapping
from dataclasses import replace
from fnmatch import fnmatchcase
from typing import NamedTuple, NoReturn

from core.linux.kernel.calls import System
from core.linux.programs.options import Options, parse
from core.linux.programs.packages import database
from core.linux.programs.packages.database import APT

FAILED = 100
INDEX, INDEX_LOCK = "/var/lib/apt/lists/cluster-viz_Packages", "/var/lib/apt/lists/lock"
LOCK = "/var/lib/dpkg/lock-frontend"
READING = "Reading package lists... Done"
DEFAULTS = ("no-install-recommends", "no-install-suggests", "auto-remove", "purge", "fix-missing")
"""Options that describe what happens anyway, because no simulated package has dependencies."""
LONG = {"yes": "y", "assume-yes": "y", "quiet": "q", "installed": "installed", **{name: name for name in DEFAULTS}}
OTHER_COMMANDS = ("build-dep", "changelog", "check", "download", "policy", "reinstall", "search", "show", "source")


class Source(NamedTuple):
    """A repository beside the distribution's.

    packages   the names that belong to it;  short, long  its further options
    run        does its part of a subcommand, with the operands that concern it
    """

    packages: Collection[str]
    short: str
    long: Mapping[str, str]
    run: Callable[[System, str, Options], None]


def main(system: System, source: Source | None = None) -> None:
    """Run a subcommand."""
    short, long = (source.short, source.long) if source else ("", {})
    options = parse(system, f"yq{short}", {**LONG, **long}, status=FAILED)
    if not options.operands:
        system.print(
            f"Usage: {system.name} [options] command\n\nThe simulator has these commands: {', '.join(COMMANDS)}"
        )
        system.exit(1)
    name = options.operands.pop(0)
    if name in OTHER_COMMANDS:
        system.not_simulated(f"{system.name} {name}")
    if name not in COMMANDS:
        _fail(system, f"Invalid operation {name}")
    lock = INDEX_LOCK if name == "update" else LOCK
    if name != "list" and (error := database.lock_error(system, lock)):
        _fail(system, f"Could not open lock file {lock} - open ({int(error.errno)}: {error})")
    if source is None:
        COMMANDS[name](system, options)
    else:
        _run_with_source(system, name, options, source)


def _run_with_source(system: System, name: str, options: Options, source: Source) -> None:
    if name == "update":
        source.run(system, name, options)
        _update(system, options)
        return
    if name == "list":
        source.run(system, name, options)
        _list(system, options, source.packages)
        return
    own = [word for word in options.operands if word.partition("=")[0] in source.packages]
    others = [word for word in options.operands if word.partition("=")[0] not in source.packages]
    database.select(system, APT, others)  # an unknown package refuses the whole command
    if own or name.endswith("upgrade"):
        source.run(system, name, replace(options, operands=own))
    if others or not own:
        COMMANDS[name](system, replace(options, operands=others))


def _update(system: System, options: Options) -> None:
    database.notice(system, database.NO_NETWORK)
    database.write(system, INDEX, "".join(f"Package: {name}\n\n" for name in database.installable(APT)))
    _print(system, options, READING)


def _install(system: System, options: Options) -> None:
    _print(system, options, READING)
    new = []
    for package in database.select(system, APT, options.operands):
        if database.is_installed(system, package):
            _print(system, options, f"{package.name} is already the newest version.")
        elif "only-upgrade" in options:
            _print(system, options, f"Skipping {package.name}, it is not installed and only upgrades are requested.")
        elif system.kind_of(INDEX):
            new.append(package)
        else:
            _fail(system, f"Unable to locate package {package.name}")
    _summarize(system, options, installed=len(new))
    for package in new:
        database.install(system, package)
        _print(system, options, f"Setting up {package.name} (simulated) ...")
    if new and system.spec.root is not None:
        database.notice(system, "a package adds its programs to a node, but starts no service")


def _remove(system: System, options: Options) -> None:
    packages = [each for each in database.select(system, APT, options.operands) if database.is_installed(system, each)]
    _summarize(system, options, removed=len(packages))
    for package in packages:
        database.remove(system, package)
        _print(system, options, f"Removing {package.name} ...")


def _list(system: System, options: Options, hidden: Collection[str] = ()) -> None:
    if "upgradable" in options:  # each package has only one version
        return
    for name in database.installable(APT):
        if name not in hidden and any(fnmatchcase(name, pattern[:64]) for pattern in options.operands[:64] or ["*"]):
            is_installed = database.is_installed(system, database.packages_of(APT)[name])
            if is_installed or "installed" not in options:
                system.print(f"{name}/simulated amd64{' [installed]' * is_installed}")


def _clean(system: System, options: Options) -> None:
    """No archives are kept, as in Debian's images."""


def _summarize(system: System, options: Options, installed: int = 0, removed: int = 0) -> None:
    _print(system, options, f"0 upgraded, {installed} newly installed, {removed} to remove and 0 not upgraded.")


def _print(system: System, options: Options, line: str) -> None:
    if len(options.all("q")) < 2:
        system.print(line)


def _fail(system: System, message: str) -> NoReturn:
    system.print(f"E: {message}", 2)
    system.exit(FAILED)


COMMANDS: dict[str, Callable[[System, Options], None]] = {
    "update": _update,
    **dict.fromkeys(("install", "upgrade", "dist-upgrade", "full-upgrade"), _install),
    **dict.fromkeys(("remove", "purge", "autoremove"), _remove),
    **dict.fromkeys(("clean", "autoclean"), _clean),
    "list": _list,
}
