"""export, readonly, local, declare, unset and let."""

import re

from core.linux.programs.shell import assignments, parameters, variables
from core.linux.programs.shell.builtins import printing
from core.linux.programs.shell.builtins.arguments import check_name, split_options
from core.linux.programs.shell.flavors import ASH, BASH, DASH, Message, ShellError
from core.linux.programs.shell.state import Shell
from core.linux.programs.shell.syntax.escapes import single_quoted

OUTSIDE_FUNCTION = Message("not in a function", "not in a function", "can only be used in a function")
BASH_ARGUMENT = re.compile(r"([^=[+]*)(?:\[(.*?)\])?(\+?=|\Z)(.*)", re.DOTALL)
ATTRIBUTES = "aAilnrux"


def export(shell: Shell, arguments: list[str]) -> int:
    """Export variables, or as `readonly`, protect them."""
    letter = "x" if shell.builtin == "export" else "r"
    known = {BASH: "pn" if letter == "x" else "paA", ASH: "pn"}.get(shell.flavor, "p")
    options, operands = split_options(shell, arguments, known, "f" * (shell.flavor == BASH))
    if not operands:
        return _list(
            shell, [name for name in variables.all_names(shell) if letter in variables.attributes_of(shell, name)]
        )
    added, removed = ("", letter) if "n" in options else (letter + "".join(options).replace("p", ""), "")
    for operand in operands:
        _declare(shell, operand, added, removed, is_local=False)
    return 0


def declare(shell: Shell, arguments: list[str]) -> int:
    """Declare variables, which inside a function are local."""
    in_function = _call_index(shell) is not None
    if shell.builtin == "local" and not (in_function or shell.in_function):
        raise ShellError(OUTSIDE_FUNCTION.of(shell.flavor))
    removed = "".join(word[1:] for word in arguments if word.startswith("+")) if shell.flavor == BASH else ""
    options: dict[str, str] = {}
    if shell.flavor == BASH:
        words = [word for word in arguments if not word.startswith("+")]
        options, arguments = split_options(shell, words, ATTRIBUTES + "gpfF", "tI")
    if "f" in options or "F" in options:
        return _list_functions(shell, arguments, has_bodies="f" in options)
    added = "".join(letter for letter in options if letter in ATTRIBUTES)
    if "p" in options or (not arguments and shell.builtin != "local"):
        listed = (name for name in variables.all_names(shell) if set(added) <= set(_letters(shell, name)))
        return _list(shell, arguments or list(listed))
    for operand in arguments:
        _declare(shell, operand, added, removed, is_local=in_function and "g" not in options)
    return 0


def _call_index(shell: Shell) -> int | None:
    indexes = reversed(range(len(shell.stack)))
    return next(
        (index for index in indexes if shell.stack[index][0] == "call" and shell.stack[index][3] is not None), None
    )


def _declare(shell: Shell, operand: str, added: str, removed: str, *, is_local: bool) -> None:
    name, operator, value = operand.partition("=")
    subscript = None
    if shell.flavor == BASH and (found := BASH_ARGUMENT.fullmatch(operand)):
        name, subscript, operator, value = found.groups()
    check_name(shell, name, operand)
    if is_local:
        _make_local(shell, name)
    before, letters = variables.save(shell, name)
    if ("a" in added or "A" in added) and not isinstance(before, dict):
        before = {} if before is None else {"0": before}
    if isinstance(before, dict) and before and "A" in letters and "A" in removed:
        raise ShellError(f"{name}: cannot destroy array variables in this way")
    kept = {*letters, *added.replace("r", "").replace("a", "")} - set(removed.replace("r", "").replace("A", ""))
    variables.store(shell, name, value if "n" in added and operator else before, "".join(sorted(kept)))
    if isinstance(operand, assignments.ArrayArgument):
        assignments.assign_array(shell, name, operand.elements, appends=operator == "+=")
    elif operator and "n" not in added:
        variables.assign(shell, name, value, subscript, appends=operator == "+=")
    if "r" in added and "r" not in letters:
        stored, letters = variables.save(shell, name)
        variables.store(shell, name, stored, letters + "r")


