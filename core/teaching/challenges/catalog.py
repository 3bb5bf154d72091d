"""Reads each challenge's cluster from `challenge.yaml`, and its events from `experiment.txt`."""

from dataclasses import dataclass
from functools import cache
from pathlib import Path

from django.http import Http404

from core.simulator.engine.creation.beginning import Beginning
from core.simulator.faults.experiments import parse
from core.teaching.catalog import CATALOG
from core.teaching.challenges.scenario import POD
from core.teaching.exercise_format.loading.loader import read_objects
from core.teaching.parsing.fields import read_fields, text_of

FOLDER = CATALOG / "challenges"
DEFAULT = "be-the-control-plane"
MEMBERS, PROFILE = 3, "classroom"


@dataclass(frozen=True, slots=True)
class Challenge:
    """Show `title` and `about` with `translate_noted`.

    service      the `NAMESPACE/NAME` of the Service whose requests count
    experiment   a chaos experiment that still has its selectors
    """

    name: str
    title: str
    about: str
    service: str
    seconds: int
    beginning: Beginning
    experiment: str


@cache
def challenges() -> dict[str, Challenge]:
    """Return the challenges by name."""
    folders = sorted(path.parent for path in FOLDER.glob("*/challenge.yaml"))
    return {folder.name: _read(folder) for folder in folders}


def challenge_named(name: str) -> Challenge:
    """Return a challenge. Raises Http404."""
    if name not in challenges():
        raise Http404(f"unknown challenge {name!r}")
    return challenges()[name]


def _read(folder: Path) -> Challenge:
    path = folder / "challenge.yaml"
    settings, _, manifest = text_of(path).partition("\n---\n")
    fields = read_fields(path, settings)
    service, seconds = fields.take("service", str), fields.take("seconds", int)
    workers = fields.take("workers", int)
    fields.end()
    objects = read_objects(path.name, manifest, settings.count("\n") + 3)
    experiment = text_of(folder / "experiment.txt")
    plan = parse(experiment.replace(POD, "pod"))
    beginning = Beginning(MEMBERS, workers, PROFILE, objects)
    return Challenge(folder.name, plan.title, plan.about, service, seconds, beginning, experiment)
