"""head: prints the first lines or bytes of files."""

import re

from core.linux.kernel.calls import System
from core.linux.kernel.limits import PIPE_CAPACITY
from core.linux.programs.options import Options, parse
from core.linux.programs.text.inputs import Inputs, count_of

LINE = re.compile(r"[^\n]*\n|[^\n]+")
LONG = {"lines": "n:", "bytes": "c:", "quiet": "q", "verbose": "v"}


def parse_counted(system: System, short: str, long: dict[str, str]) -> Options:
    """Parse the options of head or tail, which also take a count as `-5`."""
    words = list(system.argv[1:])
    for index, word in enumerate(words):
        if re.fullmatch(r"-[0-9]+f?", word) and words[index - 1 : index] not in (["-n"], ["-c"]):
            words[index] = f"-{'f' * word.endswith('f')}n{word.strip('-f')}"
    return parse(system, short, long, arguments=words)


def heading(options: Options, path: str, *, is_first: bool) -> str:
    """Return the line that names a file, if one is due."""
    if "v" not in options and (len(options.operands) < 2 or "q" in options):
        return ""
    return ("" if is_first else "\n") + f"==> {'standard input' if path == '-' else path} <==\n"


def main(system: System) -> int:
    """Stop reading as soon as enough was printed."""
    options = parse_counted(system, "n:c:qv", LONG)
    in_bytes, text = "c" in options, options.get("c", options.get("n", "10"))
    count, inputs = count_of(system, text.removeprefix("-")), Inputs(system, options.operands)
    for index, (path, fd) in enumerate(inputs):
        system.write(heading(options, path, is_first=not index))
        if text.startswith("-"):
            data = system.read_all(fd)
            system.write("".join((data if in_bytes else LINE.findall(data))[: -count or None]))
            continue
        for state in system.loop(left=count):
            left = state["left"]
            if not left or not (
                part := system.read(fd, min(left, PIPE_CAPACITY)) if in_bytes else system.read_lines(fd)
            ):
                break
            system.write("".join(part[:left]))
            state["left"] = max(left - len(part), 0)
    return int(inputs.failed)
