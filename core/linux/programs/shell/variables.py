"""Reads and sets the shell's variables. They are stored as their differences from the environment."""

from collections.abc import Mapping
from typing import Any

from core.linux.kernel.limits import BYTES_PER_UNIT
from core.linux.programs.shell import arithmetic
from core.linux.programs.shell.flavors import BASH, DASH, ENDS_LINE, NOT_SET, READ_ONLY, ShellError
from core.linux.programs.shell.limits import check_fields, check_nesting, check_size
from core.linux.programs.shell.state import Shell, Value

Saved = dict[str, list[Any]]
"""Name → an earlier value and its attributes."""

DEFAULTS = {"IFS": " \t\n", "OPTIND": "1", "PS2": "> ", "PS4": "+ "}
BASH_DEFAULTS: dict[str, Value] = {
    "BASH": "/bin/bash",
    "BASH_VERSION": "5.2.15(1)-release",
    "BASH_VERSINFO": {"0": "5", "1": "2", "2": "15", "3": "1", "4": "release", "5": "x86_64-pc-linux-gnu"},
    "HOSTTYPE": "x86_64",
    "MACHTYPE": "x86_64-pc-linux-gnu",
    "OSTYPE": "linux-gnu",
    "SHELL": "/bin/bash",
}
RANDOM_MODULUS = 2**31 - 1


def lookup(shell: Shell, name: str) -> Value:
    """Return a string, an array or None."""
    if name in shell.variables:
        value = shell.variables[name]
        return lookup(shell, resolve(shell, name)) if value and "n" in shell.attributes.get(name, "") else value
    if (value := shell.env.get(name, DEFAULTS.get(name))) is not None or not name.isupper():
        return value
    if name == "PPID":
        return str(shell.system.once(lambda: max(getattr(shell.system.task.processes.get(shell.pid), "parent", 0), 0)))
    return None if shell.flavor == DASH else _dynamic(shell, name)


def get(shell: Shell, name: str) -> str | None:
    """Return a variable as a string, which for an array is its element 0."""
    value = lookup(shell, name)
    return value.get("0") if isinstance(value, dict) else value


def resolve(shell: Shell, name: str) -> str:
    """Follow the references of `declare -n`."""
    depth = 0
    while "n" in shell.attributes.get(name, "") and isinstance(target := shell.variables.get(name), str) and target:
        name, depth = target, depth + 1
        check_nesting(depth)
    return name


def _dynamic(shell: Shell, name: str) -> Value:
    system = shell.system
    match name:
        case "RANDOM":
            seed = system.random().randrange(1, RANDOM_MODULUS) if shell.seed is None else shell.seed
            shell.seed = (seed or 1) * 16807 % RANDOM_MODULUS
            return str((shell.seed >> 16 ^ shell.seed) & 0x7FFF)
        case "LINENO":
            return str(shell.line)
        case "HOSTNAME":
            return system.spec.hostname
        case "EPOCHSECONDS" | "EPOCHREALTIME":
            return str(int(system.time())) if name == "EPOCHSECONDS" else f"{system.time():.6f}"
        case "FUNCNAME":
            calls = [frame[1] for frame in reversed(shell.stack) if frame[0] == "call" and frame[3] is not None]
            return array_of(calls) if calls else None
    return _dynamic_of_bash(shell, name) if shell.flavor == BASH else None


def _dynamic_of_bash(shell: Shell, name: str) -> Value:
    match name:
        case "SECONDS":
            return str(int(shell.system.time()) - shell.started)
        case "PIPESTATUS":
            return array_of([str(status) for status in shell.statuses or [shell.status]])
        case "UID" | "EUID":
            return str(shell.system.identity()[0])
        case "BASHPID":
            return str(shell.system.pid)
        case "SRANDOM":
            return str(shell.system.random().getrandbits(32))
        case "BASH_SOURCE":
            label = shell.units[shell.unit][2] if shell.unit in shell.units else ""
            return {"0": label or shell.name} if label or not shell.source else None
    return BASH_DEFAULTS.get(name)


def attributes_of(shell: Shell, name: str) -> str:
    """Return the letters of `declare` that a variable has."""
    return shell.attributes.get(name, "x" if name in shell.env else "")


def store(shell: Shell, name: str, value: Value, letters: str | None = None) -> None:
    """Set a variable, and its attributes if they are given, without any check."""
    in_environment = name in shell.env
    variables = shell.variables = shell.variables.copy()
    if value == shell.env.get(name, DEFAULTS.get(name)):
        variables.pop(name, None)
    else:
        variables[name] = value
    if letters is not None and letters != attributes_of(shell, name):
        shell.attributes = {**shell.attributes, name: letters}
        if letters == "x" * in_environment:
            del shell.attributes[name]
    if cost := (len(variables) >> 8) + (len(value or "") >> (8 if isinstance(value, dict) else 9)):
        shell.system.work(cost)


def check_writable(shell: Shell, name: str) -> None:
    """Refuse to change a read-only variable."""
    if "r" in shell.attributes.get(name, ""):
        raise ShellError(READ_ONLY.of(shell.flavor, name), effect=ENDS_LINE)


