"""Chooses the targets of a challenge's chaos experiment, and describes its events. Pure.

Pods that are created after the start have other names in each cluster. So the seed chooses
once, before the cluster is copied, among the Pods that both clusters have.
"""

import re
from collections.abc import Mapping
from itertools import cycle
from random import Random

from core.lib.kube.rates import parse_rate, peak_rate
from core.lib.language import marked, tr
from core.simulator.faults.experiments import parse
from core.simulator.faults.experiments.steps import Step, steps_of_round

NODE, POD = "@node", "@pod"
SCALED = marked("More users are coming, so {name} was scaled to {count} replicas.")


def resolve(experiment: str, seed: int, nodes_by_pod: Mapping[str, str]) -> str:
    """Return the experiment with its seed and its targets. A Pod's key is `NAMESPACE/NAME`.

    `@node` is a node that runs one of these Pods. Each `@pod` is the next Pod of the other nodes.
    """
    random = Random(seed)
    node = random.choice(sorted(set(nodes_by_pod.values())))
    others = sorted(pod for pod in nodes_by_pod if nodes_by_pod[pod] != node)
    pods = cycle(random.sample(others, len(others)))
    with_pods = re.sub(POD, lambda _: f"pod/{next(pods)}", experiment)
    return f"seed {seed}\n" + with_pods.replace(NODE, f"node/{node}")


def events_of(experiment: str) -> list[Step]:
    """Return the steps of a resolved experiment in order, timed in seconds from the start."""
    return steps_of_round(parse(experiment), 0, 0)


def short_title(event: Step) -> str:
    """Return a few words for the legend of a chart, in the reader's language."""
    match event.verb, event.target.split("/")[0]:
        case "load", _:
            return tr("Load of {rate}/s", rate=round(peak_rate(parse_rate(event.peer))))
        case "scale", _:
            return tr("Scaled to {count}", count=event.peer)
        case "kill", "pod":
            return tr("Pod crashed")
        case "kill", "node":
            return tr("Node failed")
    return str(event)


def announcement(event: Step) -> str:
    """Return what has happened, in the reader's language."""
    kind, name = event.target.split("/")[0], event.target.split("/")[-1]
    match event.verb, kind:
        case "load", _:
            rate = round(peak_rate(parse_rate(event.peer)))
            return tr("Users now send {rate} requests a second.", rate=rate)
        case "scale", _:
            return tr(SCALED, name=name, count=event.peer)
        case "kill", "pod":
            return tr("The container of {name} crashed. Its kubelet restarts it.", name=name)
        case "kill", "node":
            return tr("{name} lost power, and its heartbeats stopped.", name=name)
    return str(event)
