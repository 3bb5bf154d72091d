"""How fast custom objects with a CEL rule are created, compared with ConfigMaps."""

import time
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from bench.manifests import config_map
from tests.support.machine import ClusterClient, Machine

CLIENTS, ROUNDS, EACH = 8, 4, 25
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
CONFIG_MAPS = "/api/v1/namespaces/default/configmaps"
WIDGETS = "/apis/example.com/v1/namespaces/default/widgets"
SPEC = {
    "type": "object",
    "properties": {"replicas": {"type": "integer"}, "maxReplicas": {"type": "integer", "default": 1_000_000}},
    "x-kubernetes-validations": [{"rule": "self.replicas <= self.maxReplicas"}],
}
SCHEMA = {"openAPIV3Schema": {"type": "object", "properties": {"spec": SPEC}}}
DEFINITION = {
    "metadata": {"name": "widgets.example.com"},
    "spec": {
        "group": "example.com",
        "scope": "Namespaced",
        "names": {"plural": "widgets", "kind": "Widget"},
        "versions": [{"name": "v1", "served": True, "storage": True, "schema": SCHEMA}],
    },
}


def figures(machine: Machine) -> Iterator[tuple[str, float]]:
    """Alternate between the two kinds, so that both meet the same load."""
    machine.create_cluster("custom", workers=0, profile="instant")
    clients = [machine.cluster("custom") for _ in range(CLIENTS)]
    clients[0].post(DEFINITIONS, DEFINITION).raise_for_status()
    built_in = custom = 0.0
    for turn in range(ROUNDS):
        built_in += _seconds(clients, turn, CONFIG_MAPS, lambda number: config_map(f"ratio-{number}"))
        custom += _seconds(clients, turn, WIDGETS, widget)
    yield "custom_create_ratio", built_in / custom


def widget(number: int) -> dict[str, Any]:
    """Each has a spec of its own, so that no result of the rule can be reused."""
    metadata = {"name": f"ratio-{number}"}
    return {"apiVersion": "example.com/v1", "kind": "Widget", "metadata": metadata, "spec": {"replicas": number}}


def _seconds(clients: list[ClusterClient], turn: int, path: str, make: Callable[[int], dict[str, Any]]) -> float:
    def run(client: int) -> None:
        first = (turn * CLIENTS + client) * EACH
        for number in range(first, first + EACH):
            clients[client].post(path, make(number)).raise_for_status()

    start = time.perf_counter()
    with ThreadPoolExecutor(CLIENTS) as pool:
        list(pool.map(run, range(CLIENTS)))
    return time.perf_counter() - start
