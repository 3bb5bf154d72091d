"""A healthy cluster in which calls that you type can fail."""

import json

from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World, played_once

RULE = {"to": [{"namespaceSelector": {"matchLabels": {"team": "db"}}}], "ports": [{"port": 53, "protocol": "UDP"}]}
POLICY = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "NetworkPolicy",
    "metadata": {"name": "egress"},
    "spec": {"podSelector": {}, "policyTypes": ["Egress"], "egress": [RULE]},
}
BLOCK_EGRESS = f"echo '{json.dumps(POLICY)}' | kubectl create -f -"
EXEC = "kubectl exec client --"


@played_once
def with_client() -> World:
    world = World("demo", members=1, workers=1)
    return typed(
        world,
        "kubectl run web --image=nginx:1.27 --port 80 --expose; kubectl create ingress site --rule /shop=web:80;"
        "kubectl run client --image=curlimages/curl --command -- sleep 1d; sleep 70",
    )


def typed(world: World, line: str) -> World:
    on_workstation(world, line)
    world.run(1)
    return world
