"""The commands of cluster scenarios, a function each: `COMMANDS` is the table."""

import argparse
import re
from collections.abc import Callable
from typing import Any

import yaml

from core.analysis.readmodel.history import name_of
from core.analysis.readmodel.packets import read as send
from core.journal.events import WatchDelivered
from core.journal.reading import after, newest
from core.journal.sentences import sentence
from core.kubernetes.apiserver.admission.switching import NotSwitched, UnknownPlugin, switch
from core.kubernetes.client import LoopId
from core.kubernetes.kubelet.serving import container_id, read_log
from core.lib.kube.errors import ApiError
from core.lib.kube.holders import leader_of
from core.lib.kube.nodes import pressures
from core.lib.kube.objects import Obj, is_true
from core.lib.kube.podlogs import LogOptions
from core.lib.kube.quantities import milli, whole
from core.lib.kube.resources import LEASES, REGISTRY, Resource
from core.lib.kube.storage import ATTACHMENTS, CLAIMS
from core.models import Cluster, JournalEntry, Revision
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.injection import node_drain
from core.simulator.engine.lifecycle.status import as_text, cluster_status
from core.simulator.faults import VERBS, NothingToDo, UnknownTarget, act
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import START, World


class Stage:
    """What a scenario plays on: at most one world."""

    def __init__(self) -> None:
        self.world: World | None = None
        self.seen = 0  # journal entries already told
        self.heard = 0  # and those of watches

    @property
    def on(self) -> World:
        assert self.world is not None, "a scenario begins with `cluster`"
        return self.world


def execute(stage: Stage, words: list[str], given: str) -> str:
    """Run one command; API errors and refusals are output, as a terminal shows them."""
    command = COMMANDS.get(words[0])
    assert command is not None, f"no command {words[0]!r}; there are: {', '.join(COMMANDS)}"
    try:
        return command(stage, words[1:], given)
    except ApiError as error:
        return f"Error from server ({error.reason or error.code}): {error.message}"
    except (UnknownTarget, NothingToDo) as error:
        return f"refused: {error}"


def cluster(stage: Stage, words: list[str], given: str) -> str:
    """`cluster [--members 3] [--workers 3] [--profile instant] [--seed 1]`: a fresh one, given time to register."""
    parser = argparse.ArgumentParser()
    for name, default in (("members", 3), ("workers", 3), ("seed", 1)):
        parser.add_argument(f"--{name}", type=int, default=default)
    parser.add_argument("--profile", default="instant")
    options = vars(parser.parse_args(words))
    stage.world = World(**options)
    stage.on.run(1)
    stage.seen = JournalEntry.objects.count()
    return f"{options['members']} members, {options['workers']} workers"


def apply(stage: Stage, words: list[str], given: str) -> str:
    """Create each YAML document, or patch it when it is there already."""
    lines = []
    for obj in yaml.safe_load_all(given):
        row = row_of(obj)
        namespace = obj["metadata"].setdefault("namespace", "default") if row.namespaced else ""
        name = obj["metadata"]["name"]
        try:
            stage.on.get(row.name, namespace, name)
            stage.on.patch(row.name, namespace, name, obj)
            done = "configured"
        except ApiError as error:
            if error.code != 404:
                raise
            stage.on.create(row.name, obj)
            done = "created"
        lines.append(f"{row.singular}{'.' * bool(row.group)}{row.group}/{name} {done}")
    return "\n".join(lines)


def row_of(obj: Obj) -> Resource:
    return next(row for row in REGISTRY.values() if (row.api_version, row.kind) == (obj["apiVersion"], obj["kind"]))


def run(stage: Stage, words: list[str], given: str) -> str:
    """`run SECONDS`: let virtual time pass."""
    stage.on.run(float(words[0].removesuffix("s")))
    return ""


def patch(stage: Stage, words: list[str], given: str) -> str:
    """`patch RESOURCE NAME` with a merge patch as YAML."""
    resource, name = words
    row = REGISTRY[resource]
    stage.on.patch(row.name, "default" if row.namespaced else "", name, yaml.safe_load(given))
    return f"{row.singular}/{name} patched"


