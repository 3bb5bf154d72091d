"""What a class adds to the cluster of each student, in a form that a job can take."""

from typing import NamedTuple

from core.lib.kube.objects import Obj
from core.models import Course, StoredKit
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.class_images import class_configmaps, with_first_objects


class ClassContent(NamedTuple):
    """The ConfigMaps of a class's images and kit, and the kit itself. An upload's own proof has neither."""

    configmaps: list[Obj]
    kit: StoredKit | None = None

    @classmethod
    def of(cls, course: Course | None) -> ClassContent:
        """Return the content of a class."""
        return cls(class_configmaps(course, is_exercise=True), course.kit) if course else NO_CLASS

    def add_to(self, lab: Lab) -> Lab:
        """Return the exercise as a student of the class starts it."""
        return with_first_objects(lab, self.configmaps)

    def store_kit(self) -> None:
        """In a job: copy the kit to the job's own database, so that Pods can download its files."""
        if self.kit:
            StoredKit.objects.bulk_create([self.kit], ignore_conflicts=True)


NO_CLASS = ClassContent([])
