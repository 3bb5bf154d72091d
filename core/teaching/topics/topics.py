"""Reads `topics.yaml`, and looks up the topic, the subjects and the competencies of a built-in exercise."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from core.lib.releases import is_at_least

SOURCE = Path(__file__).with_name("topics.yaml")
DEMO, LAB, TASK, DRILL, GAME_DAY = "demo", "lab", "task", "drill", "game-day"
INTRODUCTION = "intro-how-kubernetes-works"
"""The lab that a new learner starts with. It is in no core, so no topic or ready-made course requires it."""


class Item(NamedTuple):
    """A demo or an exercise. Only exercises have unique names: a teacher's lab can be named like a demo."""

    kind: str
    name: str


class LabStep(NamedTuple):
    """The name of a lab, and the id of one of its steps."""

    lab: str
    step: str


@dataclass(frozen=True, slots=True)
class Subject:
    """Something that lab steps teach. `lab` and `step` name the main one. `topics.yaml` describes the other fields."""

    name: str
    lab: str
    step: str
    terms: tuple[str, ...]
    competency: str = ""
    repair: str = ""
    further_steps: tuple[LabStep, ...] = ()

    @property
    def steps(self) -> tuple[LabStep, ...]:
        """Every step that teaches it, the main one first."""
        return LabStep(self.lab, self.step), *self.further_steps


@dataclass(frozen=True, eq=False)
class Topic:
    """A part of the path. Show `title` and `about` with `tr`. `tasks` and `drills` map names to subject names."""

    name: str
    number: int
    title: str
    about: str
    week: int
    documentation: str
    core: tuple[str, ...]
    demos: tuple[str, ...]
    labs: tuple[str, ...]
    tasks: Mapping[str, list[str]]
    drills: Mapping[str, list[str]]
    game_days: tuple[str, ...]
    subjects: tuple[Subject, ...]
    added: Mapping[str, str] = field(default_factory=dict)

    @property
    def items(self) -> list[Item]:
        """The core, followed by the further practice."""
        return [*self.core_items, *self.further_items]

    @property
    def core_items(self) -> list[Item]:
        """The items that Continue follows, in order."""
        by_name = {item.name: item for item in self._by_kind()}
        return [by_name[name] for name in self.core]

    @property
    def further_items(self) -> list[Item]:
        """The optional items."""
        return [item for item in self._by_kind() if item.name not in self.core]

    def added_after(self, releases: Collection[str]) -> set[str]:
        """Return the labs that its core gained after any of these releases."""
        return {lab for lab, since in self.added.items() if not all(is_at_least(each, since) for each in releases)}

    @property
    def competencies(self) -> tuple[str, ...]:
        """The keys of the exam competencies that it teaches, or that its core tests."""
        taught = [key for subject in self.subjects for key in (subject.competency, subject.repair)]
        tested = [competencies_of(name)[0] for name in self.core if name in self.tasks]
        return tuple(dict.fromkeys(filter(None, taught + tested)))

    @property
    def terms(self) -> tuple[str, ...]:
        """The search terms of its subjects."""
        return tuple(term for subject in self.subjects for term in subject.terms)

    def _by_kind(self) -> list[Item]:
        names = {DEMO: self.demos, LAB: self.labs, TASK: self.tasks, DRILL: self.drills, GAME_DAY: self.game_days}
        return [Item(kind, name) for kind in names for name in names[kind]]


def parse_topics(source: str) -> tuple[Topic, ...]:
    """Return the topics in the text of `topics.yaml`. An unknown key raises TypeError."""
    entries = yaml.load(source, getattr(yaml, "CSafeLoader", yaml.SafeLoader))
    return tuple(_topic(name, number, entries[name]) for number, name in enumerate(entries, 1))


def _topic(name: str, number: int, entry: dict[str, Any]) -> Topic:
    for key in ("core", "demos", "labs", "game_days"):
        entry[key] = tuple(entry.get(key, ()))
    for key in ("tasks", "drills"):
        entry.setdefault(key, {})
    entry["subjects"] = tuple(_subject(key, **fields) for key, fields in entry["subjects"].items())
    return Topic(name, number, **entry)


def _subject(
    name: str, taught: dict[str, list[str]], terms: list[str], competency: str = "", repair: str = ""
) -> Subject:
    main, *further = lab_steps(taught)
    return Subject(name, main.lab, main.step, tuple(terms), competency, repair, tuple(further))


def lab_steps(ids_by_lab: Mapping[str, list[str]]) -> tuple[LabStep, ...]:
    """Return the steps of a `taught` field, in order."""
    return tuple(LabStep(lab, step) for lab, ids in ids_by_lab.items() for step in ids)


@cache
def topics() -> tuple[Topic, ...]:
    """Return the topics in teaching order."""
    return parse_topics(SOURCE.read_text(encoding="utf-8"))


def topic_named(name: str) -> Topic | None:
    """Return a topic by its own name."""
    return next((topic for topic in topics() if topic.name == name), None)


def topic_of(name: str) -> Topic | None:
    """Return the topic of an exercise, or None if it is not built in. The topic of a drill hints at its cause."""
    return _topics_by_exercise().get(name)


def subjects_of(name: str) -> tuple[Subject, ...]:
    """Return what a lab teaches, or what a task or drill needs. The subjects of a drill reveal its cause."""
    topic = topic_of(name)
    if topic and (needed := topic.tasks.get(name) or topic.drills.get(name)):
        return tuple(_subjects()[each] for each in needed)
    return tuple(subject for subject in _subjects().values() if subject.lab == name)


def competencies_of(name: str) -> tuple[str, ...]:
    """Return the keys of the exam competencies of an exercise, the main one first."""
    topic, subjects = topic_of(name), subjects_of(name)
    keys = [subject.competency for subject in subjects]
    if topic and name in topic.drills:
        keys += [subject.repair for subject in subjects]
    return tuple(dict.fromkeys(filter(None, keys)))


@cache
def _topics_by_exercise() -> dict[str, Topic]:
    return {item.name: topic for topic in topics() for item in topic.items if item.kind != DEMO}


@cache
def _subjects() -> dict[str, Subject]:
    return {subject.name: subject for topic in topics() for subject in topic.subjects}
