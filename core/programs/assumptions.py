"""What the simulator assumes about the files of an image that it does not know.

Such an image is taken to have each file that its container uses, unless the name gives away a mistake.
"""

import re
from collections.abc import Iterable
from difflib import SequenceMatcher
from posixpath import join, normpath

from core.kernel.calls import System
from core.kernel.calls.processes import EXEC
from core.kernel.spec import Spec

DELIBERATELY_WRONG = re.compile(
    r"(?<![a-z])(?:no.?such|(?:non|not|does.?n.?t).?exist|not.?found|(?:invalid|missing|bogus|wrong|typo)(?![a-z0-9]))",
    re.IGNORECASE,
)
SIMILARITY_MIN = 0.85
FILES_UNKNOWN = "the files of the image {image} are unknown, so the real image may have this one"


def is_deliberately_wrong(name: str) -> bool:
    """Return whether a name says that it does not exist, as `does-not-exist` and `/no/such/file` do."""
    return DELIBERATELY_WRONG.search(name) is not None


def is_misspelled(name: str, known: Iterable[str]) -> bool:
    """Return whether a name nearly equals one of the known names, or has its letters in another order."""
    similar = (each for each in known if each != name and abs(len(each) - len(name)) <= 1)
    return any(
        sorted(each) == sorted(name) or SequenceMatcher(None, each, name).ratio() >= SIMILARITY_MIN for each in similar
    )


def is_unknown_image(spec: Spec) -> bool:
    """Return whether the container's image is neither in the catalog nor described."""
    return spec.application.get("known") is False


def assume_in_image(system: System, path: str) -> bool:
    """Return whether a missing file is taken to be one of the unknown image's own, and if so, report that.

    The contents of volumes and of /tmp are known, and a command of `kubectl exec` sees the files as they are.
    """
    if not is_unknown_image(system.spec) or system.origin == EXEC or is_deliberately_wrong(path):
        return False
    absolute = normpath(join(system.getcwd(), path))
    known_directories = ("/tmp", *(mount.path for mount in system.spec.mounts))
    if any(f"{absolute}/".startswith(f"{each}/") for each in known_directories) or system.kind_of(absolute):
        return False
    report(system, f"the files of the image {system.spec.image} are unknown; assuming that it has {absolute}")
    return True


def report(system: System, message: str) -> None:
    """Write a limit of the simulator to standard error, and have the kubelet record it as an Event."""
    system.once(lambda: system.write_notice(message), "notice")
    system.warn(message)
