"""The sources of volumes, in the descriptions of Pods and PersistentVolumes."""

from typing import Any

from core.kubernetes.apiserver.tables.columns import NONE, UNSET
from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.objects import Obj
from core.terminal.kubectl.describers.common import Lines, indented, labels
from core.terminal.kubectl.describers.generic import fields

READ_ONLY, OPTIONAL = ("ReadOnly", "readOnly", False), ("Optional", "optional", False)
SOURCES: dict[str, tuple[str, tuple[tuple[str, str, Any], ...]]] = {
    # field → its type as kubectl prints it, and the title, name and default of each value
    "hostPath": ("HostPath (bare host directory volume)", (("Path", "path", ""), ("HostPathType", "type", NONE))),
    "emptyDir": (
        "EmptyDir (a temporary directory that shares a pod's lifetime)",
        (("Medium", "medium", ""), ("SizeLimit", "sizeLimit", UNSET)),
    ),
    "secret": ("Secret (a volume populated by a Secret)", (("SecretName", "secretName", ""), OPTIONAL)),
    "configMap": ("ConfigMap (a volume populated by a ConfigMap)", (("Name", "name", ""), OPTIONAL)),
    "persistentVolumeClaim": (
        "PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)",
        (("ClaimName", "claimName", ""), READ_ONLY),
    ),
    "nfs": (
        "NFS (an NFS mount that lasts the lifetime of a pod)",
        (("Server", "server", ""), ("Path", "path", ""), READ_ONLY),
    ),
    "local": ("LocalVolume (a persistent volume backed by local storage on a node)", (("Path", "path", ""),)),
    "csi": (
        "CSI (a Container Storage Interface (CSI) volume source)",
        (("Driver", "driver", ""), ("FSType", "fsType", ""), ("VolumeHandle", "volumeHandle", ""), READ_ONLY),
    ),
    "downwardAPI": ("DownwardAPI (a volume populated by information about the pod)", ()),
    "projected": ("Projected (a volume that contains injected data from multiple sources)", ()),
}


def describe_volumes(volumes: list[Obj], indent: str = "") -> Lines:
    """Describe the volumes of a Pod or a Pod template."""
    yield f"{indent}Volumes:" if volumes else f"{indent}Volumes:\t{NONE}"
    for volume in volumes:
        yield f"  {' ' * bool(indent)}{volume['name']}:"
        others = {field: value for field, value in volume.items() if field != "name"}
        yield from indented(describe_source(volume) if volume.keys() & SOURCES else fields(others), "    ")


def describe_source(spec: Obj) -> Lines:
    """Describe the source in a volume or in the spec of a PersistentVolume."""
    field = next((field for field in SOURCES if field in spec), None)
    if field is None:
        yield "<unknown>"
        return
    source, (kind, values) = spec[field], SOURCES[field]
    yield f"Type:\t{kind}"
    yield from (f"{title}:\t{go_text(source.get(name, default))}" for title, name, default in values)
    if field == "csi":
        first, *more = labels(source.get("volumeAttributes") or {}, "VolumeAttributes")
        yield first.replace("\t", "\t    ", 1) if source.get("volumeAttributes") else first
        yield from more
    elif field == "downwardAPI":
        yield "Items:"
        for item in source.get("items") or ():
            origin = item.get("fieldRef", {}).get("fieldPath") or item.get("resourceFieldRef", {}).get("resource")
            yield f"  {origin} -> {item['path']}"
    for projection in source.get("sources") or ():
        yield from describe_projection(projection)


def describe_projection(projection: Obj) -> Lines:
    """Describe one source of a projected volume."""
    match projection:
        case {"secret": source} | {"configMap": source}:
            kind = "Secret" if "secret" in projection else "ConfigMap"
            yield f"{kind}Name:\t{source['name']}"
            title = "SecretOptionalName" if "secret" in projection else "ConfigMapOptional"
            yield f"{title}:\t{go_text(source.get('optional'))}"
        case {"downwardAPI": _}:
            yield "DownwardAPI:\ttrue"
        case {"serviceAccountToken": {"expirationSeconds": seconds}}:
            yield f"TokenExpirationSeconds:\t{seconds}"
