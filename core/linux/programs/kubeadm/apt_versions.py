"""The output of `apt list`, `apt-cache madison` and `apt-cache policy`. `offered` has the versions in the package lists."""

from collections.abc import Iterator
from fnmatch import fnmatchcase

from core.lib.kubeadm import paths
from core.lib.kubeadm.packages import NAMES, Package, package_version, repository
from core.lib.kubeadm.versions import Version
from core.linux.programs.options import Options

PATTERN_MAX = 64  # characters


def madison(name: str, offered: list[Version]) -> Iterator[str]:
    """Yield a row for each version in a repository."""
    for version in offered:
        yield f"{name:>10} | {package_version(version)} | {repository(version.series)}  Packages"


def policy(name: str, package: Package | None, offered: list[Version]) -> Iterator[str]:
    """Yield the installed version, the one that APT would install, and the sources of each version."""
    current = package.version if package else None
    available = _available(current, offered)
    yield f"{name}:"
    yield f"  Installed: {package_version(current) if current else '(none)'}"
    yield f"  Candidate: {package_version(available[0]) if available else '(none)'}"
    yield "  Version table:"
    for version in available:
        marker = "***" if version == current else ""
        yield f"{marker:>4} {package_version(version)} {500 if version in offered else 100}"
        if version in offered:
            yield f"        500 {repository(version.series)}  Packages"
        if version == current:
            yield f"        100 {paths.DPKG_STATUS}"


def listing(installed: dict[str, Package], offered: list[Version], options: Options) -> Iterator[str]:
    """Yield the lines of `apt list`."""
    yield "Listing... Done"
    patterns = options.operands or ["*"]
    for name in sorted(NAMES):
        if any(fnmatchcase(name, pattern[:PATTERN_MAX]) for pattern in patterns):
            current = installed[name].version if name in installed else None
            for version in _listed(current, offered, options):
                yield _row(name, version, current, offered)


def _available(current: Version | None, offered: list[Version]) -> list[Version]:
    return sorted({*offered, current} if current else offered, reverse=True)


def _listed(current: Version | None, offered: list[Version], options: Options) -> list[Version]:
    available = _available(current, offered)
    if "upgradable" in options and current not in available[1:]:
        return []
    if "installed" in options and not current:
        return []
    if "a" in options:
        return available
    return [current] if current and "installed" in options else available[:1]


def _row(name: str, version: Version, current: Version | None, offered: list[Version]) -> str:
    suites = ["unknown"] if version in offered else []
    newest = _available(current, offered)[0]
    state = ""
    if version == current:
        suites.append("now")
        state = " [installed]" if version == newest else f" [installed,upgradable to: {package_version(newest)}]"
    elif current and version == newest:
        state = f" [upgradable from: {package_version(current)}]"
    return f"{name}/{','.join(suites)} {package_version(version)} amd64{state}"
