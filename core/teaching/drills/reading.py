"""What the lab loader does differently for a drill: defaults, variants, namespaces and `scripts.txt`."""

import re
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from pathlib import Path
from typing import ClassVar

from core.lib.kube.objects import Obj
from core.teaching.catalog import CATALOG
from core.teaching.drills import KIND
from core.teaching.drills.causes import NAMED_STEPS, check_causes, steps_of_cause
from core.teaching.drills.drill import DIFFICULTIES, DOMAINS, DRILL, TASK, Drill
from core.teaching.drills.goals import Criteria, Goal, with_scope
from core.teaching.drills.kept_fields import unknown_names
from core.teaching.drills.script import SCRIPTS, read_scripts
from core.teaching.drills.steps import DRILL_STEPS, TASK_STEPS, Cause, Clue, Debrief, Link, Repair, Source
from core.teaching.exercise_format.declared_goals.compiling import GoalScope
from core.teaching.exercise_format.loading.format import Format, ReadObjects
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.requirements import read_requirements
from core.teaching.exercise_format.model.step import Step
from core.teaching.exercise_format.steps import Broken
from core.teaching.parsing.fields import BadLab, Fields, find_file, text_of
from core.teaching.parsing.problems import Problems
from core.teaching.parsing.translations import Text
from core.teaching.parsing.variants import VARIABLE, read_variant
from core.terminal.kubectl.manifest.resources import row_of

MINUTES = {"easy": 10, "medium": 15, "hard": 25}
DEFAULTS = {"members": 1, "workers": 2, "layout": "ticket", "level": "overview"}
WORKERS_MAX = 10
NUMBER = re.compile(r"\d{1,6}(?=-)")
BUILT_IN_NAMESPACES = frozenset({"default", "kube-system", "kube-public", "kube-node-lease"})
KINDS = [kind.kind for kind in DRILL_STEPS]


class DrillFormat(Format):
    """The files of one variant of a drill."""

    steps = DRILL_STEPS
    texts: ClassVar[Mapping[type, tuple[str, ...]]] = {
        Cause: ("cause", "others"),
        Repair: ("criteria",),
        Criteria: ("wants",),
        Debrief: ("path", "prevention", "chain", "source"),
        Link: ("say",),
        Source: ("simplified",),
        Goal: ("name", "say", "also"),
        Clue: ("say",),
    }
    files = (SCRIPTS,)
    catalog = CATALOG / "drills"
    marker = "domain"
    has_variants = True

    def __init__(self, folder: Path, card: Fields | None, seed: int) -> None:
        drill = read_drill(folder, card, seed) if card else None
        assert drill is not None, "the card has the marker"
        self.drill = drill

    def step_classes(self) -> Mapping[str, type[Step]]:
        """The steps of a task, and those of several causes, have other fields."""
        if self.drill.scripts.causes:
            return {step.kind: step for step in NAMED_STEPS}
        return {step.kind: step for step in TASK_STEPS} if self.drill.is_task else {}

    def lesson(self, place: str, text: str) -> str:
        """Replace the variables."""
        return self.drill.variant.fill_all(place, text)

    def translation(self, text: str) -> str:
        """Replace the variables."""
        return self.drill.variant.fill(text)

    def objects(self, place: str, manifest: str, line: int, read: ReadObjects) -> tuple[Obj, ...]:
        """Read the manifest once for each value of `{{each}}`."""
        manifests = dict.fromkeys(each.fill_all(place, manifest, line) for each in self.drill.variant.for_each())
        return arranged([obj for text in manifests for obj in read(text, line)], self.drill.namespace)

    def check_steps(self, place: str, found: Sequence[Step]) -> None:
        """A broken step has already been reported."""
        if any(isinstance(step, Broken) for step in found):
            return
        if self.drill.scripts.causes:
            check_causes(place, found, self.drill.scripts.causes)
        else:
            check_kinds(place, found, self.drill)

    def check_references(self, place: str, lab: Lab) -> list[BadLab]:
        """Check the kinds that the goals name, and the objects and fields in `keep`."""
        problems = Problems()
        self._scoped_steps(lab, problems)
        return problems + [
            BadLab(place, step.line_of("keep"), message)
            for step in lab.steps
            if isinstance(step, Repair)
            for message in unknown_names(step.criteria.keep, lab.beginning.objects)
        ]

    def _scoped_steps(self, lab: Lab, problems: Problems) -> tuple[Step, ...]:
        scope = GoalScope(self.drill.namespace, lab.beginning.objects)
        return tuple(
            replace(step, criteria=with_scope(step.criteria, scope, problems)) if isinstance(step, Repair) else step
            for step in lab.steps
        )

    def complete(self, lab: Lab) -> Lab:
        """Add the drill's card and scripts, compile its goals, and keep only the cause of the seed."""
        lab = replace(lab, steps=self._scoped_steps(lab, Problems()))
        if cause := self.drill.scripts.cause:
            lab = replace(lab, steps=steps_of_cause(lab.steps, cause))
        drill = replace(self.drill, is_outage=any(isinstance(step, Debrief) and step.source for step in lab.steps))
        return replace(lab, kind=KIND.name, drill=replace(drill, name=lab.name), requires=drill.requires)

    @classmethod
    def sort_key(cls, lab: Lab) -> int:
        """Return the drill's number."""
        number: int = lab.drill.number
        return number

    @classmethod
    def source_texts(cls, lab: Lab, lesson: str, texts_with: Callable[[str], list[Text]]) -> list[Text]:
        """Keep the variables in the texts."""
        stand_ins = lab.drill.variant.stand_ins()
        return [text._replace(words=stand_ins.unfill(text.words)) for text in texts_with(stand_ins.fill(lesson))]


