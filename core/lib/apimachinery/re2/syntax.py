"""Parses RE2 syntax into a tree. Reference: Go's `regexp/syntax`, whose error messages users see."""

import re
from dataclasses import dataclass
from functools import lru_cache
from typing import NamedTuple

import regex

REPEAT_MAX = 1000
DEPTH_MAX = 100

type Ranges = tuple[tuple[str, str], ...]

PERL = {"d": "09", "s": "\t\n\f\r  ", "w": "09AZ__az"}
POSIX = {
    "alnum": "09AZaz", "alpha": "AZaz", "ascii": "\0\x7f", "blank": "\t\t  ", "cntrl": "\0\x1f\x7f\x7f", "digit": "09",
    "graph": "!~", "lower": "az", "print": " ~", "punct": "!/:@[`{~", "space": "\t\r  ", "upper": "AZ",
    "word": "09AZ__az", "xdigit": "09AFaf",
}  # fmt: skip
"""Character classes, as the first and last character of each range."""
CONTROLS = {"a": "\a", "f": "\f", "n": "\n", "r": "\r", "t": "\t", "v": "\v"}

_REPEAT = re.compile(r"(?:[*+?]|\{(0|[1-9][0-9]{0,8})(,(0|[1-9][0-9]{0,8})?)?\})(\??)")
_FLAGS = re.compile(r"\(\?([imsU]*)(?:-([imsU]+))?([:)])")
_NAMED = re.compile(r"\(\?P?<([^>]*)>")
_NUMERIC = re.compile(r"\\(?:(0[0-7]{0,2}|[1-7][0-7]{1,2})|x([0-9A-Fa-f]{2})|x\{([0-9A-Fa-f]{1,6})\})")
_PROPERTY = re.compile(r"\\([pP])(?:\{(\^?)([^}]{0,40})\}|([^{]))")
_POSIX = re.compile(r"\[:(\^?)([a-z]{0,20}):\]")


class PatternError(ValueError):
    """The text is not a regular expression."""

    def __init__(self, problem: str, text: str) -> None:
        super().__init__(f"error parsing regexp: {problem}: `{text}`")


@dataclass(frozen=True, slots=True)
class Characters:
    """Matches one character that is in a range, has a Unicode property or matches a part."""

    ranges: Ranges = ()
    parts: tuple[Characters, ...] = ()
    unicode: regex.Pattern[str] | None = None
    is_negated: bool = False
    ignores_case: bool = False

    def __contains__(self, character: str) -> bool:
        found = self._has(character)
        if self.ignores_case and not found:
            found = any(len(other) == 1 and self._has(other) for other in (character.lower(), character.upper()))
        return found != self.is_negated

    def _has(self, character: str) -> bool:
        for first, last in self.ranges:
            if first <= character <= last:
                return True
        if self.unicode is not None:
            return self.unicode.match(character) is not None
        return bool(self.parts) and any(character in part for part in self.parts)


class Assertion(NamedTuple):
    """Matches between characters: `A` and `z` at the ends of the text, `^` and `$` of a line, `b` and `B` of a word."""

    kind: str


class Repeat(NamedTuple):
    """`most` is None for no limit."""

    body: Tree
    least: int
    most: int | None
    is_greedy: bool


class Choice(NamedTuple):
    """Alternatives in order of preference, each a sequence."""

    alternatives: list[list[Tree]]


type Tree = Characters | Assertion | Repeat | Choice


def parse(pattern: str) -> Tree:
    """Raises PatternError."""
    parser = _Parser(pattern)
    tree = parser.choice(frozenset(), 0)
    if parser.at < len(pattern):
        raise PatternError("unexpected )", pattern)
    return tree


def _ranges(ends: str) -> Ranges:
    return tuple(zip(ends[::2], ends[1::2], strict=True))


@lru_cache(maxsize=256)
def _property(name: str) -> regex.Pattern[str] | None:
    if not re.fullmatch("[A-Z][A-Za-z_]*", name):
        return None
    try:
        return regex.compile(rf"\p{{{name}}}" if len(name) < 3 or name == "Any" else rf"\p{{Script={name}}}")
    except NotImplementedError as gap:  # from a substitute for `regex`
        raise PatternError(f"{gap} is not simulated", name) from None
    except regex.error:
        return None


