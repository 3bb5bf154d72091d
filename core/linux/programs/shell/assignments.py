"""Performs the assignments of a command."""

from collections.abc import Sequence

from core.linux.programs.shell import expansion, variables
from core.linux.programs.shell.limits import check_fields
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.tree import Assignment, Word

Elements = list[tuple[str | None, str]]


class ArrayArgument(str):
    """The argument `name=(…)` of a builtin such as `declare`: the text `name=`, and the expanded elements."""

    elements: Elements


def perform(shell: Shell, assignment: Assignment) -> str:
    """Expand and assign a value. Return the value, for a trace."""
    if assignment.elements is not None:
        elements = _expand_elements(shell, assignment.elements)
        assign_array(shell, assignment.name, elements, appends=assignment.appends)
        return " ".join(value for _, value in elements)
    value = expansion.string(shell, assignment.value)
    subscript = None if assignment.subscript is None else expansion.string(shell, assignment.subscript)
    variables.assign(shell, assignment.name, value, subscript, appends=assignment.appends)
    return value


def assign_array(shell: Shell, name: str, elements: Elements, *, appends: bool = False) -> None:
    """Set an array, or add to it."""
    name = variables.resolve(shell, name)
    variables.check_writable(shell, name)
    array = dict(variables.elements_of(shell, name)) if appends else {}
    is_indexed = not variables.is_associative(shell, name)
    following = max(map(int, array), default=-1) + 1 if is_indexed else 0
    for subscript, value in elements:
        key = str(following) if subscript is None else variables.key_of(shell, name, subscript)
        array[key], following = value, (int(key) if is_indexed else following) + 1
    check_fields(len(array))
    shell.system.work((len(array) >> 6) + sum(len(value) + 64 for _, value in elements) // 512)
    variables.store(shell, name, array)


def declaration_arguments(shell: Shell, words: Sequence[Word]) -> list[str]:
    """Expand the words of `export` and the like, whose assignments are not split."""
    found: list[str] = []
    for word in words:
        if word.assignment is None:
            found += expansion.fields(shell, [word])
        elif word.assignment.elements is None:
            found.append(expansion.string(shell, word))
        else:
            found.append(argument := ArrayArgument(expansion.string(shell, word)))
            argument.elements = _expand_elements(shell, word.assignment.elements)
    return found


def _expand_elements(shell: Shell, elements: Sequence[tuple[Word | None, Word]]) -> Elements:
    found: Elements = []
    for subscript, word in elements:
        if subscript is None:
            found += [(None, value) for value in expansion.fields(shell, [word])]
        else:
            found.append((expansion.string(shell, subscript), expansion.string(shell, word)))
        check_fields(len(found))
    return found
