"""The repository of Kubernetes as a source for APT, with `apt-cache` and `apt-mark`, as the upgrade procedure uses them."""

import re
from collections.abc import Callable
from fnmatch import fnmatchcase
from functools import wraps

from core.lib.kubeadm import packages, paths, versions
from core.lib.kubeadm.packages import Package, package_version, repository
from core.lib.kubeadm.versions import Version
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import to_text
from core.linux.programs.kubeadm import apt_versions, node
from core.linux.programs.kubeadm.node import KubeadmError
from core.linux.programs.options import Options, parse
from core.linux.programs.packages import apt
from core.linux.programs.packages.apt import FAILED

SOURCE = re.compile(r"^deb (?:\[[^\]\n]*\] +)?https://pkgs\.k8s\.io/core:/stable:/(v[0-9.]+)/deb/? ", re.MULTILINE)
LONG_OPTIONS = {
    "allow-change-held-packages": "held",
    "allow-downgrades": "downgrades",
    "only-upgrade": "only-upgrade",
}
LIST_OPTIONS = {"all-versions": "a", "installed": "installed", "upgradable": "upgradable"}
READING = ("Reading package lists... Done", "Building dependency tree... Done", "Reading state information... Done")
NO_PACKAGES = (
    "the packages kubeadm, kubelet and kubectl, apt-cache and apt-mark need a cluster that has the kubeadm layout"
)

Installed = dict[str, Package]


def _run(system: System, action: Callable[[System, Installed], None]) -> None:
    """Give `action` the installed packages, and report errors as APT does."""
    try:
        installed = packages.installed(node.read(system, paths.DPKG_STATUS))
        if installed:
            action(system, installed)
            return
        node.notice(system, NO_PACKAGES)
    except KubeadmError as error:
        node.say(system, f"E: {error}", fd=2)
    system.exit(FAILED)


def _program(main: Callable[[System, Installed], None]) -> Callable[[System], None]:
    @wraps(main)
    def run(system: System) -> None:
        _run(system, main)

    return run


def apt_get(system: System) -> None:
    """Run APT with the repository of Kubernetes as a second source."""
    apt.main(system, apt.Source(packages.NAMES, "a", LONG_OPTIONS | LIST_OPTIONS, _run_subcommand))


def _run_subcommand(system: System, command: str, options: Options) -> None:
    def act(system: System, installed: Installed) -> None:
        if command == "list":
            node.say(system, *apt_versions.listing(installed, _offered(system), options))
        elif any(option in options for option in LIST_OPTIONS.values()):
            raise KubeadmError("Command line option is not understood in combination with the other options")
        elif command == "update":
            _update(system)
        elif command == "install":
            _install(system, installed, options)
        else:
            system.not_simulated(f"{system.name} {command} for the packages of Kubernetes")

    names_a_package = command != "list" and options.operands
    if names_a_package or system.kind_of(paths.DPKG_STATUS):
        _run(system, act)


@_program
def apt_cache(system: System, installed: Installed) -> None:
    """List the versions of packages, newest first."""
    options = parse(system, "", status=FAILED)
    command = _command(system, options, "madison", "policy")
    for name in _known(system, options.operands[1:]):
        if command == "policy":
            node.say(system, *apt_versions.policy(name, installed.get(name), _offered(system)))
        else:
            node.say(system, *apt_versions.madison(name, _offered(system)))


@_program
def apt_mark(system: System, installed: Installed) -> None:
    """Hold packages at their version, release them, or list those that are held."""
    options = parse(system, "", status=FAILED)
    command = _command(system, options, "hold", "unhold", "showhold")
    if command == "showhold":
        node.say(system, *(name for name, package in installed.items() if package.held))
        return
    if not (names := [name for name in _known(system, options.operands[1:]) if name in installed]):
        raise KubeadmError("No packages found")
    _lock(system)
    held = command == "hold"
    for name in names:
        changed = f"{name} set on hold." if held else f"Canceled hold on {name}."
        unchanged = f"{name} was already {'set' if held else 'not'} on hold."
        node.say(system, unchanged if installed[name].held == held else changed)
        installed[name] = installed[name]._replace(held=held)
    node.write(system, {paths.DPKG_STATUS: packages.status_file(installed)})


