"""Lays out the Cluster view of lab steps with the browser's own code, in Node.js."""

import subprocess
from pathlib import Path
from typing import Any

import orjson

from core.teaching.exercise_format.model.step import Step
from core.web.dashboard.application.cards import Cards
from core.web.dashboard.application.objects import is_system, objects_of
from tests.support.analysis.why.outlook import get
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

CLUSTER_LEVELS = ("overview", "components", "internals")
COMPARED = ("pods", "services", "deployments.apps", "statefulsets.apps", "daemonsets.apps", "persistentvolumeclaims")


def picture_of(world: World, step: Step) -> dict[str, Any]:
    """Return what the browser gets for a step, and the cards that the Application view has for the same objects."""
    view, shown = moment_of(world), step.presentation
    objects = objects_of(view)
    own = [address for address, obj in objects.items() if address[0] in COMPARED and not is_system(address, obj)]
    return {
        "id": step.id,
        "height": 480 if shown.layout == "diagram" else 270,
        "level": shown.level,
        "parts": shown.parts,
        "omit": shown.omitted,
        "subjects": [subject.partition("#")[0] for subject in (*shown.highlight, *shown.focus)],
        "focus": step.focus,
        "snapshot": get(world, "snapshot.json").json(),
        "cards": {card.subject: card for card in map(Cards(view, objects, ()).of, own)},
    }


def problems_of(pictures: list[dict[str, Any]]) -> list[str]:
    """Return the pictures that overflow a lab's pane, the missing subjects, and the cards on which the views differ."""
    script = Path(__file__).with_suffix(".mjs")
    return subprocess.check_output(["node", script], input=orjson.dumps(pictures), timeout=120).decode().splitlines()
