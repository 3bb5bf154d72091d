"""Chaos experiments: text files that schedule faults, each with a time, a duration and a probability.

`parsing.py` reads a file, and reports errors by line. `chaos_mesh.py` reads files in the format of Chaos Mesh.
`selectors.py` resolves targets such as `@leader` when a step is due.
`steps.py` holds the remaining steps as values that fit in a row. The built-in experiments are in `shipped/`, and
`core.simulator.engine.injection.chaos` runs them.

Start with: `parsing.py`.
"""

from functools import cache
from pathlib import Path

from core.simulator.faults.experiments.parsing import Plan, parse

__all__ = ["SHIPPED", "Plan", "parse", "shipped", "text_of"]

SHIPPED = ("rolling-members", "flapping-link", "zone-outage", "full-disk", "blind-drill")
"""The built-in experiments, in the order of the dashboard's menu."""


@cache
def text_of(slug: str) -> str:
    """Return the text of a built-in experiment. Raises KeyError."""
    if slug not in SHIPPED:
        raise KeyError(slug)
    return (Path(__file__).with_name("shipped") / f"{slug}.txt").read_text()


@cache
def shipped() -> dict[str, Plan]:
    """Return the built-in experiments by slug."""
    return {slug: parse(text_of(slug)) for slug in SHIPPED}
