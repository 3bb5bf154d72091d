"""Stores a cluster's built images: its registry, and the images and build cache of its workstation."""

import re
from collections.abc import Mapping
from dataclasses import dataclass

from django.db.models import Count, QuerySet, Sum
from django.db.models.functions import Length

from core.kubernetes.runtime.built.layers import layer_from_text
from core.kubernetes.runtime.built.registry import Registry, Repository
from core.kubernetes.runtime.references import parse_reference
from core.linux.kernel.inodes import Tree
from core.models import Container, Image, ImageRecord
from core.models.store import store

Kind = ImageRecord.Kind
Changes = Mapping[tuple[str, str], str | None]
"""(kind, name) → the new content, or None to delete the record."""

STORE_MAX, RECORDS_MAX = 16 << 20, 2000
DIGEST = re.compile(r"sha256:[0-9a-f]{64}")


class StoreFull(Exception):
    """The cluster cannot store more images."""


@dataclass(frozen=True)
class ImageStore(Registry):
    """Holds nothing in memory, so every process sees a push at once."""

    cluster_id: int

    def repository(self, name: str) -> Repository:
        """Return what exists of a repository."""
        rows = self._rows(Kind.PUSHED, Kind.LOCAL).filter(name__startswith=name).values_list("kind", "name")
        own = [(kind, each) for kind, each in rows if parse_reference(each).repository_name == name]
        return Repository(
            pushed=frozenset(each for kind, each in own if kind == Kind.PUSHED),
            local=frozenset(each for kind, each in own if kind == Kind.LOCAL),
        )

    def manifest(self, name: str) -> str:
        """Return the manifest that was pushed under a full name, or nothing."""
        return self.get(name, Kind.PUSHED)

    def pushed_tags(self) -> dict[str, str]:
        """Return the digest of each full name with a tag, the oldest push first."""
        pushed = self.all(Kind.PUSHED)
        digests = {manifest: name.partition("@")[2] for name, manifest in pushed.items() if "@" in name}
        return {name: digests.get(manifest, "") for name, manifest in pushed.items() if "@" not in name}

    def layer(self, digest: str) -> Tree:
        """Return the files and whiteouts of a layer."""
        return layer_from_text(self.get(digest, Kind.LAYER) or "{}")

    def get(self, name: str, *kinds: str) -> str:
        """Return the content of a record, or nothing."""
        return self._rows(*kinds).filter(name=name).values_list("content", flat=True).first() or ""

    def all(self, *kinds: str) -> dict[str, str]:
        """Return the contents of records by name, the oldest first."""
        return dict(self._rows(*kinds).order_by("id").values_list("name", "content"))

    def write(self, changes: Changes) -> None:
        """Make all changes or none. Raises StoreFull.

        A full store first drops the build cache and the pushed images that have lost their tags.
        """
        with store.transaction(self.cluster_id):
            for kind in {kind for kind, _ in changes}:
                self._rows(kind).filter(name__in=[name for each, name in changes if each == kind]).delete()
            added = ImageRecord.objects.bulk_create(
                ImageRecord(cluster_id=self.cluster_id, kind=kind, name=name, content=content)
                for (kind, name), content in changes.items()
                if content is not None
            )
            if added and self._is_full():
                self._make_room()

    def collect_garbage(self) -> int:
        """Delete the layers that no image, node or container refers to. Return their size."""
        with store.transaction(self.cluster_id):
            referring = self._rows(Kind.CACHE, Kind.LOCAL, Kind.PULLED, Kind.PUSHED)
            texts = {*referring.values_list("content", flat=True), *self._manifests_on_nodes()}
            used = {digest for text in texts for digest in DIGEST.findall(text)}
            stored = self._rows(Kind.LAYER).values_list("name", Length("content"))
            unused = {name: size for name, size in stored if name not in used}
            self._rows(Kind.LAYER).filter(name__in=unused).delete()
        return sum(unused.values())

    def _make_room(self) -> None:
        pushed = self.all(Kind.PUSHED)
        tagged = {content for name, content in pushed.items() if "@" not in name}
        self._rows(Kind.PUSHED).filter(name__in=[name for name in pushed if pushed[name] not in tagged]).delete()
        self._rows(Kind.CACHE).delete()
        self.collect_garbage()
        if self._is_full():
            raise StoreFull

    def _manifests_on_nodes(self) -> set[str]:
        images = Image.objects.filter(cluster_id=self.cluster_id).values_list("data", flat=True)
        containers = Container.objects.filter(cluster_id=self.cluster_id).values_list("data", flat=True)
        in_use = {each["config"].get("image_manifest", "") for each in containers}
        mounts = (mount for each in containers for mount in each["config"].get("volume_mounts", ()))
        in_use |= {mount["image"]["manifest"] for mount in mounts if mount.get("image")}
        return in_use | {each.get("manifest", "") for each in images}

    def _is_full(self) -> bool:
        totals = self._rows(*Kind).aggregate(size=Sum(Length("content"), default=0), count=Count("id"))
        return bool(totals["size"] > STORE_MAX or totals["count"] > RECORDS_MAX)

    def _rows(self, *kinds: str) -> QuerySet[ImageRecord]:
        return ImageRecord.objects.filter(cluster_id=self.cluster_id, kind__in=kinds)
