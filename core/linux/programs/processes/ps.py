"""ps: lists processes."""

from collections.abc import Callable
from typing import NamedTuple

from core.linux.kernel.calls import System
from core.linux.programs.options import Options, parse
from core.linux.programs.processes.resources import read_memory
from core.linux.programs.processes.table import Row, read_table
from core.linux.programs.times import format_time
from core.linux.programs.tool import Tool, program


class Column(NamedTuple):
    """`layout` is the alignment and the width."""

    title: str
    layout: str
    value: Callable[[Row], object]


def minutes(seconds: float) -> str:
    """Return a duration as `M:SS`."""
    return f"{int(seconds) // 60}:{int(seconds) % 60:02}"


def _clock(seconds: float, *, is_short: bool = False) -> str:
    days = f"{int(seconds) // 86400}-" if seconds >= 86400 else ""
    return days + format_time("%M:%S" if is_short and seconds < 3600 else "%T", seconds)


def _start(row: Row) -> str:
    return format_time("%R" if row.elapsed < 86400 else "%b%d", row.info.started)


def _short_size(kib: int) -> str:
    return str(kib) if kib < 10_000 else f"{kib >> 10}m" if kib < 1000 << 10 else f"{kib / (1 << 20):.1f}g"


PROCPS = {
    "pid": Column("PID", ">7", lambda row: row.info.pid),
    "ppid": Column("PPID", ">7", lambda row: row.info.parent),
    "user": Column("USER", "<8", lambda row: row.user if len(row.user) <= 8 else f"{row.user[:7]}+"),
    "uid": Column("UID", ">5", lambda row: row.info.uid),
    "comm": Column("COMMAND", "<15", lambda row: row.name),
    "args": Column("COMMAND", "<27", lambda row: row.command + " <defunct>" * (row.info.state == "Z")),
    "stat": Column("STAT", "<4", lambda row: row.info.state + "s" * (not row.info.parent) + "+" * row.info.tty),
    "state": Column("S", "<1", lambda row: row.info.state),
    "tty": Column("TT", "<8", lambda row: row.terminal),
    "time": Column("TIME", ">8", lambda row: _clock(row.seconds)),
    "bsdtime": Column("TIME", ">6", lambda row: minutes(row.seconds)),
    "etime": Column("ELAPSED", ">11", lambda row: _clock(row.elapsed, is_short=True)),
    "etimes": Column("ELAPSED", ">7", lambda row: int(row.elapsed)),
    "start_time": Column("START", "<5", _start),
    "rss": Column("RSS", ">5", lambda row: row.resident),
    "vsz": Column("VSZ", ">6", lambda row: row.virtual),
    "%cpu": Column("%CPU", ">4", lambda row: f"{row.cpu:.1f}" if row.cpu < 100 else f"{row.cpu:.0f}"),
    "c": Column("C", ">2", lambda row: min(int(row.cpu), 99)),
}
BUSYBOX = {
    "pid": PROCPS["pid"]._replace(layout=">5"),
    "ppid": PROCPS["ppid"]._replace(layout=">5"),
    "user": Column("USER", "<8", lambda row: row.user[:8]),
    "comm": PROCPS["comm"]._replace(layout="<16"),
    "args": Column("COMMAND", "<1", lambda row: row.command),
    "stat": Column("STAT", "<4", lambda row: row.info.state),
    "tty": Column("TT", "<6", lambda row: "136,0" if row.info.tty else "?"),
    "time": Column("TIME", ">5", lambda row: minutes(row.seconds)),
    "etime": Column("ELAPSED", "<7", lambda row: minutes(row.elapsed).rjust(5)),
    "rss": Column("RSS", ">4", lambda row: _short_size(row.resident)),
    "vsz": Column("VSZ", ">4", lambda row: _short_size(row.virtual)),
}
ALIASES = {
    "cmd": "args=CMD",
    "command": "args",
    "pcpu": "%cpu",
    "pmem": "%mem",
    "s": "state",
    "stime": "start_time=STIME",
}
FORMATS = {
    "": "pid tty=TTY time comm=CMD",
    "full": "user=UID pid ppid c stime tty=TTY time cmd",
    "bsd": "pid tty=TTY stat bsdtime args",
    "user": "user pid %cpu %mem vsz rss tty=TTY stat start_time bsdtime args",
}
SORT_KEYS: dict[str, Callable[[Row], float]] = {
    "pid": lambda row: row.info.pid,
    "ppid": lambda row: row.info.parent,
    "%cpu": lambda row: row.cpu,
    "%mem": lambda row: row.resident,
    "rss": lambda row: row.resident,
    "vsz": lambda row: row.virtual,
}
COLUMNS_MAX = 40