def _make_local(shell: Shell, name: str) -> None:
    index = _call_index(shell)
    assert index is not None
    *call, saved = shell.stack[index]
    if name not in saved:
        variables.check_writable(shell, name)
        shell.system.work(len(saved) >> 8)
        shell.stack[index] = [*call, {**saved, name: variables.save(shell, name)}]
        if shell.flavor != DASH:
            variables.store(shell, name, None, "x" * ("x" in variables.attributes_of(shell, name)))


def _letters(shell: Shell, name: str) -> str:
    letters = variables.attributes_of(shell, name)
    letters += "a" * (isinstance(shell.variables.get(name), dict) and "A" not in letters)
    return "".join(letter for letter in ATTRIBUTES if letter in letters)


def _double_quoted(text: str) -> str:
    return '"' + re.sub(r'["$`\\]', r"\\\g<0>", text) + '"'


def _list(shell: Shell, names: list[str]) -> int:
    lines, status = [], 0
    for name in names:
        value, letters = variables.lookup(shell, name), _letters(shell, name)
        if shell.flavor != BASH:
            lines.append(f"{shell.builtin} {name}" + (f"={single_quoted(value)}" if isinstance(value, str) else ""))
        elif value is None and not letters:
            shell.complain(f"{name}: not found")
            status = 1
        elif isinstance(value, dict):
            elements = " ".join(f"[{key}]={_double_quoted(value[key])}" for key in variables.keys_of(shell, name))
            lines.append(f"declare -{letters} {name}=({elements}{' ' * ('A' in letters and bool(value))})")
        else:
            lines.append(f"declare -{letters or '-'} {name}" + ("" if value is None else f"={_double_quoted(value)}"))
    shell.write("".join(f"{line}\n" for line in lines))
    return status


def _list_functions(shell: Shell, names: list[str], *, has_bodies: bool) -> int:
    for name in names or sorted(shell.functions):
        if name in shell.functions:
            unit, start = shell.functions[name]
            text = shell.tree(unit).nodes["function", start].text
            shell.write(f"{text if has_bodies else name if names else f'declare -f {name}'}\n")
    return int(not all(name in shell.functions for name in names))


def unset(shell: Shell, arguments: list[str]) -> int:
    """Remove variables, elements or functions."""
    options, operands = split_options(shell, arguments, "fvn" if shell.flavor == BASH else "fv")
    for operand in operands:
        found = parameters.REFERENCE.fullmatch(operand) if shell.flavor == BASH else None
        if "f" in options or (found and not options and operand in shell.functions and operand not in shell.variables):
            shell.system.work(len(shell.functions) >> 6)
            shell.functions = {name: place for name, place in shell.functions.items() if name != operand}
            continue
        name = check_name(shell, found[1] if found else operand)
        name = name if "n" in options else variables.resolve(shell, name)
        if shell.flavor == BASH and "r" in variables.attributes_of(shell, name):
            raise ShellError(f"{name}: cannot unset: readonly variable")
        variables.check_writable(shell, name)
        if found and found[2] not in (None, "@", "*"):
            elements = dict(variables.elements_of(shell, name))
            elements.pop(variables.key_of(shell, name, found[2]), None)
            variables.store(shell, name, elements)
        else:
            variables.store(shell, name, None, "")
    return 0


def let(shell: Shell, arguments: list[str]) -> int:
    """Evaluate expressions, and succeed if the last is not zero."""
    if not arguments:
        raise ShellError("expression expected")
    values = [variables.calculate(shell, argument) for argument in arguments]
    return int(not values[-1])


def printf(shell: Shell, arguments: list[str]) -> int:
    """Print in a format, or with `-v` of bash, assign the text."""
    if shell.flavor != BASH or arguments[:1] != ["-v"] or len(arguments) < 2:
        return printing.printf(shell, arguments)
    text, status = printing.formatted(shell, arguments[2:])
    found = parameters.REFERENCE.fullmatch(arguments[1])
    variables.assign(shell, check_name(shell, found[1] if found else arguments[1]), text, found[2] if found else None)
    return status
