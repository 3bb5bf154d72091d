"""Kubernetes versions, and the releases that a cluster can upgrade to."""

import re
from typing import NamedTuple

from core.lib.kube.definitions import VERSION

SEMANTIC = re.compile(r"v?([0-9]{1,4})\.([0-9]{1,4})\.([0-9]{1,4})(?:[-+][0-9A-Za-z.+-]*)?")


class Version(NamedTuple):
    """A release, which prints as `v1.37.0`."""

    major: int
    minor: int
    patch: int

    def __str__(self) -> str:
        return f"v{self.major}.{self.minor}.{self.patch}"

    @property
    def series(self) -> str:
        """The minor release: `v1.37`."""
        return f"v{self.major}.{self.minor}"


def parse(text: str) -> Version | None:
    """Return the version in `v1.37.0` or `1.37.0-1.1`, or None."""
    found = SEMANTIC.fullmatch(text)
    return Version(*map(int, found.groups())) if found else None


SIMULATED = Version(*map(int, VERSION.removeprefix("v").split(".")))
"""The release whose behavior the cluster has, whatever version it reports."""

RELEASES = tuple(Version(1, SIMULATED.minor + minor, patch) for minor in range(-1, 5) for patch in range(3))
"""Made-up version numbers: enough minor releases to break each version skew rule."""

NOTICE = f"an upgrade changes only the reported version. Releases are made up, and all behave like {SIMULATED}."
