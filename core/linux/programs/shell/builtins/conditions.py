"""test, `[`, and `[[` of BusyBox."""

import operator
import re
from collections.abc import Callable

from core.linux.kernel import inodes
from core.linux.kernel.calls.files import Stat
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.filesystem import EXECUTE, READ, WRITE
from core.linux.programs.shell import globs
from core.linux.programs.shell.flavors import ASH, BASH, DASH, ENDS_COMMAND, Message, ShellError
from core.linux.programs.shell.limits import check_nesting
from core.linux.programs.shell.state import Invocation
from core.linux.programs.shell.syntax.parser import BINARY_TESTS, UNARY_TESTS

COMPARISONS: dict[str, Callable[[int, int], bool]] = {
    f"-{name}": getattr(operator, name) for name in ("eq", "ne", "lt", "le", "gt", "ge")
}
FILE_TESTS: dict[str, Callable[[Stat], bool]] = {
    "-e": lambda stat: True,
    "-f": lambda stat: stat.kind == inodes.FILE,
    "-d": lambda stat: stat.kind == inodes.DIRECTORY,
    "-c": lambda stat: stat.kind == inodes.DEVICE,
    "-h": lambda stat: stat.kind == inodes.SYMLINK,
    "-L": lambda stat: stat.kind == inodes.SYMLINK,
    "-p": lambda stat: stat.kind == "fifo",
    "-S": lambda stat: stat.kind == "socket",
    "-b": lambda stat: stat.kind == "block",
    "-s": lambda stat: stat.size > 0,
    "-u": lambda stat: bool(stat.mode & 0o4000),
    "-g": lambda stat: bool(stat.mode & 0o2000),
    "-k": lambda stat: bool(stat.mode & 0o1000),
}
ACCESS = {"-r": READ, "-w": WRITE, "-x": EXECUTE}
UNARY = UNARY_TESTS - {"-v"}
INTEGER = re.compile(r"[ \t\n]*[-+]?\d{1,19}[ \t\n]*", re.ASCII)

BAD_NUMBER = Message("{}: bad number", "Illegal number: {}", "{}: integer expression expected")
MISSING_BRACKET = Message("missing {}", "missing {}", "missing `{}'")
UNEXPECTED = Message("{1}: unknown operand", "{0}: unexpected operator", "{2}")
NO_ARGUMENT = Message("{}: argument expected", "{}: argument expected", "{}: unary operator expected")


def _error(message: str) -> ShellError:
    return ShellError(message, 2, ENDS_COMMAND)


def test(invocation: Invocation, arguments: list[str]) -> int:
    """Evaluate an expression."""
    try:
        if invocation.builtin != "test":
            closer = "]" * len(invocation.builtin)
            if arguments[-1:] != [closer]:
                raise _error(MISSING_BRACKET.of(invocation.flavor, closer))
            arguments = arguments[:-1]
        return int(not _Expression(invocation, arguments).evaluate())
    except ShellError as error:
        invocation.complain_as_applet(error.message)
        return 2


def _stat(invocation: Invocation, path: str, *, follow: bool = True) -> Stat | None:
    try:
        return invocation.system.stat(path, follow=follow) if path else None
    except SystemCallError:
        return None


def _integer(invocation: Invocation, text: str) -> int:
    if not INTEGER.fullmatch(text) or abs(int(text)) >= 2**63:
        message = BAD_NUMBER.of(invocation.flavor, text)
        raise _error(message.removeprefix(": ") if invocation.flavor == ASH else message)
    return int(text)


def unary(invocation: Invocation, name: str, operand: str) -> bool:
    """Apply a test with one operand."""
    system = invocation.system
    if name in ("-n", "-z"):
        return bool(operand) == (name == "-n")
    if name == "-t":
        return system.isatty(_integer(invocation, operand))
    if name in ACCESS:
        return bool(operand) and system.access(operand, ACCESS[name])
    if (stat := _stat(invocation, operand, follow=name not in ("-h", "-L"))) is None:
        return False
    if name in ("-O", "-G"):
        return stat.uid == system.identity()[0] if name == "-O" else stat.gid == system.identity()[1]
    return FILE_TESTS[name](stat)


