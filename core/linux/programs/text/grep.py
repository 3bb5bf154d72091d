"""grep: prints the lines that match a pattern."""

from collections.abc import Iterator
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.inodes import DIRECTORY, FILE
from core.linux.programs.options import Options, fail, parse
from core.linux.programs.patterns import BASIC, EXTENDED, FIXED, PERL, Pattern, PatternError, compile_pattern, translate
from core.linux.programs.text.inputs import Inputs, count_of, is_busybox, join_lines, split_lines

TROUBLE = 2
LONG = {
    "ignore-case": "i",
    "invert-match": "v",
    "count": "c",
    "line-number": "n",
    "quiet": "q",
    "silent": "q",
    "extended-regexp": "E",
    "fixed-strings": "F",
    "perl-regexp": "P",
    "regexp": "e:",
    "only-matching": "o",
    "recursive": "r",
    "word-regexp": "w",
    "line-regexp": "x",
    "max-count": "m:",
    "files-with-matches": "l",
    "after-context": "A:",
    "before-context": "B:",
    "context": "C:",
    "text": "a",
    "no-filename": "h",
    "line-buffered": "line-buffered",  # output is never held back
}


def main(system: System) -> int:
    """Return 0 if a line was selected, 1 if none was, and 2 after an error."""
    words = [word for word in system.argv[1:] if word not in ("--color", "--color=auto", "--color=never")]
    options = parse(system, "EFGPivcnqsowxlLhHrRae:f:m:A:B:C:", LONG, arguments=words, status=2)
    pattern = _pattern(system, options)
    is_recursive = "r" in options or "R" in options
    paths = list(_files_below(system, options.operands or ["."])) if is_recursive else options.operands
    if is_recursive and not paths:
        return 1
    shows_name = "H" in options or ((is_recursive or len(paths) > 1) and "h" not in options)
    inputs, found = Inputs(system, paths, quiet="s" in options), False
    for path, fd in inputs:
        name = "(standard input)" if path == "-" else path
        count = _Search(system, options, pattern, name if shows_name else "").run(fd)
        if count and "q" in options:
            return 0
        if "l" in options or "L" in options:
            system.write(f"{name}\n" * (bool(count) == ("l" in options)))
        elif "c" in options and "q" not in options:
            system.print(f"{name}:{count}" if shows_name else str(count))
        found = found or bool(count)
    return TROUBLE if inputs.failed else int(not found)


def _pattern(system: System, options: Options) -> Pattern:
    texts = [line for each in options.all("e") for line in each.split("\n")]
    texts += [line for path in options.all("f") for line in split_lines(system.read_file(path))]
    if "e" not in options and "f" not in options:
        if not options.operands:
            fail(system, "no pattern was given", TROUBLE)
        texts = options.operands.pop(0).split("\n")
    by_option = {"E": EXTENDED, "F": FIXED, "P": PERL, "G": BASIC}
    syntax = next(
        (by_option[name] for name in by_option if name in options), by_option.get(system.name[0].upper(), BASIC)
    )
    try:
        source = "|".join(f"(?:{text if syntax == PERL else translate(text, syntax)})" for text in texts) or "(?!)"
        source = rf"\A(?:{source})\Z" if "x" in options else rf"(?<!\w)(?:{source})(?!\w)" if "w" in options else source
        longest = "(?p)" * (syntax != PERL and "o" in options)
        return compile_pattern(system, longest + source, PERL, "i" in options)
    except PatternError as error:
        fail(system, f"bad regex '{texts[0][:200]}': {error}" if is_busybox(system) else str(error), TROUBLE)


def _files_below(system: System, paths: list[str]) -> Iterator[str]:
    waiting = [(path, True) for path in reversed(paths)]
    while waiting:
        path, is_operand = waiting.pop()
        kind = system.kind_of(path, follow=is_operand)
        if kind == DIRECTORY and system.access(path, 5):
            waiting += [(f"{path.rstrip('/')}/{name}", False) for name in reversed(system.listdir(path))]
        elif is_operand or kind == FILE:
            yield path


class _Search:
    """The search of one file."""

    def __init__(self, system: System, options: Options, pattern: Pattern, name: str) -> None:
        self.system, self.pattern, self.name = system, pattern, name
        self.inverts, self.numbers, self.only = "v" in options, "n" in options, "o" in options
        self.is_silent = any(option in options for option in "qlLc")
        self.before, self.after = (count_of(system, options.get(side, options.get("C", "0"))) for side in "BA")
        self.most = count_of(system, options.get("m")) if "m" in options else None
        if any(option in options for option in "qlL"):
            self.most = 1

    def run(self, fd: int) -> int:
        for state in self.system.loop(number=0, count=0, printed=0, owed=0, recent=[]):
            if self._is_done(state) or not (lines := self.system.read_lines(fd)):
                break
            output: list[str] = []
            for line in lines:
                if not self._is_done(state):
                    self._take(state, line.removesuffix("\n"), output)
            self.system.write("" if self.is_silent else join_lines(output))
        return int(state["count"])

    def _is_done(self, state: dict[str, Any]) -> bool:
        return state["count"] == self.most and not state["owed"]

    def _take(self, state: dict[str, Any], line: str, output: list[str]) -> None:
        number = state["number"] = state["number"] + 1
        if state["count"] != self.most and (self.pattern.search(line) is None) == self.inverts:
            first = number - len(state["recent"])
            if (self.before or self.after) and state["printed"] and first > state["printed"] + 1:
                output.append("--")
            output += [self._prefix(at, "-") + text for at, text in enumerate(state["recent"], first)]
            shown = [found[0] for found in self.pattern.matches(line) if found[0]] if self.only else [line]
            output += [self._prefix(number, ":") + text for text in shown]
            state.update(count=state["count"] + 1, printed=number, owed=self.after, recent=[])
        elif state["owed"]:
            output.append(self._prefix(number, "-") + line)
            state.update(printed=number, owed=state["owed"] - 1)
        elif self.before:
            state["recent"].append(line)
            del state["recent"][: -self.before]

    def _prefix(self, number: int, separator: str) -> str:
        return f"{self.name}{separator}" * bool(self.name) + f"{number}{separator}" * self.numbers
