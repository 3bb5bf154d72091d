"""Reads the assumptions of an import from its cluster, so that the list stays true after a change."""

import json
from collections.abc import Iterator
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.resilience.results import Assumption
from core.lib.kube import users
from core.lib.kube.addresses import Address
from core.lib.kube.import_notes import CONFIGMAP, NAMESPACE, NAMESPACES_KEY
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.rates import peak_rate
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.stand_ins import Call
from core.lib.language import noted, noted_n
from core.models import Cluster
from core.teaching.applications.entry_points import host_of_users
from core.teaching.applications.notes import ImportAssumption, ImportNotes, Kind, Target, content_digest
from core.teaching.applications.stand_ins import StandInContainer, stand_in_containers

STAND_IN = noted("The image {image} of {name} runs as a stand-in.")
LISTENS = noted("The image {image} of {name} runs as a stand-in. It listens on {ports}.")
NEEDS = noted("The image {image} of {name} runs as a stand-in. It needs {verbatim}.")
LISTENS_AND_NEEDS = noted(
    "The image {image} of {name} runs as a stand-in. It listens on {ports}, and needs {verbatim}."
)


def assumptions_of(source: Cluster | ClusterView) -> ImportNotes:
    """Return the assumptions that still hold, and what the import has left out."""
    view = source if isinstance(source, ClusterView) else ClusterView.of(source)
    configmap = view.objects.get("configmaps", NAMESPACE, CONFIGMAP)
    namespaces = tuple(name for name in _list(configmap, NAMESPACES_KEY) if isinstance(name, str) and name)
    if configmap is None:
        return ImportNotes()
    assumptions = [
        *(_of_stand_in(view, each) for each in stand_in_containers(view, namespaces)),
        *_stored_assumptions(view, configmap),
        *_of_users(view, namespaces),
        *_of_nodes(view),
    ]
    return ImportNotes(
        assumptions=tuple(sorted(assumptions, key=lambda each: list(Kind).index(each.kind))),
        invalid=_notes(configmap, "invalid"),
        skipped=_notes(configmap, "skipped"),
        not_simulated=_notes(configmap, "not-simulated"),
        namespaces=namespaces,
    )


def _list(configmap: Obj | None, key: str) -> list[Any]:
    """Anyone who can write the ConfigMap can put anything into it."""
    try:
        entries = json.loads(((configmap or {}).get("data") or {}).get(key, ""))
    except ValueError, RecursionError:
        return []
    return entries if isinstance(entries, list) else []


def _note_in(entry: Any) -> Assumption | None:
    match entry:
        case {"text": str(text), "file": str(file), "line": int(line)}:
            return Assumption(text, file, line)
    return None


def _notes(configmap: Obj, key: str) -> tuple[Assumption, ...]:
    return tuple(filter(None, map(_note_in, _list(configmap, key))))


def _stored_assumptions(view: ClusterView, configmap: Obj) -> Iterator[ImportAssumption]:
    """A supplied object is no longer an assumption once you have deleted it, or given it your own content."""
    for entry in _list(configmap, "assumptions"):
        note = _note_in(entry)
        if note is None or entry.get("kind") not in list(Kind):
            continue
        match entry.get("target"):
            case [str(kind), str(resource), str(namespace), str(name), _] if view.registry.find(resource):
                obj = view.objects.get(resource, namespace, name)
                if obj and content_digest(obj) == entry.get("digest"):
                    target = Target(kind, resource, namespace, name)
                    yield ImportAssumption(note.text, Kind.SUPPLIED, target, note.file, note.line)
            case None:
                yield ImportAssumption(note.text, Kind(entry["kind"]), None, note.file, note.line)


def _of_stand_in(view: ClusterView, found: StandInContainer) -> ImportAssumption:
    workload, container, settings, calls = found
    declared = (each["containerPort"] for each in container.get("ports") or ())
    ports = ", ".join(map(str, settings.ports or declared))
    needs = ", ".join(_need(call, address) for call, address in calls)
    sentence = (LISTENS_AND_NEEDS if ports else NEEDS) if needs else (LISTENS if ports else STAND_IN)
    text = sentence.format(image=container["image"], name=workload.name, ports=ports, verbatim=needs)
    kind = workload.obj["kind"]
    resource = next(name for name in (*WORKLOADS, "pods") if view.registry.by_name[name].kind == kind)
    target = Target(kind, resource, workload.namespace, workload.name, container["name"])
    return ImportAssumption(text, Kind.STAND_IN, target)


def _need(call: Call, address: Address | None) -> str:
    if address is None:
        return call.url
    place = f"{address.host}:{address.port}" if address.port else address.host
    return f"{place} (${call.variables[0]})" if call.variables else place


def _of_users(view: ClusterView, namespaces: tuple[str, ...]) -> Iterator[ImportAssumption]:
    for resource, kind in reversed(users.KINDS.items()):
        for obj in (each for namespace in namespaces for each in view.objects.all(resource, namespace)):
            if groups := users.users_of(obj):
                host = host_of_users(obj) if resource == INGRESSES else ""
                text = noted_n(
                    "Users send {count} request per second to {kind} {name}: {verbatim}",
                    "Users send {count} requests per second to {kind} {name}: {verbatim}",
                    int(sum(peak_rate(each.stages) for each in groups)),
                    kind=kind,
                    name=key_of(obj).name,
                    verbatim=", ".join((each.host or host) + each.path for each in groups),
                )
                yield ImportAssumption(text, Kind.USERS, Target(kind, resource, *key_of(obj)))


def _of_nodes(view: ClusterView) -> Iterator[ImportAssumption]:
    if nodes := view.objects.all("nodes"):
        text = noted_n("The cluster has {count} node.", "The cluster has {count} nodes.", len(nodes))
        yield ImportAssumption(text, Kind.NODES)
