"""The images on a node, and their layers."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from itertools import groupby

from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.base_layers import MB, base_name
from core.kubernetes.runtime.cri import progress
from core.kubernetes.runtime.images import PullError, full_name, resolve
from core.kubernetes.runtime.records import StoredImage
from core.lib.language import tr, trn
from core.web.dashboard.parts.node_model import Image, Layer, LayerGroup

DIGEST_SHOWN = 19  # characters, with `sha256:`


def short_name(reference: str) -> str:
    """Return an image's name without its registry and path, such as `nginx:1.27`."""
    name, at, digest = reference.rpartition("/")[2].partition("@")
    return name + at + digest[:DIGEST_SHOWN]


class NodeImages:
    """A node's image store at the cluster time `now`."""

    def __init__(self, disk: Disk, now: float) -> None:
        self._images, self._now = disk.images, now
        self._users: defaultdict[str, set[str]] = defaultdict(set)  # the digests of the images that have a layer
        for image in disk.images:
            for layer in image.layers:
                self._users[layer.digest].add(image.id.rpartition("@")[2])

    def listed(self) -> list[Image]:
        """Return all images, the newest first."""
        images = sorted(self._images, key=lambda image: -image.started_at)
        return [Image(short_name(image.name), image.done_at > self._now) for image in images]

    def find(self, *references: str) -> StoredImage | None:
        """Return the first of these images that the node has, or is pulling."""
        for reference in references:
            try:
                if stored := self._images.get(reference) or self._images.get(full_name(reference)):
                    return stored
            except PullError:
                continue
        return None

    def layers(self, image: StoredImage) -> list[LayerGroup]:
        """Return an image's layers from the top down: the base by itself, and the others by whether they are shared."""
        groups = []
        for (base, is_shared), members in groupby(self._described(image), key=lambda each: each[:2]):
            layers = [layer for _, _, layer in members]
            is_pulling = any(layer.end for layer in layers)
            name = base or trn("{count} layer", "{count} layers", len(layers))
            words = [name, _size(layers)]
            if is_shared and not is_pulling:
                words.append(tr("already here") if image.done_at > self._now else tr("shared"))
            groups.append(LayerGroup(" · ".join(words), layers, is_shared, is_pulling))
        return groups[::-1]

    def _described(self, image: StoredImage) -> Iterator[tuple[str, bool, Layer]]:
        """Yield the name of each layer's base, whether another image has it, and its progress."""
        start = image.started_at
        for index, (stored, fraction) in enumerate(progress(image, self._now)):
            base = "" if index else base_name(stored.digest, stored.size)
            if base and not (image.manifest or resolve(image.name).known):
                base = tr("base layer")  # the simulator only assumes which one it is
            times = (start, stored.done_at) if fraction < 1 else ()
            yield base, len(self._users[stored.digest]) > 1, Layer(stored.size, round(fraction, 2), *times)
            start = max(start, stored.done_at)


def _size(layers: Sequence[Layer]) -> str:
    size = sum(layer.size for layer in layers)
    return f"{round(size / MB)} MB" if size >= MB else f"{max(1, round(size / 1000))} kB"
