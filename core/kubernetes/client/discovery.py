"""Discovery for control loops: the resources of the cluster, according to the informer of CustomResourceDefinitions."""

from core.kubernetes.client.informer import Informers
from core.lib.kube.objects import Obj
from core.lib.kube.registry import BUILT_IN, Registry
from core.lib.kube.resources import CRDS


class _Discovery:
    def __init__(self, informers: Informers) -> None:
        self.informer = informers(CRDS)
        self.definitions: list[Obj] = []
        self.registry = BUILT_IN


def discover(informers: Informers) -> Registry:
    """Return the cluster's built-in and custom API resources. Do not call this from an event handler."""
    known = informers.once(_Discovery)
    definitions = list(known.informer)
    if definitions != known.definitions:
        known.definitions, known.registry = definitions, Registry(definitions, known.registry)
    return known.registry
