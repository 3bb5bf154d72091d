"""The version skew rules that kubeadm enforces before an upgrade, with its messages.

Reference: "kubeadm's skew" in the page "Creating a cluster with kubeadm" of the Kubernetes documentation.
"""

from collections.abc import Iterable
from typing import NamedTuple

from core.lib.kubeadm.versions import RELEASES, Version

KUBELET_SKEW = 3  # minor versions by which a kubelet may be older than the control plane


class Violations(NamedTuple):
    """The rules that an upgrade breaks. `--force` overrides those that are `skippable`."""

    fatal: list[str]
    skippable: list[str]


def oldest_supported(kubeadm: Version) -> Version:
    """Return the oldest control plane that this kubeadm manages."""
    return Version(kubeadm.major, kubeadm.minor - 1, 0)


def check_upgrade(target: Version, cluster: Version, kubeadm: Version, kubelets: Iterable[Version]) -> Violations:
    """Return what stands against upgrading the control plane to `target`."""
    found, specified = Violations([], []), f'Specified version to upgrade to "{target}" is'
    if target <= (minimum := oldest_supported(kubeadm)):
        found.fatal.append(
            f'{specified} equal to or lower than the minimum supported version "{minimum}". '
            "Please specify a higher version to upgrade to"
        )
    if target.minor > cluster.minor + 1:
        found.fatal.append(f"{specified} too high; kubeadm can upgrade only 1 minor version at a time")
    if target.minor < cluster.minor - 1:
        found.fatal.append(f"{specified} too low; kubeadm can downgrade only 1 minor version at a time")
    if target.minor > kubeadm.minor:
        found.fatal.append(
            f"{specified} at least one minor release higher than the kubeadm minor release "
            f"({target.minor} > {kubeadm.minor}). Such an upgrade is not supported"
        )
    elif target > kubeadm:
        found.skippable.append(
            f'{specified} higher than the kubeadm version "{kubeadm}". '
            "Upgrade kubeadm first using the tool you used to install kubeadm"
        )
    if target.minor < kubeadm.minor:
        release = kubeadm.series.removeprefix("v")
        found.skippable.append(f"Kubeadm version {kubeadm} can only be used to upgrade to Kubernetes version {release}")
    if old := sorted({each for each in kubelets if each.minor < target.minor - KUBELET_SKEW}):
        found.skippable.append(
            f"There are kubelets in this cluster that are too old that have these versions [{' '.join(map(str, old))}]"
        )
    return found


def latest_patch(version: Version) -> Version:
    """Return the newest release with the same minor version."""
    return max((each for each in RELEASES if each.series == version.series), default=version)
