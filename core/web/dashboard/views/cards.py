"""A cluster as a card: how it is in three numbers, and a miniature of its picture."""

from collections import defaultdict
from collections.abc import Iterable
from dataclasses import dataclass

import orjson

from core.analysis.readmodel.hidden_components import status_shown
from core.analysis.readmodel.pod_states import tone_of
from core.lib.kube.objects import Obj
from core.lib.kube.podsummary import summary
from core.models import ChaosExperiment, Cluster, ClusterObject
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.engine.lifecycle.status import Status
from core.web.dashboard.marks.pods import color_class, name_of
from core.web.dashboard.views.miniature import Miniature, miniature


@dataclass(frozen=True, slots=True)
class Card:
    """`ready` counts nodes, `running` pods. `asleep`: for how many wall
    seconds, None when it is awake; `waits` is the chaos experiment that is suspended with it."""

    cluster: Cluster
    status: Status
    miniature: Miniature
    ready: int
    pods: int
    running: int
    asleep: float | None
    waits: str


def card_of(cluster: Cluster) -> Card:
    """As it is now."""
    status, tones = status_shown(cluster), defaultdict(list)
    for pod in pods_of(cluster):
        tones[pod["spec"].get("nodeName", "")].append(f"{tone_of(summary(pod).word)} {color_class(name_of(pod)[0])}")
    return Card(
        cluster=cluster,
        status=status,
        miniature=miniature(status["etcd"]["members"], status["nodes"], tones),
        ready=sum(node["ready"] for node in status["nodes"]),
        pods=sum(map(len, tones.values())),
        running=sum(tone.startswith("ok ") for found in tones.values() for tone in found),
        asleep=None if cluster.asleep is None else WallClock().wall() - cluster.asleep,
        waits=str(ChaosExperiment.running(cluster.pk) or "") if cluster.asleep else "",
    )


def pods_of(cluster: Cluster) -> Iterable[Obj]:
    """Of one that sleeps they are read and not kept: nobody has it in memory."""
    if cluster.asleep is not None:
        return map(
            orjson.loads, ClusterObject.objects.filter(cluster=cluster, resource="pods").values_list("value", flat=True)
        )
    cache = server_of(cluster.pk).cache
    cache.catch_up()
    return cache.all("pods")
