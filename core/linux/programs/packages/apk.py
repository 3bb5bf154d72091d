"""apk, the package manager of Alpine Linux."""

from collections.abc import Callable

from core.linux.kernel.calls import System
from core.linux.programs.options import Options, parse
from core.linux.programs.packages import database
from core.linux.programs.packages.database import APK, LISTS

CANNOT_OPEN = 99
INDEX = "/var/cache/apk/APKINDEX"
LONG = {
    **{name: name for name in ("no-cache", "no-progress", "purge")},
    "update": "U",
    "update-cache": "U",
    "upgrade": "u",
    "quiet": "q",
    "virtual": "t:",
}
OTHER_COMMANDS = ("audit", "cache", "dot", "fetch", "fix", "index", "manifest", "policy", "stats", "verify", "version")


def main(system: System) -> None:
    """Run a subcommand."""
    options = parse(system, "Uuqt:", LONG)
    name = options.operands.pop(0) if options.operands else ""
    if name in OTHER_COMMANDS:
        system.not_simulated(f"apk {name}")
    if name not in COMMANDS:
        system.print(f"ERROR: '{name}' is not an apk command. The simulator has: {', '.join(COMMANDS)}", 2)
        system.exit(1)
    if COMMANDS[name] not in (_list, _info) and (error := database.lock_error(system, f"{LISTS[APK]}/lock")):
        system.print(f"ERROR: Unable to lock database: {error}\nERROR: Failed to open apk database: {error}", 2)
        system.exit(CANNOT_OPEN)
    COMMANDS[name](system, options)


def _update(system: System, options: Options) -> None:
    _fetch_index(system, options)
    _print(system, options, f"OK: {len(database.installable(APK))} distinct packages available")


def _add(system: System, options: Options) -> None:
    new = [each for each in database.select(system, APK, options.operands) if not database.is_installed(system, each)]
    _fetch_index(system, options)
    for number, package in enumerate(new, 1):
        database.install(system, package)
        _print(system, options, f"({number}/{len(new)}) Installing {package.name} (simulated)")
    if "t" in options:
        database.write(system, _group_path(options.get("t")), " ".join(package.name for package in new))
    _print(system, options, f"OK: {len(new)} packages installed")


def _delete(system: System, options: Options) -> None:
    for word in options.operands:
        names = [word]
        if system.kind_of(group := _group_path(word)):
            names = system.read_file(group).split()
            system.unlink(group)
        for package in database.select(system, APK, names):
            if not database.is_installed(system, package):
                system.not_simulated(f"removing {package.name}, which apk has not installed,")
            database.remove(system, package)
            _print(system, options, f"Purging {package.name}")


def _list(system: System, options: Options) -> None:
    for name in database.installable(APK):
        if any(word.strip("*") in name for word in options.operands[:64] or [""]):
            system.print(name)


def _info(system: System, options: Options) -> None:
    if options.operands:
        system.not_simulated("apk info PACKAGE")
    database.notice(system, "the packages that came with the image are not listed")
    for name, package in database.packages_of(APK).items():
        if name == package.name and database.is_installed(system, package):
            system.print(name)


def _fetch_index(system: System, options: Options) -> None:
    if not system.kind_of(INDEX) or not options.operands:
        database.notice(system, database.NO_NETWORK)
    if "no-cache" not in options:
        database.write(system, INDEX, "".join(f"P:{name}\n\n" for name in database.installable(APK)))


def _group_path(name: str) -> str:
    """Return the file that lists the members of a virtual package."""
    return f"{LISTS[APK]}/{name.rpartition('/')[2]}.virtual"


def _print(system: System, options: Options, line: str) -> None:
    if "q" not in options:
        system.print(line)


COMMANDS: dict[str, Callable[[System, Options], None]] = {
    "update": _update,
    **dict.fromkeys(("add", "upgrade"), _add),
    "del": _delete,
    **dict.fromkeys(("list", "search"), _list),
    "info": _info,
}