def delete(stage: Stage, words: list[str], given: str) -> str:
    """`delete RESOURCE NAME [--force]`: forced, nobody is waited for."""
    resource, name, *forced = words
    row = REGISTRY[resource]
    options = {"gracePeriodSeconds": 0} if forced == ["--force"] else {}
    stage.on.api("delete", row.name, "default" if row.namespaced else "", name, options=options)
    return f"{row.singular}/{name} {'force ' if forced else ''}deleted"


def volumes(stage: Stage, words: list[str], given: str) -> str:
    """Each claim: its phase, and the nodes that its volume is attached to, or on its way to or from."""
    attachments = stage.on.all(ATTACHMENTS)
    lines = []
    for claim in stage.on.all(CLAIMS, "default"):
        volume = claim["spec"].get("volumeName")
        on = [each for each in attachments if each["spec"]["source"]["persistentVolumeName"] == volume]
        places = [f"{place(each)} {each['spec']['nodeName']}" for each in on]
        lines.append(f"{claim['metadata']['name']}: {', '.join([claim['status']['phase'], *places])}")
    return "\n".join(lines)


def place(attachment: Obj) -> str:
    if "deletionTimestamp" in attachment["metadata"]:
        return "being detached from"
    return "attached to" if attachment.get("status", {}).get("attached") else "being attached to"


def pods(stage: Stage, words: list[str], given: str) -> str:
    """How many pods are on each node, by what they are: the picture in one line a node."""
    tally: dict[str, list[str]] = {}
    for pod in stage.on.all("pods", "default"):
        tally.setdefault(pod["spec"].get("nodeName", "(unscheduled)"), []).append(phase(pod))
    return "\n".join(
        f"{node}: {', '.join(f'{states.count(state)} {state}' for state in sorted(set(states)))}"
        for node, states in sorted(tally.items())
    )


def phase(pod: Obj) -> str:
    if "deletionTimestamp" in pod["metadata"]:
        return "Terminating"
    return "Ready" if is_true(pod, "Ready") else str(pod.get("status", {}).get("phase", "Pending"))


def conditions(stage: Stage, words: list[str], given: str) -> str:
    """`conditions NODE`: what it is short of, and its taints."""
    node = stage.on.get("nodes", "", words[0])
    taints = [f"{taint['key']}:{taint['effect']}" for taint in node["spec"].get("taints") or ()]
    return f"{', '.join(pressures(node)) or 'no pressure'}; {', '.join(taints) or 'no taints'}"


def top(stage: Stage, words: list[str], given: str) -> str:
    """As `kubectl top pods` or `top nodes` reads it from metrics.k8s.io."""
    items = stage.on.api("list", f"{words[0]}.metrics.k8s.io")["items"]
    return "\n".join(f"{item['metadata']['name']}: {used(item)}" for item in items) or "no metrics yet"


def used(item: Obj) -> str:
    usages = [item["usage"]] if "usage" in item else [container["usage"] for container in item["containers"]]
    return f"{sum(milli(usage['cpu']) for usage in usages)}m {sum(whole(usage['memory']) for usage in usages) >> 20}Mi"


def hpa(stage: Stage, words: list[str], given: str) -> str:
    """`hpa NAME`: its targets and numbers of pods, as `kubectl get hpa` has them."""
    found = stage.on.get("horizontalpodautoscalers.autoscaling", "default", words[0])
    status = found["status"]
    measured = [metric["resource"]["current"]["averageUtilization"] for metric in status.get("currentMetrics") or ()]
    wanted = [metric["resource"]["target"]["averageUtilization"] for metric in found["spec"]["metrics"]]
    shown = ", ".join(f"{now}%/{then}%" for now, then in zip(measured, wanted, strict=True))
    return f"cpu {shown}, {status.get('currentReplicas', 0)} there, {status['desiredReplicas']} wanted"


