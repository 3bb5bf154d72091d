"""Runs the requested upgrade steps in order.

A step is a module with a function `run(step, progress)`. Its row is deleted only after it returns, so a step that is
killed runs again, and has to skip what it has already converted.
"""

from importlib import import_module

from core.lib.instance.progress import Progress
from core.models import UpgradeStep

ORDER = (
    "stored_exercises",
    "pinned_exercises",
    "exercise_proofs",
    "exam_points",
    "missing_scores",
    "course_totals",
)


def run_pending_steps(progress: Progress) -> None:
    """Run each step that a migration has requested. Call it after the last migration."""
    for step in sorted(UpgradeStep.objects.all(), key=lambda each: ORDER.index(each.name)):
        import_module(f"{__package__}.{step.name}").run(step, progress)
        step.delete()
