"""Turns the versions of a Pod into a timeline of what a watch shows, and compares two timelines restart by restart."""

import re
from collections.abc import Iterator
from itertools import groupby, pairwise
from typing import NamedTuple

from core.lib.kube.objects import Obj
from core.lib.kube.podsummary import summary
from tests.support.compare.nodes.clusters import History
from tests.support.compare.nodes.runner import statuses

TOLERANCE = 15  # seconds, for the time from one restart to the next
LINE = re.compile(r"^at (\d+) s: restarts=(\d+) (.*)$", re.MULTILINE)
BACK_OFF = re.compile(r"back-off (\w+) restarting")


class Entry(NamedTuple):
    """`state` has the columns READY and STATUS, the phase, and the back-off if there is one."""

    seconds: int
    restarts: int
    state: str


def lines_of(history: History) -> Iterator[str]:
    """Yield a line for each change, with the seconds since the Pod's creation."""
    for (restarts, state), versions in groupby(history, key=lambda version: _shown(version[1])):
        at, _ = next(versions)
        yield f"at {at - history[0][0]:.0f} s: restarts={restarts} {state}"


def is_timeline(outcome: str) -> bool:
    return LINE.search(outcome) is not None


def differences(real: str, simulated: str) -> list[str]:
    """Return the restarts that come too early or too late, and those after which the two sides show other states."""
    theirs, ours = _by_restart(real), _by_restart(simulated)
    if theirs.keys() != ours.keys():
        return [f"restart counts: {list(theirs)} (real), {list(ours)} (simulated)"]
    found = [line for line in simulated.splitlines() if not LINE.match(line)]
    for before, count in pairwise(theirs):
        expected, took = (_seconds_between(side, before, count) for side in (theirs, ours))
        if abs(expected - took) > TOLERANCE:
            found.append(f"restart {count} follows after {expected} s (real), {took} s (simulated)")
    for count in theirs:
        expected_states, states = ([each.state for each in side[count]] for side in (theirs, ours))
        if count == 0:  # a real kubelet skips some states of a Pod's start
            expected_states, states = expected_states[-1:], states[-1:]
        if count == max(theirs) and _ends_before_the_exit(expected_states, states):
            continue
        if not _shows_the_same(_without_late_phase(expected_states), states):
            found.append(f"after {count} restarts: {expected_states} (real), {states} (simulated)")
    return found


def _seconds_between(entries: dict[int, list[Entry]], before: int, count: int) -> int:
    """The first restart counts from the last state before it, because a busy node is slow to create the sandbox."""
    start = entries[before][-1 if before == 0 else 0]
    return entries[count][0].seconds - start.seconds


def _ends_before_the_exit(real: list[str], simulated: list[str]) -> bool:
    """A case ends at its last restart. A container that exits at once still runs then on a real node."""
    return len(real) == 1 and " Running " in real[0] and " Error " in simulated[0]


def _without_late_phase(real: list[str]) -> list[str]:
    """A real kubelet reports the final phase only after it has stopped the sandbox."""
    if len(real) > 1 and real[-1] == real[-2].replace("phase=Running", "phase=Succeeded"):
        return [*real[:-2], real[-1]]
    return real


def _shows_the_same(real: list[str], simulated: list[str]) -> bool:
    """A real node may catch a container that exits at once while it runs, and may never report the first back-off."""
    if len(real) > 1 and " Running " in real[0] and real[0] not in simulated:
        real = real[1:]
    return simulated == real or (simulated[:-1] == real and simulated[-1].endswith("back-off=10s"))


def _shown(pod: Obj) -> tuple[int, str]:
    row = summary(pod)
    messages = " ".join(status["state"].get("waiting", {}).get("message", "") for status in statuses(pod))
    backoffs = "".join(f" back-off={delay}" for delay in BACK_OFF.findall(messages))
    return row.restarts, f"{row.ready}/{row.total} {row.word} phase={pod['status']['phase']}{backoffs}"


def _by_restart(outcome: str) -> dict[int, list[Entry]]:
    entries = (Entry(int(seconds), int(restarts), state) for seconds, restarts, state in LINE.findall(outcome))
    return {count: list(group) for count, group in groupby(entries, key=lambda entry: entry.restarts)}
