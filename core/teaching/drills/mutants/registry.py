"""The mutations. To add one, write a module with a function `mutate`, and add a line here."""

from collections.abc import Callable, Iterator, Sequence

from core.teaching.drills.mutants import (
    drop_step,
    fake_program,
    forge_endpoints,
    forge_status,
    widen_policy,
    widen_rbac,
)
from core.teaching.drills.mutants.mutant import Mutant
from core.teaching.drills.mutants.solution import Solution

MUTATIONS: dict[str, Callable[[Solution], Iterator[Mutant]]] = {
    "drop-step": drop_step.mutate,
    "widen-rbac": widen_rbac.mutate,
    "widen-policy": widen_policy.mutate,
    "fake-program": fake_program.mutate,
    "forge-status": forge_status.mutate,
    "forge-endpoints": forge_endpoints.mutate,
}


def mutants_of(solution: Solution, mutations: Sequence[str]) -> list[Mutant]:
    """Return the mutants of a repair, with the names under which `scripts.txt` records them. Raises ScriptFailed."""
    return [
        mutant._replace(name=f"{mutation} {mutant.name} in {solution.script.name}")
        for mutation in mutations
        for mutant in MUTATIONS[mutation](solution)
    ]
