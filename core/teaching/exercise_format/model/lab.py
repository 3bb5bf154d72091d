"""The model of a lab: its metadata, its initial cluster and its steps."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any
from unicodedata import normalize

from core.lib.kube.users import users_of
from core.simulator.engine.creation.beginning import Beginning
from core.teaching.exercise_format.model.requirements import installation_advice
from core.teaching.exercise_format.model.step import Step
from core.teaching.parsing.controls import CONTROLS
from core.teaching.parsing.pictures import Picture
from core.teaching.parsing.translations import Translations

__all__ = ["Beginning", "Lab", "Misconception", "find_step"]


@dataclass(frozen=True, slots=True)
class Misconception:
    """A common false belief, and the id of the step that disproves it."""

    belief: str
    step: str


@dataclass(frozen=True, slots=True)
class Lab:
    """A lab that has been read from its folder.

    name       the folder's name, without its leading number
    about      a one-sentence description
    minutes    the estimated duration
    fog        components that are hidden during every diagnose step
    edition    a hash of `lab.yaml` and `lesson.md`; translations and `release` do not affect it
    drill      a `drills.drill.Drill` if the lab is a drill, whose texts and objects are then those of one seed
    pictures   by the path that the lesson gives
    kind       the name of its kind in `core.teaching.kinds`
    modified   the modification times of its files, if it comes from the catalog
    release    the release that it was written for, if `lab.yaml` names one
    prepares   whether its steps can be prepared from `solution.txt`
    requires   the optional programs of the server that the student needs
    expected_failures  the subjects that are no incident in any step
    outcomes   what the learner can do afterwards; each completes "You can now…"
    """

    name: str
    title: str
    about: str
    minutes: int
    concepts: tuple[str, ...]
    misconceptions: tuple[Misconception, ...]
    fog: tuple[str, ...]
    beginning: Beginning
    steps: tuple[Step, ...]
    edition: str
    translations: Translations = field(default_factory=Translations, compare=False)
    drill: Any = None
    pictures: Mapping[str, Picture] = field(default_factory=dict, compare=False)
    modified: tuple[int, ...] = field(default=(), compare=False)
    kind: str = "lab"
    release: str = ""
    controls: tuple[str, ...] = CONTROLS
    requires: tuple[str, ...] = ()
    prepares: bool = False
    expected_failures: tuple[str, ...] = ()
    outcomes: tuple[str, ...] = ()

    @property
    def has_terminal(self) -> bool:
        """Whether a step can show more than the diagram, so that the student may have files."""
        return any(step.presentation.layout != "diagram" for step in self.steps)

    @property
    def installation_advice(self) -> str:
        """What the server must install before the lab can start, or an empty string. Show it with `translate_noted`."""
        return installation_advice(self.requires, self.name)

    @property
    def is_available(self) -> bool:
        """Whether the server has every program that the lab requires."""
        return not self.installation_advice

    @property
    def experiment(self) -> Any:
        """The step that makes this lab a game day, if it has one."""
        return next((step for step in self.steps if step.kind in ("experiment", "resilience")), None)

    @property
    def has_users(self) -> bool:
        """Whether it is a drill or a game day whose cluster starts with simulated users."""
        is_exercise = bool(self.drill or self.experiment)
        has_clients = any(step.kind == "experiment" for step in self.steps)
        has_load = has_clients or bool(self.drill and self.drill.sets_up_users)
        return has_load or (is_exercise and any(map(users_of, self.beginning.objects)))

    def title_of(self, step_id: str) -> str:
        """Return the current title of a step, or `step_id` itself if the lab no longer has that step."""
        return next((step.heading for step in self.steps if step.id == step_id), step_id)


def find_step(steps: Sequence[Step], name: str) -> Step | None:
    """Return the step whose id is `name`, or else the one with that title."""
    named = [*((step.id, step) for step in steps), *((step.title, step) for step in steps)]
    wanted = normalize("NFC", name)  # two editors may compose accents differently
    return next((step for each, step in named if normalize("NFC", each) == wanted), None)
