"""uniq: drops or counts repeated lines."""

from core.linux.kernel.calls import System
from core.linux.programs.options import parse
from core.linux.programs.text.inputs import Inputs, join_lines


def main(system: System) -> int:
    """Print each group of equal lines when the next one starts."""
    options = parse(system, "cdui", {"count": "c", "repeated": "d", "unique": "u", "ignore-case": "i"})
    inputs, fold = Inputs(system, options.operands[:1]), str.lower if "i" in options else str

    def shown(line: str, count: int) -> list[str]:
        is_wanted = count > 0 and ("u" if count > 1 else "d") not in options
        return [f"{count:7} {line}" if "c" in options else line] * is_wanted

    for _, fd in inputs:
        target = system.open(options.operands[1], "w") if len(options.operands) > 1 else 1
        for state in system.loop(line="", count=0):
            lines, output = [line.removesuffix("\n") for line in system.read_lines(fd)], []
            for line in lines:
                if not state["count"] or fold(line) != fold(state["line"]):
                    output += shown(**state)
                    state.update(line=line, count=0)
                state["count"] += 1
            system.work(len(lines) // 16)
            system.write(join_lines(output if lines else shown(**state)), target)
            if not lines:
                break
    return int(inputs.failed)
