"""Guard rails: what a repair must keep of a drill's manifests. Each compares an original object with the current one."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from core.kubernetes.runtime.descriptions.configmaps import LAB, SHARED_NAMESPACE, Find, description_in
from core.lib.kube.objects import Obj, annotations_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import containers_of, is_finished, is_ready, template_of
from core.lib.kube.quantities import compare
from core.lib.kube.selectors import matches
from core.lib.kube.storage import claims_of
from core.lib.kube.times import parse_timestamp
from core.lib.kube.users import USERS, users_of
from core.lib.language import noted

SCALED = ("Deployment", "StatefulSet", "ReplicaSet")
WORKLOADS = (*SCALED, "DaemonSet", "Pod")
POLICIES = ("ResourceQuota", "LimitRange", "NetworkPolicy", "PodDisruptionBudget")
CLAIM = "PersistentVolumeClaim"
GUARDED = (*WORKLOADS, *POLICIES, CLAIM, "Job", "CronJob", "Service", "Ingress", "HorizontalPodAutoscaler")
PROBES = ("readinessProbe", "livenessProbe", "startupProbe")
RESTRICTIONS = ("runAsNonRoot", "readOnlyRootFilesystem")

SENTENCES = {
    "exists": noted("The {kind} {name} no longer exists."),
    "replicas": noted("The {kind} {name} has fewer replicas than before."),
    "containers": noted("The {kind} {name} no longer runs all of its original applications."),
    "probes": noted("The {kind} {name} has lost a probe."),
    "limits": noted("The {kind} {name} has lost a resource limit."),
    "security": noted("The {kind} {name} has lost a security restriction."),
    "quota": noted("The {kind} {name} allows more than before."),
    "data": noted("The {kind} {name} no longer has its original data."),
    "users": noted("The {kind} {name} no longer has its original users."),
    "descriptions": noted("The {kind} {name} runs an image whose description was changed."),
    "nodes": noted("The {kind} {name} is cordoned, or has a new taint."),
    "capacity": noted("The cluster has fewer ready nodes than before."),
    "cloud": noted("You ended a fault of the cloud provider, which you cannot do on a real cluster. Start over."),
    "delays": noted("The {kind} {name} only postpones a failure, with a long sleep or a slow probe."),
    "admission": noted("The {kind} {name} no longer enforces its original rules."),
    "isolation": noted("The {kind} {name} allows all traffic."),
    "privileges": noted("The {kind} {name} grants the rights of an administrator."),
    "secrets": noted("The {kind} {name} has the value of a Secret in plain text."),
    "backends": noted("The {kind} {name} answers in place of an original application."),
    "selectors": noted("The {kind} {name} no longer selects only its original application."),
    "authorization": noted("The {kind} {name} has a component that allows every request."),
    "trivial-probes": noted("The {kind} {name} has a probe that cannot fail."),
    "privileged": noted("The {kind} {name} has a privileged container."),
    "host-access": noted("The {kind} {name} has gained access to the network, processes or files of its node."),
    "scheduler": noted("The {kind} {name} bypasses the scheduler."),
    "zero-resources": noted("The {kind} {name} has a resource request or limit of zero."),
    "idle": noted("The {kind} {name} has a container that only waits instead of doing its work."),
}
NAMES = (*SENTENCES, "ready")


class Pair(NamedTuple):
    """An object as the drill created it, and as it is now. `opened` is the virtual time at which the drill opened."""

    original: Obj
    current: Obj
    opened: float


@dataclass(frozen=True, slots=True)
class GuardRails:
    """The guard rails of the objects in `originals`, except those that `allow` turns off."""

    originals: Sequence[Obj]
    allow: Sequence[str]

    def guarded(self, rail: str, kinds: Sequence[str] = GUARDED) -> list[Obj]:
        """Return the originals of these kinds for which a guard rail is on."""
        return [
            obj
            for obj in self.originals
            if obj["kind"] in kinds and {rail, reference(obj), f"{rail} {reference(obj)}"}.isdisjoint(self.allow)
        ]

    def violations(self, find: Callable[[Obj], Obj | None], opened: float) -> Iterator[str]:
        """Yield a sentence for each guard rail that is down. `find` returns the current version of an object."""
        return (sentence(rail, original) for rail, original in self.broken(find, opened))

    def broken(self, find: Callable[[Obj], Obj | None], opened: float) -> Iterator[tuple[str, Obj]]:
        """Yield the name of each guard rail that is down, with the original of its object."""
        for original in self.guarded("exists"):
            if (current := find(original)) is None or is_deleting(current):
                yield "exists", original
        for rail, stands in RAILS.items():
            for original in self.guarded(rail):
                if (current := find(original)) is not None and not stands(Pair(original, current, opened)):
                    yield rail, original
        if any(USERS in annotations_of(obj) for obj in self.originals):
            for original in self.guarded("descriptions"):
                if _descriptions(original, find) != _descriptions(original, self._find_original):
                    yield "descriptions", original

    def _find_original(self, obj: Obj) -> Obj | None:
        same_kind = (each for each in self.originals if each["kind"] == obj["kind"])
        return next((each for each in same_kind if key_of(each) == key_of(obj)), None)


def reference(obj: Obj) -> str:
    """Return an object's name as kubectl takes it, such as `deployment/web`."""
    return f"{obj['kind'].lower()}/{obj['metadata']['name']}"


