"""The command line of jq."""

from typing import Any

from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text, to_text
from core.linux.programs.options import Options, fail, parse
from core.linux.programs.text.jq.evaluator import Evaluator
from core.linux.programs.text.jq.functions import FUNCTIONS
from core.linux.programs.text.jq.parser import FilterSyntaxError, parse_filter
from core.linux.programs.text.jq.strings import DECODER, documents, string_functions
from core.linux.programs.text.jq.values import STEPS_MAX, FilterError, TooMuchWork, Unsupported, Values, is_true

LONG_OPTIONS = {
    "compact-output": "c",
    "exit-status": "e",
    "join-output": "j",
    "monochrome-output": "M",
    "null-input": "n",
    "raw-input": "R",
    "raw-output": "r",
    "slurp": "s",
    "sort-keys": "S",
    "tab": "tab",
}
FILTER_MAX = 16 << 10
STEPS_PER_UNIT = 8
USAGE, BAD_FILTER, NO_OUTPUT, FAILED = 2, 3, 4, 5  # exit statuses


def main(system: System) -> None:
    """Apply a filter to each JSON value of the input."""
    arguments, variables = _take_variables(system)
    options = parse(system, "cejMnRrsS", LONG_OPTIONS, arguments=arguments, status=USAGE)
    source, *paths = options.operands or ["."]
    data = "" if "n" in options else "".join(map(system.read_file, paths)) if paths else system.read_all()
    output, message, status = system.once(lambda: _run(system, options, to_text(source), variables, to_text(data)))
    system.write(output)
    if status is None:
        system.not_simulated(message)
    if message:
        fail(system, message, status)
    system.exit(status)


def _take_variables(system: System) -> tuple[list[str], dict[str, Any]]:
    """Return the arguments without `--arg` and `--argjson`, which take two values each, and the variables."""
    words, others = list(system.argv[1:]), []
    variables: dict[str, Any] = {"$ENV": {name: to_text(value) for name, value in system.env.items()}}
    while words:
        if (word := words.pop(0)) not in ("--arg", "--argjson"):
            others.append(word)
            continue
        if len(words) < 2:
            fail(system, f"{word} takes two parameters (e.g. {word} varname value)", USAGE)
        name, text = words.pop(0), to_text(words.pop(0))
        try:
            variables[f"${name}"] = text if word == "--arg" else DECODER.decode(text)
        except ValueError:
            fail(system, "invalid JSON text passed to --argjson", USAGE)
    return others, variables


def _inputs(options: Options, text: str) -> list[Any]:
    if "n" in options:
        return [None]
    if "R" in options:
        return [text] if "s" in options else text.removesuffix("\n").split("\n") if text else []
    found = list(documents(text.removeprefix("\ufeff")))
    return [found] if "s" in options else found


def _run(
    system: System, options: Options, source: str, variables: dict[str, Any], text: str
) -> tuple[str, str, int | None]:
    """Return the output, the error message and the exit status, which is None for something that is not simulated."""
    values, lines = Values(), []
    functions = FUNCTIONS | string_functions(system) | {"env/0": lambda jq, item: jq.run(("variable", "$ENV"), item)}
    jq, message = Evaluator(values, functions, variables), ""
    indent = "" if "c" in options else "\t" if "tab" in options else "  "
    is_raw, end = "r" in options or "j" in options, "" if "j" in options else "\n"
    checks_status, sorts = "e" in options, "S" in options
    status: int | None = NO_OUTPUT if checks_status else 0
    try:
        if len(source) > FILTER_MAX:
            raise TooMuchWork
        program = parse_filter(source)
        for output in (each for value in _inputs(options, text) for each in jq.each(program, value)):
            lines.append(
                (output if is_raw and isinstance(output, str) else values.dump(output, indent, sort=sorts)) + end
            )
            values.step(len(lines[-1]))
            status = int(checks_status and not is_true(output))
    except FilterSyntaxError as error:
        message, status = f"error: {error}\njq: 1 compile error", BAD_FILTER
    except ValueError as error:
        message, status = f"parse error: {error}", USAGE
    except FilterError as error:
        message, status = f"error: {error.value if isinstance(error.value, str) else '(not a string)'}", FAILED
    except Unsupported as error:
        message, status = f"{error} in a jq filter", None
    except TooMuchWork, RecursionError, OverflowError:
        message, status = "error: the filter needs more computation than the simulator allows", FAILED
    system.work(len(text) // 512 + min(values.steps, STEPS_MAX) // STEPS_PER_UNIT)
    return from_text("".join(lines)), from_text(message), status
