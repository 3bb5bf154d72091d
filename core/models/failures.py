"""What of our own machine does not run though it should: a control loop, or all that one worker drives."""

from django.db import models

from core.models.cluster import Cluster


class Failure(models.Model):
    """A control loop or a whole cluster that fails because of an error in the simulator. Deleted when it recovers.

    The rows are for display: a worker keeps its own backoff, and a new worker retries at once. If the whole cluster
    fails, its row has no `loop`, and the `component` `worker`. `key` is the object that a running loop fails on, and is
    empty if the loop does not run.
    """

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="failures")
    component = models.CharField(max_length=32)
    node = models.CharField(max_length=63, blank=True)
    loop = models.CharField(max_length=63, blank=True)
    key = models.TextField(blank=True, help_text="the object that has been failing longest")
    keys = models.PositiveIntegerField(default=0, help_text="number of failing objects")
    error = models.TextField()
    since = models.FloatField(help_text="virtual time of the first consecutive failure")
    tries = models.PositiveIntegerField(help_text="consecutive failures")
    next_try = models.FloatField(help_text="virtual seconds")

    class Meta:
        constraints = [
            models.UniqueConstraint(fields=["cluster", "component", "node", "loop"], name="one_failure_per_loop")
        ]
        ordering = ["id"]

    def __str__(self) -> str:
        return "/".join(filter(None, (self.component, self.node, self.loop)))
