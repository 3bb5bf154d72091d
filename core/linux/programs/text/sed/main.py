"""Runs a sed script over its input."""

import re
from collections import deque
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.options import fail, parse
from core.linux.programs.patterns import BASIC, EXTENDED, Match, Pattern, PatternError, compile_pattern
from core.linux.programs.text.head import LINE as WHOLE_LINE
from core.linux.programs.text.inputs import ESCAPES, Inputs, check_size, is_busybox
from core.linux.programs.text.sed.syntax import (
    FOLLOWING,
    LAST,
    LINE,
    STEP,
    Address,
    Command,
    ScriptError,
    Unsupported,
    parse_script,
)

LONG = {
    "quiet": "n",
    "silent": "n",
    "expression": "e:",
    "file": "f:",
    "regexp-extended": "E",
    "in-place": "i",
    "unbuffered": "u",
}
REPLACEMENT = re.compile(r"\\.|&|[^\\&]+", re.DOTALL)
END, DELETE, RESTART = -1, -2, -3
"""How a cycle ends: with the pattern space printed, without that, or to start again without new input."""


def main(system: System) -> int:
    """A script that looks ahead (`$`, `n`, `N`) gets all input at once; any other gets the lines as they arrive."""
    suffix = next((word[2:] for word in system.argv[1:] if word.startswith("-i.")), "")
    words = ["-i" if word == f"-i{suffix}" else word for word in system.argv[1:]]
    options = parse(system, "nErie:f:u", LONG, arguments=words)
    scripts = [system.read_file(value) if name == "f" else value for name, value in options.given if name in "ef"]
    if not scripts:
        scripts = [options.operands.pop(0)] if options.operands else fail(system, "no script was given")
    inputs = Inputs(system, options.operands)
    try:
        commands = parse_script("\n".join(scripts))
        editor = _Editor(system, commands, EXTENDED if "E" in options or "r" in options else BASIC, "n" not in options)
        state = _edit_in_place(editor, inputs, suffix) if "i" in options else _edit_stream(editor, inputs)
    except (ScriptError, PatternError) as error:
        fail(system, str(error))
    except Unsupported as error:
        system.not_simulated(str(error))
    return state["status"] or (inputs.failed and (1 if is_busybox(system) else 2))


def _new_state() -> dict[str, Any]:
    return {"number": 0, "hold": "", "ranges": {}, "status": None, "pattern": None}


def _edit_in_place(editor: _Editor, inputs: Inputs, suffix: str) -> dict[str, Any]:
    system, state = editor.system, _new_state()
    for path, fd in inputs:
        before, mode = system.read_all(fd), system.stat(path).mode
        after = editor.run(state := _new_state(), WHOLE_LINE.findall(before))
        temporary = f"{path}kXq3Zp"
        failures = f"can't create temp file '{temporary}'", f"couldn't open temporary file {temporary}"
        try:
            if suffix:
                system.write_file(path + suffix, before, permissions=mode)
            system.write_file(temporary, after, permissions=mode)
            failures = f"can't move '{temporary}' to '{path}'", f"cannot rename {temporary}"
            system.rename(temporary, path)
        except SystemCallError as error:
            fail(system, f"{failures[not is_busybox(system)]}: {error}", 1 if is_busybox(system) else 4)
    return state


def _edit_stream(editor: _Editor, inputs: Inputs) -> dict[str, Any]:
    system, state = editor.system, _new_state()
    addresses = (address for each in editor.commands for address in (each.first, each.second) if address is not None)
    if any(each.kind == LAST for each in addresses) or any(each.name in "nN" for each in editor.commands):
        system.write(editor.run(state, [line for _, fd in inputs for line in WHOLE_LINE.findall(system.read_all(fd))]))
        return state
    for _, fd in inputs:
        for state in system.loop(**state):  # noqa: B020 – the next file goes on with this one's state
            if state["status"] is not None or not (lines := system.read_lines(fd)):
                break
            system.write(editor.run(state, lines))
    return state


