"""What the simulator assumes about the files of an image that it does not know.

Such an image is taken to have each file that its container uses, unless the name gives away a mistake.
"""

import re
from collections.abc import Iterable
from pathlib import PurePosixPath
from posixpath import commonprefix, join, normpath

from core.linux.kernel.calls import System
from core.linux.kernel.calls.processes import EXEC
from core.linux.kernel.spec import Spec

DELIBERATELY_WRONG = re.compile(
    r"(?<![a-z])(?:no.?such|(?:non|not|does.?n.?t).?exist|not.?found|(?:invalid|missing|bogus|wrong|typo)(?![a-z0-9]))",
    re.IGNORECASE,
)
COPY_MARKER = ".cluster-viz-unknown-files"
"""A file in a directory into which unknown files were copied. It stays with a volume, so other containers see it too."""
LENGTH_MIN, REPLACED_LENGTH_MIN = 4, 7  # a shorter name is one letter away from too many real ones


def is_deliberately_wrong(name: str) -> bool:
    """Return whether a name says that it does not exist, as `does-not-exist` and `/no/such/file` do."""
    return DELIBERATELY_WRONG.search(name) is not None


def is_misspelled(name: str, known: Iterable[str]) -> bool:
    """Return whether a name is one typing error away from a known name.

    Related programs differ in a prefix, a suffix or a digit, as `ipython` and `wget2` do, so those are not errors.
    """
    return any(_is_typo_of(name, each) for each in known if each != name and len(each) >= LENGTH_MIN)


def _is_typo_of(name: str, known: str) -> bool:
    start = len(commonprefix([name, known]))
    end = len(commonprefix([name[start:][::-1], known[start:][::-1]]))
    typed, meant = name[start : len(name) - end], known[start : len(known) - end]
    if any(map(str.isdigit, typed + meant)):
        return False
    match len(typed), len(meant):
        case 2, 2:
            return typed == meant[::-1]
        case 0, 1:
            return start > 0
        case 1, 0:
            return start > 0 and (end > 0 or known.endswith(typed))
        case 1, 1:
            return start > 0 and len(known) >= REPLACED_LENGTH_MIN
    return False


def is_unknown_image(spec: Spec) -> bool:
    """Return whether the container's image is neither in the catalog nor described."""
    return spec.application.get("known") is False


def assume_in_image(system: System, path: str) -> bool:
    """Return whether a missing file is taken to be one of the unknown image's own, and if so, report that.

    The contents of volumes and of /tmp are known, except in a directory that has received unknown files.
    A command of `kubectl exec` sees the files as they are.
    """
    if not is_unknown_image(system.spec) or system.origin == EXEC or is_deliberately_wrong(path):
        return False
    absolute = normpath(join(system.getcwd(), path))
    known_directories = ("/tmp", *(mount.path for mount in system.spec.mounts))
    is_known = any(f"{absolute}/".startswith(f"{each}/") for each in known_directories)
    if system.kind_of(absolute) or (is_known and not any(map(system.kind_of, copy_markers(absolute)))):
        return False
    report(system, f"the files of the image {system.spec.image} are unknown; assuming that it has {absolute}")
    return True


def copy_markers(path: str) -> list[str]:
    """Return the files of which one exists if a directory above `path` has received unknown files."""
    return [str(each / COPY_MARKER) for each in PurePosixPath(path).parents]


def report(system: System, message: str) -> None:
    """Write a limit of the simulator to standard error, and have the kubelet record it as an Event."""
    system.once(lambda: system.write_notice(message), "notice")
    system.warn(message)
