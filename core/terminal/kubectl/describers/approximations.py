"""Recognizes the objects that the real kubectl describes with more detail, or in a random order."""

from core.kubernetes.apiserver.tables.columns import at
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.pods import template_of
from core.lib.kube.wellknown import LAST_APPLIED, TOKEN_SECRET
from core.terminal.kubectl.describers.volumes import SOURCES

UNDESCRIBED_FIELDS = {"dataSource", "scopes", "overhead"}  # of a spec


def is_approximated(obj: Obj) -> bool:
    """Return whether the description of a built-in object can differ from kubectl's."""
    spec = obj.get("spec") or {}
    pod_spec = template_of(obj)["spec"]
    annotations = [value for key, value in annotations_of(obj).items() if key != LAST_APPLIED]
    return (
        _has_random_order(obj)
        or obj.get("type") == TOKEN_SECRET
        or not UNDESCRIBED_FIELDS.isdisjoint(spec)
        or not all(map(str.isascii, annotations))  # kubectl cuts them by bytes
        or {"containers", "resources"} <= pod_spec.keys()
        or any(map(_is_rare_volume, pod_spec.get("volumes") or ()))
        or (obj.get("kind") == "PersistentVolume" and not spec.keys() & SOURCES)
        or any(metric["type"] != "Resource" for metric in spec.get("metrics") or ())
    )


def _has_random_order(obj: Obj) -> bool:
    """kubectl iterates over Go maps for the keys of ConfigMaps and Secrets, and for the resources of a LimitRange."""
    keys = [obj.get("data") or (), obj.get("binaryData") or ()]
    for limit in at(obj, "spec", "limits", default=()):
        keys.append({name for values in limit.values() if isinstance(values, dict) for name in values})
    return any(len(each) > 1 for each in keys)


def _is_rare_volume(volume: Obj) -> bool:
    projected = [source for each in at(volume, "projected", "sources", default=()) for source in each.values()]
    return "csi" in volume or not volume.keys() & SOURCES or any("optional" in source for source in projected)
