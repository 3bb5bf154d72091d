"""Reads `concept_steps.yaml`, and writes the steps into the last column of docs/reference/concepts.md."""

import re
from collections import defaultdict
from functools import cache
from pathlib import Path
from typing import NamedTuple

import yaml

from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.topics.topics import LabStep, lab_steps, topics

SOURCE = Path(__file__).with_suffix(".yaml")
ROW = re.compile(r"^(?P<cells>\| (?P<number>\d+b?) \|.*--> \|).*$", re.MULTILINE)


class Concept(NamedTuple):
    """The steps that teach a row, and the terms that they must contain."""

    steps: tuple[LabStep, ...]
    terms: tuple[str, ...]


@cache
def concept_steps() -> dict[str, Concept]:
    """Return the entries by row number."""
    entries = yaml.safe_load(SOURCE.read_text(encoding="utf-8"))
    return {str(number): Concept(lab_steps(each["taught"]), tuple(each["terms"])) for number, each in entries.items()}


def with_steps(page: str) -> str:
    """Return the page with the current titles and numbers of the steps."""
    return ROW.sub(lambda row: f"{row['cells']} {_cell(concept_steps()[row['number']])} |", page)


def lab_table() -> str:
    """Return a table of the labs in the order of the learning path, each with the rows that it teaches."""
    rows_by_lab: dict[str, list[str]] = {name: [] for topic in topics() for name in topic.labs}
    for number, concept in concept_steps().items():
        for name in {step.lab for step in concept.steps}:
            rows_by_lab[name].append(number)
    lines = (f"| {lab_named(name).title} | {', '.join(rows)} |" for name, rows in rows_by_lab.items() if rows)
    return "\n".join(("| Lab | Concepts |", "|---|---|", *lines))


def _cell(concept: Concept) -> str:
    ids_by_lab = defaultdict(set)
    for lab, step in concept.steps:
        ids_by_lab[lab].add(step)
    return "; ".join(_steps_in(lab, ids) for lab, ids in ids_by_lab.items())


def _steps_in(name: str, ids: set[str]) -> str:
    lab = lab_named(name)
    titles = ", ".join(f"“{step.heading}”" for step in lab.steps if step.id in ids)
    return f"{lab.title}: {titles}"
