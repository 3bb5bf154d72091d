"""stress: uses CPU and memory, as the program of polinux/stress or of vish/stress."""

from contextlib import suppress

from core.lib.kube.go.duration import format_duration, parse_duration
from core.lib.kube.go.flags import BOOL, DURATION, INT, STRING, Flag, FlagError, FlagSet, Syntax
from core.lib.kube.quantities import whole
from core.linux.kernel.calls import System
from core.linux.kernel.errors import SIGNALED, Signal, SystemCallError
from core.linux.kernel.state import CATCH
from core.linux.kernel.usage import ONE_CORE
from core.linux.programs.options import Options, parse
from core.linux.programs.processes.sleep import seconds_of
from core.linux.programs.sizes import parse_size
from core.linux.programs.times import format_time
from core.linux.programs.tool import INTEGER

MIB = 1 << 20
BYTES_PER_SECOND = 2048 * MIB  # an estimate of how fast a memory worker fills its pages
WORKERS_MAX = 1_000_000  # no machine starts more
PROCESSES_MAX = 8  # for each kind of worker; past it, one process stands for several workers
STEPS_MAX = 100  # in which memory grows
LONG_OPTIONS = {
    "cpu": "c:",
    "io": "i:",
    "vm": "m:",
    "hdd": "d:",
    "timeout": "t:",
    "quiet": "q",
    "verbose": "v",
    "dry-run": "n",
    "vm-bytes": "vm-bytes:",
    "vm-hang": "vm-hang:",
    "vm-keep": "vm-keep",
}
GO_FLAGS = {
    "cpus": Flag(INT, "0"),
    "mem-total": Flag(STRING, "0"),
    "mem-alloc-size": Flag(STRING, "4Ki"),
    "mem-alloc-sleep": Flag(DURATION, "1ms"),
    "logtostderr": Flag(BOOL, "false"),
}


def main(system: System) -> int:
    """Run as the image's program, or as the one whose flags are given."""
    if system.state:  # a worker
        system.use(cpu_millis=system.state["cpu"], memory_mib=system.state["memory"])
        system.sleep(None)
    has_go_flags = any(word.lstrip("-").partition("=")[0] in GO_FLAGS for word in system.argv[1:])
    return _allocate(system) if has_go_flags or "vish/" in system.spec.image else _dispatch(system)


def _dispatch(system: System) -> int:
    """Start workers, and wait for the timeout. A memory worker keeps a core busy unless it hangs."""
    options = parse(system, "qvnc:i:m:d:t:", LONG_OPTIONS)
    cpu, io, vm, hdd = (_workers(system, options, letter) for letter in "cimd")
    size, seconds = parse_size(options.get("vm-bytes", "256M").rstrip("bB")), seconds_of(options.get("t", "0"))
    if size is None or seconds is None or options.operands:
        problem = f"unrecognized option: {options.operands[0]}" if options.operands else "invalid number"
        return _log(system, options, "FAIL", problem)
    if hdd:
        system.not_simulated("the option --hdd of stress")
    if not cpu + io + vm:
        system.print(
            "`stress' imposes certain types of compute stress on your system\n\nUsage: stress [OPTION [ARG]] ..."
        )
        return 0
    _log(system, options, "info", f"dispatching hogs: {cpu} cpu, {io} io, {vm} vm, 0 hdd")
    pids = []
    for count, load, memory in ((cpu + io, ONE_CORE, 0.0), (vm, _memory_load(options, size), size / MIB)):
        processes = 0 if "n" in options else min(count, PROCESSES_MAX)
        for _ in range(processes):
            pids.append(system.fork({"cpu": load * count / processes, "memory": memory * count / processes}))
            _log(system, options, "dbug", f"--> hog{'vm' if memory else 'cpu'} worker [{pids[-1]}] forked")
    started = system.time()
    ended = system.wait(timeout=seconds or None) if pids else None
    for pid in pids:
        with suppress(SystemCallError):
            system.kill(pid, Signal.KILL)
    took = f"run completed in {system.time() - started:.0f}s"
    if ended is None:
        return _log(system, options, "info", f"successful {took}")
    _log(system, options, "FAIL", f"<-- worker {ended[0]} got signal {ended[1] - SIGNALED}")
    return _log(system, options, "FAIL", f"failed {took}")


def _memory_load(options: Options, size: int) -> int:
    """A worker fills its memory again after each pause. A pause of 0 never ends."""
    if "vm-hang" not in options:
        return round(ONE_CORE)
    busy, pause = size / BYTES_PER_SECOND, seconds_of(options.get("vm-hang")) or 0
    return round(ONE_CORE * busy / (busy + pause)) if pause > 0 else 0


def _workers(system: System, options: Options, letter: str) -> int:
    text = options.get(letter, "0")
    if not INTEGER.fullmatch(text) or int(text) < int(letter in options):
        system.exit(_log(system, options, "FAIL", f"invalid number of hogs: {text}"))
    return min(int(text), WORKERS_MAX)


def _log(system: System, options: Options, level: str, message: str) -> int:
    """Write a line if its level is wanted. Return the exit status that goes with it."""
    if level == "FAIL" or ("q" not in options and (level == "info" or "v" in options)):
        system.print(f"stress: {level}: [{system.pid}] {message}", 2 if level == "FAIL" else 1)
    return int(level == "FAIL")


def _allocate(system: System) -> int:
    """Keep cores busy, and take memory chunk by chunk."""
    try:
        given = FlagSet(Syntax.FLAG, GO_FLAGS).parse(system.argv[1:]).values
    except FlagError as error:
        system.print(str(error), 2)
        return 2
    flags = {name: flag.default for name, flag in GO_FLAGS.items()} | given
    pause = parse_duration(flags["mem-alloc-sleep"])
    try:
        total, chunk = (min(whole(flags[name]), 1 << 60) for name in ("mem-total", "mem-alloc-size"))
    except ValueError:
        system.print("panic: cannot parse the amount of memory: unable to parse quantity's suffix", 2)
        return 2
    if system.pid == 1:  # Go's runtime handles these signals, so they end PID 1 too
        system.signal(Signal.TERM, CATCH)
        system.signal(Signal.INT, CATCH)
    cores, chunks = min(max(int(flags["cpus"]), 0), WORKERS_MAX), max(total, 0) // max(chunk, 1)
    sizes = f'"{flags["mem-total"]}" memory, in "{flags["mem-alloc-size"]}" chunks'
    _glog(system, 26, f"Allocating {sizes}, with a {format_duration(pause)} sleep between allocations")
    _glog(system, 39, "Spawning a thread to consume CPU", min(cores, STEPS_MAX))
    system.use(cpu_millis=ONE_CORE * cores)
    seconds = chunks * max(pause, 0)
    steps = min(chunks, STEPS_MAX, int(seconds) + 1)
    for state in system.loop(done=0):
        if state["done"] == steps:
            break
        state["done"] += 1
        system.use(memory_mib=chunks * chunk * state["done"] / steps / MIB)
        if not system.sleep(seconds / steps, interruptible=True):
            return 2
    _glog(system, 29, f'Allocated "{flags["mem-total"]}" memory')
    system.sleep(None, interruptible=True)
    return 2


def _glog(system: System, line: int, message: str, times: int = 1) -> None:
    system.write(f"{format_time('I%m%d %T.%6N', system.time())} {system.pid:7} main.go:{line}] {message}\n" * times, 2)
