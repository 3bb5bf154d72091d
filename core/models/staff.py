"""The owner, co-teachers and assistants of a class or an upload. `core.web.common.access.staff` has their roles."""

from django.conf import settings
from django.db import models


class Staffed(models.Model):
    """Something that instructors share. `teacher` is the owner; without one, it belongs to every instructor."""

    teacher = models.ForeignKey(settings.AUTH_USER_MODEL, null=True, blank=True, on_delete=models.SET_NULL)
    co_teachers = models.ManyToManyField(settings.AUTH_USER_MODEL, related_name="+")
    assistants = models.ManyToManyField(settings.AUTH_USER_MODEL, related_name="+")
    is_private = models.BooleanField(default=False, db_default=False, help_text="closed to other instructors")

    class Meta:
        abstract = True


class Upload(Staffed):
    """The staff of an uploaded zip of exercises. An upload without a row has no owner."""

    name = models.CharField(max_length=80, unique=True, help_text="its folder among the uploads")

    def __str__(self) -> str:
        return self.name
