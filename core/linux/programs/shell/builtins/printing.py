"""echo and printf."""

import re

from core.linux.programs.shell.flavors import ASH, BASH, DASH, GNU, Message, NotSimulatedError, ShellError
from core.linux.programs.shell.limits import check_size
from core.linux.programs.shell.state import Invocation
from core.linux.programs.shell.syntax import escapes

ECHO_OPTION = re.compile(r"-[neE]+")
_MORE = {DASH: "", ASH: escapes.HEX, GNU: escapes.HEX, BASH: escapes.HEX + escapes.UNICODE}
ECHO_ESCAPES = {
    flavor: "|c" + escapes.ZERO_OCTAL + escapes.OCTAL * (flavor != BASH) + more for flavor, more in _MORE.items()
}
FORMAT_ESCAPES = {
    flavor: escapes.OCTAL + more + {ASH: "|c", GNU: '|c|"', BASH: "|['\"?]"}.get(flavor, "")
    for flavor, more in _MORE.items()
}
DIRECTIVE = re.compile(r"%([-+ #0']*)(\*|\d*)(?:\.(\*|\d*))?[lhLjzt]*(\([^)]*\)T|.?)", re.ASCII | re.DOTALL)
INTEGER = re.compile(r"[ \t\n]*([-+]?)(0[xX][0-9a-fA-F]{1,64}|0[0-7]{0,64}|\d{1,64})", re.ASCII)
FLOAT = re.compile(r"[ \t\n]*[-+]?(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?", re.ASCII)
BAD_NUMBER = Message("invalid number '{}'", "{}: {}", "{}: invalid number")
BAD_DIRECTIVE = Message("{0}: invalid format", "{0}: invalid directive", "`{1}': invalid format character")
USAGE = Message(
    "usage: printf FORMAT [ARGUMENT...]", "usage: printf format [arg ...]", "usage: printf [-v var] format [arguments]"
)


def echo(invocation: Invocation, arguments: list[str]) -> int:
    """Print the arguments."""
    flavor, ends_line, skipped = invocation.flavor, True, 0
    has_escapes = flavor == DASH
    if flavor == DASH:
        skipped = arguments[:1] == ["-n"]
        ends_line = not skipped
    while flavor != DASH and skipped < len(arguments) and ECHO_OPTION.fullmatch(option := arguments[skipped]):
        ends_line, skipped = ends_line and "n" not in option, skipped + 1
        letters = option.replace("n", "")[1:]
        has_escapes = letters[-1] == "e" if letters else has_escapes
    text = " ".join(arguments[skipped:])
    if has_escapes and "\\" in text:
        invocation.system.work(text.count("\\") >> 4)
        text, is_cut = escapes.unescape(text, ECHO_ESCAPES[flavor])
        ends_line = ends_line and not is_cut
    invocation.write(text + "\n" if ends_line else text)
    return 0


def printf(invocation: Invocation, arguments: list[str]) -> int:
    """Print the arguments in a format."""
    text, status = formatted(invocation, arguments)
    invocation.write(text)
    return status


def formatted(invocation: Invocation, arguments: list[str]) -> tuple[str, int]:
    """Return the output and the status of printf."""
    arguments = arguments[arguments[:1] == ["--"] :]
    if not arguments:
        raise ShellError(USAGE.of(invocation.flavor), 2)
    formatter = _Formatter(invocation, arguments[:0:-1])
    while True:
        left = len(formatter.values)
        if not formatter.apply(arguments[0]) or len(formatter.values) in (0, left):
            return "".join(formatter.pieces), formatter.status


class _Formatter:
    def __init__(self, invocation: Invocation, values: list[str]) -> None:
        self.invocation, self.flavor, self.values = invocation, invocation.flavor, values  # the next value is last
        self.pieces: list[str] = []
        self.size = self.status = 0

    def apply(self, template: str) -> bool:
        """Use the format once. Return False if the output ends here."""
        position = 0
        self.invocation.system.work((template.count("%") + template.count("\\")) >> 2)
        for found in DIRECTIVE.finditer(template):
            if not (self._literal(template[position : found.start()]) and self._directive(found)):
                return False
            position = found.end()
        return self._literal(template[position:])

    def _add(self, text: str) -> None:
        self.pieces.append(text)
        self.size += len(text)
        check_size(self.size)

    def _literal(self, text: str) -> bool:
        text, is_cut = escapes.unescape(text, FORMAT_ESCAPES[self.flavor]) if "\\" in text else (text, False)
        self._add(text)
        return not is_cut

    def _next(self) -> str:
        return self.values.pop() if self.values else ""

    def _size(self, text: str) -> int:
        size = self._integer() if text == "*" else int(text[:12] or 0)
        check_size(abs(size))
        return size

    def _directive(self, found: re.Match[str]) -> bool:
        flags, letter, is_cut = found[1].replace("'", ""), found[4], False
        if found[0] == "%%":
            self._add("%")
            return True
        width, precision = self._size(found[2]), -1 if found[3] is None else self._size(found[3])
        flags, width = flags + "-" * (width < 0), abs(width)
        if letter in ("s", "b", "c") or (letter == "q" and self.flavor in (BASH, GNU)):
            text = self._next()
            if letter == "b":
                text, is_cut = escapes.unescape(text, ECHO_ESCAPES[self.flavor] + escapes.OCTAL)
            text = (text[:1] or "\0") if letter == "c" else escapes.backslash_quoted(text) if letter == "q" else text
            text = text if precision < 0 else text[:precision]
        elif letter and letter in "diouxX":
            text = self._format_integer(flags, width, precision, letter)
        elif letter and letter in "eEfFgG":
            text = f"%{flags}{width or ''}.{6 if precision < 0 else min(precision, 400)}{letter}" % self._float()
        elif letter.endswith(")T") and self.flavor == BASH:
            raise NotSimulatedError("the time format of printf")
        else:
            self._fail(BAD_DIRECTIVE.of(self.flavor, found[0], letter), 2 if self.flavor == DASH else 1)
            return False
        self._add(text.ljust(width) if "-" in flags else text.rjust(width))
        return not is_cut

    def _format_integer(self, flags: str, width: int, precision: int, letter: str) -> str:
        number = self._integer()
        if letter in "di":
            number = max(min(number, 2**63 - 1), -(2**63))
            prefix = "-" if number < 0 else "+" if "+" in flags else " " * (" " in flags)
        else:
            number %= 2**64
            prefix = {"o": "0", "x": "0x", "X": "0X"}.get(letter, "") if "#" in flags and number else ""
        digits = format(abs(number), letter if letter in "oxX" else "d")
        is_padded = "0" in flags and "-" not in flags and precision < 0
        return prefix + digits.zfill(width - len(prefix) if is_padded else precision)

    def _fail(self, message: str, status: int = 1) -> None:
        self.invocation.complain_as_applet(message)
        self.status = status

    def _number(self, text: str, expression: re.Pattern[str]) -> re.Match[str] | None:
        found = expression.match(text)
        if text and (not found or found.end() < len(text)):
            self._fail(
                BAD_NUMBER.of(self.flavor, text, "not completely converted" if found else "expected numeric value")
            )
            return None if self.flavor == ASH else found
        return found

    def _integer(self) -> int:
        if (text := self._next())[:1] in ("'", '"'):
            return ord(text[1:2] or "\0")
        if not (found := self._number(text, INTEGER)):
            return 0
        return int(found[1] + found[2], 16 if found[2][:2] in ("0x", "0X") else 8 if found[2][0] == "0" else 10)

    def _float(self) -> float:
        found = self._number(self._next(), FLOAT)
        return float(found[0]) if found else 0.0
