"""The built-in functions of jq that read or make strings, and the `@` formats."""

import base64
import json
import math
from collections.abc import Callable, Iterator
from typing import Any
from urllib.parse import quote

from core.linux.kernel.calls import System
from core.linux.programs.patterns import PERL, Pattern, compile_pattern
from core.linux.programs.text.jq.evaluator import Evaluator, Item, Items
from core.linux.programs.text.jq.functions import Function, array, on_values
from core.linux.programs.text.jq.parser import Node
from core.linux.programs.text.jq.values import FilterError, Unsupported, Values, number

SPACE = " \t\r\n"
TSV_ESCAPES = str.maketrans({"\\": "\\\\", "\t": "\\t", "\n": "\\n", "\r": "\\r"})
DECODER = json.JSONDecoder(parse_float=lambda text: number(float(text)), parse_constant=lambda _: None)


def documents(text: str) -> Iterator[Any]:
    """Yield the JSON values that follow each other in a text. Raises ValueError."""
    position = 0
    while (position := json.decoder.WHITESPACE.match(text, position).end()) < len(text):  # type: ignore[attr-defined]
        value, position = DECODER.raw_decode(text, position)
        yield value


def _row(separator: str, escape: Callable[[str], str]) -> Callable[[Values, Any], str]:
    def join(values: Values, row: Any) -> str:
        cells = []
        for cell in array(row):
            if isinstance(cell, list | dict):
                raise FilterError(f"{values.describe(cell)} is not valid in a row")
            cells.append("" if cell is None else escape(cell) if isinstance(cell, str) else values.dump(cell))
            values.step(len(cells[-1]) + len(separator))
        return separator.join(cells)

    return join


def _shell_words(values: Values, value: Any) -> str:
    return _row(" ", lambda word: "'" + word.replace("'", "'\\''") + "'")(
        values, value if isinstance(value, list) else [value]
    )


def _to_number(values: Values, value: Any) -> float:
    if isinstance(value, bool) or math.isnan(float(value)):
        raise ValueError
    return number(float(value))


def _trim(remove: Callable[[str, str], str]) -> Callable[[Values, Any, Any], Any]:
    return lambda _, text, part: remove(text, part) if isinstance(text, str) and isinstance(part, str) else text


def _index(values: Values, whole: Any, part: Any) -> int | None:
    if isinstance(whole, str):
        return found if (found := whole.find(part)) >= 0 else None
    if isinstance(part, list):
        raise Unsupported("the index of an array")
    return next((place for place, each in enumerate(array(whole or [])) if not values.compare(each, part)), None)


ON_VALUES: dict[str, Callable[..., Any]] = {
    **dict.fromkeys(("tostring/0", "@text/0"), Values.text),
    **dict.fromkeys(("tojson/0", "@json/0"), Values.dump),
    "fromjson/0": lambda _, text: DECODER.decode(text),
    "tonumber/0": _to_number,
    "ascii_downcase/0": lambda _, text: text.encode().lower().decode(),
    "ascii_upcase/0": lambda _, text: text.encode().upper().decode(),
    "startswith/1": lambda _, text, start: text.startswith(start),
    "endswith/1": lambda _, text, end: text.endswith(end),
    "ltrimstr/1": _trim(str.removeprefix),
    "rtrimstr/1": _trim(str.removesuffix),
    "trim/0": lambda _, text: text.strip(SPACE),
    "index/1": _index,
    "split/1": lambda values, text, separator: values.calculate("/", "" + text, separator),
    "join/1": lambda values, row, separator: _row(separator, str)(values, [each for _, each in values.entries(row)]),
    "@csv/0": _row(",", lambda cell: '"' + cell.replace('"', '""') + '"'),
    "@tsv/0": _row("\t", lambda cell: cell.translate(TSV_ESCAPES)),
    "@sh/0": _shell_words,
    "@uri/0": lambda values, value: quote(values.text(value), safe=""),
    "@base64/0": lambda values, value: base64.b64encode(values.text(value).encode()).decode(),
    "@base64d/0": lambda values, value: base64.b64decode(values.text(value) + "==").decode(errors="replace"),
}


def string_functions(system: System) -> dict[str, Function]:
    """Return the functions. Regular expressions charge their time to the process."""

    def pattern(source: str, flags: str | None = None) -> Pattern:
        if unknown := set(flags or "") - set("gi"):
            raise Unsupported(f"the flag {min(unknown)}")
        return compile_pattern(system, source, PERL, "i" in (flags or ""))

    def capture(jq: Evaluator, item: Item, sources: Node) -> Items:
        matches = (pattern(source).search(item.value) for source in jq.each(sources, item.value))
        return (Item(found.groupdict()) for found in matches if found)

    def substitute(jq: Evaluator, item: Item, source: Node, new: Node, options: Node, always: str) -> Items:
        for text, flags in zip(jq.each(source, item.value), jq.each(options, item.value), strict=False):
            parts: list[str] = []
            end = 0
            for found in pattern(text, flags).matches(item.value):
                parts += item.value[end : found.start()], next(jq.each(new, found.groupdict()), "")
                jq.values.step(len(parts[-1]))
                end = found.end()
                if "g" not in always + flags:
                    break
            yield Item("".join(parts) + item.value[end:])

    def substitution(always: str) -> Function:
        return lambda jq, item, source, new, options=("literal", ""): substitute(jq, item, source, new, options, always)

    return {
        **{name: on_values(function) for name, function in ON_VALUES.items()},
        **dict.fromkeys(("test/1", "test/2"), on_values(lambda _, text, *source: bool(pattern(*source).search(text)))),
        **dict.fromkeys(("sub/2", "sub/3"), substitution("")),
        **dict.fromkeys(("gsub/2", "gsub/3"), substitution("g")),
        "capture/1": capture,
    }
