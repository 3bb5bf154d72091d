"""kubectl's JSONPath dialect: fields, wildcards, slices, unions, filters, recursive descent and `range`.

A path is a list of steps, and each step maps the values found so far to the next ones. A missing field yields no value
and is not an error. Reference: client-go `util/jsonpath`.
"""

import re
from collections.abc import Callable, Iterable, Iterator
from functools import partial
from typing import Any, NamedTuple

from core.lib.apimachinery.templates.budget import Budget, TemplateError, check_depth
from core.lib.apimachinery.templates.govalues import COMPARISONS, compare, go_json, go_text, go_type, unquote

Step = Callable[[Any, Budget], Iterable[Any]]
Path = list[Step]

STRING = r""""(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'"""
NAME = r"(?:\\.|[^\s.,\[\]$@{}\\])*"
TOKEN = re.compile(
    rf"""(?P<blank>[ @$]+) | (?P<filter>\[\?\((?:{STRING}|[^)"'\n])*\)\]) | (?P<descent>\.\.(?:\w{NAME})?)
    | (?P<index>\[(?!\?\()[^\]\n]*\]) | (?P<string>{STRING}) | (?P<field>\.{NAME})
    | (?P<number>[-+]?\d{{1,18}}(?:\.\d+)?) | (?P<word>\w{NAME})""",
    re.VERBOSE,
)
UNFINISHED = {
    "[?(": "unterminated filter",
    "[": "unterminated array",
    **dict.fromkeys("\"'", "unterminated quoted string"),
}
SLICE = re.compile(r"(-?\d{1,18})?(?:(:)(-?\d{1,18})?)?(?::(-?\d{1,18})?)?")
CONDITION = re.compile(r"([^!<>=]+)([!<>=]+)(.+)")
RELAXED = re.compile(r"\{\.?([^{}]+)\}|\.?([^{}]+)")
NO_PATH = "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'"
OUT_OF_BOUNDS = "array index out of bounds: index {index}, length {length}"


class Node(NamedTuple):
    """Text or an expression to print. With a `body`, a `range` over the values of the path."""

    path: Path
    body: list[Node] | None = None


def parse(template: str) -> list[Node]:
    """Parse text with `{…}` expressions. Raises TemplateError."""
    blocks: list[list[Node]] = [[]]
    position = 0
    while position < len(template):
        text = template[position:].partition("{")[0]
        if text:
            blocks[-1].append(Node([partial(_literal, text)]))
            position += len(text)
            continue
        path, keyword, position = _parse_action(template, position + 1, 0)
        if keyword == "end":
            if len(blocks) == 1:
                raise TemplateError("not in range, nothing to end")
            blocks.pop()
        elif keyword == "range":
            body: list[Node] = []
            blocks[-1].append(Node(path, body))
            blocks.append(body)
            check_depth(len(blocks))
        else:
            blocks[-1].append(Node(path))
    return blocks[0]


def parse_relaxed(expression: str) -> Path:
    """Parse the path of a column or of `--sort-by`, whose braces and first dot are optional. Raises TemplateError."""
    found = RELAXED.fullmatch(expression)
    if found is None:
        raise TemplateError(NO_PATH)
    return _parse_path(f".{found[1] or found[2]}", 0)


def find(path: Path, value: Any, budget: Budget) -> list[Any]:
    """Return the values that a path selects. Raises TemplateError."""
    values = [value]
    budget.spend(1 + len(path))
    for step in path:
        selected = []
        for found in (found for each in values for found in step(each, budget)):
            budget.spend()
            selected.append(found)
        values = selected
    return values


def results(nodes: list[Node], value: Any, budget: Budget) -> Iterator[list[Any]]:
    """Yield the values of each expression that the template prints. Raises TemplateError."""
    for node in nodes:
        values = find(node.path, value, budget)
        if node.body is None:
            yield values
        else:
            for each in values:
                yield from results(node.body, each, budget)


def render(nodes: list[Node], value: Any, budget: Budget) -> str:
    """Return the output of a template. Raises TemplateError."""
    return "".join(
        " ".join(budget.count(each if isinstance(each, str) else go_json(each)) for each in values)
        for values in results(nodes, value, budget)
    )


def _parse_path(text: str, depth: int) -> Path:
    check_depth(depth)
    return _parse_action(f"{text}}}", 0, depth)[0]


