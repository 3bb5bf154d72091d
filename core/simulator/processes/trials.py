"""Chooses among outside programs by running each of them once."""

import os
from collections.abc import Callable, Iterable
from typing import NamedTuple

from core.lib.instance.environment import without_passwords

SECONDS = 10.0  # for one run
OUTPUT_MAX = 65_536  # bytes
EXCERPT_MAX = 160  # characters

Version = tuple[int, ...]


class TrialFailed(Exception):
    """The message gives the reason in one line."""


class Choice(NamedTuple):
    """`path` is empty if no program works. `failures` has a message for each program that was skipped."""

    path: str
    version: Version
    failures: list[str]

    def __str__(self) -> str:
        return f"{self.path} ({dotted(self.version)})" if self.version else self.path


def choose(candidates: Iterable[str], trial: Callable[[str], Version]) -> Choice:
    """Return the first program for which `trial` raises neither TrialFailed nor OSError."""
    failures: list[str] = []
    for path in candidates:
        try:
            return Choice(path, trial(path), failures)
        except TimeoutError:
            reason = f"no response within {SECONDS:g} s"
        except OSError as error:
            reason = error.strerror or str(error)
            if isinstance(error, FileNotFoundError) and error.filename == path and os.path.exists(path):
                reason = "its interpreter is missing, or it has Windows line ends"
        except TrialFailed as error:
            reason = str(error)
        failures.append(f"cannot use {path} ({reason})")
    return Choice("", (), failures)


def require_version(version: Version, oldest: Version) -> None:
    """Raise TrialFailed if the version is too old."""
    if version < oldest:
        raise TrialFailed(f"version {dotted(version)} is older than {dotted(oldest)}")


def dotted(version: Version) -> str:
    """Return a version in the form 6.2.1."""
    return ".".join(map(str, version))


def failure(reason: str, output: bytes) -> TrialFailed:
    """Return an error with the start of a program's output, on one line and without control characters."""
    line = " ".join(output.decode(errors="replace").split())
    excerpt = "".join(filter(str.isprintable, without_passwords(line)[:EXCERPT_MAX]))
    return TrialFailed(f"{reason}: {excerpt or 'no output'}")
