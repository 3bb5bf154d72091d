"""The calls that a Pod's stand-ins make, read from their settings. The diagram and *Why?* both use them."""

import re
from collections.abc import Iterator
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inference.application import container_variables, runs_stand_in
from core.analysis.references.model import Path
from core.kubernetes.kubelet.environment import source_values
from core.lib.kube.addresses import Address
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.kube.pods import workload_of
from core.lib.kube.stand_ins import CONFIGMAP, NAMESPACE, Call, StandIn, stand_in_of
from core.linux.network.dns_misses import service_key

MEMBER = re.compile(r"[\w-]+-\d+\.(.+)")  # a StatefulSet's Pod, and then its Service


class AssumedCall(NamedTuple):
    """A call of a stand-in. `service` need not exist, and `path` is the field of the Pod that decides the address."""

    call: Call
    address: Address
    service: Key
    path: Path
    is_secret: bool


def stand_ins_of(view: ClusterView, pod: Obj) -> dict[int, StandIn]:
    """Return the settings of a Pod's stand-ins, by the container's index. A described image ignores its settings."""
    configmap = view.objects.get("configmaps", NAMESPACE, CONFIGMAP)
    containers = enumerate(pod["spec"]["containers"]) if configmap else ()
    found = {}
    for index, container in containers:
        stand_in = stand_in_of(configmap, workload_of(pod), container["name"])
        if stand_in is not None and runs_stand_in(container, key_of(pod).namespace, view.objects.get):
            found[index] = stand_in
    return found


def calls_of(view: ClusterView, pod: Obj) -> Iterator[AssumedCall]:
    """Yield each call that has an address, with the current values of ConfigMaps and Secrets."""
    view, namespace = view.unfiltered or view, key_of(pod).namespace

    def values(resource: str, name: str) -> dict[str, str]:
        use = {"name": name, "optional": True}
        return source_values(resource, use, lambda kind, key: view.objects.get(kind, namespace, key)) or {}

    for index, stand_in in stand_ins_of(view, pod).items():
        container = pod["spec"]["containers"][index]
        variables = container_variables(container, values)
        for call in stand_in.calls:
            if address := call.address({name: each.value for name, each in variables.items()}):
                is_secret = any(variables[name].is_secret for name in call.variables if name in variables)
                path = "spec", "containers", index, *_place(container, call)
                yield AssumedCall(call, address, _service_of(view, address.host, namespace), path, is_secret)


def failing_calls(view: ClusterView, pod: Obj) -> Iterator[AssumedCall]:
    """Yield the calls that have just failed. An exercise that hides anything has none."""
    series = () if view.hidden else view.failure_series.get(str(key_of(pod)), ())
    targets = {each.call.target for each in series if each.is_ongoing and not each.call.is_exec}
    for each in calls_of(view, pod) if targets else ():
        if not targets.isdisjoint((each.address.host, str(each.service))):
            yield each


def _service_of(view: ClusterView, host: str, namespace: str) -> Key:
    """`db-0.db` is the Service `db-0` in the namespace `db`, or else a Pod behind the Service `db`."""
    key, member = service_key(host, namespace), MEMBER.fullmatch(host)
    if member is None or view.objects.get("services", *key):
        return key
    parent = service_key(member[1], namespace)
    return parent if view.objects.get("services", *parent) else key


def _place(container: Obj, call: Call) -> Path:
    for index, entry in enumerate(container.get("env") or ()):
        if entry["name"] in call.variables[:1]:
            return "env", index
    return ("envFrom",) if call.variables and container.get("envFrom") else ("image",)
