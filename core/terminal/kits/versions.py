"""Orders chart versions, and matches them against Helm's constraints, such as `~1.2`, `2.x` or `>=1, <3`. Pure."""

import re

Numbers = tuple[int, ...]

VERSION = re.compile(r"v?((?:\d{1,18}|[xX*])(?:\.(?:\d{1,18}|[xX*])){0,2})(?:-([\w.-]+))?(?:\+[\w.-]+)?")
COMPARISON = re.compile(rf"(>=|<=|!=|~>|[=<>~^]|)\s*({VERSION.pattern})")
CONSTRAINT_MAX = 200


def sort_key(version: str) -> tuple[Numbers, bool, list[tuple[bool, str]]]:
    """Return a key by which a prerelease comes before its release."""
    numbers, prerelease = _parse(version)
    parts = [(False, part.zfill(20)) if part.isdecimal() else (True, part) for part in prerelease.split(".")]
    return (*numbers, 0, 0, 0)[:3], not prerelease, parts


def satisfies(version: str, constraint: str) -> bool:
    """An empty constraint accepts every release. A prerelease needs a constraint that names one."""
    for alternative in (constraint[:CONSTRAINT_MAX] or "*").split("||"):
        text = re.sub(r"(\S+) +- +(\S+)", r">=\1 <=\2", alternative)
        comparisons = [found.group(1, 2) for found in COMPARISON.finditer(text)]
        if not comparisons or COMPARISON.sub("", text).strip(" ,"):
            continue
        if _parse(version)[1] and not any(_parse(bound)[1] for _, bound in comparisons):
            continue
        if all(_compares(version, operator, bound) for operator, bound in comparisons):
            return True
    return False


def _parse(version: str) -> tuple[Numbers, str]:
    """Return the numbers before the first wildcard, and the prerelease."""
    if (found := VERSION.fullmatch(version)) is None:
        return (), ""
    return tuple(map(int, re.findall(r"\d+", re.split("[xX*]", found[1])[0]))), found[2] or ""


def _compares(version: str, operator: str, bound: str) -> bool:
    own, lowest, given = sort_key(version), sort_key(bound), _parse(bound)[0]
    if operator in ("~", "~>", "^"):
        significant = next((count for count, number in enumerate(given, 1) if number), len(given))
        fixed = given[: significant if operator == "^" else 2]
        return own >= lowest and own[0][: len(fixed)] == fixed
    is_equal = own == lowest if len(given) == 3 else own[0][: len(given)] == given
    return operator in (("", "=", ">=", "<=") if is_equal else ("!=", ">", ">=") if own > lowest else ("!=", "<", "<="))
