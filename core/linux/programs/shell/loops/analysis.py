"""Judges from its syntax whether a loop can be lazy, and which of its variables only count."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from core.linux.programs.shell.flavors import names
from core.linux.programs.shell.syntax.parser import UNARY_TESTS
from core.linux.programs.shell.syntax.tree import Arithmetic, Assignment, Node, Parameter, Part, Substitution, Word
from core.linux.programs.shell.syntax.words import NAME

SILENT = names(": true false sleep test [ [[ wait let break continue")
LOG_TARGETS = names("/dev/null /dev/stdout /dev/stderr")
CLOCKS = names("SECONDS EPOCHSECONDS EPOCHREALTIME")
UNREPEATABLE = names("RANDOM SRANDOM BASHPID")
UNTESTED_MAX = 8  # bounds the cost of the analysis
SUM = re.compile(r"([A-Za-z_]\w*)[-+]\d+|\d+\+([A-Za-z_]\w*)", re.ASCII)
STEP = re.compile(r"([A-Za-z_]\w*)(?:\+\+|--|[-+]=\d+|=\1[-+]\d+)|(?:\+\+|--)([A-Za-z_]\w*)", re.ASCII)
IMPURE = re.compile(r"[=`\[]|\$\(|\+\+|--|\*\*|[/%](?![1-9])")


@dataclass(slots=True)
class Analysis:
    """What the text of a loop says.

    can_be_lazy   it only prints, counts and sleeps, and its condition is constant
    counters      variables that it steps by constants;  signed  those whose value decides a status when it is 0
    untested      counters that it otherwise only prints;  commands  that it names
    """

    can_be_lazy: bool = False
    is_endless: bool = False
    prints: bool = False
    counters: set[str] = field(default_factory=set)
    signed: set[str] = field(default_factory=set)
    untested: set[str] = field(default_factory=set)
    commands: set[str] = field(default_factory=set)


def analyze(loop: Node) -> Analysis:
    """Return the analysis of a loop, which its node caches."""
    if loop.analysis is None:
        judge = _Judge()
        found = judge.found
        found.is_endless = _is_constant(loop)
        is_repeatable = judge.commands(loop.children)
        varying = found.counters | judge.derived | CLOCKS
        is_steady = not (judge.fixed & varying or judge.derived & (judge.read_early | found.counters))
        found.can_be_lazy = found.is_endless and is_repeatable and is_steady
        found.commands = {each.words[0].text for each in _walk(loop) if each.kind == "simple" and each.words}
        found.prints = _prints(loop)
        found.untested = {name for name in sorted(found.counters)[:UNTESTED_MAX] if _is_only_printed(loop, name)}
        loop.analysis = found
    analysis: Analysis = loop.analysis
    return analysis


def _name_of(node: Node) -> str:
    name = node.words[0].constant or "?" if node.kind == "simple" and node.words else ""
    return name.removeprefix("/usr").removeprefix("/bin/") if "/bin/" in name else name


def _is_constant(loop: Node) -> bool:
    if loop.kind == "for-arithmetic":
        return not "".join(word.text for word in loop.words[1:]).strip(" ")
    condition = loop.children[0]
    name = _name_of(condition)
    if name in ("test", "["):
        return all(word.constant is not None and word.constant not in UNARY_TESTS for word in condition.words)
    return name in (("false",) if loop.kind == "until" else (":", "true", "sleep"))


def _walk(node: Node) -> Iterator[Node]:
    yield node
    for word in (*node.words, *(each.value for each in node.assignments)):
        for part in word.parts:
            if isinstance(part, Substitution):
                yield from _walk(part.body)
    for child in node.children:
        yield from _walk(child)


def _prints(node: Node) -> bool:
    if any(each.fd == 1 and each.target.constant == "/dev/null" for each in node.redirections):
        return False
    if node.kind == "simple":
        return bool(node.words) and _name_of(node) not in SILENT
    return any(map(_prints, node.children[-1:] if node.kind == "pipeline" else node.children))


def _is_only_printed(loop: Node, name: str) -> bool:
    mention = re.compile(rf"\b{name}\b")
    commands = [each for child in loop.children for each in (child.children if child.kind == "list" else [child])]
    harmless = (each for each in commands if _name_of(each) in ("echo", "printf") or _Judge().steps(each, name))
    return sum(len(mention.findall(each.text)) for each in harmless) == len(mention.findall(loop.text))


def _counter_in(expression: re.Pattern[str], text: str) -> str:
    """Return the variable that a text steps, or nothing."""
    found = expression.fullmatch(re.sub(r"""[\s"'{}$]""", "", text))
    return found[1] or found[2] if found else ""