def _parse_action(text: str, position: int, depth: int) -> tuple[Path, str, int]:
    """Return the path that ends at the next `}`, its keyword, and the position after it."""
    path: Path = []
    keyword = ""
    while not text.startswith("}", position):
        token = TOKEN.match(text, position)
        if token is None:
            raise TemplateError(_syntax_error(text[position:]))
        position = token.end()
        if token[0] in ("range", "end"):
            keyword = token[0]
        else:
            path += _steps(token.lastgroup or "", token[0], depth)
    return path, keyword, position + 1


def _syntax_error(rest: str) -> str:
    if not rest or rest[0] in "\r\n":
        return "unclosed action"
    unknown = f"unrecognized character in action: U+{ord(rest[0]):04X} '{rest[0]}'"
    return next((message for start, message in UNFINISHED.items() if rest.startswith(start)), unknown)


def _steps(kind: str, token: str, depth: int) -> Path:
    match kind:
        case "field":
            return [_children if token == ".*" else partial(_field, token[1:].replace("\\", ""))]
        case "descent":
            return [_descendants, *(_steps("field", token[1:], depth) if token[2:] else ())]
        case "index":
            return [partial(_union, [_parse_index(part.strip(), depth) for part in token[1:-1].split(",")])]
        case "filter":
            found = CONDITION.fullmatch(token[3:-2])
            left, sign, right = found.groups() if found else (token[3:-2], "", "")
            return [partial(_filter, _parse_path(left, depth + 1), sign, _parse_path(right, depth + 1))]
        case "string":
            return [partial(_literal, unquote(token))]
        case "number":
            return [partial(_literal, float(token) if "." in token else int(token))]
        case "word" if token in ("true", "false"):
            return [partial(_literal, token == "true")]
        case "word":
            raise TemplateError(f"unrecognized identifier {token}")
    return []


def _parse_index(text: str, depth: int) -> Path:
    if len(text) > 1 and text[0] == text[-1] == "'":
        return _parse_path(f".{text[1:-1]}", depth + 1)
    found = SLICE.fullmatch(":" if text == "*" else text)
    if found is None:
        raise TemplateError(f"invalid array index {text}")
    start, end = int(found[1] or 0), int(found[3]) if found[3] else None
    return [partial(_slice, start, end if found[2] else start + 1 or None, int(found[4] or 1))]


def _literal(literal: Any, value: Any, budget: Budget) -> list[Any]:
    return [literal]


def _field(name: str, value: Any, budget: Budget) -> list[Any]:
    return [value[name]] if isinstance(value, dict) and name in value else []


def _children(value: Any, budget: Budget) -> list[Any]:
    if isinstance(value, dict):
        return [value[key] for key in sorted(value)]
    return value if isinstance(value, list) else []


def _descendants(value: Any, budget: Budget) -> Iterator[Any]:
    if children := _children(value, budget):
        budget.spend(len(children))
        yield value
        for child in children:
            yield from _descendants(child, budget)


def _union(paths: list[Path], value: Any, budget: Budget) -> list[Any]:
    return [found for path in paths for found in find(path, value, budget)]


def _slice(start: int, end: int | None, step: int, value: Any, budget: Budget) -> list[Any]:
    if value is None:
        return []
    if not isinstance(value, list):
        raise TemplateError(f"{go_type(value)} is not array or slice")
    length = len(value)
    start += length if start < 0 else 0
    end = length if end is None else end + length if end < 0 else end
    if start == end:
        return []
    if not 0 <= start < length or not 0 <= end <= length:
        raise TemplateError(OUT_OF_BOUNDS.format(index=end - 1 if 0 <= start < length else start, length=length))
    if start > end:
        raise TemplateError(f"starting index {start} is greater than ending index {end}")
    if step <= 0:
        raise TemplateError("step must be > 0")
    return value[start:end:step]


def _filter(left: Path, sign: str, right: Path, value: Any, budget: Budget) -> Iterator[Any]:
    if not isinstance(value, list):
        raise TemplateError(f"{go_text(value)} is not array or slice and cannot be filtered")
    for item in value:
        lefts, rights = find(left, item, budget), find(right, item, budget)
        if not lefts or not rights:
            continue
        if sign and len(lefts) + len(rights) > 2:
            raise TemplateError("can only compare one element at a time")
        if sign and sign not in COMPARISONS:
            raise TemplateError(f"unrecognized filter operator {sign}")
        if not sign or compare(sign, lefts[0], rights[0]):
            yield item
