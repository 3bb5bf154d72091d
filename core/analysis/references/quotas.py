"""References from workloads to ResourceQuotas. The reported refusal decides: it includes sidecars and claims."""

import re
from collections.abc import Iterator

from core.analysis.references.inputs import PODS, Inputs, template_of
from core.analysis.references.model import Field, Kind, Reference, State
from core.kubernetes.apiserver.admission.limitranger import with_defaults
from core.kubernetes.apiserver.admission.resourcequota import QUOTAS, exceeded, unspecified
from core.lib.kube.events import about, failed_creation
from core.lib.kube.objects import Obj, condition, key_of
from core.lib.kube.quantities import amounts, write_like
from core.lib.kube.quota import in_scope, usage
from core.lib.kube.resources import REGISTRY
from core.lib.language import phrase

AMOUNT = re.compile(r"(?<=[ ,])([\w./-]+)=([0-9]{1,20}(?:[KMGTPE]i|[numkMGTPE])?),")


def quotas(inputs: Inputs) -> Iterator[Reference]:
    """Yield what one Pod of a workload takes of each limit. The found value is `used/hard`."""
    for resource, workload in inputs.workloads:
        for quota in inputs.all(QUOTAS, key_of(workload).namespace):
            template, hard = template_of(resource, workload), (quota.get("spec") or {}).get("hard") or {}
            pod = with_defaults(template.pod, inputs.all("limitranges", key_of(workload).namespace))
            message, used = _refusal(inputs, workload), (quota.get("status") or {}).get("used") or {}
            refusal = message if has_refused(quota, message) else ""
            requested = amounts(dict(AMOUNT.findall(refusal.partition(" used: ")[0])))
            taken = (usage(REGISTRY[PODS], pod) if in_scope(quota, pod) else {}) | requested
            missing = {name: unspecified(hard, pod).get(name, {}) for name in hard if f" {name} for:" in refusal}
            for name in (each for each in hard if each in taken or each in missing):
                desired = name if name in missing else f"{name}={write_like(taken[name], hard[name])}"
                found = Field.of(QUOTAS, quota, ("spec", "hard", name), f"{used.get(name, '0')}/{hard[name]}")
                source = template.field(next(iter(missing.get(name, {}).values()), ("spec",)), desired)
                reference = Reference(Kind.QUOTA, source, desired, (found,), State.MET)
                if name in missing:
                    reference = reference.unmet(phrase("The quota requires each container to set {name}.", name=name))
                elif name in exceeded(hard, amounts(used), requested):
                    reference = reference.unmet(phrase("Another Pod would exceed the quota for {name}.", name=name))
                yield reference


def has_refused(quota: Obj, message: str) -> bool:
    """Return whether a message of the API server is the refusal of this quota."""
    return any(f" quota: {key_of(quota).name}{end} " in message for end in ",:")


def _refusal(inputs: Inputs, workload: Obj) -> str:
    """Return why the controller last failed to create a Pod. Some controllers report that only in an Event."""
    if workload["kind"] in ("Deployment", "ReplicaSet", "ReplicationController"):
        return str((condition(workload, "ReplicaFailure") or {}).get("message", ""))
    desired = workload["spec"].get("replicas")
    if desired is not None and (workload.get("status") or {}).get("replicas", 0) >= desired:
        return ""
    events = inputs.index.find("events", _by_subject, workload["metadata"].get("uid", ""))
    return failed_creation(events, workload)


def _by_subject(event: Obj) -> list[str]:
    return [about(event).get("uid", "")]
