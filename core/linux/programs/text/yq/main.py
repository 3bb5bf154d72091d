"""The command line of yq."""

from collections.abc import Iterator
from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.kernel.inodes import FILE
from core.linux.programs.options import Options, parse
from core.linux.programs.text.jq.evaluator import Item
from core.linux.programs.text.jq.main import FILTER_MAX, STEPS_PER_UNIT
from core.linux.programs.text.jq.parser import FilterSyntaxError
from core.linux.programs.text.jq.values import STEPS_MAX, FilterError, TooMuchWork, Unsupported, is_true
from core.linux.programs.text.yq.language import YqEvaluator, YqValues, functions_of, parse_expression
from core.linux.programs.text.yq.reading import Reader, Source
from core.linux.programs.text.yq.writing import NEW, Writer

LONG = {
    "exit-status": "e",
    "indent": "I:",
    "inplace": "i",
    "input-format": "p:",
    "no-colors": "M",
    "no-doc": "N",
    "null-input": "n",
    "output-format": "o:",
    "prettyPrint": "P",
    "unwrapScalar": "r",
    "version": "V",
}
JSON, YAML = ("json", "j"), ("yaml", "yml", "y")
NO_FILE = "write in place flag only applicable when giving an expression and at least one file"


def main(system: System) -> int:
    """Apply an expression to each document of the input."""
    options = parse(system, "eiMNnPrVI:o:p:", LONG)
    if "V" in options:
        system.print("yq version v4 (simulated by cluster-viz)")
        return 0
    expression, paths = _operands(system, options.operands)
    _settle_formats(system, options, paths[0])
    if "i" in options and paths[0] == "-":
        return _fail(system, NO_FILE)
    inputs = []
    for path in paths:
        try:
            inputs.append(
                (path, "" if "n" in options else system.read_all() if path == "-" else system.read_file(path))
            )
        except SystemCallError as error:
            return _fail(system, f"open {path}: {str(error).lower()}")
    output, problem, is_simulated = system.once(lambda: _run(system, options, to_text(expression), inputs))
    if not is_simulated:
        system.not_simulated(problem)
    if "i" not in options:
        system.write(output)
    elif not problem:
        system.write_file(paths[0], output, "+")  # truncating first would lose the file on a full disk
        system.truncate(paths[0], len(output))
    return _fail(system, problem) if problem else 0


def _fail(system: System, message: str) -> int:
    system.print(f"Error: {message}", 2)
    return 1


def _operands(system: System, words: list[str]) -> tuple[str, list[str]]:
    if words[:1] in (["ea"], ["eval-all"]):
        system.not_simulated("yq eval-all")
    words = words[1:] if words[:1] in (["e"], ["eval"]) else words
    if not words or words[0] == "-" or system.kind_of(words[0]) == FILE:
        words = [".", *words]
    return words[0], words[1:] or ["-"]


def _settle_formats(system: System, options: Options, path: str) -> None:
    """Accept `-o=json`, and default to JSON for a JSON file."""
    default = "json" if path.endswith(".json") and "p" not in options else "yaml"
    given = [(name, value.removeprefix("=")) for name, value in options.given]
    options.given = [("o", default), ("p", default), ("I", "2"), *given]
    for form in (options.get("o"), options.get("p")):
        if form not in JSON + YAML:
            system.not_simulated(f"the format {form} of yq")
    if options.get("I") not in tuple("0123456789"):
        system.exit(_fail(system, f'invalid argument "{options.get("I")}" for "-I, --indent" flag'))


def _run(system: System, options: Options, expression: str, inputs: list[tuple[str, str]]) -> tuple[str, str, bool]:
    """Return the output, the error message, and whether everything was simulated."""
    values, lines, problem, is_simulated, has_match = YqValues(), list[str](), "", True, False
    writer = Writer(values, {}, max(int(options.get("I")), 2), "P" in options or options.get("p") in JSON)
    try:
        for results in _results(system, writer, expression, inputs):
            if results and lines and options.get("o") in YAML and "N" not in options:
                lines.append("---\n")
            lines += (f"{_format(options, writer, *result)}\n" for result in results)
            has_match = has_match or any(is_true(value) for value, _ in results)
        problem = "no matches found" if "e" in options and not has_match else ""
    except FilterSyntaxError as error:
        problem = f"{error} (cluster-viz simulates only the syntax that yq shares with jq)"
    except (ValueError, FilterError) as error:
        problem = str(error)
    except Unsupported as error:
        problem, is_simulated = f"{error} in yq", False
    except TooMuchWork, RecursionError, OverflowError:
        problem = "the expression needs more computation than the simulator allows"
    system.work(min(values.steps, STEPS_MAX) // STEPS_PER_UNIT)
    return from_text("".join(lines)), from_text(problem), is_simulated


def _results(
    system: System, writer: Writer, expression: str, inputs: list[tuple[str, str]]
) -> Iterator[list[tuple[Any, Source]]]:
    """Yield the results for each document."""
    if len(expression) > FILTER_MAX:
        raise TooMuchWork
    program, functions = parse_expression(expression), functions_of(system, writer)
    for path, text in inputs:
        try:
            documents = Reader(writer.values, to_text(text), writer.collections).documents()
        except ValueError as error:
            raise ValueError(f"bad file '{path}': {error}") from None
        for index, document in enumerate(documents or [NEW]):
            evaluator = YqEvaluator(writer.values, functions, {"document": index, "file": path})
            items = evaluator.run(program, Item(document.value, ()))
            yield [(item.value, _source_of(item, document)) for item in items]


def _source_of(item: Item, document: Source) -> Source:
    source = NEW if item.path is None else document
    for key in item.path or ():
        source = source.children.get(key, NEW)
    return source


def _format(options: Options, writer: Writer, value: Any, source: Source) -> str:
    writer.values.step(len(value) if isinstance(value, str) else 0)
    if options.get("o") in YAML or ("r" in options and isinstance(value, str)):
        return writer.document(value, source)
    return writer.values.dump(value, " " * int(options.get("I")))
