"""What a command shows at the time when the cluster counts as settled."""

import json
import re
from collections.abc import Iterator
from dataclasses import replace

import pytest

from core.simulator.engine.creation.beginning import Beginning
from core.teaching.demos.virtual import DemoCluster
from core.teaching.expressions.cel_context import mark
from core.teaching.scripts.settling import SETTLE_MAX, is_settled
from core.teaching.scripts.virtual_cluster import START
from core.terminal.kubectl.manifest.resources import requests_for
from tests.support.soak import sweep

pytestmark = pytest.mark.django_db(transaction=True)

WEB = "kubectl create deployment web --image=nginx:1.27 --replicas=2"
EXPOSE = "kubectl expose deployment web --port=80"
UPDATE = "kubectl set image deployment/web nginx=nginx:1.28"
SLOW = """kubectl patch deployment web -p '{"spec":{"minReadySeconds":15}}'"""
REQUEST = "kubectl set resources deployment web --requests=cpu="
AUTOSCALE = f"{WEB}; {EXPOSE}; {REQUEST}10m; kubectl autoscale deployment web --cpu=50% --max=3"
BREAK = "kubectl exec app -- rm /tmp/ok"
KILL = "kill node/worker-1"
OUT_OF_SERVICE = "kubectl taint node worker-1 node.kubernetes.io/out-of-service=nodeshutdown:NoExecute"
NEEDS_MAP = {"spec": {"containers": [{"name": "app", "image": "nginx", "envFrom": [{"configMapRef": {"name": "a"}}]}]}}
BOTH_MOVED = r"\A(.*1/1 +Running.*worker-2.*\n){2}\Z"
PODS, NODES = "kubectl get pods", "kubectl get nodes"


def pod_with(probe: str) -> str:
    container = {
        "name": "app",
        "image": "busybox",
        "command": ["sh", "-c", "touch /tmp/ok; sleep 9999"],
        probe: {"exec": {"command": ["cat", "/tmp/ok"]}},
    }
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "app"}, "spec": {"containers": [container]}}
    return f"echo '{json.dumps(pod)}' | kubectl apply -f -"


CASES = {  # the commands, the most seconds after the last one, and a command with a pattern for its output
    "new cluster": ([PODS], 0, NODES, r"worker-1 +Ready.*\nworker-2 +Ready"),
    "read": ([pod_with("readinessProbe"), PODS], 0, PODS, "1/1"),
    "rollout": ([WEB, UPDATE], 30, f"{PODS} --no-headers", r"\A(.*1/1 +Running.*\n){2}\Z"),
    "slow rollout": ([f"{WEB}; {SLOW}", UPDATE], 60, "kubectl get rs", "0 +0 +0"),
    "missing image": ([WEB, f"{UPDATE}-typo"], 30, PODS, "ImagePullBackOff"),
    "crash": ([f"{WEB} -- false"], 45, PODS, "CrashLoopBackOff"),
    "unschedulable": ([WEB, f"{REQUEST}99"], 15, PODS, "Pending"),
    "deletion": ([pod_with("readinessProbe"), "kubectl delete pod app --wait=false"], 40, PODS, "No resources"),
    "namespace": (["kubectl create ns a", "kubectl delete ns a --wait=false"], 30, "kubectl get ns a", "NotFound"),
    "service": ([f"{WEB}; {EXPOSE}"], 30, "kubectl exec deploy/web -- curl -s web", "Welcome"),
    "load balancer": ([WEB, f"{EXPOSE} --type=LoadBalancer"], 30, "kubectl get svc web", r"(\d+\.[\d.]+ +){2}"),
    "job": (["kubectl create job once --image=busybox -- sleep 20"], 40, "kubectl get jobs", "Complete"),
    "killed node": ([WEB, "kill node/worker-1"], 65, NODES, "worker-1 +NotReady"),
    "restarted node": (["kill node/worker-1", "restart node/worker-1"], 30, NODES, "worker-1 +Ready"),
    "out of service": ([WEB, KILL, OUT_OF_SERVICE], 40, f"{PODS} -o wide --no-headers", BOTH_MOVED),
    "deleted node": ([WEB, KILL, "kubectl delete node worker-1"], 80, f"{PODS} -o wide --no-headers", BOTH_MOVED),
    "terminated node": (["terminate node/worker-1"], 65, f"{NODES} -o name", r"\Anode/worker-2\n\Z"),
    "killed Pod": (["kubectl run app --image=nginx", "kill pod/default/app"], 30, PODS, "1/1 +Running +1 "),
    "late ConfigMap": (
        [f"kubectl run app --image=nginx --overrides='{json.dumps(NEEDS_MAP)}'", "sleep 70", "kubectl create cm a"],
        30,
        PODS,
        "1/1 +Running",
    ),
    "no scheduler": (["kill scheduler", WEB], 10, PODS, "Pending"),
    "no controllers": (["kill controller-manager", "kill node/worker-1"], 10, NODES, "worker-1 +Ready"),
    "no API server": (["kill apiserver"], 10, PODS, "ServiceUnavailable"),
    "readiness": ([pod_with("readinessProbe"), BREAK], 45, PODS, "0/1"),
    "liveness": ([pod_with("livenessProbe"), BREAK], 75, PODS, "1/1 +Running +1 "),
    "load": ([AUTOSCALE, "kubectl annotate svc web cluster-viz.dev/users=200"], 60, "kubectl get deploy", "3/3"),
}
CHECKED = (
    "rollout",
    "crash",
    "deletion",
    "job",
    "terminated node",
    "late ConfigMap",
    "no controllers",
    "no API server",
)
"""`make check` runs these cases, which have different reasons to wait or to stop waiting."""


