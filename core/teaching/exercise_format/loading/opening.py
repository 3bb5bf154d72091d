"""A lab that has manifests, and names no `level`, opens on its application after that has started."""

from dataclasses import replace
from itertools import takewhile

from core.teaching.exercise_format.model.setups import Setup
from core.teaching.exercise_format.steps import Step
from core.teaching.scripts.script import read_script

COMPONENT_KINDS = {"etcd", "member", "apiserver", "controllers", "controller", "scheduler", "node", "component"}


def opened_on_application(steps: tuple[Step, ...], place: str) -> tuple[Step, ...]:
    """Return the steps with a wait before the first, and with a level up to the first step that has its own."""
    if steps and steps[0].setup is None:
        wait = Setup(read_script(place, "> settle\n"), is_hidden=False, is_implicit=True)
        steps = replace(steps[0], setup=wait), *steps[1:]
    leading = list(takewhile(lambda step: not step.presentation.level, steps))
    return *map(_with_level, leading), *steps[len(leading) :]


def _with_level(step: Step) -> Step:
    """Only the Cluster view draws components, and Internals draws all of them."""
    shown = step.presentation
    kinds = {subject.partition("/")[0] for subject in shown.highlight}
    needs_components = kinds & COMPONENT_KINDS or shown.parts or shown.reconciliation or step.fog
    return replace(step, presentation=replace(shown, level="internals" if needs_components else "application"))
