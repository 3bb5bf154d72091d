"""Stores the objects that decide access, so that a check can tell what the learner has changed."""

import base64
import zlib
from collections.abc import Callable, Sequence
from functools import cache
from typing import NamedTuple

import orjson

from core.kubernetes.apiserver.access.authorization import SOURCES
from core.lib.kube.cluster_options import DEFAULT_POD_CIDR
from core.lib.kube.objects import Obj, key_of
from core.linux.network.objects import POLICIES

RESOURCES = (*SOURCES, POLICIES, "namespaces")
CONTENT = ("spec", "rules", "roleRef", "subjects")
METADATA = ("namespace", "name", "labels")

ListObjects = Callable[[str], list[Obj]]


class AccessState(NamedTuple):
    """The cluster's objects now and when the exercise opened, and the exercise's manifests and namespace."""

    current: ListObjects
    initial: ListObjects
    originals: Sequence[Obj]
    namespace: str
    pod_cidr: str = DEFAULT_POD_CIDR

    @property
    def workloads(self) -> set[str]:
        """The objects of the manifests, as `workload_of` names a workload."""
        return {f"{obj['kind']}/{key_of(obj)}" for obj in self.originals}


def take_snapshot(objects: ListObjects) -> str:
    """Return a compressed text, because each run stores it with some 130 built-in roles and bindings."""
    content = {resource: list(map(_essentials, objects(resource))) for resource in RESOURCES}
    return base64.b64encode(zlib.compress(orjson.dumps(content, option=orjson.OPT_SORT_KEYS))).decode()


def lazy_snapshot(text: Callable[[], str]) -> ListObjects:
    """Return the objects of a snapshot, which is read on first use. Most exercises have no access goal."""

    @cache
    def content() -> dict[str, list[Obj]]:
        return dict(orjson.loads(zlib.decompress(base64.b64decode(text()))))

    return lambda resource: content()[resource]


def _essentials(obj: Obj) -> Obj:
    metadata = {name: value for name, value in obj["metadata"].items() if name in METADATA}
    return {"metadata": metadata} | {name: obj[name] for name in CONTENT if name in obj}
