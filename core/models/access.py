"""Who may knock at a cluster's API, by tokens of which hashes are kept; and who may look on, by a link."""

from contextvars import ContextVar

from django.db import models

from core.models.cluster import Cluster
from core.models.fields import JSONField

maker: ContextVar[int | None] = ContextVar("maker", default=None)
"""The ID of the user who owns the clusters that this request creates. `core.web.common.guards.middleware` sets it."""


class ApiToken(models.Model):
    """A bearer token of one user of one cluster. Only its SHA-256 is kept; it is shown once, in a kubeconfig."""

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE, related_name="tokens")
    digest = models.CharField(max_length=64, unique=True, help_text="SHA-256 of the token, hexadecimal")
    username = models.CharField(max_length=253)
    groups = JSONField(default=list)
    expires = models.FloatField(help_text="wall-clock seconds since the Unix epoch")

    def __str__(self) -> str:
        return f"{self.username}@{self.cluster}"


class ViewLink(models.Model):
    """The link by which others look on. It opens nothing by itself: its key is made of `door` and the server's secret."""

    cluster = models.OneToOneField(Cluster, on_delete=models.CASCADE, related_name="link")
    door = models.SlugField(max_length=16, unique=True, help_text="the identifier in the link's URL")

    def __str__(self) -> str:
        return f"a link to {self.cluster}"
