"""Decides at the start of each iteration whether a loop is lazy, is sampled, or runs as usual.

A loop's frame keeps a dictionary from one iteration to the next. Its key `paced` says that the loop has changed the pace of
the process, which `control.stop_pacing` undoes.
"""

import re
import zlib
from collections.abc import Iterable
from typing import Any

import orjson

from core.linux.kernel import inodes
from core.linux.kernel.clock import SECOND
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.limits import BYTES_PER_UNIT, SAMPLE_PERIOD, SPAWN_DELAY
from core.linux.kernel.state import DEVICE, LOG
from core.linux.kernel.usage import ONE_CORE
from core.linux.programs.shell import arithmetic, children, control, variables
from core.linux.programs.shell.flavors import BUILTINS
from core.linux.programs.shell.loops.analysis import Analysis, analyze
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.tree import Node

Pacing = dict[str, Any]

BUSY_ITERATION = 50_000  # microseconds that an iteration without a pause stands for
SAME_ITERATIONS = 20  # after which a loop is sampled
SAME_ITERATIONS_PIPED = 1_000  # if another command reads its output, as `head -n 100` does
INTEGER = re.compile(r"-?[0-9]{1,19}")
SAMPLED = "the output of this loop is sampled: the simulator runs some iterations and counts the others"


def pace(shell: Shell, node: Node, before: Pacing) -> Pacing:
    """Return what the loop's frame keeps until the next iteration."""
    analysis = analyze(node)
    if analysis.can_be_lazy and not before.get("eager"):
        if (after := _pace_lazily(shell, analysis, before)) is not None:
            return after
        control.stop_pacing(shell)
        before = {"eager": True}
    return _sample(shell, analysis, before)


def _counter_values(shell: Shell, counters: Iterable[str]) -> dict[str, int]:
    values = {name: variables.get(shell, name) or "0" for name in sorted(counters)}
    return {name: int(value) for name, value in values.items() if INTEGER.fullmatch(value)}


def _extrapolate(shell: Shell, earlier: dict[str, int], iterations: int) -> None:
    """Step counters as the last iteration did, `iterations` more times."""
    for name, value in _counter_values(shell, earlier).items() if iterations else ():
        variables.store(shell, name, str(arithmetic.wrap(value + iterations * (value - earlier[name]))))


def _is_genuine(shell: Shell, command: str) -> bool:
    """Return whether a command runs the program of its name, and not a script."""
    try:
        content = shell.system.read_file(shell.system.which(command, children.search_path(shell)))
    except SystemCallError:
        return False
    return content.partition("\n")[0] == inodes.EXECUTABLE + command.rpartition("/")[2]


def _only_reaches_log(shell: Shell, analysis: Analysis) -> bool:
    system = shell.system
    if analysis.commands & (shell.functions.keys() | shell.aliases.keys()) or control.ERR in shell.traps:
        return False
    if not all(_is_genuine(shell, command) for command in sorted(analysis.commands - BUILTINS[shell.flavor])):
        return False
    outputs = [system.describe(fd) for fd in (1, 2)] if analysis.prints else []
    is_log = all(each and (each.kind == LOG or each[:2] == (DEVICE, "null")) for each in outputs)
    return is_log and "xtrace" not in shell.options and system.kind_of("/dev/null") == inodes.DEVICE


