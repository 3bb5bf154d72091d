"""The patterns of `.dockerignore`. Unlike in `.gitignore`, each starts at the root of the build context. Pure."""

from fnmatch import fnmatchcase
from posixpath import normpath
from typing import NamedTuple

from core.terminal.workstation.docker.dockerfile import lines_of
from core.terminal.workstation.docker.errors import BuildError

NAMES_MAX, SIZE_MAX = 600, 16 << 10


class Pattern(NamedTuple):
    """The names of a pattern. An exception starts with `!`."""

    names: list[str]
    is_exception: bool


def parse_patterns(text: str) -> list[Pattern]:
    """Return the patterns of a file. Raises BuildError."""
    lines = [line.strip() for line in lines_of(text[:SIZE_MAX]) if line.strip() and not line.startswith("#")]
    patterns = [Pattern(normpath(line.lstrip("! ")).lstrip("/").split("/"), line[0] == "!") for line in lines]
    if len(text) > SIZE_MAX or sum(len(pattern.names) for pattern in patterns) > NAMES_MAX:
        raise BuildError(f"cluster-viz: .dockerignore can have {SIZE_MAX >> 10} KiB and {NAMES_MAX} file names")
    return patterns


def is_ignored(path: str, patterns: list[Pattern]) -> bool:
    """Return whether a path is left out. The last pattern that matches it or one of its directories decides."""
    names = path.strip("/").split("/")
    return next((not each.is_exception for each in reversed(patterns) if _matches(each.names, names)), False)


def matches_name(name: str, pattern: str) -> bool:
    """Return whether a file name matches a pattern of Go's `filepath.Match`."""
    return fnmatchcase(name, pattern.replace("[^", "[!"))


def _matches(pattern: list[str], names: list[str]) -> bool:
    ends = [0]  # how many names the parts so far can have matched
    for number, part in enumerate(pattern, 1):
        if part == "**" and number < len(pattern):
            ends = list(range(ends[0], len(names) + 1))
        else:
            ends = [end + 1 for end in ends if end < len(names) and matches_name(names[end], part)]
        if not ends:
            return False
    return True
