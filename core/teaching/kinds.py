"""The kinds of exercise. To add one, write a package that has a `KIND`, and list it in `KINDS`.

A kind names its parts by dotted path, so the shared code imports no kind, and a process loads only the parts it uses.
"""

from dataclasses import dataclass
from functools import cache

from django.utils.module_loading import import_string

KINDS = (
    "core.teaching.kinds.LAB",
    "core.teaching.drills.KIND",
    "core.teaching.exams.KIND",
    "core.teaching.game_days.KIND",
    "core.teaching.challenges.KIND",
    "core.teaching.demos.KIND",
    "core.teaching.kinds.EMPTY_CLUSTER",
)
"""In the order in which an instructor sees them."""


@dataclass(frozen=True, slots=True)
class Kind:
    """The parts of a kind. Each is optional; without `format`, `result`, `page`, `check` or `proof`, it behaves like a lab.

    format     a subclass of `loading.format.Format`: its steps, files and built-in catalog
    result     a subclass of `runs.result.Result`: how a stored run counts, and what it hides
    page       a subclass of `pages.page.Page`: how a run starts, and its column on the lab page
    check      a subclass of `authoring.check.Check`: how an upload is started once
    proof      a function that takes the exercise's path and a `JobClient`, and yields the notes of its proof
    activity   a subclass of `runs.activities.Activity`, if a class can assign it
    urls       a module with `urlpatterns`, each with a policy (`core.web.common.policies`)
    practice   a function that takes a request, and returns more context for the page that lists the drills
    warm_up    a function that the job server calls once, so that its children inherit imports and caches
    """

    name: str
    format: str = ""
    result: str = ""
    page: str = ""
    check: str = ""
    proof: str = ""
    activity: str = ""
    urls: str = ""
    practice: str = ""
    warm_up: str = ""


LAB = Kind("lab", activity="core.teaching.runs.activities.LabActivity")
EMPTY_CLUSTER = Kind("cluster", activity="core.teaching.runs.empty_cluster.EmptyClusterActivity")


@cache
def kinds() -> dict[str, Kind]:
    """Return every kind, by name."""
    return {kind.name: kind for kind in map(import_string, KINDS)}


def paths_of(part: str) -> dict[str, str]:
    """Return the dotted path of a part, for each kind that has it."""
    return {name: getattr(kind, part) for name, kind in kinds().items() if getattr(kind, part)}


def part_of[T](kind: str, part: str, default: type[T]) -> type[T]:
    """Return the class of a kind's part, or `default` if the kind has none."""
    path = getattr(kinds()[kind], part)
    return import_string(path) if path else default
