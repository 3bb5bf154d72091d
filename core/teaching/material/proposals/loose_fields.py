"""Rewrites the changed fields of an object so that other honest solutions have them too. Pure."""

import re
from collections.abc import Callable
from typing import Any

from core.lib.kube.objects import Obj
from core.lib.kube.resources import REGISTRY
from core.lib.kube.taints import NOT_READY, UNREACHABLE
from core.teaching.exercise_format.declared_goals.values import escaped
from core.teaching.material.proposals.goal_fields import ANY, is_list_of_mappings

FREELY_NAMED = ("containers", "initContainers", "volumes", "volumeMounts", "ports")
"""The lists in which the author picks any name for an item."""
ADMISSION_TOLERATIONS = (NOT_READY, UNREACHABLE)
PROBES = ("readinessProbe", "livenessProbe", "startupProbe")
UNSET: tuple[tuple[str, Any], ...] = (
    ("serviceAccountName", "default"),
    ("resources", {}),
    ("metadata", {}),
    ("securityContext", {}),
    ("spec", {}),
)
VALUE_MAX = 100  # characters that a student can be expected to repeat exactly
WORD = re.compile(r"[\w./:-]*\w")


def loose(tree: Obj, resource: str, old: Obj | None, new: Obj, mask: Callable[[str], str]) -> Obj:
    """Return `tree`, which has fields of the version `new`, without free names, Secret values and long texts."""
    if resource not in REGISTRY:  # the fields of a custom resource can mean anything
        return {name: _escaped(value) for name, value in tree.items() if (name, value) not in UNSET}
    tree = dict(_rewritten(tree, "", _kept_names(old), _named_ports(new)) or {})
    if old is None:  # an existing object can already have another tag of the image
        _accept_any_tag(pod_spec_of(tree))
    for name in ("data", "binaryData") if resource in ("configmaps", "secrets") else ():
        is_hidden = resource == "secrets" or name == "binaryData"
        earlier = (old or {}).get(name, {})
        if name in tree:
            tree[name] = {
                key: ANY if is_hidden else _data_pattern(new[name][key], earlier.get(key), mask) for key in tree[name]
            }
    return tree


def pod_spec_of(obj: Obj) -> Obj:
    """Return the Pod spec of a Pod, a workload or a CronJob, or an empty mapping."""
    spec = obj.get("spec")
    for name in ("jobTemplate", "template"):
        if isinstance(spec, dict) and isinstance(spec.get(name), dict):
            spec = spec[name].get("spec")
    return spec if isinstance(spec, dict) and is_list_of_mappings(spec.get("containers")) else {}


def _accept_any_tag(pod_spec: Obj) -> None:
    """An author who gives no tag has chosen no version."""
    for container in (*pod_spec.get("initContainers", ()), *pod_spec.get("containers", ())):
        if "image" in container and ":" not in container["image"].rpartition("/")[2]:
            container["image"] += f":{ANY}"


def _kept_names(old: Obj | None) -> set[str]:
    """Where a Pod already has several containers, a change must reach the right one."""
    containers = pod_spec_of(old or {}).get("containers", ())
    return {each.get("name", "") for each in containers} if len(containers) > 1 else set()


def _named_ports(obj: Obj) -> set[Any]:
    ports = (port for each in pod_spec_of(obj).get("containers", ()) for port in each.get("ports", ()))
    return {value for port in ports if "name" in port for value in (port["name"], port.get("containerPort"))}


def _rewritten(tree: Any, key: str, kept_names: set[str], named_ports: set[Any]) -> Any:
    """Return the value of the field `key`, or None if nothing is left of it."""
    if is_list_of_mappings(tree):
        items = (_rewritten(_item(item, key, kept_names) or None, "", kept_names, named_ports) for item in tree)
        return [item for item in items if item is not None] or None
    if (key, tree) in UNSET:
        return None
    if not isinstance(tree, dict) or not tree:
        return tree if key == "schedule" else _escaped(tree)
    children = {name: _rewritten(child, name, kept_names, named_ports) for name, child in tree.items()}
    rest = {name: child for name, child in children.items() if child is not None}
    return (_probe(rest, named_ports, is_tested=key == "readinessProbe") if key in PROBES else rest) or None


def _escaped(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _escaped(child) for key, child in value.items()}
    if isinstance(value, list):
        return list(map(_escaped, value))
    return escaped(value) if isinstance(value, str) else value


def _item(item: Obj, key: str, kept_names: set[str]) -> Obj:
    if key == "tolerations" and item.get("key") in ADMISSION_TOLERATIONS and item.get("tolerationSeconds") == 300:
        return {}
    if key == "tolerations" and "key" in item:  # a toleration has several spellings
        return {"key": item["key"]}
    is_free = key in FREELY_NAMED and not (key == "containers" and item.get("name") in kept_names)
    return {name: value for name, value in item.items() if name != "name"} if is_free else item


def _probe(probe: Obj, named_ports: set[Any], *, is_tested: bool) -> Obj:
    """A port can be a name or a number, and the goal `ready` tests that of a readiness probe."""
    probe = dict(probe)
    for name in ("httpGet", "tcpSocket", "grpc"):
        handler = probe.get(name, {})
        if "port" in handler and (is_tested or handler["port"] in named_ports):
            probe[name] = {key: value for key, value in handler.items() if key != "port"} or {"port": ANY}
    if "command" in probe.get("exec", {}):
        probe["exec"] = {"command": [ANY]}
    return probe


def _data_pattern(text: str, earlier: str | None, mask: Callable[[str], str]) -> str:
    """A file must exist. If it has changed, it must have the first new word that is no part of a password."""
    line = text.rstrip("\n")
    if "\n" not in line and len(line) <= VALUE_MAX:
        return escaped(line) + ("" if line == text else ANY)
    words = (word for word in WORD.findall(mask(text)) if earlier is not None and word not in earlier)
    word = next(words, "")[:VALUE_MAX]
    return f"{ANY}{word}{ANY}" if word else ANY
