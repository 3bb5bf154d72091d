"""What the web processes share about the load of the instance: its latest episode of strain, and who waits for a cluster."""

from django.db import models

from core.models.classroom import AssignmentWork
from core.models.prepared import prepared


class ServerLoad(models.Model):
    """At most one row, for strain and admissions (`core.simulator.engine.capacity`). Times are wall-clock seconds."""

    ID = 1

    strained_since = models.FloatField(default=0, help_text="time of the first strained sample of the latest episode")
    strained_at = models.FloatField(default=0, help_text="time of its last strained sample")
    running = models.PositiveIntegerField(default=0, help_text="running clusters in that sample")
    slow = models.PositiveIntegerField(default=0, help_text="how many of them had a clock that lost time")
    page_wait = models.FloatField(default=0, help_text="the longest of its average waits, in seconds")
    admitted_at = models.FloatField(default=0, help_text="time at which the last student was admitted")
    allowance = models.FloatField(default=0, help_text="how many more students could be admitted at that time")

    class Meta:
        verbose_name_plural = "server load"

    def __str__(self) -> str:
        return "server load"

    @classmethod
    def read(cls) -> ServerLoad:
        """Return the row, or an unsaved one if there is none."""
        return next(iter(_load()), None) or cls(pk=cls.ID)

    @classmethod
    def lock(cls) -> ServerLoad:
        """Return the row, and hold it until the transaction ends."""
        return cls.objects.select_for_update().get_or_create(pk=cls.ID)[0]


@prepared
def _load() -> models.QuerySet[ServerLoad]:
    return ServerLoad.objects.filter(pk=ServerLoad.ID)


class WaitingStudent(models.Model):
    """A student who waits for a cluster (`core.teaching.classes.waiting_line`). The ID gives the order of arrival."""

    student = models.OneToOneField(AssignmentWork, on_delete=models.CASCADE, related_name="+")
    arrived = models.FloatField(null=True, help_text="wall-clock start of the wait, which an absence resets")
    polled = models.FloatField(help_text="approximate wall-clock time of the waiting page's last request")

    def __str__(self) -> str:
        return str(self.student)
