"""References from workloads to ResourceQuotas.

The verdict is the admission plugin's own, as the workload's controller reports it, because admission can change a Pod
before the quota is checked.
"""

import re
from collections.abc import Iterator

from core.analysis.references.inputs import PODS, Inputs, template_of
from core.analysis.references.model import Field, Kind, Reference, State
from core.kubernetes.apiserver.admission.resourcequota import QUOTAS
from core.lib.kube.events import about, failed_creation
from core.lib.kube.objects import Obj, condition, key_of
from core.lib.kube.quantities import write_like
from core.lib.kube.quota import in_scope, usage
from core.lib.kube.resources import REGISTRY
from core.lib.language import phrase


def quotas(inputs: Inputs) -> Iterator[Reference]:
    """Yield what one Pod of a workload takes of each limit. The found value is `used/hard`."""
    for resource, workload in inputs.workloads:
        for quota in inputs.all(QUOTAS, key_of(workload).namespace):
            template, quota_name = template_of(resource, workload), key_of(quota).name
            taken = usage(REGISTRY[PODS], template.pod) if in_scope(quota, template.pod) else {}
            refusal = "".join(re.findall(rf"quota: {re.escape(quota_name)}([,:] .*)", _refusal(inputs, workload)))
            for name, hard in ((quota.get("spec") or {}).get("hard") or {}).items():
                requested = re.search(rf"[ ,]{re.escape(name)}=([^,]+)", refusal)
                is_unspecified = f" {name} for:" in refusal
                if not (requested or is_unspecified or name in taken):
                    continue
                amount = write_like(taken[name], hard) if name in taken else ""
                desired = f"{name}={requested[1] if requested else amount}".removesuffix("=")
                used = ((quota.get("status") or {}).get("used") or {}).get(name, "0")
                found = Field.of(QUOTAS, quota, ("spec", "hard", name), f"{used}/{hard}")
                reference = Reference(Kind.QUOTA, template.field(("spec",), desired), desired, (found,), State.MET)
                if is_unspecified:
                    reference = reference.unmet(phrase("The quota requires each container to set {name}.", name=name))
                elif requested and f"{name}={hard}" in refusal.partition("limited: ")[2].split(","):
                    reference = reference.unmet(phrase("Another Pod would exceed the quota for {name}.", name=name))
                yield reference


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
