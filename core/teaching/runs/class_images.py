"""Gives a student's cluster the image descriptions and the kit of the class."""

from dataclasses import replace

from core.kubernetes.runtime.descriptions.configmaps import CLASS, shared_configmaps
from core.lib.kube.objects import Obj
from core.models import AssignmentWork, Course
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.waivers import can_start, with_empty_cluster
from core.terminal.kits.attachment import kit_configmaps


def class_configmaps(course: Course, *, is_exercise: bool = False) -> list[Obj]:
    """Return the ConfigMaps that each cluster of a class starts with."""
    images = shared_configmaps(CLASS, course.images, known_images_only=course.has_known_images_only)
    return [*images, *kit_configmaps(course.kit_id, is_exercise=is_exercise)]


def with_class_images(lab: Lab, work: AssignmentWork | None) -> Lab:
    """Return the exercise with the class's ConfigMaps as its first objects, if it is a student's work.

    If an upgrade has broken its own objects or its set-up, it has neither, so that the student can still get its points.
    """
    if work is None:
        return lab
    if not can_start(lab.name, work.classroom):
        lab = with_empty_cluster(lab)
    return with_class_configmaps(lab, work.classroom.course)


def with_class_configmaps(lab: Lab, course: Course) -> Lab:
    """Return the exercise with the class's ConfigMaps as its first objects."""
    return with_first_objects(lab, class_configmaps(course, is_exercise=True))


def with_first_objects(lab: Lab, objects: list[Obj]) -> Lab:
    """Return the exercise with these objects before its own."""
    return replace(lab, beginning=replace(lab.beginning, objects=(*objects, *lab.beginning.objects)))
