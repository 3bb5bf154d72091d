"""Conversions of stored data that are still to be run."""

from django.db import models

from core.models.fields import JSONField


class UpgradeStep(models.Model):
    """A conversion that needs today's code, so a migration can only request it. `core.teaching.upgrade` runs it."""

    name = models.CharField(max_length=64, primary_key=True, help_text="a module of core.teaching.upgrade")
    data = JSONField(default=dict, blank=True, help_text="values of dropped columns, and what is already converted")

    def __str__(self) -> str:
        return self.name