class _Judge:
    """Each method returns whether a lazy loop can contain its argument.

    derived      variables that each iteration sets again;  read_early  those that are read before they are set
    fixed        variables that must not vary, such as the argument of `sleep`
    """

    def __init__(self) -> None:
        self.found = Analysis()
        self.derived: set[str] = set()
        self.read_early: set[str] = set()
        self.fixed: set[str] = set()

    def steps(self, node: Node, name: str) -> bool:
        return not node.children and self.command(node) and self.found.counters == {name} and not self.derived

    def commands(self, nodes: list[Node], *, is_nested: bool = False) -> bool:
        verdicts = [self.command(node, is_nested=is_nested) for node in nodes]  # all of them, to find every counter
        return all(verdicts)

    def command(self, node: Node, *, is_nested: bool = False) -> bool:
        for each in node.redirections:
            targets = ("1", "2") if each.operator == ">&" else LOG_TARGETS if "<" not in each.operator else ()
            if each.target.constant not in targets:
                return False
        match node.kind:
            case "list" | "group" | "and-or" | "redirected":
                return self.commands(node.children, is_nested=is_nested)
            case "background":
                return not is_nested and _name_of(node.children[0]) == "sleep" and self.command(node.children[0])
            case "arithmetic":
                return self._count(_counter_in(STEP, node.words[0].text), is_signed=True)
            case "simple" if not node.words:
                return not is_nested and all(map(self._assignment, node.assignments))
            case "simple":
                return not node.assignments and self._simple(_name_of(node), node.words[1:])
        return False

    def _simple(self, name: str, arguments: list[Word]) -> bool:
        if name == "let":
            return all(self._count(_counter_in(STEP, word.text), is_signed=True) for word in arguments)
        if name == "wait":
            return [word.text.strip('"') for word in arguments] in ([], ["$!"], ["${!}"])
        if name in ("test", "[", "hostname"):
            return all(
                word.constant is not None and (name == "hostname" or word.constant not in UNARY_TESTS)
                for word in arguments
            )
        if name in ("echo", "printf", ":", "true", "false"):
            return not any(word.text == "-v" for word in arguments) and all(map(self._word, arguments))
        return name in ("sleep", "date") and all(self._word(word, is_fixed=True) for word in arguments)

    def _count(self, name: str, *, is_signed: bool = False) -> bool:
        if name:
            self.found.counters.add(name)
            self.found.signed.update([name] * is_signed)
        return bool(name)

    def _assignment(self, assignment: Assignment) -> bool:
        name, parts = assignment.name, assignment.value.parts
        if assignment.subscript or assignment.appends or assignment.elements is not None or name in ("PATH", "IFS"):
            return False
        only = parts[0] if len(parts) == 1 else None
        if isinstance(only, Arithmetic) and _counter_in(SUM, only.expression.text) == name:
            return self._count(name)
        if isinstance(only, Substitution) and _name_of(only.body) == "expr":
            return _counter_in(SUM, only.text.partition("expr")[2]) == name and self._count(name, is_signed=True)
        is_repeatable = self._word(assignment.value)
        self.derived.add(name)
        return is_repeatable

    def _word(self, word: Word | None, *, is_fixed: bool = False) -> bool:
        return word is None or all(self._part(part, is_fixed) for part in word.parts)

    def _part(self, part: Part, is_fixed: bool) -> bool:
        if isinstance(part, Parameter):
            is_plain = part.operator in ("", "-", ":-") and part.prefix != "!" and not part.subscript
            return is_plain and self._read(part.name, is_fixed) and self._word(part.argument, is_fixed=is_fixed)
        if isinstance(part, Substitution):
            return not is_fixed and not part.direction and self.command(part.body, is_nested=True)
        if isinstance(part, Arithmetic):
            text = part.expression.text
            if not is_fixed and self._count(_counter_in(STEP, text)):
                return True
            return not IMPURE.search(text) and all(self._read(name, is_fixed) for name in NAME.findall(text))
        return True

    def _read(self, name: str, is_fixed: bool) -> bool:
        self.read_early.update({name} - self.derived)
        self.fixed.update([name] * is_fixed)
        return name not in UNREPEATABLE
