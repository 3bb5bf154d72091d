"""wc: counts lines, words and bytes."""

import re

from core.linux.kernel.calls import System
from core.linux.programs.options import parse
from core.linux.programs.text.inputs import Inputs, is_busybox

WORD = re.compile(r"\S+", re.ASCII)


def main(system: System) -> int:
    """Print a row for each file, and a total for several."""
    options = parse(system, "lwcm", {"lines": "l", "words": "w", "bytes": "c", "chars": "m"})
    columns = [index for index, letters in enumerate(("l", "w", "cm")) if any(each in options for each in letters)]
    columns, inputs = columns or [0, 1, 2], Inputs(system, options.operands)
    rows = [(_count(system, fd, words=1 in columns), path if options.operands else "") for path, fd in inputs]
    total = [sum(counts[index] for counts, _ in rows) for index in range(3)]
    if len(options.operands) > 1:
        rows.append((total, "total"))
    width = 9 if is_busybox(system) else len(str(total[2])) if options.operands else 7
    if len(columns) == 1 and len(options.operands) < 2:
        width = 1
    for counts, name in rows:
        system.print(" ".join([*(f"{counts[index]:{width}}" for index in columns), *[name] * bool(name)]))
    return int(inputs.failed)


def _count(system: System, fd: int, *, words: bool) -> list[int]:
    for state in system.loop(lines=0, words=0, size=0, in_word=False):
        if not (data := system.read(fd)):
            break
        if words:
            system.work(len(data) // 512)
            state["words"] += len(WORD.findall(data)) - (state["in_word"] and WORD.match(data) is not None)
        state.update(lines=state["lines"] + data.count("\n"), size=state["size"] + len(data))
        state["in_word"] = WORD.match(data[-1]) is not None
    return [state["lines"], state["words"], state["size"]]
