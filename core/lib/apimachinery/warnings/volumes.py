"""Warnings about volumes and claims: removed volume plugins, files that overlap, and fractions of a byte.

Reference: `pkg/api/pod/warnings.go`, `pkg/api/persistentvolumeclaim/util.go`.
"""

from collections.abc import Iterable, Iterator
from itertools import islice

from core.lib.apimachinery.causes import shown
from core.lib.kube.objects import Obj
from core.lib.kube.quantities import canonical, milli

COMPARED_MAX = 100
"""How many paths of a volume, or definitions of a port, are compared with each other: the work is quadratic."""

DEPRECATED_PLUGINS = {
    "photonPersistentDisk": "deprecated in v1.11, non-functional in v1.16+",
    "gitRepo": "deprecated in v1.11, and disabled by default in v1.33+",
    "scaleIO": "deprecated in v1.16, non-functional in v1.22+",
    "flocker": "deprecated in v1.22, non-functional in v1.25+",
    "storageos": "deprecated in v1.22, non-functional in v1.25+",
    "quobyte": "deprecated in v1.22, non-functional in v1.25+",
    "glusterfs": "deprecated in v1.25, non-functional in v1.26+",
    "cephfs": "deprecated in v1.28, non-functional in v1.31+",
    "rbd": "deprecated in v1.28, non-functional in v1.31+",
}
FIELD_NAMES = {"storageos": "storageOS"}  # as the warning spells it
CERTIFICATE_FILES = {"certificateChainPath": "chain", "keyPath": "key", "credentialBundlePath": "credential bundle"}

File = tuple[str, str]
"""A path in a volume, and the projected source that writes it."""


def fractional_bytes(quantities: Obj | None, name: str, path: str) -> Iterator[str]:
    """A warning if the quantity is no whole number of bytes, as with `900m` in place of `900M`."""
    value = quantities.get(name) if quantities else None
    if value is not None and milli(value) % 1000 and milli(value) < 2**63 - 1:
        yield f'{path}[{name}]: fractional byte value "{canonical(value)}" is invalid, must be an integer'


def claim_warnings(spec: Obj, path: str) -> Iterator[str]:
    """The warnings for the spec of a PersistentVolumeClaim."""
    for side in ("requests", "limits"):
        yield from fractional_bytes((spec.get("resources") or {}).get(side), "storage", f"{path}.resources.{side}")


def volume_warnings(spec: Obj, path: str) -> Iterator[str]:
    """The warnings for the volumes of a pod spec."""
    volumes = spec.get("volumes") or ()
    for index, volume in enumerate(volumes):
        for plugin in volume.keys() & DEPRECATED_PLUGINS.keys():
            yield f"{path}.volumes[{index}].{FIELD_NAMES.get(plugin, plugin)}: {DEPRECATED_PLUGINS[plugin]}"
        if template := (volume.get("ephemeral") or {}).get("volumeClaimTemplate"):
            here = f"{path}.volumes[{index}].ephemeral.volumeClaimTemplate.spec"
            yield from claim_warnings(template.get("spec") or {}, here)
    for volume in volumes:
        for kind in ("configMap", "secret", "downwardAPI"):
            if kind in volume:
                files = ((item.get("path", ""), "") for item in volume[kind].get("items") or ())
                yield from _overlaps(volume, _title(kind, volume[kind]), files)
        if sources := (volume.get("projected") or {}).get("sources"):
            if not all(sources):
                yield f"volume {shown(volume['name'])} (Projected) has no sources provided"
            yield from _overlaps(volume, "Projected", _projected_files(sources))


def _title(kind: str, source: Obj) -> str:
    title = kind[0].upper() + kind[1:]
    if kind in ("downwardAPI", "serviceAccountToken"):
        return title
    return f"{title} {shown(source.get('name') or source.get('secretName') or source.get('signerName', ''))}"


def _projected_files(sources: list[Obj]) -> Iterator[File]:
    for kind, source in (entry for each in sources for entry in each.items()):
        if kind == "podCertificate":
            yield from (
                (source[key], f"PodCertificate {part}") for key, part in CERTIFICATE_FILES.items() if key in source
            )
        else:
            items = [source] if "path" in source else source.get("items") or ()
            yield from ((item.get("path", ""), _title(kind, source)) for item in items)


def _overlaps(volume: Obj, title: str, files: Iterable[File]) -> Iterator[str]:
    """Two files overlap if they have the same path, or if one is a directory above the other."""
    earlier: list[File] = []
    for path, source in islice(files, COMPARED_MAX):
        folder = f"{path.rstrip('/')}/"
        for other in earlier:
            if folder.startswith(other[0]) or other[0].startswith(folder):
                pair = f"{_shown((folder, source))} with {_shown(other)}"
                yield f"volume {shown(volume['name'])} ({title}): overlapping paths: {pair}"
        earlier.append((folder, source))


def _shown(file: File) -> str:
    path, source = shown(file[0].removesuffix("/")), file[1]
    return f"{path} ({source})" if source else path
