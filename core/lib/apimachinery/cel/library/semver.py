"""Kubernetes' library for semantic versions."""

import re
from dataclasses import dataclass

from core.lib.apimachinery.cel.errors import EvaluationError
from core.lib.apimachinery.cel.functions import declare, reads_first
from core.lib.apimachinery.cel.library.quantities import declare_ordering, succeeds
from core.lib.apimachinery.cel.values import Opaque
from core.lib.apimachinery.steps import spend

SEMVER = "kubernetes.Semver"
LENGTH_MAX = 1000

_IDENTIFIER = re.compile(r"[0-9A-Za-z-]+")


@dataclass(frozen=True, order=True)
class Semver(Opaque):
    """The fields are in order of precedence. Build metadata has none."""

    type_name = SEMVER
    major: int
    minor: int
    patch: int
    is_release: bool
    prerelease: tuple[tuple[bool, int | str], ...]


def _parse(text: str, normalize: bool = False) -> Semver:
    spend(30 + len(text))
    if not text or len(text) > LENGTH_MAX:
        raise EvaluationError("Version string too long" if text else "Version string empty")
    parts = (_normalized(text) if normalize else text).split(".", 2)
    if len(parts) != 3:
        raise EvaluationError("No Major.Minor.Patch elements found")
    rest, has_build, build = parts[2].partition("+")
    parts[2], has_prerelease, prerelease = rest.partition("-")
    major, minor, patch = map(_number, parts, ("major", "minor", "patch"), strict=False)
    if has_build and not all(map(_IDENTIFIER.fullmatch, build.split("."))):
        raise EvaluationError(f'Invalid character(s) found in build meta data "{build}"')
    identifiers = tuple(map(_identifier, prerelease.split("."))) if has_prerelease else ()
    return Semver(major, minor, patch, not identifiers, identifiers)


def _normalized(text: str) -> str:
    """Remove a `v` and leading zeros, and add a missing minor or patch number."""
    parts = [re.sub(r"^0+(?=[0-9])", "", part) for part in text.removeprefix("v").split(".", 2)]
    if len(parts) < 3 and re.search("[-+]", parts[-1]):
        raise EvaluationError("short version cannot contain PreRelease/Build meta data")
    return ".".join([*parts, "0", "0"][:3])


def _number(text: str, name: str) -> int:
    if not re.fullmatch("[0-9]{1,18}", text):
        raise EvaluationError(f'Invalid character(s) found in {name} number "{text}"')
    if text != str(int(text)):
        raise EvaluationError(f'{name.capitalize()} number must not contain leading zeroes "{text}"')
    return int(text)


def _identifier(text: str) -> tuple[bool, int | str]:
    if not _IDENTIFIER.fullmatch(text):
        raise EvaluationError(f'Invalid character(s) found in prerelease "{text}"' if text else "Prerelease is empty")
    if text.isdigit() and text != str(int(text)):
        raise EvaluationError(f'Numeric PreRelease version must not contain leading zeroes "{text}"')
    return (False, int(text)) if text.isdigit() else (True, text)


declare("semver", f"string -> {SEMVER}; string, bool -> {SEMVER}", _parse, reads_first)
declare("isSemver", "string -> bool; string, bool -> bool", succeeds(_parse), reads_first)
declare(".major", f"{SEMVER} -> int", lambda version: version.major)
declare(".minor", f"{SEMVER} -> int", lambda version: version.minor)
declare(".patch", f"{SEMVER} -> int", lambda version: version.patch)
declare_ordering(SEMVER)