def assign(shell: Shell, name: str, value: str, subscript: str | None = None, *, appends: bool = False) -> None:
    """Set a variable, or an element of an array."""
    name = resolve(shell, name)
    letters = shell.attributes.get(name, "")
    if letters or appends or subscript is not None or isinstance(shell.variables.get(name), dict):
        check_writable(shell, name)
        is_element = subscript is not None or isinstance(lookup(shell, name), dict)
        key = key_of(shell, name, subscript or "0") if is_element else "0"
        elements = elements_of(shell, name) if is_element or appends else {}
        value = _converted(shell, letters, elements.get(key, "") if appends else "", value)
        if is_element:
            check_fields(len(elements))
            shell.system.work(len(value) >> 9)
            store(shell, name, {**elements, key: value})
            return
    if name in ("RANDOM", "SECONDS", "OPTIND") and _assign_special(shell, name, value):
        return
    exports = "allexport" in shell.options and "x" not in letters
    store(shell, name, value, letters + "x" if exports else None)


def _converted(shell: Shell, letters: str, before: str, value: str) -> str:
    if "i" in letters:
        return str(calculate(shell, before) + calculate(shell, value))
    check_size(len(before) + len(value))
    return before + (change_case(value, "u" in letters) if "l" in letters or "u" in letters else value)


def change_case(text: str, to_upper: bool) -> str:
    """Convert the ASCII letters of a byte string."""
    data = text.encode("latin-1")
    return (data.upper() if to_upper else data.lower()).decode("latin-1")


def _assign_special(shell: Shell, name: str, value: str) -> bool:
    number = int(value[:18]) if value.isascii() and value.isdecimal() else 0
    if name == "OPTIND":
        shell.option_offset = 0
    elif name == "RANDOM" and shell.flavor != DASH:
        shell.seed = number
        return True
    elif name == "SECONDS" and shell.flavor == BASH:
        shell.started = int(shell.system.time()) - number
        return True
    return False


def array_of(values: list[str]) -> dict[str, str]:
    """Return an indexed array."""
    return {str(index): value for index, value in enumerate(values)}


def elements_of(shell: Shell, name: str) -> Mapping[str, str]:
    """Return a variable as an array, in no particular order."""
    value = lookup(shell, name)
    return value if isinstance(value, dict) else {} if value is None else {"0": value}


def is_associative(shell: Shell, name: str) -> bool:
    """Return whether the subscripts of an array are strings."""
    return "A" in shell.attributes.get(resolve(shell, name), "")


def keys_of(shell: Shell, name: str) -> list[str]:
    """Return the subscripts of an array in order."""
    elements = elements_of(shell, name)
    shell.system.work(len(elements) >> 6)
    return list(elements) if is_associative(shell, name) else sorted(elements, key=int)


def key_of(shell: Shell, name: str, subscript: str, depth: int = 0) -> str:
    """Return the key for an expanded subscript."""
    if is_associative(shell, name):
        return subscript
    if (index := calculate(shell, subscript, depth)) < 0:
        index += int((keys_of(shell, name) or ["-1"])[-1]) + 1
    if index < 0:
        raise ShellError(f"{name}: bad array subscript", effect=ENDS_LINE)
    return str(index)


def calculate(shell: Shell, text: str, depth: int = 0) -> int:
    """Evaluate an arithmetic expression."""
    check_nesting(depth * 4)

    def read(name: str, subscript: str | None) -> int:
        if subscript is None:
            value = get(shell, name)
        else:
            value = elements_of(shell, name).get(key_of(shell, name, subscript, depth + 1))
        if value is None and "nounset" in shell.options and shell.flavor == BASH:
            raise ShellError(NOT_SET.of(BASH, name))
        if not value or (value.isascii() and value.isdecimal() and value[0] != "0" and len(value) < 19):
            return int(value or 0)
        if shell.flavor == DASH and not arithmetic.NUMBER.fullmatch(value):
            raise ShellError(f"Illegal number: {value}")
        shell.system.work(1)
        return calculate(shell, value, depth + 1)

    shell.system.work(len(text) >> 4)
    return arithmetic.evaluate(text, shell.flavor, read, lambda name, key, value: assign(shell, name, str(value), key))


def save(shell: Shell, name: str) -> list[Any]:
    """Return what `restore` needs to undo changes to a variable."""
    return [shell.variables.get(name, shell.env.get(name, DEFAULTS.get(name))), attributes_of(shell, name)]


def restore(shell: Shell, saved: Saved) -> None:
    """Give variables their earlier values."""
    for name, (value, letters) in saved.items():
        store(shell, name, value, letters)


def all_names(shell: Shell) -> list[str]:
    """Return the names of the variables that are set or have attributes, sorted."""
    found = {*shell.env, *DEFAULTS, *shell.variables, *shell.attributes}
    shell.system.work(len(found) >> 3)
    return sorted(name for name in found if lookup(shell, name) is not None or attributes_of(shell, name))


def environment(shell: Shell) -> dict[str, str]:
    """Return the exported variables."""
    exported = dict(shell.env)
    for name in (*shell.variables, *shell.attributes):
        value = shell.variables.get(name, shell.env.get(name, DEFAULTS.get(name)))
        if isinstance(value, str) and "x" in attributes_of(shell, name):
            exported[name] = value
        else:
            exported.pop(name, None)
    shell.system.work((len(shell.variables) + len(shell.attributes)) * 64 // BYTES_PER_UNIT)
    return exported