def _pace_lazily(shell: Shell, analysis: Analysis, before: Pacing) -> Pacing | None:
    """Return None if the loop turns out not to be lazy.

    A lazy process must not end, because nobody would notice. So after each change in the Pod, one whole iteration runs
    with a timer, and shows that nothing fails. The next is lazy, and measures what the later ones can skip.
    """
    system = shell.system
    was_lazy = bool(before.get("lazy")) and system.is_lazy()
    if not was_lazy and not _only_reaches_log(shell, analysis):
        return None
    printed, counters = shell.printed or 0, _counter_values(shell, analysis.counters)
    now = round(system.time() * SECOND)
    is_busy = now == before.get("at")
    if printed == 1 or (printed < 0 and is_busy):  # output that never ends its line is not rotated away
        return None
    is_clean = (
        bool(before) and printed >= 0 and len(shell.jobs) == before["jobs"] and len(counters) == len(analysis.counters)
    )
    if is_busy != before.get("busy", False):
        system.use(cpu_millis=ONE_CORE * is_busy)
    away_from_zero = (
        counters[name] * (counters[name] - before["counters"].get(name, 0)) > 0 for name in analysis.signed
    )
    is_clean = is_clean and all(away_from_zero)
    if was_lazy and is_clean:
        period = BUSY_ITERATION if is_busy else now - before["at"]
        if skipped := system.skip(period, printed // 2):
            _extrapolate(shell, before["counters"], skipped)
            now, counters = now + skipped * period, _counter_values(shell, counters)
        is_lazy = True
    else:
        is_lazy = system.set_lazy(is_clean and not before["lazy"])
    if is_busy:
        if not system.sleep_unobserved(BUSY_ITERATION):
            system.sleep(BUSY_ITERATION / SECOND, interruptible=True)
        now = round(system.time() * SECOND)
    shell.printed = 0
    return {"paced": True, "lazy": is_lazy, "busy": is_busy, "jobs": len(shell.jobs), "at": now, "counters": counters}


def _sample(shell: Shell, analysis: Analysis, before: Pacing) -> Pacing:
    system = shell.system
    calls = not shell.functions.keys().isdisjoint(analysis.commands) or not analysis.commands.isdisjoint(("eval", "."))
    free = () if calls else analysis.untested
    kept = {name: value for name, value in shell.variables.items() if name not in free} if free else shell.variables
    stored = orjson.dumps([kept, shell.arguments, shell.reads, None if analysis.is_endless else shell.seed])
    system.work(len(stored) // BYTES_PER_UNIT)
    after: Pacing = {"digest": zlib.crc32(stored), **({"eager": True} if "eager" in before else {})}
    if after["digest"] == before.get("digest"):
        after["changes"], after["at"] = system.activity().changes, system.monotonic()
        duration = after["at"] - before.get("at", 0)
        loops = system.parallel_loops() if after["changes"] == before.get("changes") else 0
        if loops and duration <= loops * SAMPLE_PERIOD // 2:
            after |= _count_repetition(shell, analysis, before, duration, loops, free)
            if after.get("paced"):
                return after
    if before.get("paced"):
        control.stop_pacing(shell)
    return after


def _count_repetition(
    shell: Shell, analysis: Analysis, before: Pacing, duration: int, loops: int, free: Iterable[str]
) -> Pacing:
    """Sample a loop that has repeated itself often enough. Its requests then go on as steady load.

    Parallel loops of requests slow each other down and share a budget, so they are sampled sooner and more thinly.
    """
    calls, took = shell.system.next_iteration()
    if duration - took > SAMPLE_PERIOD // 2:
        return {}
    same, loops = before.get("same", 0) + 1, loops if calls else 1
    if same < (SAME_ITERATIONS_PIPED if shell.subshell == "pipe" else max(SAME_ITERATIONS // loops, 2)):
        return {"same": same}
    shell.system.repeat(calls, max(duration - took, SPAWN_DELAY) / SECOND)
    return {"same": same} | _wait_for_sample(shell, analysis, before, duration, loops, free)


def _wait_for_sample(
    shell: Shell, analysis: Analysis, before: Pacing, duration: int, loops: int, free: Iterable[str]
) -> Pacing:
    system, is_busy = shell.system, duration <= 0
    if analysis.prints and before.get("paced") and not shell.has_sampled:
        shell.has_sampled = True
        shell.write_error(f"cluster-viz: {SAMPLED}\n")
    if is_busy != before.get("busy", False):
        system.use(cpu_millis=ONE_CORE * is_busy)
    period = system.sample_period() * loops
    weight = period // (BUSY_ITERATION if is_busy else duration)
    system.set_weight(1 if is_busy else weight)
    if system.sleep((period if is_busy else (weight - 1) * duration) / SECOND, interruptible=True):
        _extrapolate(shell, before.get("counters", {}), weight - 1)
    return {"paced": True, "busy": is_busy, "at": system.monotonic(), "counters": _counter_values(shell, free)}
