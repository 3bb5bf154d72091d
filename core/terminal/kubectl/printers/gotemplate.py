"""A subset of Go's `text/template`: fields, variables, pipelines, `range`, `if`, `with` and common functions.

Any other keyword or function is refused by name when the template is parsed. `gofunctions.py` has the functions.
"""

import re
from collections import ChainMap, deque
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from core.lib.apimachinery.templates.budget import Budget, TemplateError, check_depth
from core.lib.apimachinery.templates.govalues import go_text, unquote
from core.terminal.kubectl.printers.gofunctions import FUNCTIONS, call

STRING = r'"(?:\\.|[^"\\\n])*"|`[^`]*`'
ACTION = re.compile(rf"\{{\{{(-\s)?((?:{STRING}|[^\"`])*?)(\s-)?\}}\}}")
TOKEN = re.compile(rf"{STRING}|:=|\)(?:\.\w+)*|[(|,=]|[^\s()|,=:]+|\S")
NUMBER = re.compile(r"-?\d{1,18}(\.\d+)?")
FIELDS = re.compile(r"\.|(\$\w*)?(\.[^\W\d]\w*)*")
CONSTANTS = {"true": True, "false": False, "nil": None}
UNSUPPORTED = ("define", "template", "block", "break", "continue", "call", "html", "js", "urlquery", "slice", "=")
NOT_SUPPORTED = (
    'the built-in kubectl does not support "{word}" in a template; you need an installation with the real kubectl'
)

Variables = ChainMap[str, Any]


@dataclass(frozen=True, slots=True)
class Group:
    """A pipeline in parentheses, and the fields that follow it."""

    commands: Pipeline
    fields: str


Pipeline = list[list[str | Group]]


@dataclass(slots=True)
class Action:
    """`{{KEYWORD $variables := pipeline}}`. With a keyword, it has a `body` and the nodes after `else`."""

    keyword: str
    variables: list[str]
    pipeline: Pipeline
    body: list[str | Action] = field(default_factory=list)
    otherwise: list[str | Action] = field(default_factory=list)


Nodes = list[str | Action]


def parse(template: str) -> Nodes:
    """Raises TemplateError."""
    nodes, ending = _parse_nodes(deque(_pieces(template)), 0)
    if ending:
        raise TemplateError(f"unexpected {{{{{ending[0]}}}}}")
    return nodes


def render(nodes: Nodes, value: Any, budget: Budget) -> str:
    """Return the output of a template. Raises TemplateError."""
    return "".join(map(budget.count, _execute(nodes, value, ChainMap({"$": value}), budget)))


def _pieces(template: str) -> Iterator[str | list[str]]:
    """Yield text, and the tokens of each action."""
    position, trims = 0, False
    while (start := template.find("{{", position)) >= 0:
        found = ACTION.match(template, start)
        if found is None:
            raise TemplateError("unclosed action")
        text = template[position:start].lstrip() if trims else template[position:start]
        yield text.rstrip() if found[1] else text
        if not found[2].startswith("/*"):
            yield TOKEN.findall(found[2])
        position, trims = found.end(), bool(found[3])
    yield template[position:].lstrip() if trims else template[position:]


def _parse_nodes(pieces: deque[str | list[str]], depth: int) -> tuple[Nodes, list[str]]:
    """Return the nodes up to `else` or `end`, and the tokens of that action."""
    nodes: Nodes = []
    while pieces:
        piece = pieces.popleft()
        if isinstance(piece, list) and piece[:1] in (["else"], ["end"]):
            return nodes, piece
        nodes.append(piece if isinstance(piece, str) else _parse_action(piece, pieces, depth))
    return nodes, []


