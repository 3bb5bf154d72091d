"""Treats the name and the number of a container's port as the same value. Pure."""

from collections.abc import Iterable, Sequence

from core.lib.kube.objects import Obj, clone, is_deleting, key_of
from core.lib.kube.services import selects
from core.teaching.drills.changes.fields import field_values
from core.teaching.drills.changes.snapshot import Snapshot, Versions
from core.teaching.drills.guard_rails import PROBES, WORKLOADS, pod_spec


def with_initial_port_forms(
    initial: Versions, current: Snapshot, objects: Iterable[Obj], pods: Sequence[Obj]
) -> Snapshot:
    """Return `current` with the earlier value wherever a Service or a probe refers to the same port in another form."""
    result = dict(current)
    for obj in objects:
        key = "/".join((obj["kind"], *key_of(obj)))
        earlier = list(filter(None, initial.get(key, ())))
        is_custom = "." in (key_of(obj).namespace or "")  # see `api_objects`
        if obj["kind"] in ("Service", *WORKLOADS) and not is_custom and earlier and current[key] not in earlier:
            result[key] = current[key] | {
                path: value
                for path, value in field_values(_with_other_forms(obj, pods)).items()
                if path.endswith((".port", ".targetPort")) and any(each.get(path) == value for each in earlier)
            }
    return result


def _with_other_forms(original: Obj, pods: Sequence[Obj]) -> Obj:
    obj = clone(original)
    for container in pod_spec(obj)["containers"]:
        for probe in filter(None, map(container.get, PROBES)):
            if handler := probe.get("httpGet") or probe.get("tcpSocket"):
                handler["port"] = _other_form(handler.get("port", 0), [container])
    for port in obj["spec"].get("ports") or ():
        target = port.get("targetPort", port["port"])
        selected = (pod for pod in pods if selects(obj, pod) and not is_deleting(pod))
        forms = {_other_form(target, pod["spec"]["containers"]) for pod in selected}
        if len(forms) == 1:
            port["targetPort"] = forms.pop()
    return obj


def _other_form(port: str | int, containers: Sequence[Obj]) -> str | int:
    """Return the number for a name, and the name for a number. A port without another form stays as it is."""
    named = [each for container in containers for each in container.get("ports") or () if each.get("name")]
    forms: dict[str | int, str | int] = {each["name"]: each["containerPort"] for each in named}
    forms |= {each["containerPort"]: each["name"] for each in named}
    return forms.get(port, port)
