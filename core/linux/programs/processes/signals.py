"""pgrep, pkill, pidof and killall: find processes by name, and signal them."""

from collections.abc import Sequence

from core.linux.kernel.calls import System
from core.linux.kernel.errors import Signal, SystemCallError
from core.linux.programs.accounts import read_accounts
from core.linux.programs.options import Options, parse
from core.linux.programs.patterns import EXTENDED, PatternError, compile_pattern
from core.linux.programs.processes.table import COMM_MAX, Row, read_table
from core.linux.programs.shell.builtins.signals import USAGE, signal_number
from core.linux.programs.shell.flavors import BASH
from core.linux.programs.tool import Tool, program

LONG_OPTIONS = {"full": "f", "exact": "x", "count": "c", "newest": "n", "oldest": "o", "signal": "signal:"}


@program
def pgrep(tool: Tool, system: System) -> int:
    """Print the processes that match a pattern. As pkill, signal them."""
    is_killing = system.name == "pkill"
    signal, words = _leading_signal(system) if is_killing else (Signal.TERM, system.argv[1:])
    options = parse(system, "flaxvnociP:u:" + ("e" if is_killing else "d:"), LONG_OPTIONS, arguments=words, status=2)
    if len(options.operands) > 1 or not (options.operands or "P" in options or "u" in options):
        gnu = "only one pattern can be provided" if options.operands else "no matching criteria specified"
        tool.usage("[-flanovx] [-s SID|-P PPID|PATTERN]", gnu, 2)
    signal = _named_signal(tool, options.get("signal", str(int(signal))))
    rows = _matching(tool, options)
    if "c" in options:
        system.print(str(len(rows)))
    if is_killing:
        tool.kept["killed"] = 0
        for row in tool.each(rows):
            if _send(tool, row, signal, f"killing pid {row.info.pid} failed"):
                tool.kept["killed"] += 1
                system.write(f"{row.name} killed (pid {row.info.pid})\n" * ("e" in options))
        return int(not tool.kept["killed"])
    if rows and "c" not in options:
        texts = (f" {row.command}" if "a" in options else f" {row.name}" * ("l" in options) for row in rows)
        system.print(
            options.get("d", "\n")[:100].join(f"{row.info.pid}{text}" for row, text in zip(rows, texts, strict=True))
        )
    return int(not rows)


def pidof(system: System) -> int:
    """Print the pids of the programs with these names, the newest first."""
    options = parse(system, "sxo:")
    omitted = ",".join(options.all("o")).split(",")
    pids = [str(row.info.pid) for row in reversed(_named(read_table(system), options.operands))]
    if pids := [pid for pid in pids if pid not in omitted]:
        system.print(" ".join(pids[:1] if "s" in options else pids))
    return int(not pids)


@program
def killall(tool: Tool, system: System) -> None:
    """Signal the programs with these names."""
    signal, words = _leading_signal(system)
    options = parse(system, "qs:", {"quiet": "q", "signal": "s:"}, arguments=words)
    if not options.operands:
        tool.fail(USAGE.ash)
    signal = _named_signal(tool, options.get("s", str(int(signal))))
    table = [row for row in read_table(system) if row.info.pid != system.pid]
    for name in tool.each(options.operands):
        system.work(len(table) // 16)
        if not (rows := _named(table, [name])):
            tool.kept["status"] = 1
            system.write(
                tool.choose(f"killall: {name}: no process killed\n", f"{name}: no process found\n")
                * ("q" not in options),
                2,
            )
        for row in tool.each(rows):
            _send(tool, row, signal, tool.choose(f"can't kill pid {row.info.pid}", f"{name}({row.info.pid})"))


def _leading_signal(system: System) -> tuple[int, Sequence[str]]:
    words = system.argv[1:]
    signal = signal_number(words[0][1:], BASH) if words and words[0].startswith("-") else None
    return (Signal.TERM, words) if signal is None else (signal, words[1:])


def _named_signal(tool: Tool, text: str) -> int:
    signal = signal_number(text, BASH)
    return tool.fail(f"bad signal name '{text}'", f'Unknown signal "{text}".') if signal is None else signal


def _named(rows: Sequence[Row], names: Sequence[str]) -> list[Row]:
    wanted = {name.rpartition("/")[2][:COMM_MAX] for name in names}
    return [row for row in rows if row.name in wanted]


def _matching(tool: Tool, options: Options) -> list[Row]:
    system, text = tool.system, "".join(options.operands)
    try:
        pattern = compile_pattern(system, f"^({text})$" if "x" in options else text, EXTENDED, "i" in options)
    except PatternError as error:
        tool.fail(f"bad regex '{text}': {error}", f"regex error: {error}", 2)
    users, parents = (
        set(map(read_accounts(system).uid_of, options.get("u").split(",")[:20])),
        options.get("P").split(","),
    )

    def matches(row: Row) -> bool:
        is_chosen = ("u" not in options or row.info.uid in users) and (
            "P" not in options or str(row.info.parent) in parents
        )
        return is_chosen and pattern.search(row.command if "f" in options else row.name) is not None

    rows = [row for row in read_table(system) if row.info.pid != system.pid and matches(row) != ("v" in options)]
    return rows[-1:] if "n" in options else rows[:1] if "o" in options else rows


def _send(tool: Tool, row: Row, signal: int, failure: str) -> bool:
    try:
        tool.system.kill(row.info.pid, signal)
    except SystemCallError as error:
        tool.complain(f"{failure}: {error}")
        return False
    return True
