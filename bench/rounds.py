"""Repeats a measurement in alternating rounds, and prints medians and ratios."""

import os
import statistics
from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping

from bench.budgets import BUDGETS, Budget, require_budgets

Figures = Iterable[tuple[str, float]]
Samples = dict[str, dict[str, list[float]]]  # figure → side → its value in each round

ROUNDS = int(os.environ.get("ROUNDS") or 3)


def new_samples() -> Samples:
    return defaultdict(lambda: defaultdict(list))


def alternate[Side](sides: Mapping[str, Side], measure: Callable[[Side], Figures], rounds: int = ROUNDS) -> Samples:
    """Measure one side after the other in each round, so that a change in the machine's speed affects all sides."""
    samples = new_samples()
    for number in range(1, rounds + 1):
        for name, side in sides.items():
            figures = dict(measure(side))
            print(f"round {number}, {name}:", *(f"{key}={value:.4g}" for key, value in figures.items()), flush=True)
            for figure, value in figures.items():
                samples[figure][name].append(value)
    return samples


def ratios(samples: Samples, side: str, other: str) -> dict[str, float]:
    """Divide the medians of `side` by those of `other`, for each figure that both have."""
    return {
        figure: statistics.median(values[side]) / divisor
        for figure, values in samples.items()
        if values.get(side) and values.get(other) and (divisor := statistics.median(values[other]))
    }


def print_table(samples: Samples, sides: Iterable[str], heading: str, last_column: Mapping[str, str]) -> None:
    """Print the median of each figure and side, with the range of the rounds."""
    sides = list(sides)
    print(f"\n{'figure':44}", *(f"{side:>30}" for side in sides), f" {heading}")
    for figure, values in samples.items():
        print(f"{figure:44}", *(f"{_summary(values.get(side)):>30}" for side in sides), "", last_column.get(figure, ""))
    print(flush=True)


def print_with_budgets(samples: Samples, side: str, budgets: Mapping[str, Budget] = BUDGETS) -> None:
    """Print the figures of one side. Exit with an error if a median misses its budget."""
    medians = {name: statistics.median(values[side]) for name, values in samples.items() if name in budgets}
    verdicts = {name: f"{budgets[name].text}  {budgets[name].verdict(median)}" for name, median in medians.items()}
    print_table(samples, [side], "budget", verdicts)
    require_budgets(medians, budgets)


def _summary(values: list[float] | None) -> str:
    if not values:
        return "–"
    median = f"{statistics.median(values):.4g}"
    return f"{median} ({min(values):.4g}–{max(values):.4g})" if len(values) > 1 else median
