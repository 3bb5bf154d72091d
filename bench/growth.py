"""`make bench NAME=growth`: measures what operations cost at the usual size and at ten times that size.

Each size runs inline in a new process, and times are CPU time. To measure a class over HTTP, use `make bench NAME=sizing`.
"""

import argparse
import multiprocessing

from bench.budgets import Budget, require_budgets
from bench.inline import temporary_database
from bench.rounds import new_samples, print_table, ratios

USUAL = {"nodes": 20, "pods": 200, "students": 40, "revisions": 5000}
FACTOR = 10
FIXED = {"pods": {"nodes": 20}}  # enough for the Pods of both sizes
TOLERANCE = 1.5  # for noise, and for processor caches that hold less of a larger cluster
LISTS = {"list_pods_ms", "serve_pods_ms"}  # they grow faster, so only `list_6600_ms` has a budget


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("dimensions", nargs="*", help=f"what grows: {', '.join(USUAL)} (default: each in turn)")
    parser.add_argument("--scale", type=float, default=1, help="multiplies the usual sizes")
    options = parser.parse_args()
    if unknown := set(options.dimensions) - set(USUAL):
        parser.error(f"unknown dimension {min(unknown)}; choose from {', '.join(USUAL)}")
    factors: dict[str, float] = {}
    for dimension in options.dimensions or USUAL:
        usual, samples = max(1, round(USUAL[dimension] * options.scale)), new_samples()
        sides = {f"{size:,} {dimension}": size for size in (usual, FACTOR * usual)}
        for side, size in sides.items():
            with multiprocessing.get_context("fork").Pool(1) as pool:
                for figure, value in pool.apply(_measure, (dimension, size)).items():
                    samples[figure][side].append(value)
        measured = ratios(samples, *reversed(sides))
        growth = {
            figure: f"{ratio:.1f}{'  worse than linear' * (ratio > FACTOR * TOLERANCE)}"
            for figure, ratio in measured.items()
        }
        print_table(samples, sides, "growth", growth)
        factors |= {f"{figure} by {dimension}": ratio for figure, ratio in measured.items() if figure not in LISTS}
    require_budgets(factors, dict.fromkeys(factors, Budget(high=FACTOR * TOLERANCE)))


def _measure(dimension: str, size: int) -> dict[str, float]:
    with temporary_database():
        from bench import operations

        return dict(operations.costs(**FIXED.get(dimension, {}), **{dimension: size}))


if __name__ == "__main__":
    main()