class _Parser:
    def __init__(self, text: str) -> None:
        self.text, self.at = text, 0

    def take(self, prefix: str) -> bool:
        found = self.text.startswith(prefix, self.at)
        self.at += len(prefix) * found
        return found

    def match(self, pattern: re.Pattern[str]) -> re.Match[str] | None:
        found = pattern.match(self.text, self.at)
        if found:
            self.at = found.end()
        return found

    def choice(self, flags: frozenset[str], depth: int) -> Choice:
        if depth > DEPTH_MAX:
            raise PatternError("expression nests too deeply", self.text)
        alternatives: list[list[Tree]] = [[]]
        while self.at < len(self.text) and self.text[self.at] != ")":
            sequence = alternatives[-1]
            if self.take("|"):
                alternatives.append([])
            elif found := self.match(_REPEAT):
                sequence.append(self.repeat(found, sequence, flags))
            elif found := self.match(_FLAGS):
                changed = flags.union(found[1]).difference(found[2] or "")
                if found[3] == ")":
                    flags = changed
                else:
                    sequence.append(self.group(changed, depth))
            elif self.take("\\Q"):
                quoted, end, _ = self.text[self.at :].partition("\\E")
                self.at += len(quoted + end)
                sequence += [Characters(((each, each),), ignores_case="i" in flags) for each in quoted]
            else:
                sequence.append(self.atom(flags, depth))
        return Choice(alternatives)

    def repeat(self, found: re.Match[str], sequence: list[Tree], flags: frozenset[str]) -> Repeat:
        if not sequence:
            raise PatternError("missing argument to repetition operator", found[0])
        if (second := self.match(_REPEAT)) or isinstance(sequence[-1], Repeat):
            raise PatternError("invalid nested repetition operator", found[0] + (second[0] if second else ""))
        least, most = {"*": (0, None), "+": (1, None), "?": (0, 1)}.get(found[0][0]) or (int(found[1]), None)
        if found[1] and found[2] != ",":
            most = int(found[3] or found[1])
        if max(least, most or 0) > REPEAT_MAX or (most is not None and most < least):
            raise PatternError("invalid repeat count", found[0])
        return Repeat(sequence.pop(), least, most, bool(found[4]) == ("U" in flags))

    def group(self, flags: frozenset[str], depth: int) -> Tree:
        body = self.choice(flags, depth + 1)
        if not self.take(")"):
            raise PatternError("missing closing )", self.text)
        return body

    def atom(self, flags: frozenset[str], depth: int) -> Tree:
        if named := self.match(_NAMED):
            if not re.fullmatch(r"\w+", named[1], re.ASCII):
                raise PatternError("invalid named capture", named[0])
            return self.group(flags, depth)
        if self.text.startswith("(?<", self.at):
            raise PatternError("invalid named capture", self.text[self.at :])
        if self.text.startswith("(?", self.at):
            raise PatternError("invalid or unsupported Perl syntax", self.text[self.at : self.at + 3])
        if self.take("("):
            return self.group(flags, depth)
        if self.take("["):
            return self.bracket("i" in flags)
        if self.take("."):
            return Characters(() if "s" in flags else (("\n", "\n"),), is_negated=True)
        for sign, of_text in ("^A", "$z"):
            if self.take(sign):
                return Assertion(sign if "m" in flags else of_text)
        for kind in "AzbB":
            if self.take(f"\\{kind}"):
                return Assertion(kind)
        return self.named_class("i" in flags) or Characters(_ranges(self.character() * 2), ignores_case="i" in flags)

    def named_class(self, ignores_case: bool) -> Characters | None:
        escape = self.text[self.at : self.at + 2]
        if escape[:1] == "\\" and escape[1:].lower() in PERL:
            self.at += 2
            return Characters(_ranges(PERL[escape[1].lower()]), is_negated=escape[1].isupper())
        if found := self.match(_PROPERTY):
            unicode = _property(found[3] or found[4] or "")
            if unicode is None:
                raise PatternError("invalid character class range", found[0])
            return Characters((), (), unicode, (found[1] == "P") != bool(found[2]), ignores_case)
        return None

    def bracket(self, ignores_case: bool) -> Characters:
        start, is_negated = self.at - 1, self.take("^")
        ranges: list[tuple[str, str]] = []
        parts: list[Characters] = []
        while not ((ranges or parts) and self.take("]")):
            begin = self.at
            if begin == len(self.text):
                raise PatternError("missing closing ]", self.text[start:])
            if found := self.match(_POSIX):
                if found[2] not in POSIX:
                    raise PatternError("invalid character class range", found[0])
                parts.append(Characters(_ranges(POSIX[found[2]]), is_negated=bool(found[1])))
            elif part := self.named_class(ignores_case):
                parts.append(part)
            else:
                first = last = self.character()
                if self.text[self.at + 1 : self.at + 2] not in ("", "]") and self.take("-"):
                    last = self.character()
                if last < first:
                    raise PatternError("invalid character class range", self.text[begin : self.at])
                ranges.append((first, last))
        return Characters(tuple(ranges), tuple(parts), None, is_negated, ignores_case)

    def character(self) -> str:
        if found := self.match(_NUMERIC):
            code = int(found[1], 8) if found[1] else int(found[2] or found[3], 16)
            if code > 0x10FFFF:
                raise PatternError("invalid escape sequence", found[0])
            return chr(code)
        is_escaped = self.take("\\")
        character = self.text[self.at : self.at + 1]
        self.at += 1
        if not is_escaped:
            return character
        if not character:
            raise PatternError("trailing backslash at end of expression", "")
        if character not in CONTROLS and (character.isalnum() or not character.isascii()):
            raise PatternError("invalid escape sequence", f"\\{character}")
        return CONTROLS.get(character, character)
