"""The labels `pod-security.kubernetes.io/MODE` and `MODE-version` of a namespace."""

import re
from collections.abc import Mapping
from typing import NamedTuple

from core.lib.apimachinery.causes import Cause, invalid_value

PREFIX = "pod-security.kubernetes.io/"
MODES = ("enforce", "audit", "warn")
PRIVILEGED, BASELINE, RESTRICTED = "privileged", "baseline", "restricted"
LEVELS = (PRIVILEGED, BASELINE, RESTRICTED)
LATEST = "latest"
LABELS = frozenset(f"{PREFIX}{mode}{suffix}" for mode in MODES for suffix in ("", "-version"))
VERSION = re.compile(r"latest|v1\.(0|[1-9][0-9]{0,17})")

BAD_LEVEL = f"must be one of {', '.join(LEVELS)}"
BAD_VERSION = 'must be "latest" or "v1.x"'


class Level(NamedTuple):
    """A level at a version of the standards."""

    name: str = PRIVILEGED
    version: str = LATEST

    def __str__(self) -> str:
        return f"{self.name}:{self.version}"

    @property
    def minor(self) -> float:
        """The minor version of Kubernetes whose controls apply."""
        return float("inf") if self.version == LATEST else int(self.version.removeprefix("v1."))


class Policy(NamedTuple):
    """The level of each mode."""

    enforce: Level
    audit: Level
    warn: Level


def policy_of(labels: Mapping[str, str], defaults: Mapping[str, str] | None = None) -> Policy:
    """Return a namespace's levels. Without a `warn` label, it warns at least at the level of its `enforce` label."""
    effective = {PREFIX + name: value for name, value in (defaults or {}).items() if value} | dict(labels)
    enforce, audit, warn = (_level(effective, mode) for mode in MODES)
    if f"{PREFIX}warn" not in labels and labels.get(f"{PREFIX}enforce") in LEVELS[LEVELS.index(warn.name) + 1 :]:
        warn = Level(enforce.name, warn.version if f"{PREFIX}warn-version" in labels else enforce.version)
    return Policy(enforce, audit, warn)


def validate(labels: Mapping[str, str]) -> list[Cause]:
    """Return a cause for each label with an invalid level or version."""
    causes = []
    for mode in MODES:
        level, version = f"{PREFIX}{mode}", f"{PREFIX}{mode}-version"
        if labels.get(level, PRIVILEGED) not in LEVELS:
            causes.append(invalid_value(f"metadata.labels[{level}]", labels[level], BAD_LEVEL))
        if not VERSION.fullmatch(labels.get(version, LATEST)):
            causes.append(invalid_value(f"metadata.labels[{version}]", labels[version], BAD_VERSION))
    return causes


def _level(labels: Mapping[str, str], mode: str) -> Level:
    """An invalid label can be older than the plugin. Then `enforce` fails closed, and the other modes fail open."""
    name, version = labels.get(f"{PREFIX}{mode}", PRIVILEGED), labels.get(f"{PREFIX}{mode}-version", LATEST)
    if name not in LEVELS:
        name = RESTRICTED if mode == "enforce" else PRIVILEGED
    return Level(name, version if VERSION.fullmatch(version) else LATEST)
