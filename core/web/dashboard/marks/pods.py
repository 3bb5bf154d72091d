"""The name and the shape of a Pod."""

import re

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.pod_states import tone_of
from core.kubernetes.controllers.workloads.deployment.revisions import revision_number
from core.kubernetes.controllers.workloads.history import HASH_LABEL
from core.lib.kube.objects import Obj, controller_of, key_of, labels_of
from core.lib.kube.pods import is_ready, node_of, workload_of
from core.lib.kube.podsummary import summary
from core.web.dashboard.marks.model import PodState, Replica

SCHEDULED_MINUTE = re.compile(r"-\d{8}$")  # a CronJob appends it to the names of its Jobs
SUFFIX_LENGTH = 5  # of a Pod's generated name
STATES: dict[str, PodState] = {"ok": "unready", "bad": "failed", "done": "ended", "gone": "ended"}


def name_of(pod: Obj) -> tuple[str, str]:
    """Return the name of a Pod's workload, and the suffix that tells it from its siblings. A bare Pod has no suffix."""
    kind, _, workload = workload_of(pod).split("/", 2)
    suffix = "" if kind == "Pod" else key_of(pod).name.rpartition("-")[2][-SUFFIX_LENGTH:]
    return SCHEDULED_MINUTE.sub("", workload) if kind == "Job" else workload, suffix


def replica_of(view: ClusterView, pod: Obj) -> Replica:
    """Return the shape of a Pod. On a node that is off, it has failed, whatever the API still reports."""
    word, key = summary(pod).word, key_of(pod)
    state: PodState = "unready" if word == "NotReady" else STATES.get(tone_of(word), "starting")
    if word == "Running" and is_off(view, node_of(pod)):
        state = "failed"
    elif word == "Running" and is_ready(pod):
        state = "ready"
    own, newest = revisions_of(view, pod)
    is_old = 0 < own < newest
    return Replica(name_of(pod)[0], state, is_old, f"v{own}" if is_old else "", f"pod/{key}", f"{key.name}: {word}")


def pods_of(view: ClusterView, obj: Obj) -> list[Obj]:
    """Return the Pods of a workload, also those of its ReplicaSets or Jobs."""
    children = view.controlled.get(obj["metadata"]["uid"], [])
    grandchildren = [each for child in children for each in view.controlled.get(child["metadata"]["uid"], [])]
    return [each for each in children + grandchildren if each["kind"] == "Pod"]


def is_off(view: ClusterView, node: str) -> bool:
    """Return whether a node is powered off, and the reader may know it."""
    machine = view.parts.get(f"node/{node}")
    return machine is not None and not machine.hidden_reason and machine.state == "stopped"


def revisions_of(view: ClusterView, pod: Obj) -> tuple[int, int]:
    """Return the revision of a Pod and the newest one of its workload, or 0 for each that is unknown."""
    kind, namespace, name = workload_of(pod).split("/", 2)
    owner = controller_of(pod) or {}
    if kind == "Deployment":
        replica_set = view.objects.get("replicasets.apps", namespace, owner["name"])
        deployment = view.objects.get("deployments.apps", namespace, name)
        return (revision_number(replica_set), revision_number(deployment)) if replica_set and deployment else (0, 0)
    digest = labels_of(pod).get(HASH_LABEL)
    history = view.objects.all("controllerrevisions.apps", namespace) if digest else ()
    numbers = {key_of(each).name: each.get("revision", 0) for each in history if controller_of(each) == owner}
    own = next((number for revision, number in numbers.items() if revision.endswith(digest or "")), 0)
    return own, max(numbers.values(), default=0)


def color_class(workload: str) -> str:
    """Return the CSS class of a workload's color, as `colorClass` in static/js/marks/pod.js does."""
    digest = 0
    for letter in workload:
        digest = (digest * 706 + ord(letter)) % 65521
    return f"workload-{digest % 6}"
