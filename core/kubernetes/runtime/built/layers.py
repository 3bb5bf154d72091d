"""Stacks built layers on those of the base image.

The kernel knows whiteouts only in a container's writable layer. So the files that a built layer deletes are left out of
the layers below it here, while the stored layers keep them.
"""

from weakref import WeakValueDictionary

import orjson

from core.kubernetes.runtime.built.images import base_of
from core.kubernetes.runtime.built.manifest import Manifest
from core.kubernetes.runtime.built.registry import Registry
from core.kubernetes.runtime.images import Image
from core.kubernetes.runtime.rootfs import layers_of
from core.linux.kernel.inodes import DIRECTORY, WHITEOUT, Layer, Tree, parent_of, tree_from_row

NAME_MAX = 60  # characters of the instruction that names a layer


class BuiltLayer(Layer):
    """A built layer, with the layers `below` it as it leaves them."""

    def __init__(self, name: str, changes: Tree, below: tuple[Layer, ...]) -> None:
        super().__init__(name, {path: inode for path, inode in changes.items() if inode.kind != WHITEOUT})
        hidden = {path for path, inode in changes.items() if inode.kind != DIRECTORY or inode.opaque}
        self.below = tuple(_without(layer, hidden) for layer in below)


_in_use: WeakValueDictionary[tuple[Registry, str], BuiltLayer] = WeakValueDictionary()
"""The top layer by image ID, so that replicas share their files."""


def image_layers(image: Image, registry: Registry) -> tuple[Layer, ...]:
    """Return the layers of any image, from the bottom up."""
    return stacked_layers(image.manifest, registry) if image.manifest else layers_of(image)


def published_layers(image: Image) -> tuple[Layer, ...]:
    """Return the layers of an image without those that were built here."""
    return layers_of(base_of(image.manifest) if image.manifest else image)


def stacked_layers(manifest: Manifest, registry: Registry) -> tuple[Layer, ...]:
    """Return the layers of a built image, from the bottom up."""
    key = (registry, manifest.id)
    if (top := _in_use.get(key)) is not None:
        return (*top.below, top)
    layers = layers_of(base_of(manifest))
    for step in manifest.layers:
        top = BuiltLayer(step.instruction[:NAME_MAX], registry.layer(step.layer), layers)
        layers = (*top.below, top)
    if top is not None:
        _in_use[key] = top
    return layers


def layer_text(changes: Tree) -> str:
    """Return the stored form of a layer, from which its digest is computed."""
    return orjson.dumps(dict(sorted(changes.items()))).decode()


def layer_from_text(text: str) -> Tree:
    """Return the layer that was stored as `text`."""
    return tree_from_row(orjson.loads(text))


def _without(layer: Layer, hidden: set[str]) -> Layer:
    def is_hidden(path: str) -> bool:
        while path != "/" and path not in hidden:
            path = parent_of(path)
        return path != "/"

    visible = {path: inode for path, inode in layer.tree.items() if not is_hidden(path)}
    return layer if len(visible) == len(layer.tree) else Layer(layer.name, visible)
