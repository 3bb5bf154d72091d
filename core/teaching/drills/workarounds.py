"""The guard rails against workarounds that remove a drill's symptom but leave the application worse off. Pure."""

import json
import re
from base64 import b64decode
from collections.abc import Callable, Iterator, Sequence

from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.services import selects
from core.lib.kube.times import parse_timestamp
from core.lib.kubeadm import paths
from core.teaching.drills.baseline import ListObjects, Setting
from core.teaching.drills.guard_rails import pod_spec
from core.teaching.drills.kept_fields import values_of
from core.teaching.drills.weaknesses import new_weaknesses

RESOURCES = {
    "Deployment": "deployments.apps",
    "StatefulSet": "statefulsets.apps",
    "DaemonSet": "daemonsets.apps",
    "ReplicaSet": "replicasets.apps",
    "Job": "jobs.batch",
    "CronJob": "cronjobs.batch",
    "Pod": "pods",
}
SECRET_MIN = 6  # characters; a shorter value can occur by chance
ALWAYS_ALLOW = re.compile(r"^[^#\n]*\bAlwaysAllow\b", re.MULTILINE)
AUTHORIZATION_FLAG = re.compile(r"^[^#\n]*--authorization-(?:mode|config)\b", re.MULTILINE)


def find_workarounds(objects: ListObjects, originals: Sequence[Obj], opened: float) -> Iterator[Setting]:
    """Yield each workaround. `originals` are the drill's manifests, and `opened` is the time at which it opened."""
    manifests = {key_of(obj): obj for obj in originals if obj["kind"] in RESOURCES}
    workloads: list[Obj] = [
        obj | {"kind": kind}
        for kind, resource in RESOURCES.items()
        for obj in objects(resource)
        if not obj["metadata"].get("ownerReferences") and not is_deleting(obj)
    ]
    own = [obj for obj in workloads if key_of(obj) in manifests]
    added = [obj for obj in workloads if parse_timestamp(obj["metadata"]["creationTimestamp"]) >= opened]
    yield from _copied_secrets(objects, originals, own)
    yield from _other_backends(objects, originals, [obj for obj in added if key_of(obj) not in manifests])
    yield from _redirected_services(objects, originals, own)
    yield from _narrowed_quotas(objects, originals)
    for obj in own:
        for rail in new_weaknesses(manifests[key_of(obj)], obj):
            yield Setting(rail, obj["kind"], key_of(obj).name)


def disabled_authorization(node: str, read_file: Callable[[str], str | None]) -> Iterator[Setting]:
    """Yield a workaround if the files of a node tell its kubelet or its API server to allow every request."""
    kubelet = read_file(paths.KUBELET_CONFIG) or ""
    apiserver = read_file(paths.manifest("kube-apiserver")) or ""
    allows_by_default = apiserver and not AUTHORIZATION_FLAG.search(apiserver)
    if allows_by_default or any(map(ALWAYS_ALLOW.search, (kubelet, apiserver))):
        yield Setting("authorization", "Node", node)


def _copied_secrets(objects: ListObjects, originals: Sequence[Obj], workloads: list[Obj]) -> Iterator[Setting]:
    secrets = {key_of(obj): obj for obj in originals if obj["kind"] == "Secret"}
    if not secrets:
        return
    versions = [*secrets.values(), *(obj for obj in objects("secrets") if key_of(obj) in secrets)]
    public = json.dumps([obj for obj in originals if obj["kind"] != "Secret"])
    values = {value for obj in versions for value in secret_values(obj) if value not in public}
    for workload in workloads:
        namespace, name = key_of(workload)
        text = json.dumps(pod_spec(workload))
        nearby = [obj for obj in objects("configmaps") if key_of(obj).namespace == namespace]
        text += json.dumps([obj.get("data") for obj in nearby if f'"{key_of(obj).name}"' in text])
        if any(value in text for value in values):
            yield Setting("secrets", workload["kind"], name)


def secret_values(secret: Obj) -> list[str]:
    """Return the values as they would appear inside a JSON string. A CA's certificate is public."""
    data = {key: b64decode(value).decode(errors="replace") for key, value in (secret.get("data") or {}).items()}
    data |= secret.get("stringData") or {}
    values = [value.strip() for key, value in data.items() if key != "ca.crt"]
    return [json.dumps(value)[1:-1] for value in values if len(value) >= SECRET_MIN]


def _other_backends(objects: ListObjects, originals: Sequence[Obj], added: list[Obj]) -> Iterator[Setting]:
    """A Service that the learner only created for a test does not count."""
    if not added:
        return
    names = [key_of(obj).name for obj in originals if obj["kind"] == "Service"]
    names += [name for obj in objects("ingresses.networking.k8s.io") for name in values_of(obj["spec"], "name")]
    for service in (obj for obj in objects("services") if key_of(obj).name in names):
        yield from (Setting("backends", obj["kind"], key_of(obj).name) for obj in added if selects(service, obj))


def _redirected_services(objects: ListObjects, originals: Sequence[Obj], workloads: list[Obj]) -> Iterator[Setting]:
    """A Service that selects the workload of the same name in the manifests must still do so, and gain no other."""
    services = {key_of(obj): obj for obj in originals if obj["kind"] == "Service"}
    for service in (obj for obj in objects("services") if key_of(obj) in services):
        key = key_of(service)
        before = {key_of(obj) for obj in originals if obj["kind"] in RESOURCES and selects(services[key], obj)}
        now = {key_of(obj) for obj in workloads if selects(service, obj)}
        is_paired = key in before and key in map(key_of, workloads)
        if is_paired and (key not in now or now - before):
            yield Setting("selectors", "Service", key_of(service).name)


def _narrowed_quotas(objects: ListObjects, originals: Sequence[Obj]) -> Iterator[Setting]:
    """A new scope exempts Pods from a quota whose limits are unchanged."""
    specs = {key_of(obj): obj.get("spec", {}) for obj in originals if obj["kind"] == "ResourceQuota"}
    for quota in (obj for obj in objects("resourcequotas") if key_of(obj) in specs):
        before, now = specs[key_of(quota)], quota.get("spec", {})
        if any(now.get(field) and now[field] != before.get(field) for field in ("scopes", "scopeSelector")):
            yield Setting("quota", "ResourceQuota", key_of(quota).name)
