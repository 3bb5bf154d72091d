"""The describer of HorizontalPodAutoscalers."""

from core.kubernetes.apiserver.tables.columns import UNSET, at
from core.lib.kube.objects import Obj
from core.terminal.kubectl.describers.common import Context, Lines, heading, identity, metadata, time_text

UNKNOWN = "<unknown>"
DIRECTIONS = {"scaleUp": "Scale Up", "scaleDown": "Scale Down"}


def describe_autoscaler(context: Context, obj: Obj) -> Lines:
    """Describe an autoscaler with the current value of each metric."""
    spec, status = obj["spec"], obj.get("status") or {}
    target, currents = spec["scaleTargetRef"], status.get("currentMetrics") or []
    yield from identity(obj)
    yield from metadata(obj)
    yield f"CreationTimestamp:\t{time_text(obj['metadata']['creationTimestamp'])}"
    yield f"Reference:\t{target['kind']}/{target['name']}"
    yield "Metrics:\t( current / target )"
    for position, metric in enumerate(spec.get("metrics") or ()):
        yield metric_line(metric, currents[position] if position < len(currents) else {})
    yield f"Min replicas:\t{spec.get('minReplicas', UNSET)}"
    yield f"Max replicas:\t{spec['maxReplicas']}"
    yield from behavior(spec["behavior"]) if spec.get("behavior") else ()
    yield f"{target['kind']} pods:\t{status.get('currentReplicas', 0)} current / {status.get('desiredReplicas', 0)} desired"
    if status.get("conditions"):
        yield "Conditions:"
        yield from heading("  ", "Type", "Status", "Reason", "Message")
    for each in status.get("conditions") or ():
        yield "  " + "\t".join(each.get(field, "") for field in ("type", "status", "reason", "message"))
    yield from context.events(obj)


def metric_line(metric: Obj, status: Obj) -> str:
    """Return a metric's name with its current and target values."""
    field = metric["type"][0].lower() + metric["type"][1:]
    source, current = metric[field], at(status, field, "current", default={})
    target = source["target"]
    if "metric" in source:
        name = f'"{source["metric"]["name"]}"{" on pods" * (field == "pods")}'
    else:
        container = f' of container "{source["container"]}"' if "container" in source else ""
        name = f"resource {source['name']}{container} on pods"
    if "averageUtilization" not in target:
        key = "averageValue" if "averageValue" in target else "value"
        return f"  {name}:\t{current.get(key, UNKNOWN)} / {target[key]}"
    used = UNKNOWN
    if "averageUtilization" in current:
        used = f"{current['averageUtilization']}% ({current.get('averageValue')})"
    return f"  {name}  (as a percentage of request):\t{used} / {target['averageUtilization']}%"


def behavior(rules: Obj) -> Lines:
    """Yield the scaling policies of each direction."""
    yield "Behavior:"
    for field, title in DIRECTIONS.items():
        yield f"  {title}:"
        if (window := at(rules, field, "stabilizationWindowSeconds")) is not None:
            yield f"    Stabilization Window: {window} seconds"
        yield f"    Select Policy: {at(rules, field, 'selectPolicy', default='Max')}\n    Policies:"
        for policy in at(rules, field, "policies", default=()):
            yield f"      - Type: {policy['type']}\tValue: {policy['value']}\tPeriod: {policy['periodSeconds']} seconds"
