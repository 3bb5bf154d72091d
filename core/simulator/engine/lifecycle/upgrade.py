"""Converts what an earlier version stored into the form that this version stores.

Objects are decoded and defaulted again, as the real API server does when it reads from storage. Otherwise the next write to
a workload would change the spelling of its pod template, and start a rollout. Container records and journal events of the
first release get the fields that it did not write.

Each function returns data that is already current unchanged. A migration applies them to the database, and an import to a
file (`upgrade_checkpoint`).
"""

from collections.abc import Callable, Mapping
from contextlib import suppress
from dataclasses import replace
from typing import Any

import orjson

from core.kubernetes.runtime.annotations import settings_of
from core.kubernetes.runtime.cgroups import limits_of
from core.kubernetes.runtime.images import PullError, full_name
from core.lib.apimachinery.decode import check, without_nul
from core.lib.apimachinery.defaults import apply_defaults
from core.lib.apimachinery.schema import conform
from core.lib.apimachinery.structs import completed
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import Obj, annotations_of, clone
from core.lib.kube.pods import containers_of
from core.lib.kube.resources import REGISTRY, Resource, resource_of_key
from core.models import ClusterObject, Container, JournalEntry, Revision, Sandbox
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, Table

Data = dict[str, Any]
Pods = Mapping[str, Obj]
"""Pods by UID."""

MALFORMED = (KeyError, TypeError, ValueError, AttributeError, IndexError, BadRequest, PullError)
"""Raised for data that no version wrote. Such data stays as it is, for the import to refuse."""
EVENT_KINDS = ("request", "reconcile", "schedule")
"""The journal events whose fields changed."""
LOOP_COMPONENTS = {
    "kubelet": "kubelet",
    "kube-proxy": "kube-proxy",
    "scheduler": "scheduler",
    "service": "cloud-controller-manager",
}


def upgrade_object(key: str, text: str) -> str:
    """Return the JSON of the object under an etcd key, as the API server would store it now. Custom objects stay."""
    with suppress(*MALFORMED):
        if resource_of_key(key).name not in REGISTRY:
            return text
        obj = orjson.loads(without_nul(text.encode()))
        if check(obj) is None and (current := _normalize(resource_of_key(key), obj)) != orjson.loads(text):
            return orjson.dumps(current).decode()
    return text


def _normalize(resource: Resource, obj: Obj) -> Obj:
    if unknown := conform(resource, obj):
        raise ValueError(f"unknown fields: {unknown}")
    apply_defaults(resource, obj)
    if resource.kind == "ControllerRevision":
        with suppress(*MALFORMED):  # `data` is free-form, and only a controller's revision holds a template
            spec = obj["data"]["spec"]
            spec["template"] = _normalize_template(clone(spec["template"]))
    return completed(resource, obj)


def _normalize_template(template: Obj) -> Obj:
    directive = {"$patch": template.pop("$patch")}
    holder = {"apiVersion": "v1", "kind": "PodTemplate", "metadata": {}, "template": template}
    return {**_normalize(REGISTRY["podtemplates"], holder)["template"], **directive}


def upgrade_event(kind: str, actor: str, data: Data) -> Data:
    """Return the fields of a journal event as `core.journal.events` defines them."""
    if kind == "request" and "actor" not in data:
        return data | {"actor": actor}
    if kind == "reconcile" and "target" not in data:
        return data | {"target": LOOP_COMPONENTS.get(actor, "controller-manager")}
    if kind == "schedule" and "filters" in data:
        totals = data["totals"]
        nodes: list[list[Any]] = [
            [name, totals.get(name), "" if why == "fits" else why] for name, why in data["filters"].items()
        ]
        nodes.sort(key=lambda node: (node[0] != data["winner"], bool(node[2]), -(node[1] or 0)))
        return {name: value for name, value in data.items() if name not in ("filters", "totals")} | {"nodes": nodes}
    return data


def upgrade_container(record: Data, pods: Pods) -> Data:
    """Complete a container record from its pod, so that the kubelet finds nothing to change and keeps it running."""
    config, pod = record["config"], pods.get(record["pod_uid"])
    if "cpu_request" in config or pod is None or (spec := _container_spec(pod, record["name"])) is None:
        return record
    limits = limits_of(spec)
    is_init = spec in (pod["spec"].get("initContainers") or ())
    config = config | {
        "stdin": spec.get("stdin", False),
        "completes": "restartPolicy" not in spec if is_init else pod["spec"].get("restartPolicy") != "Always",
        "cpu_request": limits.cpu_request,
        "cpu_limit": limits.cpu_limit,
        "memory_limit": limits.memory_limit,
        "settings": settings_of(annotations_of(pod), record["name"]),
    }
    with suppress(PullError):
        if full_name(spec["image"]) == record["image"]:  # the record has the full name, the kubelet compares the pod's
            config["image"] = spec["image"]
    return record | {"config": config}


def upgrade_sandbox(record: Data, pods: Pods) -> Data:
    """Name the image of each pull that lacks one, so that the pull or its back-off continues."""
    pulls, pod = dict(record["pulls"]), pods.get(record["pod_uid"])
    for name, pull in pulls.items():
        if not pull["image"] and pod is not None and (spec := _container_spec(pod, name)) is not None:
            pulls[name] = pull | {"image": spec["image"]}
    return record | {"pulls": pulls}


def _container_spec(pod: Obj, name: str) -> Obj | None:
    return next((spec for spec in containers_of(pod["spec"]) if spec["name"] == name), None)


def upgrade_checkpoint(checkpoint: Checkpoint) -> Checkpoint:
    """Return the checkpoint with all its rows in the current form."""
    parts = dict(checkpoint.parts)
    for model in (ClusterObject, Revision):
        parts[model] = convert_column(parts[model], "value", lambda row: upgrade_object(row["key"], row["value"]))
    pods = {row["uid"]: orjson.loads(row["value"]) for row in parts[ClusterObject] if row["resource"] == "pods"}
    parts[Container] = _convert_data(parts[Container], lambda _, data: upgrade_container(data, pods))
    parts[Sandbox] = _convert_data(parts[Sandbox], lambda _, data: upgrade_sandbox(data, pods))
    parts[JournalEntry] = _convert_data(
        parts[JournalEntry], lambda row, data: upgrade_event(row["kind"], row["actor"], data)
    )
    return replace(checkpoint, parts=parts)


def _convert_data(table: Table, upgrade: Callable[[Data, Data], Data]) -> Table:
    return convert_column(table, "data", lambda row: orjson.dumps(upgrade(row, orjson.loads(row["data"]))).decode())


def convert_column(table: Table, column: str, upgrade: Callable[[Data], str]) -> Table:
    """Return the table with `upgrade(row)` in one column. A malformed row stays as it is."""
    rows = []
    for row in table:
        if row[column] is not None:
            with suppress(*MALFORMED):
                row[column] = upgrade(row)
        rows.append(tuple(row.values()))
    return Table(table.columns, tuple(rows))
