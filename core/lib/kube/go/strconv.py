"""Booleans, integers and quoted strings, as Go's `strconv` reads and writes them."""

import re

BOOLEANS = {
    **dict.fromkeys(("1", "t", "T", "true", "True", "TRUE"), True),
    **dict.fromkeys(("0", "f", "F", "false", "False", "FALSE"), False),
}
ESCAPES = dict(zip('\a\b\f\n\r\t\v"\\', 'abfnrtv"\\', strict=True))
SYNTAX, RANGE = "invalid syntax", "value out of range"

_INTEGER = re.compile(r"([-+]?)(?:0b([01_]+)|0x([0-9a-f_]+)|0o([0-7_]+)|(0[0-7_]*)|([1-9][0-9_]*))", re.ASCII | re.I)
_BASES = {2: 2, 3: 16, 4: 8, 5: 8, 6: 10}  # by the group of _INTEGER


def parse_bool(text: str) -> bool:
    """Return the value of `true`, `T`, `0` and so on. Raises ValueError."""
    if text not in BOOLEANS:
        raise ValueError(f"strconv.ParseBool: parsing {quote(text)}: {SYNTAX}")
    return BOOLEANS[text]


def parse_int(text: str, bits: int = 64) -> int:
    """Return an integer in Go's syntax: `-12`, `1_000`, `0x1f`, or `017` in octal. Raises ValueError."""
    match, problem = _INTEGER.fullmatch(text), SYNTAX
    if match and match.lastindex and "__" not in text and not text.endswith("_"):
        digits = match[match.lastindex].replace("_", "").lstrip("0")[: bits + 1]  # more digits are out of range too
        number, problem = int(f"{match[1]}0{digits}", _BASES[match.lastindex]), RANGE
        if -(2 ** (bits - 1)) <= number < 2 ** (bits - 1):
            return number
    raise ValueError(f"strconv.ParseInt: parsing {quote(text)}: {problem}")


def quote(text: str) -> str:
    """Return a string as `%q` prints it. Characters beyond ASCII stay, because a program's strings hold bytes."""
    return f'"{"".join(map(_escaped, text))}"'


def _escaped(character: str) -> str:
    if character in ESCAPES:
        return f"\\{ESCAPES[character]}"
    return f"\\x{ord(character):02x}" if character < " " or character == "\x7f" else character
