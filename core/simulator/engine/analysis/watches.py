"""Finds out which resources a component watches.

The process that runs the component may be busy or down. This module therefore starts the component's loops again
against an empty cluster, where they do nothing but register their informers (`Informers.concerns`).
"""

import random
from collections.abc import Callable, Sequence
from functools import lru_cache, partial

from django.conf import settings
from django.utils.module_loading import import_string

from core.kubernetes.client import Agenda, Context, Informers, LoopId, Reconciler
from core.kubernetes.cloud import CloudContext, Machines
from core.kubernetes.controllers import ManagerContext
from core.kubernetes.runtime import Disk, NodeContext
from core.kubernetes.runtime.tasks import Tasks
from core.kubernetes.runtime.volumes import Unsaved, Volumes
from core.lib.kube.errors import ApiError, Unavailable
from core.lib.kube.objects import Obj
from core.lib.kube.requests import Request
from core.models import Cluster
from core.simulator.engine.components import CONTROL_LOOPS, NODE_LOCAL


class EmptyTransport:
    """The transport to an empty cluster."""

    def execute(self, requests: Sequence[Request]) -> list[Obj | ApiError]:
        """Nobody answers."""
        return [Unavailable("there is no API server") for _ in requests]

    def list_all(self, resource: str) -> tuple[list[Obj], int]:
        """Nothing, as of the beginning."""
        return [], 0

    def events_since(self, revision: int) -> tuple[()]:
        """Nothing ever happens."""
        return ()


def detached_context(
    context_class: Callable[..., Context], loop_id: LoopId, agenda: Agenda[Reconciler], informers: Informers, seed: str
) -> Context:
    """Return a context for a control loop that runs outside a cluster. It discards Events and journal entries."""
    return context_class(
        agenda=agenda,
        informers=informers,
        random=random.Random(seed),
        send=lambda request, failed: None,
        record=lambda event: None,
        is_watched=lambda: False,
        id=loop_id,
        profile=Cluster.Profile.INSTANT,
        starts=1,
        is_driven=True,
    )


@lru_cache(maxsize=256)
def watches_of(kind: str, node: str = "") -> Informers:
    """The informers of a component as they are when its loops have begun; without any for what has no loops."""
    informers = Informers(EmptyTransport())
    agenda: Agenda[Reconciler] = Agenda(0.0)
    nothing = Volumes(Unsaved(), {})
    given: dict[str, Callable[..., Context]] = {
        "controller-manager": partial(
            ManagerContext, authority=import_string(settings.CLUSTER_AUTHORITY)(settings.DATA_DIR, 0, lambda: 0.0)
        ),
        "cloud-controller-manager": partial(CloudContext, machines=Machines()),
        **dict.fromkeys(NODE_LOCAL, partial(NodeContext, disk=Disk(node), volumes=nothing, tasks=Tasks(nothing))),
    }
    for factory in CONTROL_LOOPS.get(kind, ()):
        loop_id = LoopId(kind, node, factory.name)
        loop = factory(detached_context(given.get(kind, Context), loop_id, agenda, informers, seed=kind))
        loop.start()
        loop.open()
    return informers