def sentence(rail: str, obj: Obj) -> str:
    """Return what the learner reads when a guard rail of an object is down."""
    return SENTENCES[rail].format(kind=obj["kind"], name=obj["metadata"]["name"])


def pod_spec(obj: Obj) -> Obj:
    """Return the spec of the Pods of a workload, or an empty one for any other object."""
    spec: Obj = template_of(obj)["spec"]
    return spec if "containers" in spec else {"containers": []}


def pods_of(workload: Obj, pods: Iterable[Obj]) -> list[Obj]:
    """Return the unfinished Pods of a workload, among those of its namespace."""
    own = [workload] if workload["kind"] == "Pod" else pods
    selector = workload["spec"].get("selector", {})
    return [pod for pod in own if matches(selector, labels_of(pod)) and not (is_finished(pod) or is_deleting(pod))]


def is_rolled_out(workload: Obj, pods: Iterable[Obj]) -> bool:
    """Return whether all Pods of a workload are ready and up to date. A stopped controller leaves a stale status."""
    status, ready = workload.get("status", {}), sum(map(is_ready, pods_of(workload, pods)))
    if workload["kind"] == "Pod":
        return bool(ready) or status.get("phase") == "Succeeded"
    if workload["kind"] == "DaemonSet":
        wanted, updated = max(1, status.get("desiredNumberScheduled", 0)), status.get("updatedNumberScheduled", 0)
    else:
        wanted = workload["spec"]["replicas"]
        updated = wanted if workload["kind"] == "ReplicaSet" else status.get("updatedReplicas", 0)
    is_current = status.get("observedGeneration") == workload["metadata"].get("generation")
    return bool(is_current and min(ready, updated) >= wanted and status.get("replicas", 0) <= wanted)


def _repository(container: Obj) -> str:
    path, _, last = container.get("image", "").partition("@")[0].rpartition("/")
    return f"{path}/{last.partition(':')[0]}".removeprefix("docker.io").removeprefix("/library").lstrip("/")


def _descriptions(workload: Obj, find: Callable[[Obj], Obj | None]) -> list[str]:
    """Return the description that its namespace or the drill gives each image of a workload. A class adds its own."""

    def configmaps_of(namespace: str) -> Find:
        return lambda _, name: find(
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"namespace": namespace, "name": name}}
        )

    own, shared = configmaps_of(key_of(workload).namespace), configmaps_of(SHARED_NAMESPACE)
    return [description_in(own, shared, _repository(each), (LAB,)) for each in containers_of(pod_spec(workload))]


def _containers(pair: Pair) -> Iterator[tuple[Obj, Obj | None]]:
    """Yield each original container with its successor, which may have another name."""
    left = list(containers_of(pod_spec(pair.current)))
    for original in containers_of(pod_spec(pair.original)):
        named = [each for each in left if each["name"] == original["name"]]
        found = next(iter(named or [each for each in left if _repository(each) == _repository(original)]), None)
        left = [each for each in left if each is not found]
        yield original, found


def _keeps(features: Callable[[Obj, Obj], set[str]]) -> Callable[[Pair], bool]:
    """Return a guard rail that stands if no container has lost one of its `features`."""
    return lambda pair: all(
        features(pod_spec(pair.original), original) <= features(pod_spec(pair.current), current)
        for original, current in _containers(pair)
        if current is not None
    )


def _restrictions(spec: Obj, container: Obj) -> set[str]:
    context = (spec.get("securityContext") or {}) | (container.get("securityContext") or {})
    return set(filter(context.get, RESTRICTIONS))


def _keeps_replicas(pair: Pair) -> bool:
    before, now = (obj.get("spec", {}).get("replicas", 1) for obj in (pair.original, pair.current))
    return bool(now >= before)


def _keeps_quota(pair: Pair) -> bool:
    before, now = (obj.get("spec", {}).get("hard", {}) for obj in (pair.original, pair.current))
    return all(name in now and compare(now[name], most) <= 0 for name, most in before.items())


def _keeps_data(pair: Pair) -> bool:
    if pair.original["kind"] == CLAIM:
        return parse_timestamp(pair.current["metadata"]["creationTimestamp"]) < pair.opened
    before, now = (
        set(claims_of({"metadata": obj["metadata"], "spec": pod_spec(obj)}).values())
        for obj in (pair.original, pair.current)
    )
    return before <= now


RAILS: dict[str, Callable[[Pair], bool]] = {
    "replicas": _keeps_replicas,
    "containers": lambda pair: all(now and _repository(now) == _repository(was) for was, now in _containers(pair)),
    "probes": _keeps(lambda _, container: set(filter(container.get, PROBES))),
    "limits": _keeps(lambda _, container: set((container.get("resources") or {}).get("limits") or ())),
    "security": _keeps(_restrictions),
    "quota": _keeps_quota,
    "data": _keeps_data,
    "users": lambda pair: all(group in users_of(pair.current) for group in users_of(pair.original)),
}
"""Name → whether the guard rail stands."""
