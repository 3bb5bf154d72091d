"""Reads a lab from its folder: the metadata and initial objects in `lab.yaml`, and the steps in `lesson.md`.

All errors are reported together, each with its file and line. In strict mode, any error rejects the lab. Otherwise an
invalid step is replaced with one that displays the error, and the other steps still work.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from functools import lru_cache, partial
from hashlib import sha256
from pathlib import Path
from typing import Any

from django.utils.text import slugify

from core.kubernetes.runtime.descriptions.configmaps import LAB, shared_configmaps
from core.lib.kube.cluster_options import OPTION_FLAGS, ClusterOptions, parse_options
from core.lib.kube.objects import Obj
from core.lib.releases import is_newer
from core.models.limits import GUEST
from core.simulator.engine.creation.clusters import BadCluster, check_shape
from core.simulator.engine.lifecycle.shape import check_options
from core.teaching import kinds
from core.teaching.exercise_format.loading.format import Format, formats, kind_of
from core.teaching.exercise_format.loading.goal_scopes import with_goal_scopes
from core.teaching.exercise_format.loading.images import read_descriptions
from core.teaching.exercise_format.loading.lab_only_fields import (
    hidden_reconciliations,
    misplaced_fields,
    misplaced_roles,
)
from core.teaching.exercise_format.loading.lesson import LESSON, STEPS_MAX, LessonReader
from core.teaching.exercise_format.loading.opening import opened_on_application
from core.teaching.exercise_format.loading.releases import read_release, without_release
from core.teaching.exercise_format.loading.translatable import texts_of
from core.teaching.exercise_format.model import hidden_parts
from core.teaching.exercise_format.model.lab import Beginning, Lab, Misconception, find_step
from core.teaching.exercise_format.model.requirements import read_requirements
from core.teaching.exercise_format.steps import Broken, Diagnose, Step
from core.teaching.parsing.controls import CONTROLS, read_controls
from core.teaching.parsing.expected_failures import FAILURES, read_expected
from core.teaching.parsing.fields import Fields, read_fields, text_of
from core.teaching.parsing.outcomes import read_outcomes
from core.teaching.parsing.presentation import Presentation
from core.teaching.parsing.problems import BadLab, Problems
from core.teaching.parsing.sections import split_card
from core.teaching.parsing.translations import Text, read_translations
from core.terminal.kubectl.manifest.checking import check
from core.terminal.kubectl.manifest.documents import read

__all__ = [
    "CARD",
    "LESSON",
    "PLACE",
    "STEPS_MAX",
    "folder_slug",
    "lab_name",
    "read_lab",
    "read_leniently",
    "read_objects",
    "read_steps",
    "source_texts",
    "text_digest",
]

CARD = "lab.yaml"
PLACE = re.compile(r"^\d+-")
SHAPE: dict[str, Any] = {"members": 3, "workers": 3, "profile": "classroom", "layout": "managed"}
FIELD_NAMES = {"layout": "cluster_layout"}  # the field `layout` arranges the panes


@lru_cache(512)
def folder_slug(name: str) -> str:
    """Return a folder's name as a lab uses it in URLs: `01-my-lab` for `01 My Lab`."""
    return slugify(name.casefold().replace("_", "-").replace(".", "-"))


def lab_name(folder: Path) -> str:
    """Return the name of the lab in a folder: `my-lab` for `01 My Lab`."""
    return PLACE.sub("", folder_slug(folder.name))


def text_digest(card_text: str, lesson: str, images: dict[str, str]) -> str:
    """Return the `Lab.edition` of these texts."""
    return sha256("".join([without_release(card_text), lesson, *images.values()]).encode()).hexdigest()[:12]


def read_lab(folder: Path, *, is_strict: bool = True, seed: int = 0) -> Lab:
    """Read a lab, or one variant of a drill. Raises BadLab. `translations.problems` has the errors of translations."""
    problems = Problems()
    lab = read_leniently(folder, problems, is_strict=is_strict, seed=seed)
    problems.raise_any()
    assert lab is not None, "a lab without errors can be read"
    return lab


def read_leniently(folder: Path, problems: Problems, *, is_strict: bool = True, seed: int = 0) -> Lab | None:
    """Add all errors to `problems`, and return the lab as far as it can be read."""
    card_text, card = "", None
    with problems.collecting():
        card_text = text_of(folder / CARD)
        card = read_fields(folder / CARD, split_card(card_text)[0], problems=problems)
    release = read_release(card) if card else ""
    if is_newer(release):  # its other errors would only be features that this release lacks
        return None
    format_class, files = _format_of(card, card_text), None
    with problems.collecting():
        files = None if card is None and format_class.marker else format_class(folder, card, seed)
    if files is None:  # without the kind's own fields, the rest cannot be parsed
        return None
    reader = LessonReader(problems, is_strict or files.has_variants, folder, step_classes=files.step_classes())
    lesson, steps, objects = "", tuple[Step, ...](), tuple[Obj, ...]()
    with problems.collecting():
        lesson = text_of(folder / LESSON)
        steps = reader.read(files.lesson(LESSON, lesson))
        files.check_steps(LESSON, steps)
        _check_marker(files, steps)
    with problems.collecting():
        _, manifest, line = split_card(card_text)
        objects = files.objects(CARD, manifest, line, partial(read_objects, CARD))
    images = read_descriptions(folder, problems)
    if card is None:
        return None
    defaults = Presentation.read(card)
    steps = tuple(replace(step, presentation=step.presentation.with_defaults(defaults)) for step in steps)
    if objects and not defaults.level and kind_of(steps) == kinds.LAB.name:
        steps = opened_on_application(steps, CARD)
    steps = with_goal_scopes(steps, card, objects, problems)
    lab = Lab(
        name=lab_name(folder),
        title=card.take("title", str),
        about=card.take("about", str),
        minutes=card.take("minutes", int),
        concepts=card.texts("concepts"),
        misconceptions=tuple(_misconception(fields, steps) for fields in card.inner("misconceptions", [])),
        fog=card.texts("fog", []),
        beginning=_beginning(card, (*shared_configmaps(LAB, images), *objects)),
        steps=steps,
        edition=text_digest(card_text, lesson, images),
        kind=kind_of(steps),
        pictures=reader.pictures,
        release=release,
        controls=read_controls(card, default=() if kind_of(steps) == kinds.LAB.name else CONTROLS),
        prepares=card.take("prepare", bool, False),
        requires=read_requirements(card),
        expected_failures=read_expected(card, FAILURES),
        outcomes=read_outcomes(card),
    )
    problems += misplaced_fields(card, lab)
    problems += misplaced_roles(card, lab)
    problems += hidden_reconciliations(lab)
    problems += _unknown_parts(card, lab)
    card.end()
    if not problems:
        problems += files.check_references(LESSON, lab)
    return files.complete(replace(lab, translations=read_translations(folder, texts_of(lab), files.translation)))


