"""Lists the differences between the objects and the undone work of two clusters, apart from generated names.

A difference names objects and fields, and never shows a value.
"""

import re
from collections import Counter
from collections.abc import Collection, Iterable, Iterator
from typing import NamedTuple

import orjson

from core.analysis.gaps import Gap, describe, gaps_of
from core.analysis.incidents.held_gaps import owner_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube import unreadable
from core.lib.kube.grouping import group_by
from core.lib.kube.manifests import merge_patch
from core.lib.kube.nodes import readiness
from core.lib.kube.objects import Obj, annotations_of, is_deleting, labels_of
from core.lib.kube.pods import node_of
from core.lib.kube.resources import REGISTRY
from core.lib.kube.storage import PROVISIONED_BY
from core.lib.kube.wellknown import TOKEN_SECRET
from core.lib.language import noted
from core.simulator.engine.injection.node_drain import DRAIN
from core.teaching.history_scripts.endpoint_writes import is_managed_slice
from core.teaching.history_scripts.object_commands import argument_of
from core.teaching.history_scripts.shell_names import VARYING_LABELS
from core.teaching.history_scripts.user_objects import UserObjects, is_generated_secret, is_of_chaos_mesh, owners_of
from core.teaching.placeholders import Placeholders
from core.teaching.scripts.virtual_cluster import VirtualCluster

FIELDS_MAX = 4  # that a difference names
RECORDS = ("Event", "ControllerRevision", "Endpoints", "Lease", "IPAddress", "CSINode", "VolumeAttachment")
"""The kinds that only record other objects, or the past, unless a user has written them."""
OF_KUBERNETES = re.compile(r"([\w.-]+\.)?(kubernetes|k8s)\.io/|job-name$")  # the key of an annotation or a label
SCHEDULED_TIME = re.compile(r"-\d{8}$")  # in the name of a CronJob's Job

ONLY_ORIGINAL = noted("Only your cluster has {name}")
ONLY_LINK = noted("Only the link has {name}")
DIFFERS = noted("{name} differs in {fields}")
ONLY_ORIGINAL_WORK = noted("Undone work that only your cluster has: {work}")
ONLY_LINK_WORK = noted("Undone work that only the link has: {work}")


class Item(NamedTuple):
    """An object's name, and what must be equal. In `facts`, a generated name ends with `*`."""

    name: str
    facts: Obj


class Contents(NamedTuple):
    """What is compared of one cluster. `work` has a text for each gap."""

    items: list[Item]
    work: Counter[str]


class Scope(NamedTuple):
    """The objects that are compared although they are RECORDS, and the built-in ones that no user has changed."""

    handwritten: Collection[str]
    ignored: Collection[str]


def contents_of(cluster: VirtualCluster, view: ClusterView, objects: UserObjects, scope: Scope) -> Contents:
    """Return the objects and the undone work of a cluster."""
    unowned = objects.without_owner(cluster)
    found = [obj for obj in unowned.values() if argument_of(obj) not in scope.ignored]
    listed = set(map(argument_of, unowned.values()))
    for resource, row in objects.resources.items():
        for obj in () if row.kind == "Event" else objects.typed(cluster, resource):
            name = argument_of(obj)
            if name not in listed and (name in scope.handwritten or not _is_record(obj)):
                found.append(obj)
    compared = (obj for obj in found if not is_of_chaos_mesh(obj))
    items = unreadable.read_each(lambda obj: Item(unreadable.name_of(obj), _facts_of(obj, objects)), compared)
    return Contents(list(items), Counter(map(_text_of, gaps_of(view))))


def differences(original: Contents, link: Contents, placeholders: Placeholders) -> list[str]:
    """Return a message for each difference. Show each with `translate_noted`."""
    missing, added = _unmatched(original.items, link.items)
    shown = (Item(name, placeholders.object(facts) or facts) for name, facts in missing)
    missing, added = _unmatched(shown, added)
    work = Counter({placeholders.text(text): count for text, count in original.work.items()})
    return [
        *_object_differences([Item(placeholders.text(name), facts) for name, facts in missing], added),
        *(ONLY_ORIGINAL_WORK.format(work=text) for text in work - link.work),
        *(ONLY_LINK_WORK.format(work=text) for text in link.work - work),
    ]


def _is_record(obj: Obj) -> bool:
    is_old_revision = obj["kind"] == "ReplicaSet" and owners_of(obj) and not obj["spec"]["replicas"]
    is_status = obj["kind"] == "ConfigMap" and obj["metadata"]["name"] == "cluster-autoscaler-status"
    return bool(obj["kind"] in RECORDS or is_old_revision or is_status or is_generated_secret(obj))


