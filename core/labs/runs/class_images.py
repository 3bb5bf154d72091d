"""Gives a student's cluster the image descriptions and the kit of the class."""

from dataclasses import replace

from core.kits.attachment import kit_configmaps
from core.labs.model.lab import Lab
from core.models import Student
from core.runtime.descriptions.configmaps import CLASS, shared_configmaps


def with_class_images(lab: Lab, student: Student | None) -> Lab:
    """Return the lab, drill or game day with the class's ConfigMaps as its first objects."""
    if student is None:
        return lab
    course = student.classroom.course
    images = shared_configmaps(CLASS, course.images, known_images_only=course.has_known_images_only)
    images += kit_configmaps(course.kit_id)
    return replace(lab, beginning=replace(lab.beginning, objects=(*images, *lab.beginning.objects)))