def _format_of(card: Fields | None, card_text: str) -> type[Format]:
    """Return the format whose marker `lab.yaml` has, even if its YAML is invalid."""
    for each in formats().values():
        if each.marker and (card.has(each.marker) if card else re.search(rf"(?m)^{each.marker}:", card_text)):
            return each
    return Format


def _check_marker(files: Format, steps: tuple[Step, ...]) -> None:
    for name, other in formats().items():
        found = [step.kind for step in steps if isinstance(step, other.steps)]
        if found and other.marker not in ("", files.marker):
            raise BadLab(LESSON, 1, f"only a {name} can have a {found[0]} step; add {other.marker!r} to {CARD}")


def source_texts(folder: Path) -> list[Text]:
    """Return the texts that a translator sees. Those of a drill keep their variables. Raises BadLab."""
    lab = read_lab(folder)

    def texts_with(lesson: str) -> list[Text]:
        # The lab is valid, but the number that replaces a variable is not a valid port, path or label.
        return texts_of(replace(lab, steps=read_steps(lesson, like=lab.steps, checks_values=False)))

    return formats()[lab.kind].source_texts(lab, text_of(folder / LESSON), texts_with)


def read_steps(
    text: str, *, is_strict: bool = True, like: tuple[Step, ...] = (), checks_values: bool = True
) -> tuple[Step, ...]:
    """Parse the text of `lesson.md`, with the step classes of `like`, without looking for pictures. Raises BadLab."""
    reader = LessonReader(Problems(), is_strict, step_classes={step.kind: type(step) for step in like})
    steps = reader.read(text)
    if checks_values or any(isinstance(step, Broken) for step in steps):
        reader.problems.raise_any()
    return steps


def read_objects(place: str, text: str, line: int) -> tuple[Obj, ...]:
    """Parse a manifest that starts at `line` of the file `place`. Raises BadLab."""
    if not text.strip():
        return ()
    Problems(BadLab(place, line + fault.line - 1, fault.message) for fault in check(text)).raise_any()
    return tuple(document.obj for document in read(text))


def _misconception(fields: Fields, steps: tuple[Step, ...]) -> Misconception:
    belief, name = fields.take("belief", str), fields.take("step", str)
    fields.end()
    found = find_step(steps, name)
    if found is None and steps and not any(isinstance(step, Broken) for step in steps):
        fields.report(f"no step in {LESSON} has the id or title {name!r}", "step")
    return Misconception(belief, found.id if found else name)


def _beginning(card: Fields, objects: tuple[Obj, ...]) -> Beginning:
    """An invalid value is replaced with its default, so that the other checks have a cluster."""
    shape: dict[str, Any] = dict(SHAPE)
    for name, default in SHAPE.items():
        field = FIELD_NAMES.get(name, name)
        value = card.take(field, type(default), default)
        try:
            check_shape(**shape | {name: value})
            shape[name] = value
        except BadCluster as error:
            card.report(str(error), field)
    options, given = ClusterOptions(), {name: card.take(name, object) for name in OPTION_FLAGS if card.has(name)}
    try:
        options = parse_options(given)
        if "workers" not in card.lines:
            shape["workers"] = options.default_workers(shape["workers"])
        check_options(options, shape["members"], shape["workers"], shape["layout"], limit=GUEST.nodes)
    except BadCluster as error:
        card.report(str(error), next(iter(given)))
    return Beginning(**shape, objects=objects, options=options)


def _unknown_parts(card: Fields, lab: Lab) -> Iterator[BadLab]:
    """Yield an error for each component in `names` or `targets` that the lab's cluster does not have."""
    start = lab.beginning
    there = hidden_parts.first_parts(start)
    # Hiding a numbered worker that the node pools do not start with does no harm.
    hideable = there | hidden_parts.parts_of(start.workers, start.members, start.layout, start.options)
    hidden = [
        (CARD, card.lines.get("fog", 1), lab.fog),
        *((LESSON, step.line_of("fog"), step.fog) for step in lab.steps),
    ]
    for place, line, names in hidden:
        for part in (each for each in names if not hidden_parts.covered([each], hideable)):
            yield BadLab(place, line, f"'fog' names {part!r}, which is not a component of this cluster")
    for step in lab.steps:
        for target in sorted(set(step.targets) - there) if isinstance(step, Diagnose) else ():
            yield BadLab(
                LESSON, step.line_of("targets"), f"the target {target!r} of “{step.title}” is not in this cluster"
            )
