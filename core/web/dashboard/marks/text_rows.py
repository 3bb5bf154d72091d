"""The rows of the text view that state the values of the diagram's marks."""

from collections.abc import Sequence
from dataclasses import replace
from functools import cache
from typing import Any

from core.analysis.incidents.problem import Problem
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.why.subjects import address_of
from core.lib.kube.objects import controller_of, key_of
from core.web.dashboard.marks.table import TABLE, marks_of, uses_of
from core.web.dashboard.marks.words import caption_of, details_of

OBJECTS_MAX = 20  # of each kind


@isolating
def mark_rows(view: ClusterView, problems: Sequence[Problem], only: frozenset[str] | None) -> dict[str, Any]:
    """Return the rows, and the number of objects that are left out. Of each kind, failing objects come first."""
    view = replace(view, disk=cache(view.disk))
    failing = {subject for problem in problems for subject in (problem.subject, *problem.affected)}
    rows, omitted = [], 0
    for resource in dict.fromkeys(use.resource for use in TABLE if uses_of(view, use.resource)):
        listed = (obj for obj in view.objects.all(resource) if obj["kind"] != "ReplicaSet" or not controller_of(obj))
        objects = {address_of(resource, key_of(obj)): obj for obj in listed}
        subjects = [each for each in objects if only is None or each in only]
        subjects.sort(key=lambda each: (each not in failing, "/kube-system/" in each))
        omitted += len(subjects[OBJECTS_MAX:])
        for subject in subjects[:OBJECTS_MAX]:
            obj = objects[subject]
            if marks := marks_of(view, resource, obj):
                values = [(caption_of(mark, view.now), details_of(mark)) for mark in marks]
                rows.append((subject, f"{obj['kind']} {key_of(obj)}", values))
    return {"rows": rows, "omitted": omitted}
