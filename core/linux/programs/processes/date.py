"""date: prints the virtual time."""

from datetime import UTC

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.applets import check_option
from core.linux.programs.options import parse
from core.linux.programs.times import BUSYBOX_DATES, GNU_DATES, format_time, parse_time, zone_of
from core.linux.programs.tool import Tool, program

DEFAULT, RFC_EMAIL = "%a %b %e %H:%M:%S %Z %Y", "%a, %d %b %Y %H:%M:%S %z"
PRECISIONS = {
    "I": {"date": "%F", "hours": "%FT%H%:z", "minutes": "%FT%R%:z", "seconds": "%FT%T%:z", "ns": "%FT%T,%N%:z"},
    "rfc-3339": {"date": "%F", "seconds": "%F %T%:z", "ns": "%F %T.%N%:z"},
}
LONG_OPTIONS = {
    "utc": "u",
    "universal": "u",
    "date": "d:",
    "reference": "r:",
    "set": "s:",
    "rfc-2822": "R",
    "rfc-email": "R",
    "iso-8601": "I:",
    "rfc-3339": "rfc-3339:",
}
FORMAT_MAX = 4096
SYNOPSIS = "[OPTIONS] [+FMT] [[-s] TIME]"


@program
def main(tool: Tool, system: System) -> None:
    """Print the time. A container may not set the clock."""
    words = [f"{word}date" if word in ("-I", "-uI") else word for word in system.argv[1:]]
    if "--iso-8601" in words:
        check_option(system, "--iso-8601")
    options = parse(system, "uRd:r:s:I:", LONG_OPTIONS, arguments=["-Id" if w == "--iso-8601" else w for w in words])
    if len(options.operands) > 1:
        tool.usage(SYNOPSIS, f"extra operand '{options.operands[1]}'")
    name = "" if "u" in options else system.env.get("TZ", "")
    if (zone := zone_of(name)) is None:
        system.warn(f"the time zone {name} is not simulated, so date prints UTC")
    seconds, operand = system.time(), "".join(options.operands)
    if "r" in options:
        try:
            seconds = system.stat(path := options.get("r")).mtime
        except SystemCallError as error:
            tool.fail(f"can't stat '{path}': {error}", f"{path}: {error}")
    setting = options.get("s", "" if operand.startswith("+") else operand)
    if text := setting or options.get("d"):
        if (parsed := parse_time(text, seconds, tool.choose(BUSYBOX_DATES, GNU_DATES), zone or UTC)) is None:
            tool.fail(f"invalid date '{text}'")
        seconds = parsed
    if setting:
        if system.has_capability("CAP_SYS_TIME"):
            system.not_simulated("setting the node's clock")
        denied = "set date: Operation not permitted"
        tool.complain(f"can't {denied}", f"cannot {denied}", tool.choose(0, 1))
    pattern = RFC_EMAIL if "R" in options else DEFAULT
    for option, patterns in PRECISIONS.items():
        if option in options:
            found = [each for precision, each in patterns.items() if precision.startswith(options.get(option))]
            pattern = found[0] if found else tool.usage(SYNOPSIS, f"invalid argument '{options.get(option)}'")
    is_given = operand.startswith("+")
    if len(operand) > FORMAT_MAX:
        system.not_simulated(f"a format of more than {FORMAT_MAX} bytes")
    system.work(len(operand) // 16)
    system.print(
        format_time(operand[1:] if is_given else pattern, seconds, zone or UTC, gnu=not (is_given and tool.is_busybox))
    )