def read_drill(folder: Path, card: Fields, seed: int) -> Drill | None:
    """Take a drill's fields from its card, and give the others their defaults. Return None for a lab. Raises BadLab."""
    if not card.has("domain"):
        return None
    domain, difficulty = _one_of(card, "domain", DOMAINS), _one_of(card, "difficulty", DIFFICULTIES)
    card.found = DEFAULTS | {"minutes": MINUTES[difficulty], "concepts": []} | card.found
    if card.has("fog"):
        raise card.wrong("a drill hides every component until the diagnosis, so it has no field 'fog'", "fog")
    for name in ("title", "about"):
        if VARIABLE.search(str(card.found.get(name))):
            card.report(f"{name!r} is the same for every seed, so it cannot contain a variable", name)
    workers = card.found["workers"] = card.take("workers", int)
    if not 0 <= workers <= WORKERS_MAX:
        raise card.wrong(f"a drill can have at most {WORKERS_MAX} workers", "workers")
    leading = NUMBER.match(folder.name)
    number = card.take("number", int, int(leading[0]) if leading else 0)
    variant = read_variant(card, workers, f"{seed} {number}")
    scripts = read_scripts("")
    with card.collecting():
        if find_file(folder, SCRIPTS).exists():
            scripts = read_scripts(variant.fill_all(SCRIPTS, text_of(folder / SCRIPTS)), seed)
    kind = _one_of(card, "kind", (DRILL, TASK)) if card.has("kind") else DRILL
    if kind == TASK and scripts.causes:
        raise card.wrong(f"a task has no diagnosis, so its {SCRIPTS} cannot have `== cause`", "kind")
    requires = read_requirements(card)
    return Drill(
        domain,
        difficulty,
        number,
        seed,
        variant,
        scripts,
        card.take("single_repair", bool, False),
        requires=requires,
        kind=kind,
    )


def check_kinds(place: str, steps: Sequence[Step], drill: Drill | None) -> None:
    """Raise BadLab unless a drill has its four steps, or a task its three."""
    kinds = [step.kind for step in TASK_STEPS] if drill and drill.is_task else KINDS
    if drill and [step.kind for step in steps] != kinds:
        raise BadLab(place, 1, f"a {drill.kind} must have these steps, in this order: {', '.join(kinds)}")


def arranged(objects: Sequence[Obj], namespace: str) -> tuple[Obj, ...]:
    """Put objects into `namespace`, add missing namespaces, and drop the copies that `{{each}}` leaves.

    Objects of one kind are sorted by name, so that their age and addresses do not show which one is `{{app}}`.
    """
    found: dict[str, dict[tuple[str, str], Obj]] = {"Namespace": {}}
    for obj in objects:
        row, meta = row_of(obj, objects), obj["metadata"]
        if row.namespaced and meta.setdefault("namespace", namespace) not in BUILT_IN_NAMESPACES:
            missing = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": meta["namespace"]}}
            found["Namespace"].setdefault(("", meta["namespace"]), missing)
        found.setdefault(obj["kind"], {})[meta.get("namespace", ""), meta.setdefault("name", "")] = obj
    return tuple(of_kind[key] for of_kind in found.values() for key in sorted(of_kind))


def _one_of(card: Fields, name: str, choices: Iterable[str]) -> str:
    if (value := card.take(name, str)) not in choices:
        card.report(f"unknown {name} {value!r}; choose from: {', '.join(choices)}", name)
        return next(iter(choices))
    return value
