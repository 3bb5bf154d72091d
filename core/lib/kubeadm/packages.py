"""The Debian packages of Kubernetes on a node, as dpkg and APT record them."""

import re
from collections.abc import Iterable, Mapping
from typing import NamedTuple

from core.lib.kubeadm import paths, versions
from core.lib.kubeadm.versions import Version

NAMES = ("kubeadm", "kubectl", "kubelet")
REVISION = "1.1"
KEYRING = "/etc/apt/keyrings/kubernetes-apt-keyring.gpg"
FIELD = re.compile(r"^(Package|Status|Version): (.*)$", re.MULTILINE)


class Package(NamedTuple):
    """An installed package. APT does not change one that is `held`."""

    version: Version
    held: bool


def package_version(version: Version) -> str:
    """Return `1.37.0-1.1` for v1.37.0."""
    return f"{str(version).removeprefix('v')}-{REVISION}"


def repository(series: str) -> str:
    """Return the URL that the Kubernetes documentation gives for the packages of a minor release. Nothing is fetched."""
    return f"https://pkgs.k8s.io/core:/stable:/{series}/deb"


def installed(status: str | None) -> dict[str, Package]:
    """Return the packages in dpkg's status file."""
    found = {}
    for paragraph in (status or "").split("\n\n"):
        fields = dict(FIELD.findall(paragraph))
        version = versions.parse(fields.get("Version", ""))
        if version and fields.get("Package") in NAMES:
            found[fields["Package"]] = Package(version, fields.get("Status", "").startswith("hold"))
    return found


def version_of(name: str, status: str | None) -> Version:
    """Return the version that a program on a node reports, given the text of `paths.DPKG_STATUS`."""
    package = installed(status).get(name)
    return package.version if package else versions.SIMULATED


def status_file(packages: Mapping[str, Package]) -> str:
    """Return dpkg's status file."""
    return "\n".join(
        f"Package: {name}\nStatus: {'hold' if package.held else 'install'} ok installed\n"
        f"Architecture: amd64\nVersion: {package_version(package.version)}\n"
        for name, package in sorted(packages.items())
    )


def list_file(series: Iterable[str]) -> str:
    """Return what `apt-get update` records: the versions that the repositories of some minor releases offer."""
    wanted = set(series)
    return "".join(f"{package_version(each)}\n" for each in versions.RELEASES if each.series in wanted)


def package_files(version: Version) -> dict[str, str]:
    """Return the package manager's files on a machine that was set up as the Kubernetes documentation describes."""
    return {
        paths.DPKG_STATUS: status_file(dict.fromkeys(NAMES, Package(version, held=True))),
        paths.APT_SOURCE: f"deb [signed-by={KEYRING}] {repository(version.series)}/ /\n",
        paths.APT_LIST: list_file([version.series]),
    }
