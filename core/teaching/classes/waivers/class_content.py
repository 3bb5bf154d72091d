"""What a class adds to the cluster of each student, in a form that a job can take."""

import re
from typing import NamedTuple

from core.lib.kube.objects import Obj
from core.lib.language import noted
from core.models import Course, StoredKit
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.class_images import class_configmaps, with_first_objects
from core.teaching.scripts.script import Script
from core.terminal.kits.kit import MOUNT
from core.terminal.kits.storage import load

NEEDS_KIT = noted("Its solution uses files of the class’s kit, which the check cannot download.")
BEFORE_HOST = r"(?:://|@|-k[ =]+|kustomize +)"  # in a URL, a Git remote or a remote kustomization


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

    def is_needed_by(self, *scripts: Script) -> bool:
        """Return whether a script names a host or the folder of the stored kit.

        A script's shell lacks the kit, but a student's has it. So the failure of such a script proves nothing.
        """
        if self.kit is None:
            return False
        hosts = load(self.kit.pk).hosts - {""}
        addresses = [re.escape(MOUNT), *(BEFORE_HOST + re.escape(host) for host in hosts)]
        texts = ("\n".join([each.command, *each.given]) for script in scripts for each in script.commands)
        return any(re.search(rf"(?:{'|'.join(addresses)})\b", text) for text in texts)


NO_CLASS = ClassContent([])
