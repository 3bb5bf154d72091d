"""The tests of find that look at one file, such as `-name` and `-size`."""

import re
from collections.abc import Callable

from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import EXECUTE, READ, WRITE
from core.linux.kernel.inodes import DIRECTORY, FILE
from core.linux.programs.accounts import read_accounts
from core.linux.programs.files.globs import glob_matcher
from core.linux.programs.files.modes import TYPE_LETTERS, apply_mode
from core.linux.programs.files.paths import base_name
from core.linux.programs.files.walk import Entry
from core.linux.programs.patterns import BASIC, PatternError, compile_pattern
from core.linux.programs.tool import Tool

Test = Callable[[Entry], bool]
ACCESS = {"-readable": READ, "-writable": WRITE, "-executable": EXECUTE}
AGES = {"-mtime": 86400, "-atime": 86400, "-ctime": 86400, "-mmin": 60, "-amin": 60, "-cmin": 60}
SIZE_UNITS = {"": 512, "b": 512, "c": 1, "w": 2, "k": 1 << 10, "M": 1 << 20, "G": 1 << 30}
NUMBER = re.compile(r"([+-]?)([0-9]{1,18})([bcwkMG]?)")


def build_test(tool: Tool, word: str, value: str) -> Test:
    """Return the test for a word of an expression and its argument, or end if the argument is not valid."""
    if word in VALUE_TESTS:
        return VALUE_TESTS[word](tool, word, value)
    system = tool.system

    def is_empty(entry: Entry) -> bool:
        if entry.stat.kind == DIRECTORY:
            return system.access(entry.path, READ) and not system.listdir(entry.path)
        return entry.stat.kind == FILE and not entry.stat.size

    return is_empty if word == "-empty" else lambda entry: word in ACCESS and system.access(entry.path, ACCESS[word])


def _name(tool: Tool, word: str, value: str) -> Test:
    fold = str.lower if word[1] == "i" else str
    matches = glob_matcher(tool.system, fold(value))
    return lambda entry: matches(fold(base_name(entry.path) if word in ("-name", "-iname") else entry.path))


def _regex(tool: Tool, word: str, value: str) -> Test:
    if not tool.is_busybox:  # in GNU's default syntax, + and ? need no backslash
        value = re.sub(r"\\.|\[[^]]{1,99}\]|[+?]", lambda found: "\\" * (found[0] in "+?") + found[0], value)
    try:
        pattern = compile_pattern(tool.system, rf"^\({value}\)$", BASIC, word == "-iregex")
    except PatternError as error:
        tool.fail(f"bad regex '{value}': {error}", f"failed to compile regular expression '{value}': {error}")
    return lambda entry: pattern.search(entry.path) is not None


def _type(tool: Tool, word: str, value: str) -> Test:
    letters = tool.choose([value], value.split(","))
    if any(len(letter) != 1 or letter not in "fdlcbps" for letter in letters):
        tool.fail(f"invalid argument '{value}' to '-type'", f"Unknown argument to -type: {value[:1]}")
    return lambda entry: TYPE_LETTERS[entry.stat.kind].replace("-", "f") in letters


def _comparison(tool: Tool, word: str, value: str) -> tuple[Callable[[float], bool], str]:
    """Return the test for `N`, `+N` or `-N`, and the unit that follows it."""
    found = NUMBER.fullmatch(value)
    if not found or (found[3] and word != "-size"):
        tool.fail(f"invalid number '{value}'", f"invalid argument `{value}' to `{word}'")
    sign, number = found[1], int(found[2])
    return lambda actual: {"+": actual > number, "-": actual < number, "": actual == number}[sign], found[3]


def _size(tool: Tool, word: str, value: str) -> Test:
    """GNU rounds a size up to the unit, and BusyBox does not."""
    compare, suffix = _comparison(tool, word, value)
    unit = SIZE_UNITS[suffix]
    return lambda entry: compare(tool.choose(entry.stat.size / unit, -(-entry.stat.size // unit)))


def _age(tool: Tool, word: str, value: str) -> Test:
    compare, now = _comparison(tool, word, value)[0], tool.system.time()
    return lambda entry: compare((now - entry.stat.mtime) // AGES[word])


def _newer(tool: Tool, word: str, value: str) -> Test:
    try:
        mtime = tool.system.stat(value).mtime
    except SystemCallError as error:
        tool.fail(f"can't stat '{value}': {error}", f"'{value}': {error}")
    return lambda entry: entry.stat.mtime > mtime


def _owner(tool: Tool, word: str, value: str) -> Test:
    accounts, kind = read_accounts(tool.system), "user" if word[1] == "u" else "group"
    if (number := accounts.uid_of(value) if kind == "user" else accounts.gid_of(value)) is None:
        tool.fail(f"unknown {kind} {value}", f"'{value}' is not the name of a known {kind}")
    return lambda entry: number == (entry.stat.uid if kind == "user" else entry.stat.gid)


def _permissions(tool: Tool, word: str, value: str) -> Test:
    prefix = value[:1] if value[:1] in ("-", "/", "+") else ""
    if (bits := apply_mode(value[len(prefix) :], 0)) is None:
        tool.fail(f"invalid mode '{value}'")
    if prefix in ("/", "+"):
        return lambda entry: bool(entry.stat.mode & bits)
    return lambda entry: entry.stat.mode & (bits if prefix else 0o7777) == bits


PLAIN_TESTS = ("-empty", "-false", *ACCESS)
VALUE_TESTS: dict[str, Callable[[Tool, str, str], Test]] = {
    **dict.fromkeys(("-name", "-iname", "-path", "-ipath", "-wholename"), _name),
    **dict.fromkeys(("-regex", "-iregex"), _regex),
    **dict.fromkeys(("-user", "-uid", "-group", "-gid"), _owner),
    **dict.fromkeys(AGES, _age),
    "-type": _type,
    "-size": _size,
    "-newer": _newer,
    "-perm": _permissions,
}
