"""Where the expressions of yq differ from those of jq."""

import re
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import to_text
from core.linux.programs.text.jq.evaluator import Evaluator, Item, Items
from core.linux.programs.text.jq.functions import FUNCTIONS, Function, on_values
from core.linux.programs.text.jq.parser import BINDING, Node, parse_filter
from core.linux.programs.text.jq.strings import string_functions
from core.linux.programs.text.jq.values import FilterError, Unsupported, Values
from core.linux.programs.text.yq.reading import Reader
from core.linux.programs.text.yq.writing import Writer

PRECEDENCE = BINDING | {",": (0, "comma"), "|": (1, "pipe")}
STRING_OR_KEY = re.compile(r'"(?:[^"\\]|\\.)*+"?|(?<![\w.])[0-9]+\.[0-9]+|\.(\w[\w/-]*)')
TAGS = {type(None): "null", bool: "bool", int: "int", float: "float", str: "str", list: "seq", dict: "map"}
SAME_AS_JQ = (
    *("@base64/0", "@base64d/0", "all/0", "any/0", "capture/1", "contains/1", "del/1", "error/1", "flatten/0"),
    *(
        "from_entries/0",
        "has/1",
        "join/1",
        "map/1",
        "map_values/1",
        "max/0",
        "min/0",
        "not/0",
        "recurse/0",
        "reverse/0",
    ),
    *("select/1", "sort/0", "sort_by/1", "split/1", "test/1", "to_entries/0", "tonumber/0", "tostring/0", "@text/0"),
    "with_entries/1",
)
RENAMED = {
    "keys/0": "keys_unsorted/0",
    "upcase/0": "ascii_upcase/0",
    "downcase/0": "ascii_downcase/0",
    "to_number/0": "tonumber/0",
    "to_string/0": "tostring/0",
    "any_c/1": "any/1",
    "all_c/1": "all/1",
    "@json/0": "tojson/0",
}


def parse_expression(source: str) -> Node:
    """A key needs no quotation marks for a hyphen or a slash. Raises FilterSyntaxError or Unsupported."""
    quoted = STRING_OR_KEY.sub(lambda found: f'."{found[1]}"' if found[1] else found[0], source)
    return parse_filter(quoted, PRECEDENCE)


class YqValues(Values):
    """`+` appends anything to a sequence, and any scalar to a string."""

    def calculate(self, operator: str, left: Any, right: Any) -> Any:
        """Apply an arithmetic operator. Raises FilterError."""
        if operator == "+" and isinstance(left, list) and not isinstance(right, list | None):
            right = [right]
        elif operator == "+" and {type(left), type(right)} in ({str, int}, {str, float}, {str, bool}):
            left, right = self.text(left), self.text(right)
        return super().calculate(operator, left, right)


class YqEvaluator(Evaluator):
    """A scalar has no children, and `==` compares the text of scalars, with `*` as a wildcard."""

    def _index(self, item: Item, target: Node, keys: Node) -> Items:
        for written in self.each(keys, item.value):
            if isinstance(written, str) and "*" in written:
                raise Unsupported("a wildcard in a key")
            for outer in self.run(target, item):
                key = int(written) if isinstance(outer.value, list) and str(written).isdecimal() else written
                if isinstance(outer.value, dict | list | None):
                    yield outer.child(key, self.values.index(outer.value, key))

    def _iterate(self, item: Item, target: Node) -> Items:
        for outer in self.run(target, item):
            if isinstance(outer.value, dict | list):
                yield from (outer.child(*entry) for entry in self.values.entries(outer.value))

    def _slice(self, item: Item, target: Node, starts: Node, ends: Node) -> Items:
        return super()._slice(Item(item.value), target, starts, ends)

    def _assign(self, item: Item, symbol: str, target: Node, source: Node) -> Items:
        """A changed value keeps its path, by which the writer finds its comments."""
        return (Item(each.value, item.path) for each in super()._assign(item, symbol, target, source))

    def _call(self, item: Item, name: str, arguments: tuple[Node, ...]) -> Items:
        return (Item(each.value, item.path) if name == "del" else each for each in super()._call(item, name, arguments))

    def _comparison(self, item: Item, symbol: str, left: Node, right: Node) -> Items:
        if symbol not in ("==", "!="):
            yield from super()._comparison(item, symbol, left, right)
            return
        for value, pattern in self._pairs(item, left, right):
            is_scalar = not isinstance(value, dict | list)
            self.values.step(len(text := self.values.text(value)) if is_scalar else 0)
            yield Item((is_scalar and _matches(text, self.values.text(pattern))) == (symbol == "=="))


def functions_of(system: System, writer: Writer) -> dict[str, Function]:
    """Return the operators that are simulated."""
    of_jq = FUNCTIONS | string_functions(system)

    def from_yaml(values: Values, text: str) -> Any:
        return next((each.value for each in Reader(values, text, writer.collections).documents()), None)

    def strenv(jq: Evaluator, item: Item, name: Node) -> Items:
        yield Item(to_text(system.env.get(_name_in(name), "")))

    def env(jq: Evaluator, item: Item, name: Node) -> Items:
        if not (text := system.env.get(_name_in(name))):
            raise FilterError(f"value for env variable '{_name_in(name)}' not provided in env()")
        yield Item(from_yaml(jq.values, to_text(text)))

    def substitute(jq: Evaluator, item: Item, *arguments: Node) -> Items:
        pattern, new = arguments[0][2:] if arguments[0][0] == "comma" else arguments
        if any("$" in each for each in jq.each(new, item.value)):
            raise Unsupported("a group in the replacement of sub")
        return of_jq["gsub/2"](jq, item, pattern, new)

    return {
        **{name: of_jq[RENAMED.get(name, name)] for name in (*SAME_AS_JQ, *RENAMED)},
        **dict.fromkeys(("type/0", "tag/0"), on_values(lambda _, value: f"!!{TAGS[type(value)]}")),
        **dict.fromkeys(("from_yaml/0", "from_json/0", "fromjson/0"), on_values(from_yaml)),
        **dict.fromkeys(("sub/1", "sub/2"), substitute),
        **dict.fromkeys(("di/0", "documentIndex/0", "document_index/0"), _variable("document")),
        "filename/0": _variable("file"),
        "env/1": env,
        "strenv/1": strenv,
        "length/0": on_values(lambda values, it: len(values.text(it) if isinstance(it, int | float) else it or ())),
        "pick/1": on_values(lambda _, value, keys: {key: value[key] for key in keys if key in dict(value)}),
        "sort_keys/1": lambda jq, item, target: jq.run(("assign", "|=", target, ("call", "by key", ())), item),
        "by key/0": on_values(lambda _, value: dict(sorted(value.items())) if isinstance(value, dict) else value),
        "to_yaml/0": on_values(lambda _, value: writer.document(value) + "\n"),
        "unique/0": on_values(lambda values, value: list({values.text(each): each for each in value}.values())),
        "with/2": lambda jq, item, target, update: jq.run(("assign", "|=", target, update), item),
    }


def _variable(name: str) -> Function:
    return lambda jq, item: jq.run(("variable", name), item)


def _name_in(node: Node) -> str:
    if node[0] != "call":
        raise FilterError("env and strenv take the name of a variable")
    return str(node[1])


def _matches(text: str, pattern: str) -> bool:
    if "*" not in pattern:
        return text == pattern
    first, *middle, last = pattern.split("*")
    position = len(first)
    for part in middle:
        if (start := text.find(part, position)) < 0:
            return False
        position = start + len(part)
    return text.startswith(first) and text.endswith(last, position)
