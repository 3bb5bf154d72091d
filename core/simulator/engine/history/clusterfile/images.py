"""Validates built images that come from a file: a cluster file, or an archive for `docker load`."""

import orjson

from core.kubernetes.runtime.built.images import base_of
from core.kubernetes.runtime.built.layers import layer_from_text
from core.kubernetes.runtime.built.manifest import LAYERS_MAX, MANIFEST_MAX, Manifest, Step, digest_of
from core.kubernetes.runtime.images import PullError, full_name
from core.kubernetes.runtime.signals import NUMBERS
from core.linux.kernel.inodes import Tree
from core.linux.kernel.limits import DEPTH_MAX
from core.simulator.engine.history.clusterfile.tasks import AMOUNT_MAX, TIME_MAX, is_valid_tree
from core.simulator.engine.history.clusterfile.type_checks import fits
from core.simulator.engine.nodes.image_store import DIGEST, STORE_MAX, Kind

MALFORMED = (ValueError, TypeError, LookupError, AttributeError, PullError)


def is_valid_image_record(kind: str, name: str, content: str) -> bool:
    """Return whether the workstation and the nodes can work with a record."""
    try:
        if kind == Kind.LAYER:
            return len(content) <= STORE_MAX and name == digest_of(content) and _is_layer(layer_from_text(content))
        if kind == Kind.CACHE:
            return _is_step(Step(**orjson.loads(content)))
        return name in (digest_of(content), full_name(name)) and is_valid_manifest(content)
    except MALFORMED:
        return False


def is_valid_manifest(text: str) -> bool:
    """Return whether a text is the manifest of an image whose base exists."""
    try:
        manifest = Manifest.from_text(text[:MANIFEST_MAX])
        base_of(manifest)
    except MALFORMED:
        return False
    return (
        len(text) <= MANIFEST_MAX
        and fits(manifest, Manifest)
        and all(map(_is_step, manifest.steps))
        and manifest.config.stop_signal in NUMBERS.values()
        and len(manifest.layers) <= LAYERS_MAX
        and manifest.config.working_dir.startswith("/")
    )


def _is_step(step: Step) -> bool:
    return (
        fits(step, Step)
        and 0 <= step.created <= TIME_MAX
        and 0 <= step.size <= AMOUNT_MAX
        and (not step.layer or DIGEST.fullmatch(step.layer) is not None)
    )


def _is_layer(tree: Tree) -> bool:
    return fits(tree, Tree) and is_valid_tree(tree) and all(path.count("/") <= DEPTH_MAX for path in tree)
