"""Splits the arguments of a Dockerfile instruction into words, and expands their quotes and variables. Pure."""

import re
from collections.abc import Callable, Mapping

from core.terminal.workstation.docker.dockerfile import SIZE_MAX, Instruction
from core.terminal.workstation.docker.errors import BuildError, not_simulated

Variables = Mapping[str, str]

BRACED = r"\$\{(?:[^{}]|\{[^{}]*+\})*+\}"
VARIABLE = rf"{BRACED}|\$\w+|\$\{{"
QUOTED = r""""(?:\\.|[^"\\])*+"|'[^']*+'"""
WORD = re.compile(rf"(?:{QUOTED}|{BRACED}|\\.|\S)++")
IN_WORD = re.compile(rf"""{QUOTED}|{VARIABLE}|\\.|["']""")
IN_QUOTES = re.compile(rf'{VARIABLE}|\\[$"\\]')
IN_DOCUMENT = re.compile(rf"{VARIABLE}|\\[$\\]")
MODIFIED = re.compile(r"\$\{(\w+)(?:(:?)([-+?])(.*))?\}", re.DOTALL)
TOO_LONG = f"cluster-viz: an instruction can expand to {SIZE_MAX >> 10} KiB"


def expand(text: str, variables: Variables, special: re.Pattern[str] = IN_WORD) -> str:
    """Return a word without its quotes, and with the values of its variables. Raises DockerError."""
    count = _size_counter()
    return special.sub(lambda found: count(_replacement(found[0], variables)), text)


def words_of(instruction: Instruction, variables: Variables) -> list[str]:
    """Return the expanded words of an instruction in either form."""
    count = _size_counter()
    return [count(expand(word, variables)) for word in instruction.exec_form or WORD.findall(instruction.arguments)]


def assignments(instruction: Instruction, variables: Variables) -> dict[str, str]:
    """Return the pairs of ENV or LABEL, also in the old form `ENV name some value`."""
    first = WORD.findall(instruction.arguments)[0]
    if "=" not in first:
        if not (value := instruction.arguments[len(first) :].strip()):
            raise BuildError(f"{instruction.name} must have two arguments")
        return {expand(first, variables): expand(value, variables)}
    pairs = {}
    for word in words_of(instruction, variables):
        name, equals, value = word.partition("=")
        if not (name and equals):
            raise BuildError(f'Syntax error - can\'t find = in "{word}". Must be of the form: name=value')
        pairs[name] = value
    return pairs


def _size_counter() -> Callable[[str], str]:
    size = 0

    def count(text: str) -> str:
        nonlocal size
        size += len(text)
        if size > SIZE_MAX:
            raise BuildError(TOO_LONG)
        return text

    return count


def _replacement(part: str, variables: Variables) -> str:
    if part in ("'", '"'):
        kind = "single" if part == "'" else "double"
        raise BuildError(f"unexpected end of statement while looking for matching {kind}-quote")
    match part[0]:
        case "\\":
            return part[1]
        case "'":
            return part[1:-1]
        case '"':
            return expand(part[1:-1], variables, IN_QUOTES)
    return _braced(part, variables) if part[1] == "{" else variables.get(part[1:], "")


def _braced(part: str, variables: Variables) -> str:
    if part == "${":
        raise BuildError("syntax error: missing '}'")
    if (found := MODIFIED.fullmatch(part)) is None:
        raise not_simulated(f"the substitution {part[:80]}")
    name, colon, operator, word = found.groups()
    value = variables.get(name, "")
    is_set = bool(value) if colon else name in variables
    if operator == "+":
        return expand(word, variables) if is_set else ""
    if operator == "?" and not is_set:
        raise BuildError(f"{name}: {word or 'is not allowed to be unset'}")
    return expand(word, variables) if operator and not is_set else value
