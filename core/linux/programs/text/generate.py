"""Tools that produce lines: seq, yes and shuf."""

import re
from decimal import Decimal

from core.linux.kernel.calls import System
from core.linux.programs.options import fail, parse
from core.linux.programs.text.inputs import Inputs, check_size, count_of, join_lines

NUMBER = re.compile(r"[-+]?(\d{1,18}\.?\d{0,9}|\.\d{1,9})", re.ASCII)
BATCH = 1000


def seq(system: System) -> None:
    """Print the numbers from FIRST to LAST."""
    words = list(system.argv[1:])
    first_number = next(
        (at for at, word in enumerate(words) if NUMBER.fullmatch(word) and words[at - 1 : at] != ["-s"]), None
    )
    if first_number is not None and "--" not in words:
        words.insert(first_number, "--")
    options = parse(system, "ws:", {"equal-width": "w", "separator": "s:"}, arguments=words)
    for word in options.operands:
        if not NUMBER.fullmatch(word):
            fail(system, f"invalid number '{word}'")
    if not 1 <= len(options.operands) <= 3:
        fail(system, "expected [FIRST [INCREMENT]] LAST")
    *start, last = map(Decimal, options.operands)
    first, step = (*start, Decimal(1), Decimal(1))[:2]
    if not step:
        fail(system, "invalid Zero increment value: '0'")
    total = int((last - first) / step) + 1 if (last - first) * step >= 0 else 0
    width = max(len(options.operands[0]), len(options.operands[-1])) if "w" in options else 1
    separator = options.get("s", "\n")[:BATCH]
    for state in system.loop(done=0):
        if (done := state["done"]) >= total:
            return
        state["done"] = min(done + BATCH, total)
        system.work((state["done"] - done) // 16)
        numbers = (f"{first + step * index:0{width}f}" for index in range(done, state["done"]))
        system.write(separator.join(numbers) + ("\n" if state["done"] == total else separator))


def yes(system: System) -> None:
    """Repeat a line until the reader is gone."""
    line = " ".join(system.argv[1:] or ["y"]) + "\n"
    for _ in system.loop():
        system.write(line * max(8192 // len(line), 1))


def shuf(system: System) -> int:
    """Print lines, arguments or a range of numbers in random order."""
    options = parse(system, "en:i:", {"head-count": "n:", "input-range": "i:", "echo": "e"})
    most, inputs = count_of(system, options.get("n", "9" * 18)), Inputs(system, options.operands)
    if "i" in options:
        low, _, high = options.get("i").partition("-")
        numbers = range(count_of(system, low), count_of(system, high) + 1)
        check_size(system, (count := min(most, len(numbers))) * 20)
        system.work(count // 8)
        lines = [str(number) for number in system.random().sample(numbers, count)]
    else:
        lines = options.operands if "e" in options else inputs.all_lines()
        lines = system.random().sample(lines, min(most, len(lines)))
    system.write(join_lines(lines))
    return int(inputs.failed)
