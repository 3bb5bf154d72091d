"""What the simulator assumes about an image that is neither in the catalog nor described, from its name alone.

An assumption lets correct work succeed. It fails only what a name visibly contradicts. `unknown_images.toml` has the lists.
"""

import hashlib
import re
import tomllib
from collections.abc import Iterable
from functools import cache
from pathlib import Path
from typing import Any

from core.kubernetes.runtime.references import Reference
from core.linux.programs.assumptions import is_deliberately_wrong, is_misspelled

UNKNOWN_BASE, UNKNOWN_ENTRYPOINT = "stand-in", "/.entrypoint"
ARCHITECTURE = re.compile(r"-(?:amd64|arm64|arm|ppc64le|s390x)$")
IMPOSSIBLE_VERSION = re.compile(r"v?9{2,}(?:\.\d+)*")
PRIVATE_HOST = re.compile(r"(?<![a-z])private(?![a-z])|\.dkr\.ecr\.")
ORDINARY_WORDS = re.compile(r"invalid|missing|wrong|typo", re.IGNORECASE)  # that real names also contain


@cache
def _lists() -> dict[str, Any]:
    return tomllib.loads(Path(__file__).with_suffix(".toml").read_text(encoding="utf-8"))


def assumed_entry(reference: Reference) -> dict[str, Any]:
    """Return an entry like those of the catalog. Its figures are derived from the name, so they never change."""
    draw = hashlib.sha256(reference.repository_name.encode()).digest()
    program = reference.repository.rpartition("/")[2]
    entry = {
        "base": ("alpine", "debian", "distroless", "distroless")[draw[0] % 4],
        "size": 8 + draw[1] / 4,
        "layers": 2 + draw[2] % 5,
        "entrypoint": [UNKNOWN_ENTRYPOINT],
        "program": program,
        "cpu": 1 + draw[3] % 5,
        "memory": 10 + draw[4] / 4,
        "created_secrets": _lists()["created_secrets"].get(program, {}),
    }
    if program in _lists()["base_images"] or (reference.is_official and program in _lists()["official_base_images"]):
        entry |= {"entrypoint": [], "cmd": ["/bin/bash"], "is_base": True, "omits": ["/etc", "/usr"]}
    return entry


def may_have_command(command: str, program: str) -> bool:
    """Return False for a command that is visibly wrong. `program` is the last part of the image's name."""
    name = command.rpartition("/")[2]
    if name == program:
        return True
    return not (" " in command or is_deliberately_wrong(command) or is_misspelled(name, _lists()["common_commands"]))


def may_have_tag(tag: str) -> bool:
    """Return False for a tag that is visibly wrong."""
    return not (_is_placeholder(tag) or IMPOSSIBLE_VERSION.fullmatch(tag))


def may_exist(repository: str, known: Iterable[str]) -> bool:
    """Return False for a repository that is visibly wrong, or whose name is a misspelling of a known neighbor's."""
    parent, _, name = ARCHITECTURE.sub("", repository).rpartition("/")
    neighbors = [each.rpartition("/")[2] for each in known if each.rpartition("/")[0] == parent]
    if (listed := _lists()["top_level_names"].get(parent)) is not None:
        return name in (*listed, *neighbors)
    return name in neighbors or not (_is_placeholder(repository) or is_misspelled(name, neighbors))


def is_private(repository: str) -> bool:
    """Return whether a repository's name says that a pull needs credentials."""
    host, *parts = repository.split("/")
    return PRIVATE_HOST.search(host) is not None or "private" in map(_last_word, parts)


def _is_placeholder(name: str) -> bool:
    """`missing-image` and `nginx-missing` say that they do not exist, but `missing-container-metrics` names a product."""
    if is_deliberately_wrong(ORDINARY_WORDS.sub("word", name)):
        return True
    return any(is_deliberately_wrong(_last_word(part)) for part in name.split("/"))


def _last_word(part: str) -> str:
    """Return the last word of a name that is neither generic nor a version."""
    words = reversed(re.split(r"[._:-]+", part.lower()))
    return next((each for each in words if each not in _lists()["generic_words"] and each.strip("v0123456789")), "")
