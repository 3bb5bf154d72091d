"""The values of parameters, and the operators of `${…}` that transform them."""

import re

from core.linux.programs.shell import globs, variables
from core.linux.programs.shell.flavors import (
    BASH,
    BASH_OPTIONS,
    DASH,
    ENDS_LINE,
    OPTIONS,
    NotSimulatedError,
    ShellError,
)
from core.linux.programs.shell.limits import check_size
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.escapes import single_quoted

Found = str | list[str] | None
"""A list for `$@`, `$*` and `${name[@]}`, and None for a parameter that is not set."""
REFERENCE = re.compile(r"([A-Za-z_]\w*|\d{1,9}|[@*#?$!-])(?:\[(.+)\])?", re.ASCII | re.DOTALL)


def value_of(shell: Shell, name: str, subscript: str | None = None) -> Found:
    """Return a variable, an element, or a special or positional parameter."""
    if subscript is not None:
        elements = variables.elements_of(shell, name)
        if subscript in ("@", "*"):
            return [elements[key] for key in variables.keys_of(shell, name)]
        return elements.get(variables.key_of(shell, name, subscript))
    if name[0] >= "A":
        return variables.get(shell, name)
    match name:
        case "@" | "*":
            return shell.arguments
        case "?":
            return str(shell.status)
        case "#":
            return str(len(shell.arguments))
        case "$":
            return str(shell.pid)
        case "!":
            return str(shell.last_job) if shell.last_job else None
        case "-":
            letters = [letter for letter, option in (OPTIONS | BASH_OPTIONS).items() if option in shell.options]
            source = shell.source if shell.flavor != DASH or shell.source == "s" else ""
            return "".join(letters) + "i" * shell.interactive + source
    index = int(name)
    return shell.name if not index else shell.arguments[index - 1] if index <= len(shell.arguments) else None


def dereference(shell: Shell, name: str, subscript: str | None) -> tuple[str, str | None]:
    """Return the name and subscript that `${!name}` refers to."""
    target = value_of(shell, name, subscript)
    if not isinstance(target, str) or not (found := REFERENCE.fullmatch(target)):
        problem = f"{name}: invalid indirect expansion" if target is None else f"{target}: invalid variable name"
        raise ShellError(problem, effect=ENDS_LINE)
    return found[1], found[2]


def substring(shell: Shell, value: str | list[str], offset: int, length: int | None) -> str | list[str]:
    """Return `${name:offset:length}`."""
    start = offset + len(value) if offset < 0 else offset
    if start < 0:
        return value[:0]
    end = len(value) if length is None else len(value) + length if length < 0 else start + length
    if end < start <= len(value) and shell.flavor == BASH:
        raise ShellError(f"{length}: substring expression < 0", effect=ENDS_LINE)
    return value[start : max(end, 0)]


def transform(shell: Shell, value: str, operator: str, pattern: str, replacement: list[str]) -> str:
    """Apply an operator that removes, replaces or converts a part of a value."""
    system = shell.system
    if operator in ("/", "//"):
        return globs.replace(system, pattern, value, replacement, everywhere=operator == "//")
    if operator[-1] in "#%":
        at_end = operator[-1] == "%"
        length = globs.affix_length(system, pattern, value, longest=len(operator) == 2, at_end=at_end)
        if length is None:
            return value
        check_size(length * len(replacement))
        before, after = (value[: len(value) - length], "") if at_end else ("", value[length:])
        return before + value[len(before) : len(before) + length].join(replacement) + after
    if operator == "@Q":
        return single_quoted(value, "'\\''")
    operator = {"@U": "^^", "@u": "^", "@L": ",,"}.get(operator, operator)
    if operator[0] not in "^,":
        raise NotSimulatedError(f"the expansion ${{name{operator}}} of bash")
    head, tail = (value, "") if len(operator) == 2 else (value[:1], value[1:])
    chosen = [letter for letter in set(head) if not pattern or globs.matches(system, pattern, letter)]
    return head.translate({ord(each): variables.change_case(each, operator[0] == "^") for each in chosen}) + tail
