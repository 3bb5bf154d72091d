"""The columns of a student's request for help, which an assignment's work and a team's member share."""

from django.db import models


class WithHelpRequest(models.Model):
    """`core.teaching.classes.console.help_requests` changes the fields."""

    help_requested = models.FloatField(null=True, help_text="wall-clock seconds; null without an open request")
    help_answered = models.FloatField(null=True, help_text="wall-clock time at which staff answered the last request")

    class Meta:
        abstract = True
