"""sleep and usleep: wait in virtual time."""

import math
import re

from core.linux.kernel.calls import System
from core.linux.programs.tool import Tool, program

DURATION = re.compile(r"((?:\d{1,18}(?:\.\d*)?|\.\d+)(?:e[+-]?\d\d?)?)([smhd]?)", re.ASCII)
UNITS = {"": 1, "s": 1, "m": 60, "h": 3600, "d": 86400}


def seconds_of(text: str) -> float | None:
    """Return the seconds of a duration such as `0.5` or `2m`, or None if it is not one."""
    found = DURATION.fullmatch(text)
    return float(found[1]) * UNITS[found[2]] if found else None


@program
def main(tool: Tool, system: System) -> None:
    """Sleep for the sum of the arguments."""
    words, total = [word for word in system.argv[1:] if word != "--"], 0.0
    if not words:
        tool.usage("[N]...")
    for word in words:
        seconds = math.inf if word.lower() in ("inf", "infinity") else seconds_of(word)
        if seconds is None and tool.is_busybox:
            tool.fail(f"invalid number '{word}'")
        if seconds is None:
            tool.usage("", f"invalid option -- '{word[1:2]}'" if word[:1] == "-" else f"invalid time interval '{word}'")
        total += seconds
    system.sleep(None if total == math.inf else total)


@program
def usleep(tool: Tool, system: System) -> None:
    """Sleep for some microseconds."""
    if len(system.argv) < 2:
        tool.usage("N")
    system.sleep(tool.integer(system.argv[1]) / 1e6)
