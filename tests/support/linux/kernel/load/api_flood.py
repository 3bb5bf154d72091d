"""A cluster in which a Pod floods the API server with requests."""

from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World, played_once

API = "https://kubernetes.default.svc"
TOKEN = '-H "Authorization: Bearer $(kubectl create token default)"'
GRANT = "kubectl create clusterrolebinding pods --clusterrole=edit --serviceaccount=default:default"
FLOOD = (
    "kubectl create deployment agent --image=williamyeh/hey --replicas=3 -- "
    f"/hey -z 1h -c 500 {TOKEN} {API}/api/v1/pods; sleep 30"
)


def run(world, line):
    return on_workstation(world, line).output


@played_once
def flooded() -> World:
    world = World(layout="kubeadm", members=1, workers=1)
    run(world, f"sleep 1; {GRANT}; kubectl run shell --image=curlimages/curl --command -- sleep 1d")
    run(world, f"kubectl create deployment web --image=nginx; sleep 20; {FLOOD}")
    return world
