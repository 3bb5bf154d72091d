"""From a text to a tree that can be walked: known nodes only, none too deep, and a sentence with its line for all else.

Python's parser takes its own recursion from the text, so what nests is counted before it reads a letter.
"""

import ast
import io
import tokenize
from collections.abc import Callable, Collection, Iterator
from dataclasses import dataclass
from typing import Any

from core.lib.language import phrase
from core.teaching.exercise_format.code.budget import PYTHON_SAYS, Stopped
from core.teaching.exercise_format.code.operators import number
from core.teaching.exercise_format.code.values import KEYS

LETTERS_MAX = 8_000
BRACKETS_MAX = 12  # within each other
TOKENS_MAX = 600  # of one statement
HEIGHT_MAX = 45  # of the tree

TOO_LONG = phrase("the program is longer than {thousands},000 characters", thousands=LETTERS_MAX // 1000)
TOO_DEEP = phrase("this code is nested too deeply; assign part of it to a variable")
TOO_MUCH = phrase("this statement is too long; assign part of it to a variable")
UNREADABLE = phrase("the program cannot be parsed")
UNKNOWN = phrase("`{word}` is not supported")

WORDS: dict[type[ast.AST], str] = {
    ast.Import: "import",
    ast.ImportFrom: "import",
    ast.ClassDef: "class",
    ast.AsyncFunctionDef: "async",
    ast.AsyncFor: "async",
    ast.AnnAssign: "name: type",
    ast.NamedExpr: ":=",
    ast.Starred: "*",
    ast.Pow: "**",
    ast.MatMult: "@",
    ast.BitXor: "^",
    ast.LShift: "<<",
    ast.RShift: ">>",
    ast.Invert: "~",
    ast.UAdd: "+",
    ast.YieldFrom: "yield",
}
"""What people write, where it is not as Python's grammar calls it."""
INSTEAD: dict[type[ast.AST], str] = {
    ast.Attribute: phrase('read a field as in `pod["metadata"]`; a dot works only for method calls'),
    ast.Try: phrase(
        "`try` is not supported; if the API server rejects a request, `reconcile` stops and is called again"
    ),
}


@dataclass(frozen=True, slots=True)
class Program:
    """A tree that was checked. `heights`: how many nodes lie below one another, of each."""

    tree: ast.Module
    heights: dict[ast.AST, int]


def read(text: str, known: Collection[type[ast.AST]]) -> Program:
    """A program whose statements, expressions and operators are all `known`. Raises Stopped."""
    if len(text) > LETTERS_MAX:
        raise Stopped(TOO_LONG)
    _count(text)
    try:
        tree = ast.parse(text)
    except SyntaxError as error:
        raise Stopped(PYTHON_SAYS.format(error_of_python=error.msg), error.lineno or 0) from None
    except ValueError, RecursionError, MemoryError:
        raise Stopped(UNREADABLE) from None
    nodes = list(ast.walk(tree))
    heights = _heights(nodes)
    called = {id(node.func) for node in nodes if isinstance(node, ast.Call)}
    for parent in nodes:
        for node in ast.iter_child_nodes(parent):
            if why := _fault(node, known, id(node) in called):
                raise Stopped(why, getattr(node, "lineno", 0) or getattr(parent, "lineno", 0))  # a sign has no line
    return Program(tree, heights)


def own_names(body: list[ast.stmt]) -> frozenset[str]:
    """The names that are given a value in a function itself: wherever they are read there, they are its own."""
    return frozenset(_given(body))


def _given(nodes: Collection[ast.AST]) -> Iterator[str]:
    for node in nodes:
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
            yield node.id
        elif isinstance(node, ast.FunctionDef):
            yield node.name
        elif not isinstance(node, ast.Lambda | ast.ListComp | ast.GeneratorExp | ast.DictComp | ast.SetComp):
            yield from _given(list(ast.iter_child_nodes(node)))


def _count(text: str) -> None:
    """Raises Stopped where the parser would have to go deep. What is no Python at all the parser says better."""
    depth = length = 0
    try:
        for token in tokenize.generate_tokens(io.StringIO(text).readline):
            depth += (token.string in "([{") - (token.string in ")]}") if token.type == tokenize.OP else 0
            length = 0 if token.type == tokenize.NEWLINE else length + 1
            if depth > BRACKETS_MAX:
                raise Stopped(TOO_DEEP, token.start[0])
            if length > TOKENS_MAX:
                raise Stopped(TOO_MUCH, token.start[0])
    except tokenize.TokenError, SyntaxError:
        return


def _heights(nodes: list[ast.AST]) -> dict[ast.AST, int]:
    """Of each node, counted from below; `ast.walk` has told parents before their children."""
    heights: dict[ast.AST, int] = {}
    for node in reversed(nodes):
        heights[node] = 1 + max((heights[child] for child in ast.iter_child_nodes(node)), default=0)
        if heights[node] > HEIGHT_MAX:
            raise Stopped(TOO_DEEP, getattr(node, "lineno", 0))
    return heights


def _fault(node: ast.AST, known: Collection[type[ast.AST]], is_called: bool) -> str:
    """What is wrong with a node, besides what is below it."""
    kind = type(node)
    if isinstance(node, ast.Attribute):
        return "" if is_called else INSTEAD[ast.Attribute]
    if isinstance(node, ast.stmt | ast.expr | ast.operator | ast.unaryop | ast.cmpop) and kind not in known:
        return INSTEAD.get(kind) or UNKNOWN.format(word=WORDS.get(kind, kind.__name__.lower()))
    return next((why for of, is_so, why in FAULTS if isinstance(node, of) and is_so(node)), "")


def _is_odd(node: ast.Constant) -> bool:
    """A kind of value that is not known, a number beyond all bounds, or half a letter, which no page can show."""
    if type(node.value) not in KEYS:
        return True
    try:
        if isinstance(node.value, str):
            node.value.encode()
        elif node.value is not None:
            number(node.value)
    except UnicodeEncodeError, Stopped:
        return True
    return False


def _has_duplicates(node: ast.arguments) -> bool:
    names = [each.arg for each in node.args]
    return len(set(names)) < len(names)


FAULTS: tuple[tuple[type[ast.AST], Callable[[Any], Any], str], ...] = (
    (ast.Constant, _is_odd, phrase("this literal is not supported")),
    (
        ast.FunctionDef,
        lambda node: node.decorator_list or getattr(node, "type_params", ()),
        phrase("decorators and type parameters are not supported"),
    ),
    (
        ast.arguments,
        lambda node: node.defaults or node.vararg or node.kwarg or node.kwonlyargs or node.posonlyargs,
        phrase("parameters must be plain names, without defaults, `*` or `/`"),
    ),
    (ast.arguments, _has_duplicates, phrase("two parameters have the same name")),
    (ast.keyword, lambda node: node.arg is None, UNKNOWN.format(word="**")),
    (ast.Dict, lambda node: None in node.keys, UNKNOWN.format(word="**")),
    (ast.comprehension, lambda node: node.is_async, UNKNOWN.format(word="async")),
    (
        ast.FormattedValue,
        lambda node: node.conversion != -1 or node.format_spec,
        phrase("an f-string field cannot use `:` or `!`; use `str.format` instead"),
    ),
)
"""What a known node may not have: its kind, how that is seen, and what is said."""