class _Editor:
    """`state` holds what lasts from one batch of lines to the next."""

    def __init__(self, system: System, commands: list[Command], syntax: str, prints: bool) -> None:
        self.system, self.commands, self.syntax, self.prints = system, commands, syntax, prints
        self.state = _new_state()
        self.lines: deque[str] = deque()
        self.output: list[str] = []
        self.appended: list[str] = []
        self.space, self.newline, self.has_replaced, self.size = "", "\n", False, 0

    def run(self, state: dict[str, Any], lines: list[str]) -> str:
        self.state, self.lines, self.output, self.size, ending = state, deque(lines), [], 0, END
        while state["status"] is None and (self.lines or ending == RESTART):
            if ending != RESTART:
                self.space, self.has_replaced = self._next_line(), False
            ending = self._cycle()
            self._finish(prints=ending == END)
        return "".join(self.output)

    def _next_line(self) -> str:
        line = self.lines.popleft()
        self.state["number"] += 1
        self.newline = "\n" if line.endswith("\n") or self.lines else ""
        return line.removesuffix("\n")

    def _emit(self, text: str) -> None:
        if self.output and not self.output[-1].endswith("\n"):
            self.output.append("\n")
        self.output += [text] * bool(text)
        self.size += len(text)
        check_size(self.system, self.size)

    def _finish(self, *, prints: bool) -> None:
        for text in [self.space + self.newline] * (prints and self.prints) + self.appended:
            self._emit(text)
        self.appended = []

    def _cycle(self) -> int:
        index = 0
        while 0 <= index < len(self.commands):
            command, index = self.commands[index], index + 1
            self.system.work(1 + len(self.space) // 8192)
            if self._selects(command, str(index)) != command.is_negated:
                jump = self._execute(command, str(index))
                index = index if jump is None else jump
                check_size(self.system, len(self.space) + len(self.state["hold"]))
            elif command.name == "{":
                index = command.target
        return min(index, END)

    def _selects(self, command: Command, key: str) -> bool:
        first, second, ranges, number = command.first, command.second, self.state["ranges"], self.state["number"]
        if first is None or second is None:
            return first is None or self._matches(first)
        if first == Address(LINE, 0) and number == 1:
            ranges[key] = 0
        if key not in ranges:
            if not self._matches(first):
                return False
            ranges[key] = number
        last = second.number + ranges[key] * (second.kind == FOLLOWING)
        if number >= last if second.kind in (LINE, FOLLOWING) else number > ranges[key] and self._matches(second):
            del ranges[key]
        return True

    def _matches(self, address: Address) -> bool:
        number = self.state["number"]
        if address.kind == STEP and address.step:
            return bool(number >= address.number and (number - address.number) % address.step == 0)
        if address.kind in (LINE, STEP, LAST):
            return not self.lines if address.kind == LAST else bool(number == address.number)
        return self._pattern(address.pattern, address.ignore_case).search(self.space) is not None

    def _pattern(self, text: str, ignore_case: bool) -> Pattern:
        if text:
            self.state["pattern"] = [text, ignore_case]
        if self.state["pattern"] is None:
            raise ScriptError("no previous regexp")
        return compile_pattern(self.system, self.state["pattern"][0], self.syntax, self.state["pattern"][1])

    def _execute(self, command: Command, key: str) -> int | None:
        """Return the index of the next command or the end of the cycle, unless the next command simply follows."""
        name, state = command.name, self.state
        if name in "btT":
            jumps = name == "b" or self.has_replaced == (name == "t")
            self.has_replaced = self.has_replaced and name == "b"
            return command.target if jumps else None
        if name in "qQ":
            state["status"] = command.number
            return END if name == "q" else DELETE
        if name in "nN":
            if not self.lines:
                return END
            self._finish(prints=name == "n")
            self.space = f"{self.space}\n" * (name == "N") + self._next_line()
        elif name == "D" and "\n" in self.space:
            self.space = self.space.partition("\n")[2]
            return RESTART
        elif name in "dDc":
            if name == "c" and (key not in state["ranges"] or command.is_negated):
                self._emit(f"{command.text}\n")
            return DELETE
        else:
            self._edit(command)
        return None

    def _edit(self, command: Command) -> None:
        name, space, hold = command.name, self.space, self.state["hold"]
        if name == "s":
            self._substitute(command)
        elif name == "y":
            self.space = space.translate(str.maketrans(command.text, command.replacement))
        elif name in "gGhHxz":
            spaces = {"g": (hold, hold), "h": (space, space), "x": (hold, space), "z": ("", hold)}
            joined = (f"{space}\n{hold}", hold) if name == "G" else (space, f"{hold}\n{space}")
            self.space, self.state["hold"] = spaces.get(name, joined)
        elif name == "p":
            self._emit(space + self.newline)
        elif name in "P=i":
            self._emit({"P": space.partition("\n")[0], "=": str(self.state["number"]), "i": command.text}[name] + "\n")
        elif name == "a":
            self.appended.append(f"{command.text}\n")
        elif name == "r" and self.system.access(command.text, 4):
            self.appended.append(self.system.read_file(command.text))

    def _substitute(self, command: Command) -> None:
        parts, end, size = [], 0, 0
        for count, found in enumerate(self._pattern(command.text, "i" in command.flags).matches(self.space), 1):
            if count >= command.number:
                parts += [self.space[end : found.start()], self._replacement(command.replacement, found)]
                end = found.end()
                check_size(self.system, size := size + len(parts[-1]))
                if "g" not in command.flags:
                    break
        if parts:
            self.space, self.has_replaced = "".join(parts) + self.space[end:], True
            if "p" in command.flags:
                self._emit(self.space + self.newline)

    def _replacement(self, template: str, found: Match) -> str:
        parts, size = [], 0
        for part in REPLACEMENT.findall(template):
            if part in (r"\U", r"\L", r"\u", r"\l") and not is_busybox(self.system):
                raise Unsupported(f"the escape {part} of sed")
            if part == "&" or re.fullmatch(r"\\[0-9]", part):
                if (group := int(part[1:] or 0)) > len(found.groups()):
                    raise ScriptError(f"invalid reference {part} on 's' command's RHS")
                parts.append(found[group] or "")
            else:
                parts.append(ESCAPES.get(part[1], part[1]) if part[0] == "\\" else part)
            check_size(self.system, size := size + len(parts[-1]))
        self.system.work(len(parts) // 16)
        return "".join(parts)
