"""How long an access matrix of 50 workloads takes to open."""

import statistics
from collections.abc import Iterator
from functools import partial
from typing import Any

from bench import pods
from bench.browser import DEPLOYMENTS, is_rolled_out, stage
from bench.manifests import deployment
from tests.support.machine import Machine, eventually

WORKLOADS, REPLICAS = 50, 2
ROUNDS = 3
POLICIES = "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies"
BINDINGS = "/apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings"
BUTTONS = ('#levels [value="connections"]', '#matrix [value="permissions"]')
OPEN_MATRIX = """async (button) => {
  const began = performance.now();
  document.querySelector(button).click();
  while (!document.querySelector('#matrix td')) await new Promise(requestAnimationFrame);
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)));
  return (performance.now() - began) / 1000;
}"""


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """Measure from the click until all cells are painted, and report the slower matrix."""
    cluster = pods.create_cluster(machine, "matrix")
    for number in range(WORKLOADS):
        cluster.post(DEPLOYMENTS, deployment(REPLICAS, f"app-{number}")).raise_for_status()
        cluster.post(POLICIES, policy(number)).raise_for_status()
        cluster.post(BINDINGS, binding(number)).raise_for_status()
    for number in range(WORKLOADS):
        eventually(partial(is_rolled_out, cluster, f"app-{number}", REPLICAS), 120)
    seconds: dict[str, list[float]] = {button: [] for button in BUTTONS}
    for _ in range(ROUNDS):
        with stage(cluster, level="components") as page:
            for button in BUTTONS:
                seconds[button].append(page.evaluate(OPEN_MATRIX, button))
                assert page.locator("#matrix tbody tr").count() >= WORKLOADS
    yield "matrix_open_s", max(map(statistics.median, seconds.values()))


def policy(number: int) -> dict[str, Any]:
    """Isolate a workload in both directions, so that nearly every cell has different reasons."""
    before, own, after = ({"podSelector": {"matchLabels": {"app": f"app-{number + step}"}}} for step in (-1, 0, 1))
    ingress = [{"from": [before], "ports": [{"port": 80}]}]
    egress = [{"to": [after]}, {"ports": [{"port": 53, "protocol": "UDP"}]}]
    return {"metadata": {"name": f"app-{number}"}, "spec": own | {"ingress": ingress, "egress": egress}}


def binding(number: int) -> dict[str, Any]:
    """Bind a built-in ClusterRole, which adds a column for each of its resources."""
    role = {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": ("view", "edit")[number % 2]}
    subjects = [{"kind": "ServiceAccount", "name": f"app-{number}"}]
    return {"metadata": {"name": f"app-{number}"}, "roleRef": role, "subjects": subjects}
