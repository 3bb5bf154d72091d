"""Runs an awk program over its input, one batch of lines at a time."""

import re
from collections.abc import Callable
from functools import partial
from itertools import groupby
from typing import Any

from core.linux.kernel.calls import System
from core.linux.programs.options import fail, parse
from core.linux.programs.patterns import PatternError
from core.linux.programs.text.awk.interpreter import Interpreter, Jump
from core.linux.programs.text.awk.syntax import AwkError, Node, Program, parse_program
from core.linux.programs.text.awk.values import Input, is_true, to_integer, to_number
from core.linux.programs.text.inputs import Inputs, is_busybox, unescape

ASSIGNMENT = re.compile(r"([A-Za-z_]\w*)=(.*)", re.ASCII | re.DOTALL)
SOURCE_MAX = 1 << 16


def main(system: System) -> int:
    """Run BEGIN, the rules for each line, and END."""
    options, trouble = parse(system, "F:v:f:", permute=False), 1 if is_busybox(system) else 2
    sources = [system.read_file(path) for path in options.all("f")]
    if not sources:
        sources = [options.operands.pop(0)] if options.operands else fail(system, "no program was given", trouble)
    if len(source := "\n".join(sources)) > SOURCE_MAX:
        system.not_simulated(f"an awk program of more than {SOURCE_MAX >> 10} KiB")
    system.work(len(source) // 16)
    assignments = [f"FS={options.get('F')}"] * ("F" in options) + options.all("v")
    try:
        return _run(system, parse_program(source), assignments, options.operands, trouble)
    except (AwkError, PatternError) as error:
        fail(system, f"cmd. line:1: {error}", trouble)


def _run(system: System, program: Program, assignments: list[str], operands: list[str], trouble: int) -> int:
    state: dict[str, Any] = {"status": 0, "exited": False, "ranges": [], "files": {}}
    step = partial(_step, system, program)
    step(state, partial(_assign, assignments))
    step(state, partial(_actions, program.begin))
    has_files = any(not ASSIGNMENT.fullmatch(each) for each in operands)
    for operand in [*operands, *["-"] * (not has_files)] if program.rules or program.end else ():
        if ASSIGNMENT.fullmatch(operand):
            step(state, partial(_assign, [operand]))
            continue
        inputs = Inputs(system, [operand])
        for path, fd in inputs if not state["exited"] else ():
            state["variables"].update(FILENAME=path, FNR=0.0)
            for state in system.loop(**state):  # noqa: B020 – the next file goes on with this one's state
                if state["exited"] or not (lines := system.read_lines(fd)):
                    break
                step(state, partial(_records, lines))
        if inputs.failed:
            return trouble
    step(state, partial(_actions, program.end))
    return int(state["status"])


def _step(system: System, program: Program, state: dict[str, Any], action: Callable[[Interpreter], None]) -> None:
    """Do `action` with the variables in `state`, and write what it printed."""
    interpreter, failure = Interpreter(system, program, state), None
    try:
        action(interpreter)
    except Jump as jump:
        state.update(exited=True, status=state["status"] if jump.value is None else to_integer(jump.value) & 0xFF)
    except AwkError as error:
        failure = error
    interpreter.save()
    for (redirection, path), group in groupby(interpreter.output, lambda each: each[:2]):
        if redirection and path not in state["files"]:
            state["files"][path] = system.open(path, "a" if redirection == ">>" else "w")
        system.write("".join(text for _, _, text in group), state["files"][path] if redirection else 1)
    if failure is not None:
        raise failure


def _assign(assignments: list[str], interpreter: Interpreter) -> None:
    for assignment in assignments:
        if (found := ASSIGNMENT.fullmatch(assignment)) is None:
            raise AwkError(f"invalid assignment '{assignment}'")
        keeps_escapes = found[1] == "FS" and found[2] != r"\t"
        interpreter.set(found[1], Input(found[2] if keeps_escapes and len(found[2]) > 2 else unescape(found[2])))


def _actions(actions: list[Node], interpreter: Interpreter) -> None:
    for action in actions:
        interpreter.evaluate(action)


def _records(lines: list[str], interpreter: Interpreter) -> None:
    for line in lines:
        interpreter.set_field(0, line.removesuffix("\n"))
        for counter in ("NR", "FNR"):
            interpreter.globals[counter] = to_number(interpreter.globals[counter]) + 1
        try:
            for index, (first, second, action) in enumerate(interpreter.program.rules):
                if _selects(interpreter, index, first, second):
                    interpreter.evaluate(action)
        except Jump as jump:
            if jump.kind != "next":
                raise


def _selects(interpreter: Interpreter, index: int, first: Node | None, second: Node | None) -> bool:
    ranges = interpreter.state["ranges"]
    if index not in ranges and first is not None and not is_true(interpreter.evaluate(first)):
        return False
    if second is not None:
        ranges[:] = [each for each in ranges if each != index] + [index] * (not is_true(interpreter.evaluate(second)))
    return True
