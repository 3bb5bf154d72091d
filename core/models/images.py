"""The images that were built for a cluster."""

from django.db import models

from core.models.cluster import Cluster


class ImageRecord(models.Model):
    """A layer, a tag or an entry of the build cache. `content` is JSON, stored as text because digests depend on it."""

    class Kind(models.TextChoices):
        LAYER = "layer"  # files, by digest
        CACHE = "cache"  # a step, by the digest of its inputs
        LOCAL = "local"  # a manifest that was built or tagged on the workstation, by full name or else by image ID
        PULLED = "pulled"  # a manifest that the workstation has pulled, by full name
        PUSHED = "pushed"  # a manifest in the registry, by full name with a tag or a digest

    cluster = models.ForeignKey(Cluster, on_delete=models.CASCADE)
    kind = models.CharField(max_length=8, choices=Kind)
    name = models.CharField(max_length=512)
    content = models.TextField()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["cluster", "kind", "name"], name="one_image_record_per_name")]

    def __str__(self) -> str:
        return f"{self.kind}/{self.name}"
