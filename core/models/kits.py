"""Course kits. Classes, clusters and home directories refer to one stored copy."""

from django.db import models

from core.models.fields import JSONField


class StoredKit(models.Model):
    """The files of one version of a course. `core.terminal.kits.storage` has the format of `content`."""

    digest = models.CharField(max_length=64, primary_key=True, help_text="SHA-256 of the uncompressed content")
    name = models.CharField(max_length=100)
    created = models.FloatField(help_text="wall-clock seconds")
    used = models.FloatField(help_text="wall-clock time at which it was last uploaded or replaced")
    images = JSONField(default=dict, help_text="the descriptions that its clusters get")
    aliases = models.TextField(blank=True, default="", help_text="the aliases that its clusters get, as JSON")
    content = models.BinaryField()

    def __str__(self) -> str:
        return self.name
