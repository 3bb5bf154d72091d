"""apparmor_parser and aa-status: load, remove and list a node's AppArmor profiles."""

from pathlib import PurePosixPath

from core.lib.kube import apparmor
from core.lib.kube.apparmor import DEFAULT_PROFILE, LOADED
from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.options import Options, fail, parse

LONG = {"add": "a", "replace": "r", "remove": "R", "quiet": "q", "write-cache": "W"}
LISTING = "/sys/kernel/security/apparmor/profiles"


def parser(system: System) -> None:
    """Load, replace or remove the profile in each file, or in standard input."""
    options = parse(system, "arRqW", LONG)
    for path in options.operands or ["/dev/stdin"]:
        try:
            _apply(system, options, system.read_file(path))
        except SystemCallError as error:
            fail(system, f"{path}: {error}")
        except ValueError as error:
            system.print(f"AppArmor parser error for {path}: {error}", 2)
            system.exit(1)


def status(system: System) -> None:
    """List the loaded profiles."""
    parse(system, "")
    names = _loaded(system)
    system.print(f"apparmor module is loaded.\n{len(names)} profiles are loaded.")
    system.print("\n   ".join([f"{len(names)} profiles are in enforce mode.", *names]))


def _apply(system: System, options: Options, text: str) -> None:
    system.work(len(text) // 128)
    name = apparmor.parse(text).name
    path, is_loaded = PurePosixPath(LOADED, name), name in _loaded(system)
    if "R" in options:
        if not is_loaded:
            fail(system, f"""Unable to remove "{name}".  Profile doesn't exist""", 254)
        system.unlink(str(path))
    elif is_loaded and "r" not in options:
        fail(system, f'Unable to add "{name}".  Profile already exists', 239)
    else:
        for directory in map(str, reversed(path.parents)):
            if not system.kind_of(directory):
                system.mkdir(directory)
        system.write_file(str(path), text)
    system.write_file(LISTING, "".join(f"{each} (enforce)\n" for each in _loaded(system)))


def _loaded(system: System) -> list[str]:
    return sorted([DEFAULT_PROFILE, *(system.listdir(LOADED) if system.kind_of(LOADED) else ())])
