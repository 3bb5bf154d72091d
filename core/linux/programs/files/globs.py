"""Wildcard patterns for find and tar, in which `*` also matches `/`."""

from collections.abc import Callable
from functools import partial

from core.linux.kernel.calls import System
from core.linux.programs.shell.globs import matches
from core.linux.programs.shell.limits import PATTERN_MAX


def glob_matcher(system: System, pattern: str) -> Callable[[str], bool]:
    """Return a function that says whether a whole name matches."""
    if len(pattern) > PATTERN_MAX:
        system.not_simulated(f"a pattern of more than {PATTERN_MAX} bytes")
    return partial(matches, system, pattern)
