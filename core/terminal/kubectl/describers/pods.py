"""The describers of Pods and Pod templates."""

from core.kubernetes.apiserver.tables.columns import NONE, selector_text
from core.kubernetes.apiserver.tables.durations import since
from core.lib.kube.objects import Obj, annotations_of, is_deleting, labels_of
from core.lib.kube.pods import is_finished, qos_class
from core.terminal.kubectl.describers.common import (
    Context,
    Lines,
    annotations,
    controlled_by,
    identity,
    labels,
    listing,
    metadata,
    optional,
    time_text,
)
from core.terminal.kubectl.describers.containers import describe_containers, seccomp_profile
from core.terminal.kubectl.describers.volumes import describe_volumes

CONTAINERS = {
    "initContainers": "Init Containers",
    "containers": "Containers",
    "ephemeralContainers": "Ephemeral Containers",
}


def describe_pod(context: Context, pod: Obj) -> Lines:
    """Describe a Pod."""
    meta, spec, status = pod["metadata"], pod["spec"], pod.get("status") or {}
    yield from identity(pod)
    yield from optional("Priority", spec.get("priority"))
    yield from optional("Priority Class Name", spec.get("priorityClassName"))
    yield from optional("Runtime Class Name", spec.get("runtimeClassName"))
    yield from optional("Service Account", spec.get("serviceAccountName"))
    yield f"Node:\t{spec['nodeName']}/{status.get('hostIP', '')}" if spec.get("nodeName") else f"Node:\t{NONE}"
    yield from optional("Start Time", status.get("startTime") and time_text(status["startTime"]))
    yield from metadata(pod)
    if is_deleting(pod) and not is_finished(pod):
        yield f"Status:\tTerminating (lasts {since(meta['deletionTimestamp'], context.client.now)})"
        yield f"Termination Grace Period:\t{meta.get('deletionGracePeriodSeconds', 0)}s"
    else:
        yield f"Status:\t{status.get('phase', '')}"
    yield from optional("Reason", status.get("reason"))
    yield from optional("Message", status.get("message"))
    yield from seccomp_profile(spec)
    yield f"IP:\t{status.get('podIP', '')}"
    yield "IPs:" if status.get("podIPs") else f"IPs:\t{NONE}"
    yield from (f"  IP:\t{each['ip']}" for each in status.get("podIPs") or ())
    yield from controlled_by(pod)
    yield from optional("NominatedNodeName", status.get("nominatedNodeName"))
    for field, title in CONTAINERS.items():
        yield from describe_containers(title, spec[field], pod) if spec.get(field) else ()
    conditions = {each["type"]: each["status"] for each in status.get("conditions") or ()}
    gate_types = [gate["conditionType"] for gate in spec.get("readinessGates", ())]
    gates = {kind: conditions.get(kind, NONE) for kind in gate_types}
    for title, rows in (("Readiness Gates", gates), ("Conditions", conditions)):
        if rows:
            yield f"{title}:\n  Type\tStatus"
            yield from (f"  {kind} \t{value} " for kind, value in rows.items())
    yield from describe_volumes(spec.get("volumes") or [])
    yield f"QoS Class:\t{status.get('qosClass') or qos_class(spec)}"
    yield from placement(spec)
    yield from spread_constraints(spec)
    yield from context.events(pod)


def describe_template(template: Obj) -> Lines:
    """Describe the Pod template of a workload."""
    spec, template = template["spec"], {"metadata": {}} | template
    yield "Pod Template:"
    yield from labels(labels_of(template), "  Labels")
    yield from annotations(annotations_of(template), "  Annotations") if annotations_of(template) else ()
    yield from optional("  Service Account", spec.get("serviceAccountName"))
    for field, title in CONTAINERS.items():
        yield from describe_containers(title, spec[field], indent="  ") if spec.get(field) else ()
    yield from describe_volumes(spec.get("volumes") or [], "  ")
    yield from spread_constraints(spec, "  ")
    yield from optional("  Priority Class Name", spec.get("priorityClassName"))
    yield from placement(spec, "  ")


def placement(spec: Obj, indent: str = "") -> Lines:
    """Yield the node selector and the tolerations."""
    yield from labels(spec.get("nodeSelector") or {}, f"{indent}Node-Selectors")
    tolerations = sorted(spec.get("tolerations") or (), key=lambda each: each.get("key", ""))
    yield from listing(f"{indent}Tolerations", map(toleration_text, tolerations))


def toleration_text(toleration: Obj) -> str:
    """Return `key=value:Effect op=Exists for 300s`, without the parts that are not set."""
    text = toleration.get("key", "")
    text += "".join(
        f"{sign}{toleration[name]}" for sign, name in (("=", "value"), (":", "effect")) if toleration.get(name)
    )
    if toleration.get("operator") == "Exists" and not toleration.get("value"):
        text = f"{text} op=Exists".lstrip()
    return str(f"{text} for {toleration['tolerationSeconds']}s" if "tolerationSeconds" in toleration else text)


def spread_constraints(spec: Obj, indent: str = "") -> Lines:
    """Yield the topology spread constraints, if there are any."""
    lines = [
        f"{each['topologyKey']}:{each['whenUnsatisfiable']} when max skew {each['maxSkew']} is exceeded"
        + (f" for selector {selector_text(each['labelSelector'])}" if "labelSelector" in each else "")
        for each in spec.get("topologySpreadConstraints") or ()
    ]
    yield from listing(f"{indent}Topology Spread Constraints", sorted(lines)) if lines else ()
