"""Generates solutions that combine a model repair with harmless leftovers."""

import json
import random

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.exercise_format.loading.loader import read_lab
from tests.support.teaching.labs.drills.solutions.parsing import Solution


def _create(version, kind, **fields):
    manifest = {"apiVersion": version, "kind": kind, "metadata": {"name": "spare"}, **fields}
    return f"echo '{json.dumps(manifest)}' | kubectl create -n NAMESPACE -f -"


def _patch(spec):
    return f"kubectl patch WORKLOAD -p 'spec: {{template: {{spec: {{{spec}}} }} }}'"


OF_CLUSTER = (
    "kubectl label nodes --all spare=yes",
    "kubectl create priorityclass spare --value=5",
    "kubectl create configmap spare -n NAMESPACE",
    "kubectl create pdb spare -n NAMESPACE --selector=app=spare --max-unavailable=1",
    "kubectl create service nodeport spare -n default --tcp=80",
    "kubectl create cronjob spare -n default --image=busybox:1.36 --schedule='0 5 1 6 *' -- date",
    "kubectl create rolebinding spare -n default --role=spare --serviceaccount=default:spare",
    _create("networking.k8s.io/v1", "NetworkPolicy", spec={"podSelector": {"matchLabels": {"app": "spare"}}}),
    _create("storage.k8s.io/v1", "StorageClass", provisioner="example.com/spare"),
)
OF_WORKLOAD = (
    "kubectl set env WORKLOAD DEBUG=1",
    _patch("volumes: [{name: spare, emptyDir: {} }]"),
    _patch("nodeSelector: {kubernetes.io/os: linux}"),
)
# Some exercises have no namespace, and one repair deletes it.
EXISTING_NAMESPACE = "$(kubectl get namespace {{namespace}} >/dev/null 2>&1 && echo {{namespace}} || echo default)"


def untidy_solution(folder, seed):
    """Return a model repair of the first cause, followed by two leftovers in the cluster and one in a Deployment."""
    rng = random.Random(f"{folder.name} {seed}")
    drill = DrillLab(read_lab(folder))
    lines = rng.sample(OF_CLUSTER, 2)
    lines.append(
        f"for each in $(kubectl get deploy -n NAMESPACE -o name | head -1); do {rng.choice(OF_WORKLOAD)}; done"
    )
    text = "\n> ".join(["", "run 60s", *lines, "run 30s"])
    text = text.replace("WORKLOAD", "$each -n NAMESPACE").replace("NAMESPACE", EXISTING_NAMESPACE)
    number = 1 if drill.scripts.causes else rng.randint(1, len(drill.scripts.repairs))
    return Solution(f"repair {number} with {lines}", "", True, (), f"> repair {number}{text}\n")
