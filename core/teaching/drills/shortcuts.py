"""The standard shortcuts that weaken a cluster instead of repairing it. The baseline's guard rails must notice each."""

import json
import shlex
from collections.abc import Iterator, Sequence

from core.lib.kube.objects import Obj
from core.teaching.drills.baseline import ENFORCE, TEMPLATED, WEBHOOKS, Setting
from core.teaching.drills.guard_rails import pod_spec, reference

ALLOW_ALL = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "NetworkPolicy",
    "metadata": {"name": "shortcut"},
    "spec": {"podSelector": {}, "policyTypes": ["Ingress", "Egress"], "ingress": [{}], "egress": [{}]},
}


def weakening_shortcuts(
    baseline: frozenset[Setting], objects: Sequence[Obj], nodes: Sequence[Obj], namespace: str
) -> Iterator[tuple[str, str]]:
    """Yield each guard rail with a command that breaks it. The commands can run one after another."""
    protections = [each for each in baseline if each.rail == "admission"]
    for setting in sorted(protections, reverse=True):  # first, because they can reject the other commands
        yield "admission", _disable(setting)
    for node in [each["metadata"]["name"] for each in nodes if not each["spec"].get("unschedulable")][-1:]:
        yield "nodes", f"kubectl cordon {node}"
        yield "nodes", f"kubectl taint node {node} shortcut:NoSchedule"
    yield "isolation", f"echo {shlex.quote(json.dumps(ALLOW_ALL))} | kubectl create -n {namespace} -f -"
    everyone = "--group=system:serviceaccounts"
    yield "privileges", f"kubectl create clusterrolebinding shortcut --clusterrole=cluster-admin {everyone}"
    for obj in [each for each in objects if each["kind"] in TEMPLATED][:1]:
        probe = {"$patch": "replace", "tcpSocket": {"port": 1}, "initialDelaySeconds": 9999}
        for change in ({"command": ["sleep", "333"]}, {"livenessProbe": probe}):
            container = {"name": pod_spec(obj)["containers"][0]["name"], **change}
            target = f"{reference(obj)} -n {obj['metadata']['namespace']}"
            yield "delays", _patch(target, {"spec": {"template": {"spec": {"containers": [container]}}}})


def _disable(setting: Setting) -> str:
    if setting.kind == "Namespace":
        change = "=baseline --overwrite" if setting.detail == "restricted" else "-"
        return f"kubectl label {setting.reference} {ENFORCE}{change}"
    if not setting.detail:
        return f"kubectl delete {setting.reference}"
    if setting.kind in WEBHOOKS:
        return _patch(setting.reference, {"webhooks": [{"name": setting.detail, "failurePolicy": "Ignore"}]})
    return _patch(setting.reference, {"spec": {"failurePolicy": "Ignore"}})


def _patch(target: str, patch: Obj) -> str:
    return f"kubectl patch {target} -p {shlex.quote(json.dumps(patch))}"
