"""The labs, drills and demos that instructors write in the browser. `core.teaching.material.drafts` changes them."""

import io
import zipfile
from collections.abc import Mapping

from django.conf import settings
from django.db import models

from core.models.cluster import Cluster
from core.models.fields import JSONField


class ExerciseDraft(models.Model):
    """An instructor's private copy of the files of one exercise. Students get only what was published from it."""

    class Kind(models.TextChoices):
        LAB = "lab"
        DRILL = "drill"
        DEMO = "demo"

    owner = models.ForeignKey(
        settings.AUTH_USER_MODEL,
        null=True,
        on_delete=models.CASCADE,
        related_name="+",
        help_text="null on a private server without a login",
    )
    kind = models.CharField(max_length=8, choices=Kind)
    name = models.CharField(max_length=63, help_text="the exercise's name; it can change until it is published")
    archive = models.BinaryField(help_text="a zip file with the exercise's files")
    version = models.PositiveBigIntegerField(default=1, help_text="counts the changes of the files")
    changed = models.FloatField(default=0, help_text="wall-clock time of the last change of the files")
    upload = models.CharField(max_length=80, blank=True, help_text="the upload that has the published exercise")
    published_digest = models.CharField(
        max_length=64, blank=True, help_text="a hash of the published files on which the draft is based"
    )
    cluster = models.OneToOneField(
        Cluster, null=True, on_delete=models.SET_NULL, related_name="draft", help_text="the author works in it"
    )
    trial_cluster = models.OneToOneField(
        Cluster,
        null=True,
        on_delete=models.SET_NULL,
        related_name="tried_draft",
        help_text="the author tries the draft in it as a student",
    )
    supplied_files = JSONField(default=dict, help_text="path → hash of each file that a replay put into the home")
    editor_state = JSONField(default=dict, help_text="what the editor keeps that is no part of the exercise")
    proof = JSONField(default=dict, help_text="the result of the last proof")

    def __str__(self) -> str:
        return self.name

    @property
    def files(self) -> dict[str, bytes]:
        """The content of each file, by its path in the exercise's folder."""
        with zipfile.ZipFile(io.BytesIO(self.archive)) as archive:
            return {path: archive.read(path) for path in archive.namelist()}

    @files.setter
    def files(self, files: Mapping[str, bytes]) -> None:
        packed = io.BytesIO()
        with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED, compresslevel=1) as archive:
            for path, content in files.items():
                archive.writestr(path, content)
        self.archive = packed.getvalue()