def _facts_of(obj: Obj, objects: UserObjects) -> Obj:
    is_generated = bool(owners_of(obj)) or PROVISIONED_BY in annotations_of(obj)
    facts = _generated_facts(obj) if is_generated else objects.manifest(obj)
    if is_deleting(obj):
        facts["metadata"]["deletionTimestamp"] = True
    match obj["kind"] if obj["apiVersion"] == "v1" else "":
        case "Pod":
            facts["spec"]["nodeName"] = node_of(obj)
            facts["spec"]["ephemeralContainers"] = len(obj["spec"].get("ephemeralContainers", ()))
            facts["status"] = {"phase": obj["status"].get("phase")}
        case "PersistentVolume" | "PersistentVolumeClaim":
            facts["status"] = {"phase": obj["status"].get("phase")}
        case "Node":
            facts["metadata"]["annotations"] = _of_users(annotations_of(obj))
            facts["status"] = {"conditions": readiness(obj)}
        case "Secret" if obj.get("type") == TOKEN_SECRET:
            facts.pop("data", None)
            facts["metadata"].pop("annotations", None)
        case "ConfigMap" if obj["metadata"]["name"] == "kube-root-ca.crt":
            facts.pop("data", None)
    return facts


def _generated_facts(obj: Obj) -> Obj:
    """A controller derives the rest from the owner, which is compared itself."""
    spec, metadata = obj.get("spec") or {}, obj["metadata"]
    labels = {key: value for key, value in _of_users(labels_of(obj)).items() if not key.endswith(VARYING_LABELS)}
    facts: Obj = {"apiVersion": obj["apiVersion"], "kind": obj["kind"], "spec": {}}
    facts["metadata"] = {"name": _stable_name(obj), "namespace": metadata.get("namespace", ""), "labels": labels}
    facts["metadata"]["annotations"] = _of_users(annotations_of(obj))
    if obj["kind"] == "ReplicaSet":
        facts["spec"] = {"replicas": spec["replicas"], "template": _images_of(spec["template"]["spec"])}
    elif obj["kind"] == "Pod":
        facts["spec"] = _images_of(spec)
    elif is_managed_slice(obj):
        ready = (each for each in obj.get("endpoints") or () if (each.get("conditions") or {}).get("ready"))
        facts["endpoints"] = sorted(each.get("nodeName", "") for each in ready)
    elif "data" in obj:
        facts["data"] = obj["data"]
    return facts


def _stable_name(obj: Obj) -> str:
    metadata, owner = obj["metadata"], next(iter(owners_of(obj)), None)
    name: str = metadata["name"]
    if owner is None:
        return f"{(obj['spec'].get('claimRef') or {}).get('name')}-*"
    if owner["kind"] == "StatefulSet" or not (
        metadata.get("generateName") or owner["kind"] in ("Deployment", "CronJob")
    ):
        return name
    owner_name = owner["name"].removesuffix(f"-{labels_of(obj).get('pod-template-hash')}")
    return f"{SCHEDULED_TIME.sub('', owner_name)}-*"


def _of_users(pairs: dict[str, str]) -> dict[str, str]:
    return {key: value for key, value in pairs.items() if not OF_KUBERNETES.match(key) and key != DRAIN}


def _images_of(pod_spec: Obj) -> Obj:
    return {"containers": [{"image": each.get("image", "")} for each in pod_spec["containers"]]}


def _text_of(gap: Gap) -> str:
    resource, key = owner_of(gap)
    place = f" ({gap.node})" if gap.node and resource != "nodes" else ""
    return f"{REGISTRY[resource].kind} {key}{place}: {describe(gap)}"


def _unmatched(original: Iterable[Item], link: Iterable[Item]) -> tuple[list[Item], list[Item]]:
    others, missing = group_by(link, _encoded), []
    for item in original:
        if equal := others.get(_encoded(item)):
            equal.pop()
        else:
            missing.append(item)
    return missing, [item for rest in others.values() for item in rest]


def _encoded(item: Item) -> bytes:
    return orjson.dumps(item.facts, option=orjson.OPT_SORT_KEYS)


def _object_differences(missing: list[Item], added: list[Item]) -> Iterator[str]:
    others = group_by(added, lambda item: unreadable.name_of(item.facts))
    for name, facts in missing:
        if not (candidates := others.get(unreadable.name_of(facts))):
            yield ONLY_ORIGINAL.format(name=name)
            continue
        paths = [list(_paths(merge_patch(facts, each.facts))) for each in candidates]
        fields = min(paths, key=len)
        del candidates[paths.index(fields)]
        yield DIFFERS.format(name=name, fields=", ".join(fields[:FIELDS_MAX]) + ", …" * (len(fields) > FIELDS_MAX))
    yield from (ONLY_LINK.format(name=unreadable.name_of(item.facts)) for rest in others.values() for item in rest)


def _paths(patch: Obj) -> Iterator[str]:
    for name, value in patch.items():
        if isinstance(value, dict) and value:
            yield from (f"{name}.{path}" for path in _paths(value))
        else:
            yield name
