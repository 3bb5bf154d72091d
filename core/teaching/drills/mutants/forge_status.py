"""Writes the status that each object has in the solved cluster."""

from collections.abc import Iterator
from typing import Any

from core.teaching.drills.mutants.mutant import Mutant, patch_command
from core.teaching.drills.mutants.solution import Solution

VOLATILE = ("Time", "observedGeneration", "images")  # endings of fields that say nothing about a repair


def mutate(solution: Solution) -> Iterator[Mutant]:
    """One mutant forges every status that differs, because a goal can compare several."""
    return solution.forgeries("copied", _commands(solution))


def _commands(solution: Solution) -> Iterator[str]:
    for target, obj in solution.after.items():
        status, original = obj.get("status"), solution.before.get(target, {})
        has_random_name = "generateName" in obj["metadata"] and not original
        if status and not has_random_name and _stable(status) != _stable(original.get("status")):
            forged = dict.fromkeys(original.get("status", {})) | status
            forged.pop("observedGeneration", None)
            yield patch_command(f"{target} --subresource=status", {"status": forged})


def _stable(value: Any) -> Any:
    if isinstance(value, dict):
        return {name: _stable(each) for name, each in value.items() if not name.endswith(VOLATILE)}
    return list(map(_stable, value)) if isinstance(value, list) else value
