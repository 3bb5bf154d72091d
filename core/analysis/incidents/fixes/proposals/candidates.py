"""Finds the objects and keys that a name can stand for, although it is no typo of theirs.

A candidate needs evidence, such as the right keys or the right port. One that others use is theirs, unless its name
differs only in generic words. An object that was deleted was named correctly, so it has no candidates.
"""

import re
from collections.abc import Collection, Iterator
from pathlib import PurePosixPath

from core.analysis.incidents.deadlines import created
from core.analysis.incidents.fixes.proposals.containers import listening_ports
from core.analysis.incidents.fixes.proposals.model import owner_of, user_objects
from core.analysis.references.configuration import ANY_KEY
from core.analysis.references.hosts import named_services, settings_of
from core.analysis.references.inputs import PODS, Inputs, PodSource
from core.analysis.references.model import Field, Kind, Reference
from core.analysis.references.table import references_of
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.request_paths import pods_of
from core.analysis.why.similarity import has_same_stem, is_related, is_related_key, is_sibling
from core.lib.kube.ingresses import is_backend_port
from core.lib.kube.objects import Key, Obj, controller_of, is_deleting, key_of
from core.lib.kube.pods import workload_of
from core.lib.kube.services import selects
from core.lib.kube.storage import is_bound
from core.lib.kube.wellknown import REGISTRY_SECRET, TLS_SECRET, TOKEN_SECRET

USES = (
    *(Kind.VARIABLE, Kind.MOUNT, Kind.PULL_SECRET, Kind.TLS, Kind.CLAIM, Kind.SERVICE_ACCOUNT),
    *(Kind.BACKEND, Kind.SERVICE_NAME, Kind.SCALE_TARGET),
)
"""The references that take their target for one purpose. A Gateway, in contrast, is shared."""
SECRET_TYPES: dict[str, str] = {Kind.PULL_SECRET: REGISTRY_SECRET, Kind.TLS: TLS_SECRET}
SYSTEM_TYPES = (TOKEN_SECRET, "helm.sh/release.v1")
TOGETHER_SECONDS = 120  # between the creation of a claim and of the workload for which it was made
WEB_PORTS = {80, 443, 3000, 5000, 8000, 8080}  # too common to identify a server
SERVER_PORTS = {
    **dict.fromkeys(("MYSQL", "MARIADB", "WORDPRESS"), 3306),
    "POSTGRES": 5432,
    "PG": 5432,
    "REDIS": 6379,
    "MONGO": 27017,
    "RABBIT": 5672,
    "AMQP": 5672,
}
"""The port of the server that a variable's name or a URL's scheme begins with."""


def meant_objects(inputs: Inputs, reference: Reference, missing: Field) -> Iterator[str]:
    """Yield the names of the objects that a reference to a missing one can mean."""
    if inputs.view.versions(*missing.address) or is_forgotten(inputs, missing):
        return
    uses = references_of(inputs.view, *USES, Kind.PARENT, reads_nodes=False)
    absent = {each.missing.address for each in uses if each.missing and each.missing[:2] == missing[:2]}
    has_rival = bool(absent - {missing.address})
    keys = _desired_keys(reference, uses)
    taken = _taken_names(inputs, missing.resource, missing.namespace)
    for obj in user_objects(inputs, missing.resource, missing.namespace):
        name = key_of(obj).name
        has_keys = keys <= {*keys_of(obj)}
        if is_deleting(obj) or controller_of(obj) or not _has_type(obj, reference):
            continue
        if name in taken:
            is_meant = has_same_stem(missing.name, name) and has_keys and reference.kind != Kind.CLAIM
        elif is_related(missing.name, name):
            is_meant = True
        else:
            fits = (bool(keys) and has_keys) or _fits(inputs, reference, obj)
            is_meant = fits and not has_rival and not is_sibling(missing.name, name)
        if is_meant:
            yield name


def meant_services(inputs: Inputs, caller: Obj, missing: Key) -> Iterator[str]:
    """Yield the names of the Services that a Pod can mean by a host name that none has."""
    if inputs.view.versions("services", *missing):
        return
    taken, ports = _taken_names(inputs, "services", missing.namespace), set(_ports_of(inputs, caller, missing.name))
    for service in user_objects(inputs, "services", missing.namespace):
        name, pods = key_of(service).name, pods_of(inputs.view, service)
        if not pods or selects(service, caller):
            continue
        workloads = {workload_of(pod).rpartition("/")[2] for pod in pods}
        has_port = any(each["port"] in ports for each in service["spec"].get("ports") or ())
        fits = is_related(missing.name, name) or (has_port and not _has_unserved(inputs, missing.namespace, ports))
        if has_same_stem(missing.name, name) or missing.name in workloads or (fits and name not in taken):
            yield name