def nodes(stage: Stage, words: list[str], given: str) -> str:
    return "\n".join(
        f"{node['metadata']['name']}: {'Ready' if is_true(node, 'Ready') else 'NotReady'}"
        for node in stage.on.all("nodes")
    )


def rollout(stage: Stage, words: list[str], given: str) -> str:
    """The ReplicaSets of a Deployment by revision: desired and ready pods, and the image."""
    sets = [
        item
        for item in stage.on.all("replicasets.apps", "default")
        if item["metadata"]["ownerReferences"][0]["name"] == words[0]
    ]
    sets.sort(key=lambda item: int(item["metadata"]["annotations"]["deployment.kubernetes.io/revision"]))
    return "\n".join(
        f"revision {item['metadata']['annotations']['deployment.kubernetes.io/revision']}:"
        f" {item['spec']['replicas']} desired, {item['status'].get('readyReplicas', 0)} ready,"
        f" {item['spec']['template']['spec']['containers'][0]['image']}"
        for item in sets
    )


def events(stage: Stage, words: list[str], given: str) -> str:
    """`events REASON…`: the messages of events with one of these reasons, by object kind. Volumes are named by lot."""
    return "\n".join(
        f"{event['involvedObject']['kind']}: {event['reason']}: {re.sub('pvc-[0-9a-f-]{36}', 'pvc-…', event['message'])}"
        for event in sorted(
            stage.on.all("events", "default"), key=lambda event: int(event["metadata"]["resourceVersion"])
        )
        if event["reason"] in words
    )


def connect(stage: Stage, words: list[str], given: str) -> str:
    """`connect FROM TO [TIMES]`: how connections fare, one after the other; the ends are named as panels are."""
    sender, receiver, *times = words
    lines = []
    moment = moment_of(stage.on)
    for number in range(1, int(times[0]) + 1 if times else 2):
        walk = send(moment, sender, receiver, "", str(number)).walk
        seen = f" by {walk.receiver}, which sees {walk.seen.source}" if walk.verdict == "answered" and walk.seen else ""
        lines.append(f"{number}: {walk.verdict}{seen}")
    return "\n".join(lines)


def containers(stage: Stage, words: list[str], given: str) -> str:
    """How the first container of each pod is, as its status says."""
    lines = []
    for pod in stage.on.all("pods", "default"):
        for status in pod["status"]["containerStatuses"][:1]:
            ((state, detail),) = status["state"].items()
            said = ": ".join(detail[name] for name in ("reason", "message") if name in detail)
            lines.append(f"{pod['metadata']['name']}: {state}{' ' if said else ''}{said}")
    return "\n".join(lines)


def logs(stage: Stage, words: list[str], given: str) -> str:
    """`logs POD`: what its first container printed; of one that waits for its next start, the one before."""
    pod = stage.on.get("pods", "default", words[0])
    name = pod["spec"]["containers"][0]["name"]
    is_waiting = "waiting" in pod["status"]["containerStatuses"][0]["state"]
    disk = stage.on.host.disks[pod["spec"]["nodeName"]]
    found = read_log(disk, container_id(pod, name, previous=is_waiting), LogOptions(), stage.on.now)
    return found.text.rstrip("\n")


def journal(stage: Stage, words: list[str], given: str) -> str:
    """`journal KIND…`: what happened since the last call, of these kinds, with the time since the beginning."""
    entries = JournalEntry.objects.filter(cluster=stage.on.cluster, seq__gt=stage.seen).order_by("seq")
    lines = [
        f"{entry.time - START:8.1f}  {entry.kind:12} {' '.join(f'{name}={value}' for name, value in entry.data.items())}"
        for entry in entries
        if entry.kind in words
    ]
    stage.seen = max((entry.seq for entry in entries), default=stage.seen)
    return "\n".join(lines)


def story(stage: Stage, words: list[str], given: str) -> str:
    """`story KIND…`: what happened of these kinds since the last call, as a learner is told."""
    entries = [entry for entry in after(stage.on.cluster.pk, stage.seen) if entry.event.kind in words]
    stage.seen = max((entry.seq for entry in entries), default=stage.seen)
    return "\n".join(sentence(entry.event) for entry in entries)