@program
def main(tool: Tool, system: System) -> int:
    """List processes. BusyBox always lists all, and accepts the usual options for that."""
    if tool.is_busybox:
        options = parse(system, "aAdeflwo:")
        columns = _columns(system, BUSYBOX, ",".join(options.all("o")) or "pid,user,time,args")
        system.write(_table(columns, read_table(system), is_busybox=True))
        return 0
    words = list(system.argv[1:])
    is_bsd = bool(words) and (not words[0].startswith("-") or words[0].startswith("-aux"))
    if is_bsd:
        words[0] = f"-p{words[0]}" if words[0].isdecimal() else f"-{words[0].lstrip('-').replace('u', '')}"
    long = {"no-headers": "h", "no-heading": "h", "sort": "sort:", "pid": "p:", "ppid": "ppid:"}
    options = parse(system, "aAexfwho:p:u:U:C:", long, arguments=[word for word in words if word != "-"])
    style = ("user" if "u" in system.argv[1] else "bsd") if is_bsd else "full" if "f" in options else ""
    if options.operands or (is_bsd and "f" in options):
        system.not_simulated(f"the option {options.operands[0] if options.operands else 'f'} of ps")
    total = read_memory(system).get("MemTotal", 1 << 60)
    known = PROCPS | {"%mem": Column("%MEM", ">4", lambda row: f"{row.resident * 100 / total:.1f}")}
    columns = _columns(system, known, ",".join(options.all("o")) or FORMATS[style])
    rows = _select(system, options)
    text = _table(columns, rows, is_busybox=False)
    system.write(text.partition("\n")[2] if "h" in options and any(column.title for column in columns) else text)
    return int(not rows)


def _select(system: System, options: Options) -> list[Row]:
    rows = read_table(system)
    wanted = {name: set(",".join(options.all(name)).split(",")) for name in ("p", "ppid", "u", "U", "C")}
    users = wanted["u"] | wanted["U"]
    if any(name in options for name in wanted) and not any(name in options for name in "Ae"):
        rows = [
            row
            for row in rows
            if str(row.info.pid) in wanted["p"]
            or str(row.info.parent) in wanted["ppid"]
            or row.name in wanted["C"]
            or not users.isdisjoint((row.user, str(row.info.uid)))
        ]
    elif not any(name in options for name in "Aeax"):
        own = {(row.info.uid, row.info.tty) for row in rows if row.info.pid == system.pid}
        rows = [row for row in rows if (row.info.uid, row.info.tty) in own]
    key = options.get("sort", "pid")
    if (name := ALIASES.get(key.lstrip("+-"), key.lstrip("+-"))) not in SORT_KEYS:
        system.not_simulated(f"the option --sort={key} of ps")
    return sorted(rows, key=SORT_KEYS[name], reverse=key.startswith("-"))


def _columns(system: System, known: dict[str, Column], text: str) -> list[Column]:
    columns: list[Column] = []
    for word in filter(None, text.replace(" ", ",").split(",")):
        given, has_title, title = word.partition("=")
        name, _, usual_title = ALIASES.get(given, given).partition("=")
        if name not in known or len(columns) >= COLUMNS_MAX:
            system.not_simulated(f"the column {given} of ps")
        columns.append(known[name]._replace(title=title if has_title else usual_title or known[name].title))
    return columns


def _table(columns: list[Column], rows: list[Row], *, is_busybox: bool) -> str:
    titles = [column.title for column in columns]
    layouts = [column.layout for column in columns]
    lines = [" ".join(format(str(column.value(row)), column.layout) for column in columns) for row in rows]
    if any(titles):
        lines.insert(
            0, " ".join(map(format, titles, [f"<{each[1:]}" if is_busybox else each for each in layouts], strict=False))
        )
    return "".join(f"{line.rstrip(' ')}\n" for line in lines)
