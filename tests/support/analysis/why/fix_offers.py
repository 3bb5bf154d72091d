"""Three clusters whose explanation can have a fix: an incident, a typed call and a notice."""

import json

from tests.support.analysis.why.typed_calls import EXEC, typed, with_client
from tests.support.world import World, played_once

CLAIM = "claim/default/data"
STORAGE = {"accessModes": ["ReadWriteOnce"]}
VOLUME_AND_CLAIM = [
    {
        "apiVersion": "v1",
        "kind": "PersistentVolume",
        "metadata": {"name": "prepared"},
        "spec": STORAGE | {"capacity": {"storage": "5Gi"}, "hostPath": {"path": "/mnt/data"}},
    },
    {
        "apiVersion": "v1",
        "kind": "PersistentVolumeClaim",
        "metadata": {"name": "data"},
        "spec": STORAGE | {"resources": {"requests": {"storage": "5Gi"}}},
    },
]
SERVICE_PORT_POLICY = {
    "apiVersion": "networking.k8s.io/v1",
    "kind": "NetworkPolicy",
    "metadata": {"name": "web"},
    "spec": {"podSelector": {"matchLabels": {"run": "web"}}, "ingress": [{"ports": [{"port": 8080}]}]},
}


def created(world: World, *objects: object) -> World:
    return typed(world, ";".join(f"echo '{json.dumps(each)}' | kubectl create -f -" for each in objects) + "; sleep 5")


@played_once
def ignored_volume() -> World:
    """The claim gets the default class, and so passes over the volume that was made for it."""
    return created(with_client(), *VOLUME_AND_CLAIM)


@played_once
def misspelled_selector() -> World:
    return typed(with_client(), f"kubectl set selector service web run=wbe; sleep 40; {EXEC} curl -m 2 web")


@played_once
def blocked_call() -> World:
    """The policy has the port of the Service, and not that of the Pod."""
    world = typed(with_client(), "kubectl expose pod web --name shop --port 8080 --target-port 80")
    return typed(created(world, SERVICE_PORT_POLICY), f"{EXEC} curl -m 2 shop:8080")