def queue(stage: Stage, words: list[str], given: str) -> str:
    """Who is in which of the scheduler's queues."""
    scheduler = stage.on.host.units.loops[LoopId("scheduler", "", "scheduler")]
    return "\n".join(f"{key}: {queued.where}" for key, queued in sorted(scheduler.queue.pods.items())) or "nobody waits"


def look(stage: Stage, words: list[str], given: str) -> str:
    """Somebody looks at the cluster from now on, so that fine detail is told."""
    Cluster.objects.filter(pk=stage.on.cluster.pk).update(watched_until=float("1e12"))
    return "somebody looks"


def told(stage: Stage, words: list[str], given: str) -> str:
    """`told RESOURCE…`: whom watches told of changes of these since the last call."""
    paths = dict(Revision.objects.filter(cluster=stage.on.cluster).values_list("revision", "key"))
    entries = [entry for entry in newest(stage.on.cluster.pk, [WatchDelivered], 1000) if entry.seq > stage.heard]
    stage.heard = max((entry.seq for entry in entries), default=stage.heard)
    heard = [entry.event for entry in reversed(entries) if entry.event.resource in words]
    return "\n".join(
        f"{event.resource} {name_of(paths[event.revision], event.resource)}: {', '.join(event.watchers)}"
        for event in heard
    )


def admission(stage: Stage, words: list[str], given: str) -> str:
    """`admission PLUGIN on|off`"""
    plugin, state = words
    try:
        return switch(stage.on.cluster, plugin, state == "on", by="scenario", now=stage.on.clock.now)
    except (UnknownPlugin, NotSwitched) as error:
        return f"refused: {error}"


def fault(verb: str) -> Callable[[Stage, list[str], str], str]:
    def command(stage: Stage, words: list[str], given: str) -> str:
        clock = stage.on.clock
        assert isinstance(clock, ManualClock)
        return act(stage.on.cluster, verb, *words, by="scenario", now=clock.now).message

    return command


def drain(stage: Stage, words: list[str], given: str) -> str:
    """`drain worker-1`, as `kubectl drain` does."""
    return node_drain.drain(stage.on.host.server, words[0])


def members(stage: Stage, words: list[str], given: str) -> str:
    """What each etcd member is, and what the group bears: the ring and its gauge."""
    etcd = cluster_status(stage.on.cluster)["etcd"]
    lines = [f"{member['name']}: {member['role'] or member['state']}" for member in etcd["members"]]
    return "\n".join([*lines, etcd["say"]])


def leaders(stage: Stage, words: list[str], given: str) -> str:
    """Who holds the Leases of the control plane, and how often they changed hands."""
    leases = {lease["metadata"]["name"]: lease for lease in stage.on.all(LEASES, "kube-system")}
    return "\n".join(
        f"{name}: {leader_of(name.removeprefix('kube-'), lease)}, after {lease['spec']['leaseTransitions']} changes"
        for name, lease in leases.items()
    )


def status(stage: Stage, words: list[str], given: str) -> str:
    """The etcd part of `manage.py status`."""
    lines = as_text(cluster_status(stage.on.cluster)).splitlines()
    return "\n".join(line for line in lines if line.startswith(("etcd", "  etcd")))


COMMANDS: dict[str, Callable[[Stage, list[str], str], Any]] = {
    "cluster": cluster,
    "apply": apply,
    "run": run,
    "patch": patch,
    "delete": delete,
    "pods": pods,
    "nodes": nodes,
    "volumes": volumes,
    "conditions": conditions,
    "top": top,
    "hpa": hpa,
    "rollout": rollout,
    "events": events,
    "connect": connect,
    "containers": containers,
    "logs": logs,
    "journal": journal,
    "admission": admission,
    "look": look,
    "queue": queue,
    "story": story,
    "told": told,
    "leaders": leaders,
    "status": status,
    "members": members,
    "drain": drain,
    **{verb: fault(verb) for verb in VERBS},
}
