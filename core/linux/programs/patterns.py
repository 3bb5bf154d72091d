"""Regular expressions from users, in POSIX or Perl syntax, with a bound on the time that a match can take.

The `regex` package can stop a match, which Python's `re` cannot. It also has POSIX's rule that the longest match wins.
"""

from collections.abc import Iterator
from dataclasses import dataclass
from functools import lru_cache
from math import prod

import regex

from core.linux.kernel.calls import System
from core.linux.kernel.errors import SIGNALED, Signal

BASIC, EXTENDED, PERL, FIXED = "basic", "extended", "perl", "fixed"
Match = regex.Match[str]

PATTERN_MAX = 8192  # bytes
REPEATS_MAX = 10_000  # the product of the counts in `{m,n}`, which the compiler can expand
QUICK, QUICK_PER_BYTE, SLOW = 0.0005, 2e-7, 0.1  # seconds of CPU time for a first and a second attempt
SLOW_UNITS = 5_000
TOO_SLOW = "a regular expression takes longer than the simulator allows"
ESCAPES = {"<": r"\m", ">": r"\M", "`": r"\A", "'": r"\Z", "n": r"\n", "t": r"\t", "r": r"\r"}
ESCAPES |= {letter: f"\\{letter}" for letter in "wWsSbB"} | {digit: rf"(?:\{digit})" for digit in "123456789"}
OPERATORS = "(){}|+?"  # in basic syntax, these need a backslash
BRACKET = regex.compile(r"\[(\^?+)(\]?+(?:\[:[a-z]+:\]|[^\]])*+)\]")
BRACKET_PART = regex.compile(r"\[:[a-z]+:\]|\\[ntr\]\\]|.", regex.DOTALL)
COUNT = regex.compile(r"\{(\d{1,9})")
INTERVAL = regex.compile(r"\{\d*,?\d*\}")


class PatternError(ValueError):
    """The pattern is not valid. The message is that of `regerror`."""


@dataclass(frozen=True, slots=True)
class Pattern:
    """A compiled pattern that charges its work to a process, and ends the process if a match takes too long."""

    system: System
    compiled: regex.Pattern[str]

    def search(self, text: str, pos: int = 0) -> Match | None:
        """Return the first match that starts at or after `pos`."""
        self.system.work(1 + (len(text) - pos) // 4096)
        try:
            return self.compiled.search(text, pos, timeout=QUICK + QUICK_PER_BYTE * len(text))
        except TimeoutError:
            self.system.work(SLOW_UNITS)
        try:
            return self.compiled.search(text, pos, timeout=SLOW)
        except TimeoutError, MemoryError:
            self.system.write_notice(TOO_SLOW)
            self.system.exit(SIGNALED + Signal.XCPU)

    def matches(self, text: str) -> Iterator[Match]:
        """Yield the matches that do not overlap. As in sed, an empty match directly after another does not count."""
        pos, previous = 0, -1
        while pos <= len(text) and (found := self.search(text, pos)) is not None:
            if found.end() > found.start() or found.start() != previous:
                yield found
            previous = found.end()
            pos = previous + (previous == found.start())


def compile_pattern(system: System, text: str, syntax: str = EXTENDED, ignore_case: bool = False) -> Pattern:
    """Compile a pattern. Raises PatternError."""
    try:
        compiled = compile_bounded(text, syntax, ignore_case)
    except NotImplementedError as gap:
        system.not_simulated(str(gap))
    system.work(1 + len(text) // 8)
    return Pattern(system, compiled)


def compile_bounded(text: str, syntax: str, ignore_case: bool) -> regex.Pattern[str]:
    """Compile a pattern outside a process. Give each match a `timeout`. Raises PatternError or NotImplementedError."""
    if len(text) > PATTERN_MAX or prod(max(int(count), 1) for count in COUNT.findall(text)) > REPEATS_MAX:
        raise PatternError("Regular expression too big")
    return _compile(text, syntax, ignore_case)


@lru_cache(maxsize=256)
def _compile(text: str, syntax: str, ignore_case: bool) -> regex.Pattern[str]:
    flags = regex.ASCII | (regex.IGNORECASE if ignore_case else 0)
    if syntax != PERL:
        text = translate(text, syntax)
        flags |= regex.DOTALL | (regex.POSIX if "|" in text else 0)
    try:
        return regex.compile(text, flags, cache_pattern=False)
    except (regex.error, RecursionError, OverflowError, ValueError) as error:
        unmatched = "parenthesis" in str(error) or "missing )" in str(error)
        raise PatternError("Unmatched ( or \\(" if unmatched else "Invalid regular expression") from None


def translate(text: str, syntax: str) -> str:
    """Return a fixed string or a POSIX pattern in Perl syntax. Raises PatternError."""
    if syntax == FIXED:
        return regex.escape(text)
    parts: list[str] = []
    tokens = list(_tokens(text, syntax == BASIC))
    for index, (token, is_operator) in enumerate(tokens):
        at_start = not parts or parts[-1] in ("(", "|", r"\A")
        if not is_operator:
            parts.append(token)
        elif token in ("*", "+", "?") or token.startswith("{"):
            if at_start:
                parts.append(regex.escape(token) if syntax == BASIC else "")
            elif tokens[index - 1][1] and tokens[index - 1][0][-1] in "*+?}":  # `a+?` repeats a repetition
                parts[-2:] = [f"(?:{parts[-2]}{parts[-1]})" if parts[-2] != ")" else ")", token]
            else:
                parts.append(token)
        elif token == "^":
            parts.append(r"\A" if at_start or syntax != BASIC else r"\^")
        elif token == "$":
            at_end = tokens[index + 1 : index + 2] in ([], [(")", True)], [("|", True)])
            parts.append(r"\Z" if at_end or syntax != BASIC else r"\$")
        else:
            parts.append(token)
    return "".join(parts)


def _tokens(text: str, is_basic: bool) -> Iterator[tuple[str, bool]]:
    """Yield each atom in Perl syntax, and each operator, with whether it is an operator."""
    position = 0
    while position < len(text):
        char, position = text[position], position + 1
        is_escaped = char == "\\"
        if is_escaped:
            if position == len(text):
                raise PatternError("Trailing backslash")
            char, position = text[position], position + 1
        is_operator = is_escaped == is_basic if char in OPERATORS else char in "*^$" and not is_escaped
        if char == "[" and not is_escaped:
            if (found := BRACKET.match(text, position - 1)) is None:
                raise PatternError("Unmatched [, [^, [:, [., or [=")
            position = found.end()
            yield f"[{found[1]}{''.join(map(_bracket_part, BRACKET_PART.findall(found[2])))}]", False
        elif char == "{" and is_operator:
            written = text[position - 1 : text.find("}", position) + 1]
            if INTERVAL.fullmatch(interval := written.replace("\\}", "}")):
                position += len(written) - 1
                yield interval, True
            else:
                yield r"\{", False
        elif is_operator and char != "}":
            yield char, True
        elif is_escaped:
            yield ESCAPES.get(char) or regex.escape(char), False
        else:
            yield char if char == "." else regex.escape(char), False


def _bracket_part(part: str) -> str:
    return part if len(part) > 1 or part == "-" else regex.escape(part, special_only=False)