def _update(system: System) -> None:
    directory = paths.APT_SOURCE.rpartition("/")[0]
    lists = [f"{directory}/{name}" for name in node.names(system, directory) if name.endswith(".list")]
    series = list(dict.fromkeys(each for path in lists for each in SOURCE.findall(node.read(system, path) or "")))
    missing = [each for each in series if not packages.list_file([each])]
    for number, each in enumerate(series, 1):
        node.say(system, f"{'Err' if each in missing else 'Get'}:{number} {repository(each)}  InRelease")
    node.write(system, {paths.APT_LIST: packages.list_file(series)})
    if missing:
        node.notice(system, f"the repositories are {versions.RELEASES[0].series} to {versions.RELEASES[-1].series}")
        raise KubeadmError(f"Failed to fetch {repository(missing[0])}/InRelease  403  Forbidden")


def _install(system: System, installed: Installed, options: Options) -> None:
    wanted = [word.partition("=") for word in options.operands]
    node.say(system, *READING)
    changes: dict[str, Version] = {}
    for name, _, pattern in wanted:
        current = [installed[name].version] if name in installed else []
        available = sorted({*_offered(system), *current}, reverse=True)
        found = next((each for each in available if fnmatchcase(package_version(each), pattern[:64] or "*")), None)
        if found is None:
            raise KubeadmError(f"Version '{to_text(pattern)}' for '{name}' was not found")
        if found in current:
            node.say(system, f"{name} is already the newest version ({package_version(found)}).")
        elif not current and "only-upgrade" in options:
            node.say(system, f"Skipping {name}, it is not installed and only upgrades are requested.")
        else:
            changes[name] = found
    if not _is_approved(system, installed, changes, options):
        node.say(system, "Abort.")
        system.exit(1)
    for name, version in changes.items():
        over = f" over ({package_version(installed[name].version)})" if name in installed else ""
        node.say(system, f"Unpacking {name} ({package_version(version)}){over} ...")
        installed[name] = Package(version, held=False)
    if changes:
        node.write(system, {paths.DPKG_STATUS: packages.status_file(installed)})
        node.say(system, *(f"Setting up {name} ({package_version(version)}) ..." for name, version in changes.items()))
        node.notice(system, versions.NOTICE)


def _is_approved(system: System, installed: Installed, changes: dict[str, Version], options: Options) -> bool:
    """Print what will change. A held package or a downgrade needs an answer, or a flag of its own besides `-y`."""
    held = [name for name in changes if name in installed and installed[name].held]
    lower = [name for name in changes if name in installed and changes[name] < installed[name].version]
    higher = [name for name in changes if name not in lower]
    for heading, names in (
        ("held packages will be changed", held),
        ("packages will be upgraded", higher),
        ("packages will be DOWNGRADED", lower),
    ):
        if names:
            node.say(system, f"The following {heading}:", f"  {' '.join(names)}")
    downgraded = f"{len(lower)} downgraded, " if lower else ""
    node.say(system, f"{len(higher)} upgraded, 0 newly installed, {downgraded}0 to remove and 0 not upgraded.")
    if "y" not in options and (held or lower):
        system.write("Do you want to continue? [Y/n] ")
        answer = system.read_line()
        return bool(answer) and answer.strip().lower() in ("", "y", "yes")
    if lower and "downgrades" not in options:
        raise KubeadmError("Packages were downgraded and -y was used without --allow-downgrades.")
    if held and "held" not in options:
        raise KubeadmError("Held packages were changed and -y was used without --allow-change-held-packages.")
    return True


def _offered(system: System) -> list[Version]:
    """Return the versions in the package lists, newest first."""
    listed = (node.read(system, paths.APT_LIST) or "").split()
    return [each for each in reversed(versions.RELEASES) if package_version(each) in listed]


def _command(system: System, options: Options, *simulated: str) -> str:
    if not options.operands:
        raise KubeadmError(f"Usage: {system.name} {'|'.join(simulated)} [PACKAGE...]")
    if options.operands[0] not in simulated:
        system.not_simulated(f"{system.name} {options.operands[0]}")
    return options.operands[0]


def _known(system: System, names: list[str]) -> list[str]:
    for name in names:
        if name not in packages.NAMES:
            system.not_simulated(f"the package {name}")
    return list(dict.fromkeys(names))


def _lock(system: System) -> None:
    if not node.is_root(system):
        raise KubeadmError("Could not open lock file /var/lib/dpkg/lock-frontend - open (13: Permission denied)")
