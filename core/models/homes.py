"""The home directories of learners, which the terminal's workstation mounts."""

from typing import Any

from django.conf import settings
from django.db import models
from django.db.models.signals import post_delete
from django.dispatch import receiver

from core.models.classroom import Enrollment
from core.models.fields import JSONField
from core.models.prepared import prepared


class Home(models.Model):
    """The home directory of a user, of a student, of an exam, or of the local user, who has no login."""

    owner = models.CharField(max_length=40, unique=True, help_text="`user/ID`, `student/ID`, `exam/ID` or `local`")
    user = models.OneToOneField(settings.AUTH_USER_MODEL, null=True, on_delete=models.CASCADE, related_name="+")
    exam = models.OneToOneField("Exam", null=True, on_delete=models.CASCADE, related_name="home")
    revision = models.PositiveBigIntegerField(default=0, help_text="counts changes, so that other copies reload")
    stored_lines = JSONField(default=dict, help_text="web process → number of its last line in the history and the log")

    def __str__(self) -> str:
        return self.owner


@prepared
def homes_with_id(home_id: int) -> models.QuerySet[Home]:
    """Return the home directory in a list, which is empty if it was deleted."""
    return Home.objects.filter(pk=home_id)


class StudentHome(models.Model):
    """Gives a student a home directory. A person has one `Enrollment` in each class, and these share a directory."""

    student = models.OneToOneField(Enrollment, primary_key=True, on_delete=models.CASCADE, related_name="+")
    home = models.ForeignKey(Home, on_delete=models.CASCADE, related_name="students")

    def __str__(self) -> str:
        return f"the home directory of student {self.pk}"


class HomeFile(models.Model):
    """A file, directory or symbolic link. Writers lock the `Home` row, which keeps paths unique.

    A directory from a kit also stands for all that the kit has in it, except for the paths with rows of their own.
    """

    home = models.ForeignKey(Home, on_delete=models.CASCADE, related_name="files")
    path = models.TextField(help_text="starts with / at the home directory; one character for each byte")
    kind = models.CharField(max_length=16)
    content = models.BinaryField(help_text="of a file, or the target of a link")
    kit = models.ForeignKey(
        "StoredKit",
        null=True,
        on_delete=models.PROTECT,
        related_name="+",
        help_text="if set, the content is a path in this kit",
    )
    zeros = models.PositiveIntegerField(help_text="NUL bytes that follow the content")
    mode = models.PositiveSmallIntegerField()
    modified = models.FloatField(help_text="wall-clock seconds")

    def __str__(self) -> str:
        return self.path


@receiver(post_delete, sender=StudentHome)
def delete_unused_home(instance: StudentHome, **_: Any) -> None:
    """Delete a home directory with its last student."""
    Home.objects.filter(pk=instance.home_id, students=None).delete()