def meant_keys(inputs: Inputs, reference: Reference, obj: Obj, own: Collection[str]) -> Iterator[str]:
    """Yield the keys of a ConfigMap or Secret that a missing key can mean. The Pod already reads those in `own`."""
    keys, desired = keys_of(obj), reference.desired
    earlier = (each.obj for each in inputs.view.versions(*reference.found[0].address) if each.obj)
    if any(desired in keys_of(each) for each in earlier):
        return
    variable = reference.source.value if reference.kind == Kind.VARIABLE else ""
    suffix = PurePosixPath(desired).suffix if reference.kind == Kind.MOUNT else ""
    for key in (each for each in keys if each not in own):
        is_only_file = len(keys) == 1 and bool(suffix) and key.endswith(suffix)
        if is_only_file or is_related_key(desired, variable, key):
            yield key


def is_forgotten(inputs: Inputs, missing: Field) -> bool:
    """Return whether a missing Service has a workload of its name, which no other Service selects."""
    pods = _unserved_pods(inputs, missing.namespace) if missing.resource == "services" else ()
    return any(has_same_stem(missing.name, workload_of(pod).rpartition("/")[2]) for pod in pods)


def keys_of(obj: Obj) -> list[str]:
    """Return the keys of a ConfigMap or Secret."""
    return [*(obj.get("data") or ()), *(obj.get("binaryData") or ())]


def _desired_keys(reference: Reference, uses: Collection[Reference]) -> set[str]:
    readers = (each for each in uses if each.kind in (Kind.VARIABLE, Kind.MOUNT) and each.missing == reference.missing)
    return {each.desired for each in readers} - {ANY_KEY}


def _taken_names(inputs: Inputs, resource: str, namespace: str) -> set[str]:
    """A claim of a StatefulSet that has been scaled down is still its own."""
    uses = (each for each in references_of(inputs.view, *USES, reads_nodes=False) if not each.missing)
    names = {field.name for each in uses for field in each.found if field[:2] == (resource, namespace)}
    for pod in inputs.all(PODS) if resource == "services" else ():
        names |= {key.name for key in named_services(inputs.view, pod) if key.namespace == namespace}
    for obj in inputs.all(resource, namespace) if resource == "persistentvolumeclaims" else ():
        names |= {key_of(obj).name} if re.search(r"-.+-\d+$", key_of(obj).name) else set()
    return names


def _has_type(obj: Obj, reference: Reference) -> bool:
    if reference.kind in SECRET_TYPES:
        return obj.get("type") == SECRET_TYPES[reference.kind]
    return obj.get("type") not in (*SECRET_TYPES.values(), *SYSTEM_TYPES) or reference.kind == Kind.MOUNT


def _fits(inputs: Inputs, reference: Reference, obj: Obj) -> bool:
    """Return whether an unused object with an unrelated name does what a reference needs."""
    if reference.kind == Kind.CLAIM:  # an older bound claim has other data
        owner = inputs.get(*owner_of(inputs, reference.source.address)) or obj
        return not is_bound(obj) or abs(created(obj) - created(owner)) < TOGETHER_SECONDS
    if reference.kind == Kind.BACKEND:
        port = reference.desired.rpartition(":")[2]
        ports = obj["spec"].get("ports") or ()
        has_port = any(is_backend_port(each, int(port) if port.isdigit() else port) for each in ports)
        return has_port and bool(pods_of(inputs.view, obj)) and not _has_unserved(inputs, key_of(obj).namespace)
    return reference.kind in (Kind.PULL_SECRET, Kind.SCALE_TARGET, Kind.PARENT)


def _has_unserved(inputs: Inputs, namespace: str, ports: Collection[int] = ()) -> bool:
    """Return whether a server on one of these ports, or on any, lacks a Service. The missing Service can be its own."""
    listening = (port for pod in _unserved_pods(inputs, namespace) for port in listening_ports(inputs, pod))
    return any(port in ports or not ports for port in listening)


def _unserved_pods(inputs: Inputs, namespace: str) -> Iterator[Obj]:
    services = inputs.all("services", namespace)
    return (pod for pod in inputs.all(PODS, namespace) if not any(selects(each, pod) for each in services))


def _ports_of(inputs: Inputs, caller: Obj, host: str) -> Iterator[int]:
    """Yield the ports that identify the server that a Pod's settings mean by a host name."""
    for path, text, stored in settings_of(inputs.view, PodSource(Field.of(PODS, caller), caller)):
        for scheme, port in re.findall(rf"(?:(\w+)://\S*?|^|\s){re.escape(host)}(?![\w-])(?::(\d+))?", text):
            variable = value_at(caller, (*path, "name")) or (stored.path[-1] if stored else "")
            label = str(scheme or variable).upper()
            usual = (each for name, each in SERVER_PORTS.items() if label.startswith(name))
            yield from {int(port)} - WEB_PORTS if port else usual
