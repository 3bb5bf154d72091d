"""Leaves out one step that changes something."""

from collections.abc import Iterator

from core.teaching.drills.mutants.mutant import Mutant
from core.teaching.drills.mutants.solution import Solution


def mutate(solution: Solution) -> Iterator[Mutant]:
    """Without its only change, a repair leaves the untouched cluster, which the proofs already check."""
    steps = solution.script.commands
    if len(solution.changing_steps) > 1:
        for index in solution.changing_steps:
            yield Mutant(str(index + 1), steps[:index] + steps[index + 1 :])
