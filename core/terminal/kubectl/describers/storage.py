"""The describers of PersistentVolumes, claims and StorageClasses."""

from core.kubernetes.apiserver.tables.columns import NONE, at, labels_text
from core.kubernetes.apiserver.tables.durations import since
from core.kubernetes.apiserver.tables.storage import ACCESS_MODES
from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.objects import Obj, annotations_of, finalizers_of, is_deleting, key_of
from core.lib.kube.storage import claimed_by, claims_of, class_of
from core.lib.kube.wellknown import IS_DEFAULT_CLASS
from core.terminal.kubectl.describers.common import (
    Context,
    Lines,
    identity,
    indented,
    listing,
    metadata,
    optional,
    timed_conditions,
)
from core.terminal.kubectl.describers.volumes import describe_source


def describe_claim(context: Context, claim: Obj) -> Lines:
    """Describe a PersistentVolumeClaim and list the Pods that use it."""
    spec, status, key = claim["spec"], claim.get("status") or {}, key_of(claim)
    yield from identity(claim)
    yield f"StorageClass:\t{class_of(claim)}"
    yield status_line(context, claim)
    yield f"Volume:\t{spec.get('volumeName', '')}"
    yield from metadata(claim)
    yield f"Finalizers:\t{go_text(finalizers_of(claim))}"
    yield f"Capacity:\t{at(status, 'capacity', 'storage', default='0') if spec.get('volumeName') else ''}"
    yield f"Access Modes:\t{modes_text(status)}"
    yield from optional("VolumeMode", spec.get("volumeMode"))
    pods = context.related("pods", key.namespace)
    yield from listing("Used By", [key_of(pod).name for pod in pods if key.name in claims_of(pod).values()])
    yield from timed_conditions(status, "LastProbeTime", "lastProbeTime")
    yield from context.events(claim)


def status_line(context: Context, obj: Obj) -> str:
    """Return the phase of a claim or volume, or how long it has been terminating."""
    if is_deleting(obj):
        return f"Status:\tTerminating (lasts {since(obj['metadata']['deletionTimestamp'], context.client.now)})"
    return f"Status:\t{at(obj, 'status', 'phase', default='')}"


def modes_text(part: Obj) -> str:
    """Return the access modes as `RWO,ROX`."""
    return ",".join(short for mode, short in ACCESS_MODES.items() if mode in part.get("accessModes", ()))


def describe_volume(context: Context, volume: Obj) -> Lines:
    """Describe a PersistentVolume."""
    spec = volume["spec"]
    yield from identity(volume)
    yield from metadata(volume)
    yield f"Finalizers:\t{go_text(finalizers_of(volume))}"
    yield f"StorageClass:\t{class_of(volume)}"
    yield status_line(context, volume)
    yield f"Claim:\t{claimed_by(volume)}"
    yield f"Reclaim Policy:\t{spec['persistentVolumeReclaimPolicy']}"
    yield f"Access Modes:\t{modes_text(spec)}"
    yield from optional("VolumeMode", spec.get("volumeMode"))
    yield f"Capacity:\t{spec['capacity']['storage']}"
    terms = at(spec, "nodeAffinity", "required", "nodeSelectorTerms")
    yield "Node Affinity:\t\n  Required Terms:\t" if terms else f"Node Affinity:\t{NONE}"
    for number, term in enumerate(terms or ()):
        yield from listing(f"    Term {number}", map(requirement_text, term.get("matchExpressions", ())))
    yield f"Message:\t{at(volume, 'status', 'message', default='')}"
    yield "Source:"
    yield from indented(describe_source(spec), "    ")
    yield from context.events(volume)


def requirement_text(requirement: Obj) -> str:
    """Return `zone in [a, b]`."""
    values = f" [{', '.join(requirement['values'])}]" if requirement.get("values") else ""
    return f"{requirement['key']} {requirement['operator'].lower()}{values}"


def describe_storage_class(context: Context, obj: Obj) -> Lines:
    """Describe a StorageClass."""
    yield from identity(obj)
    yield f"IsDefaultClass:\t{'Yes' if annotations_of(obj).get(IS_DEFAULT_CLASS) == 'true' else 'No'}"
    yield f"Annotations:\t{labels_text(annotations_of(obj))}"
    yield f"Provisioner:\t{obj['provisioner']}"
    yield f"Parameters:\t{labels_text(obj.get('parameters'))}"
    yield f"AllowVolumeExpansion:\t{obj.get('allowVolumeExpansion', '<unset>')}"
    yield "MountOptions:" if obj.get("mountOptions") else f"MountOptions:\t{NONE}"
    yield from indented(obj.get("mountOptions") or ())
    yield from optional("ReclaimPolicy", obj.get("reclaimPolicy"))
    yield from optional("VolumeBindingMode", obj.get("volumeBindingMode"))
    if obj.get("allowedTopologies"):
        yield "AllowedTopologies:\t"
    for number, term in enumerate(obj.get("allowedTopologies") or ()):
        expressions = (each | {"operator": "In"} for each in term.get("matchLabelExpressions", ()))
        yield from listing(f"  Term {number}", map(requirement_text, expressions))
    yield from context.events(obj)
