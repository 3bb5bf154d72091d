"""The kinds of storage one can ask for: StorageClasses, their attributes, and how much is left of them where.

Reference: kubernetes `pkg/apis/storage/validation`.
"""

from collections.abc import Iterator
from typing import Any

from core.lib.apimachinery import formats
from core.lib.apimachinery.causes import Cause, duplicate, forbidden, invalid_value, required, too_long
from core.lib.apimachinery.validation.common import (
    NOT_NEGATIVE,
    checked,
    formatted,
    immutable,
    label_selector,
    optional_one_of,
    unique,
)
from core.lib.kube.objects import Obj
from core.lib.kube.quantities import parse

BINDING_MODES = ("Immediate", "WaitForFirstConsumer")
PARAMETERS_MAX, PARAMETERS_BYTES_MAX = 512, 256 * 1024
UPDATES_FORBIDDEN = "updates to {name} are forbidden."
KEY_EMPTY = "field can not be empty."
ONE_PARAMETER = "must contain at least one key/value pair"


def storageclass(obj: Obj) -> Iterator[Cause]:
    """Who provisions, when, and where volumes of it can be."""
    yield from formatted("provisioner", (obj.get("provisioner") or "").lower(), formats.qualified_name)
    yield from _parameters(obj.get("parameters") or {})
    policy = obj.get("reclaimPolicy")
    yield from optional_one_of("reclaimPolicy", policy or None, ("Delete", "Retain"))
    yield from optional_one_of("volumeBindingMode", obj.get("volumeBindingMode"), BINDING_MODES)
    seen: list[Any] = []
    for index, term in enumerate(obj.get("allowedTopologies") or ()):
        path, places = f"allowedTopologies[{index}]", _places(term)
        yield from _topology(term, path)
        if places in seen:
            yield duplicate(f"{path}.matchLabelExpressions", "")
        seen.append(places)


def _parameters(parameters: dict[str, str], *, is_needed: bool = False) -> Iterator[Cause]:
    if is_needed and not parameters:
        yield required("parameters", ONE_PARAMETER)
    if len(parameters) > PARAMETERS_MAX:
        yield too_long("parameters", PARAMETERS_MAX)
        return
    if "" in parameters:
        yield invalid_value("parameters", "", KEY_EMPTY)
    if sum(len(name) + len(value) for name, value in parameters.items()) > PARAMETERS_BYTES_MAX:
        yield too_long("parameters", PARAMETERS_BYTES_MAX)


def _topology(term: Obj, field: str) -> Iterator[Cause]:
    keys: set[str] = set()
    for index, entry in enumerate(term.get("matchLabelExpressions") or ()):
        path, key, values = f"{field}.matchLabelExpressions[{index}]", entry.get("key", ""), entry.get("values") or []
        if not values:
            yield required(f"{path}.values")
        yield from unique((f"{path}.values[{number}]", value) for number, value in enumerate(values))
        yield from checked(f"{path}.key", key, formats.qualified_name)
        if key in keys:
            yield duplicate(f"{path}.key", key)
        keys.add(key)


def _places(term: Obj) -> dict[str, set[str]]:
    """What a term means, in whatever order it is written."""
    return {entry.get("key", ""): set(entry.get("values") or ()) for entry in term.get("matchLabelExpressions") or ()}


def storageclass_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """Volumes were made by it."""
    yield from _kept(new, old, ("parameters", "provisioner", "reclaimPolicy"))
    yield from immutable("volumeBindingMode", new.get("volumeBindingMode"), old.get("volumeBindingMode"))


def _kept(new: Obj, old: Obj, names: tuple[str, ...]) -> Iterator[Cause]:
    for name in names:
        if (new.get(name) or None) != (old.get(name) or None):
            yield forbidden(name, UPDATES_FORBIDDEN.format(name=name))


def attributesclass(obj: Obj) -> Iterator[Cause]:
    """A driver, and at least one attribute for it."""
    yield from formatted("driverName", (obj.get("driverName") or "").lower(), formats.qualified_name)
    yield from _parameters(obj.get("parameters") or {}, is_needed=True)


def attributesclass_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """Volumes were changed by it."""
    yield from _kept(new, old, ("driverName", "parameters"))


def storagecapacity(obj: Obj) -> Iterator[Cause]:
    """An amount that is left, for a class, at nodes that a selector names."""
    yield from checked("storageClassName", obj.get("storageClassName", ""), formats.dns_subdomain)
    for name in ("capacity", "maximumVolumeSize"):
        if name in obj and parse(obj[name]) < 0:
            yield invalid_value(name, str(obj[name]), NOT_NEGATIVE)
    if "nodeTopology" in obj:
        yield from label_selector("nodeTopology", obj["nodeTopology"])


def storagecapacity_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """Another place is another object."""
    for name in ("nodeTopology", "storageClassName"):
        yield from immutable(name, new.get(name), old.get(name))