def binary(invocation: Invocation, left: str, name: str, right: str) -> bool:
    """Apply a test with two operands."""
    if name in ("=", "==", "!="):
        return (left == right) == (name != "!=")
    if name in COMPARISONS:
        return COMPARISONS[name](_integer(invocation, left), _integer(invocation, right))
    if name in ("<", ">"):
        return left < right if name == "<" else left > right
    first, second = _stat(invocation, left), _stat(invocation, right)
    if name == "-ef":
        return bool(first and second) and invocation.system.realpath(left) == invocation.system.realpath(right)
    newer, older = (first, second) if name == "-nt" else (second, first)
    return newer is not None and (newer.mtime > older.mtime if older else invocation.flavor not in (ASH, DASH))


def search(invocation: Invocation, expression: str, text: str, *, ignore_case: bool = False) -> list[str]:
    """Return what an extended regular expression and its groups match, or nothing."""
    from core.linux.programs.patterns import EXTENDED, PatternError, compile_pattern

    try:
        found = compile_pattern(invocation.system, expression, EXTENDED, ignore_case=ignore_case).search(text, 0)
    except PatternError:
        raise _error("") from None
    return [found.group(0), *(group or "" for group in found.groups())] if found else []


class _Expression:
    def __init__(self, invocation: Invocation, words: list[str]) -> None:
        self.invocation, self.words, self.position = invocation, words, 0
        self.is_double = invocation.builtin == "[["
        self.either, self.both = ("||", "&&") if self.is_double else ("-o", "-a")

    def _is_binary(self, word: str) -> bool:
        return (
            word in BINARY_TESTS
            and (word != "=~" or self.is_double)
            and (word != "==" or self.invocation.flavor != DASH)
        )

    def evaluate(self) -> bool:
        words = self.words
        if len(words) < 2:
            return bool(words and words[0])
        self.invocation.system.work(len(words) >> 3)
        value = self._any(0)
        if self.position < len(words):
            by_count = {2: f"{words[0]}: unary operator expected", 3: f"{words[1]}: binary operator expected"}
            names = words[self.position - 1], words[self.position], by_count.get(len(words), "too many arguments")
            raise _error(UNEXPECTED.of(self.invocation.flavor, *names))
        return value

    def _accept(self, word: str) -> bool:
        is_next = self.words[self.position : self.position + 1] == [word]
        self.position += is_next
        return is_next

    def _any(self, depth: int) -> bool:
        value = self._all(depth)
        while self._accept(self.either):
            value |= self._all(depth)
        return value

    def _all(self, depth: int) -> bool:
        value = self._operand(depth)
        while self._accept(self.both):
            value &= self._operand(depth)
        return value

    def _operand(self, depth: int) -> bool:
        check_nesting(depth)
        ahead = self.words[self.position : self.position + 3]
        if not ahead:
            raise _error(NO_ARGUMENT.of(self.invocation.flavor, self.words[-1]))
        if len(ahead) == 3 and self._is_binary(ahead[1]):
            self.position += 3
            return self._binary(*ahead)
        self.position += 1
        if len(ahead) == 1:
            return bool(ahead[0])
        if ahead[0] == "!":
            return not self._operand(depth + 1)
        if ahead[0] == "(":
            value = self._any(depth + 1)
            if not self._accept(")"):
                raise _error("closing paren expected")
            return value
        if ahead[0] in UNARY:
            self.position += 1
            return unary(self.invocation, ahead[0], ahead[1])
        if self._is_binary(ahead[1]):
            raise _error(NO_ARGUMENT.of(self.invocation.flavor, ahead[self.invocation.flavor != BASH]))
        return bool(ahead[0])

    def _binary(self, left: str, name: str, right: str) -> bool:
        if name == "=~":
            return bool(search(self.invocation, right, left))
        if self.is_double and name in ("=", "==", "!="):
            return globs.matches(self.invocation.system, right, left) == (name != "!=")
        return binary(self.invocation, left, name, right)