def _parse_action(tokens: list[str], pieces: deque[str | list[str]], depth: int) -> Action:
    keyword = tokens.pop(0) if tokens[:1] in (["range"], ["if"], ["with"]) else ""
    declared = tokens[: tokens.index(":=") + 1] if ":=" in tokens else []
    rest = deque(tokens[len(declared) :])
    action = Action(keyword, declared[:-1:2], _parse_pipeline(rest, depth))
    if rest:
        raise TemplateError("unexpected right paren")
    if keyword:
        action.body, ending = _parse_nodes(pieces, depth + 1)
        if ending[:2] in (["else", "if"], ["else", "with"]):
            action.otherwise = [_parse_action(ending[1:], pieces, depth + 1)]
            return action
        if ending == ["else"]:
            action.otherwise, ending = _parse_nodes(pieces, depth + 1)
        if ending != ["end"]:
            raise TemplateError("unexpected EOF")
    return action


def _parse_pipeline(tokens: deque[str], depth: int) -> Pipeline:
    check_depth(depth)
    commands: Pipeline = [[]]
    while tokens and not tokens[0].startswith(")"):
        token = tokens.popleft()
        if token == "|":
            commands.append([])
        elif token == "(":
            inner = _parse_pipeline(tokens, depth + 1)
            if not tokens:
                raise TemplateError("unclosed left paren")
            commands[-1].append(Group(inner, tokens.popleft()[1:]))
        else:
            commands[-1].append(_checked(token))
    if not all(commands):
        raise TemplateError("missing value for command")
    return commands


def _checked(token: str) -> str:
    if token in UNSUPPORTED:
        raise TemplateError(NOT_SUPPORTED.format(word=token))
    if token in FUNCTIONS or token in CONSTANTS or token[0] in '"`' or NUMBER.fullmatch(token):
        return token
    if not FIELDS.fullmatch(token):
        raise TemplateError(f'function "{token}" not defined' if token.isalnum() else f"bad character in {token}")
    return token


def _execute(nodes: Nodes, dot: Any, variables: Variables, budget: Budget) -> Iterator[str]:
    for node in nodes:
        budget.spend()
        if isinstance(node, str):
            yield node
            continue
        value = _evaluate(node.pipeline, dot, variables, budget)
        if not node.keyword:
            variables.update(dict.fromkeys(node.variables, value))
            yield "" if node.variables else "<no value>" if value is None else go_text(value)
        elif not value:
            yield from _execute(node.otherwise, dot, variables.new_child(), budget)
        elif node.keyword == "range":
            if not isinstance(value, dict | list):
                raise TemplateError(f"range can't iterate over {go_text(value)}")
            for key, item in sorted(value.items()) if isinstance(value, dict) else enumerate(value):
                bound = dict(zip(reversed(node.variables), (item, key), strict=False))
                yield from _execute(node.body, item, variables.new_child(bound), budget)
        else:
            inner = variables.new_child(dict.fromkeys(node.variables, value))
            yield from _execute(node.body, value if node.keyword == "with" else dot, inner, budget)


def _evaluate(pipeline: Pipeline, dot: Any, variables: Variables, budget: Budget) -> Any:
    piped: list[Any] = []
    for first, *rest in pipeline:
        budget.spend(1 + len(rest))
        arguments = [*(_operand(each, dot, variables, budget) for each in rest), *piped]
        if isinstance(first, str) and first in FUNCTIONS:
            piped = [call(first, arguments, budget)]
        elif arguments:
            raise TemplateError("can't give argument to non-function")
        else:
            piped = [_operand(first, dot, variables, budget)]
    return piped[0]


def _operand(token: str | Group, dot: Any, variables: Variables, budget: Budget) -> Any:
    if isinstance(token, Group):
        return _follow(_evaluate(token.commands, dot, variables, budget), token.fields)
    if token[0] in '"`':
        return unquote(token)
    if token in CONSTANTS:
        return CONSTANTS[token]
    if token in FUNCTIONS:
        return call(token, [], budget)
    if number := NUMBER.fullmatch(token):
        return float(token) if number[1] else int(token)
    name, _, fields = token.partition(".")
    if name and name not in variables:
        raise TemplateError(f'undefined variable "{name}"')
    return _follow(variables[name] if name else dot, fields)


def _follow(value: Any, fields: str) -> Any:
    for name in filter(None, fields.split(".")):
        if value is not None and not isinstance(value, dict):
            raise TemplateError(f"can't evaluate field {name} in type interface {{}}")
        value = None if value is None else value.get(name)
    return value
