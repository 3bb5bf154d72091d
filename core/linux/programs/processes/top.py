"""top and watch: show something again and again."""

from collections.abc import Sequence

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.options import parse
from core.linux.programs.processes.ps import minutes
from core.linux.programs.processes.resources import load_average, memory_figures, processors, uptime_line
from core.linux.programs.processes.sleep import seconds_of
from core.linux.programs.processes.table import RESIDENT_KIB, Row, read_table
from core.linux.programs.times import format_time
from core.linux.programs.tool import Tool, program

INTERVAL_MIN = 0.1  # seconds
WIDTH = 80


@program
def top(tool: Tool, system: System) -> None:
    """Show the processes, the busiest first. On a terminal, `q` ends it."""
    options = parse(system, tool.choose("bn:d:", "bcn:d:"))
    count = tool.integer(options.get("n", "0"), f"bad iterations argument '{options.get('n')}'")
    interval = _interval(tool, options.get("d", tool.choose("5", "3")))
    is_interactive = "b" not in options and system.isatty(0)
    if not (is_interactive or "b" in options or tool.is_busybox):
        tool.fail("failed tty get")
    for state in system.loop(shown=0):
        rows = sorted(read_table(system), key=lambda row: -row.cpu)
        lines = _busybox_screen(system, rows) if tool.is_busybox else _procps_screen(system, rows, "c" in options)
        screen = "".join(f"{line}\n" for line in lines)
        if "b" in options:
            system.write("\n" * bool(state["shown"]) + screen)
        else:
            system.write_screen(screen)
        state["shown"] += 1
        if state["shown"] == count:
            return
        if not is_interactive:
            system.sleep(interval)
        elif system.poll([0], interval) and system.read()[:1] in ("q", ""):
            return


@program
def watch(tool: Tool, system: System) -> None:
    """Run a command every two seconds, and show its output."""
    options = parse(system, "txn:", {"interval": "n:", "no-title": "t", "exec": "x"}, permute=False)
    if not options.operands:
        tool.usage("[-n SEC] [-t] PROG ARGS")
    interval, command = _interval(tool, options.get("n", "2")), " ".join(options.operands)
    for _ in system.loop():
        title, now = f"Every {interval:.1f}s: {command}", system.time()
        clock = tool.choose(format_time("%F %T", now), f"{system.spec.hostname}: {format_time('%c', now)}")
        room = max(WIDTH - len(clock) - 1, 0)
        header = f"{title[:room]:{room}} {clock}\n\n" * ("t" not in options)
        argv = options.operands if "x" in options else ["sh", "-c", command]
        try:
            if tool.is_busybox:
                system.write_screen(header)
                system.run(argv)
            else:
                system.write_screen(header + _output_of(system, argv))
        except SystemCallError as error:
            tool.cannot_run(options.operands[0], error)
        system.sleep(interval)


def _output_of(system: System, argv: Sequence[str]) -> str:
    """procps collects the output before it draws, so the screen is not empty while a slow command runs."""
    reader, writer = system.pipe()
    pid = system.spawn(argv, fds={1: writer, 2: writer})
    system.close(writer)
    output = system.read_all(reader)
    system.close(reader)
    system.wait(pid)
    return output


def _interval(tool: Tool, text: str) -> float:
    if (seconds := seconds_of(text)) is None:
        tool.fail(f"invalid number '{text}'", f"failed to parse argument: '{text}'")
    return max(seconds, INTERVAL_MIN)


def _busybox_screen(system: System, rows: list[Row]) -> list[str]:
    memory, cores = memory_figures(system), processors(system)
    busy = min(sum(row.cpu for row in rows) / cores, 100.0)
    lines = [
        f"Mem: {memory.total - memory.free}K used, {memory.free}K free, {memory.shared}K shrd, "
        f"0K buff, {memory.cache}K cached",
        f"CPU: {busy:4.1f}% usr  0.0% sys  0.0% nic {100 - busy:4.1f}% idle  0.0% io  0.0% irq  0.0% sirq",
        f"Load average: {' '.join(load_average(system))}",
        "  PID  PPID USER     STAT   VSZ %VSZ CPU %CPU COMMAND",
    ]
    for row in rows:
        size = str(row.virtual) if row.virtual < 100_000 else f"{row.virtual >> 10}m"
        shares = f"{row.virtual * 100 / memory.total:4.1f}   0 {min(row.cpu / cores, 100):4.1f}"
        lines.append(
            f"{row.info.pid:5} {row.info.parent:5} {row.user:8.8} {row.info.state:4} {size:>5} {shares} {row.command}"
        )
    return lines


def _procps_screen(system: System, rows: list[Row], has_arguments: bool) -> list[str]:
    memory, states = memory_figures(system), [row.info.state for row in rows]
    busy = min(sum(row.cpu for row in rows) / processors(system), 100.0)
    total, used, free, _, cache, available = (f"{kib / 1024:8.1f}" for kib in memory)
    names = {"R": "running", "S": "sleeping", "T": "stopped", "Z": "zombie"}
    lines = [
        f"top -{uptime_line(system, is_busybox=False)}",
        f"Tasks: {len(rows):3} total, " + ", ".join(f"{states.count(state):3} {name}" for state, name in names.items()),
        f"%Cpu(s):{busy:5.1f} us,  0.0 sy,  0.0 ni,{100 - busy:5.1f} id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st",
        f"MiB Mem : {total} total, {free} free, {used} used, {cache} buff/cache",
        f"MiB Swap:      0.0 total,      0.0 free,      0.0 used. {available} avail Mem",
        "",
        "    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND",
    ]
    for row in rows:
        sizes = f"{row.virtual:7} {row.resident:6} {min(row.resident, RESIDENT_KIB):6}"
        shares = f"{row.cpu:5.1f} {row.resident * 100 / memory.total:5.1f} {minutes(row.seconds):>6}.00"
        command = row.command if has_arguments else row.name
        lines.append(f"{row.info.pid:7} {row.user:8.8}  20   0 {sizes} {row.info.state} {shares} {command}")
    return lines