@pytest.fixture
def cluster() -> Iterator[DemoCluster]:
    with DemoCluster.create(Beginning(3, 2, "classroom", ()), 1, START) as created:
        seconds_to_settle(created, "true")
        yield created


def seconds_to_settle(cluster: DemoCluster, command: str) -> int:
    since = mark(cluster.look())
    if command.startswith(("kill", "restart", "terminate")):
        cluster.turn(*command.split())
    else:
        result = cluster.shell(command)
        assert result.status == 0, result.output
    for seconds in range(0, SETTLE_MAX, 2):
        if is_settled(cluster.look(), since, command):
            return seconds
        cluster.run(2)
    pytest.fail(f"the cluster did not settle after {command}")


@pytest.mark.parametrize("name", sweep(CASES, CHECKED))
def test_waits_for_the_effect(cluster: DemoCluster, name: str) -> None:
    commands, most, check, pattern = CASES[name]
    waits = [seconds_to_settle(cluster, command) for command in commands]
    output = cluster.shell(check).output
    assert re.search(pattern, output), output
    assert waits[-1] <= most


@pytest.mark.parametrize("command", [WEB, "kubectl run one --image=nginx"])
def test_waits_for_components_that_lag_behind_the_clock(cluster: DemoCluster, command: str) -> None:
    manifest = json.loads(cluster.shell(f"{command} -n default --dry-run=client -o json").output)
    assert cluster.send(requests_for([manifest])) == []
    view = cluster.look()
    assert not is_settled(replace(view, now=view.now + 15), mark(view))


def test_waits_for_a_new_leader(cluster: DemoCluster) -> None:
    leader = cluster.look().status["etcd"]["leader"]
    seconds_to_settle(cluster, f"kill {leader}")
    assert cluster.look().status["etcd"]["leader"] not in (None, leader)


def test_waits_for_the_dns_of_a_new_cluster() -> None:
    with DemoCluster.create(Beginning(1, 1, "classroom", (), "kubeadm"), 1, START) as cluster:
        seconds_to_settle(cluster, "true")
        assert "2/2" in cluster.shell("kubectl get deployment coredns -n kube-system").output
