"""Each incident names the change that began it, and every reader shows the same."""

from contextlib import closing

import pytest

from core.analysis.incidents.grouping import incidents
from core.analysis.readmodel.cluster_view import ClusterView
from core.linux.network.objects import POLICIES
from core.terminal.workstation.virtual_shell import VirtualShell
from core.web.dashboard.lanes import Period
from core.web.dashboard.recording.page import content_of
from tests.support.analysis.incidents.generator import running
from tests.support.analysis.incidents.readers import agreed_incidents, causes, why
from tests.support.analysis.why.outlook import get, inject, web_cluster
from tests.support.builders import make_pod
from tests.support.linux.kernel.load.shop import change, scale, set_env, shop
from tests.support.soak import in_soak, sweep
from tests.support.traffic import failures
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def release(world: World, name: str) -> None:
    change(world, name, image=f"cluster-viz.dev/shop/{name}:1.1")


@pytest.mark.soak
@pytest.mark.parametrize("name", ["storefront", "payments"])
def test_a_bad_release_is_named_with_its_diff_among_later_changes(name):
    world = shop()
    time = world.now
    release(world, name)
    world.run(2)
    set_env(world, name, COLOR="blue")
    scale(world, "cart", 3)
    world.run(45)
    [incident] = agreed_incidents(world)
    expected = {"kind": "Deployment", "namespace": "default", "name": name, "actor": "kubernetes-admin", "time": time}
    assert incident["cause"].items() >= expected.items()
    assert [(row["old"][-4:], row["new"][-4:]) for row in incident["cause"]["diff"]] == [(":1.0", ":1.1")]
    assert incident["subject"] == "service/default/storefront"
    assert incident["failed_requests"] > 0
    assert all(
        kubectl(world, command.removeprefix("kubectl ")) for command in incident["commands"] if "logs" not in command
    )
    assert [each.cause.time for each in incidents(ClusterView.at(view_of(world).cluster, world.now - 5))] == [time]


@pytest.mark.soak
@pytest.mark.parametrize(
    ("failure", "cause"),
    [
        (failures.throttling, "update Deployment catalog"),
        (failures.noisy_neighbor, "create Pod hog-"),
        (failures.slow_dependency, "update Deployment payments"),
        (failures.retry_storm, "load Service catalog"),
        (failures.deleted_service, "delete Service catalog"),
        (failures.blocked, "create NetworkPolicy deny-all"),
        (failures.failing_dns, "fault Service catalog"),
        (failures.autoscaler_at_maximum, "load Service catalog"),
        (failures.liveness_probe, "load Service catalog"),
    ],
)
def test_a_failure_of_the_shop_is_one_incident(failure, cause):
    failure(world := shop())
    assert [str(each)[: len(cause)] for each in causes(world)] == [cause]


def test_objects_without_traffic_are_separate_incidents():
    world = World(members=1)
    for line in ("create deployment web --image=nginx", "create namespace held"):
        kubectl(world, line)
    world.create("configmaps", {"metadata": {"name": "a", "namespace": "held", "finalizers": ["example.com/a"]}})
    world.run(20)
    spec = {"storageClassName": "gone", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    world.create("persistentvolumeclaims", {"metadata": {"name": "data", "namespace": "default"}, "spec": spec})
    kubectl(world, "expose deployment web --port=80 --target-port=8080")
    kubectl(world, "autoscale deployment web --max=3")
    kubectl(world, "create ingress shop --rule=shop.test/=gone:80")
    kubectl(world, "delete namespace held --wait=false")
    world.run(120)
    assert sorted(map(str, causes(world))) == [
        "create HorizontalPodAutoscaler web",
        "create Ingress shop",
        "create PersistentVolumeClaim data",
        "create Service web",
        "delete Namespace held",
    ]


@pytest.mark.parametrize(
    "action",
    sweep(
        [
            *("kill scheduler", "kill etcd-1", "pause apiserver", "kill kubelet/worker-1", "kill node/worker-2"),
            *("partition etcd-1 etcd-2", "split etcd etcd-0", "fill etcd", "hold etcd", "drop scheduler"),
            *("exhaust node/worker-1 disk", "lose node/worker-1 100%"),
        ],
        checked=["kill scheduler", "kill node/worker-2", "fill etcd"],
    ),
)
def test_a_fault_is_one_incident(action):
    inject(world := web_cluster(), action)
    world.run(70)
    assert [str(each).split()[::2] for each in causes(world)] == [["fault", action.split()[1].removeprefix("node/")]]


@pytest.mark.soak
def test_many_workloads_with_one_cause_are_one_incident():
    inject(world := World(members=1), "kill scheduler")
    for number in range(150):
        world.create("pods", make_pod(f"pod-{number}").obj())
    world.run(65)
    [incident] = incidents(view_of(world))
    assert (len(incident.problems), incident.cause.name) == (151, "scheduler")


def test_a_failure_without_a_change_is_not_blamed_on_the_latest_one():
    world = web_cluster()
    pod = make_pod("tired").image("busybox:1.37")
    pod.container["command"] = ["sh", "-c", "sleep 100; exit 1"]
    pod.spec["restartPolicy"] = "Never"
    world.create("pods", pod.obj())
    world.run(95)
    kubectl(world, "label pod tired color=blue")
    scale(world, "web", 2)
    world.run(15)
    assert causes(world) == [None]
    assert "no recorded change fits" in why(world)


@pytest.mark.soak
def test_a_container_that_keeps_running_out_of_memory_stays_an_incident():
    world = web_cluster()
    template = {"metadata": {"annotations": {"cluster-viz.dev/memory-growth": "300"}}}
    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": 1, "template": template}})
    world.run(100)
    for _ in range(4):
        world.run(15)
        assert causes(world) == ["update Deployment web"]


def test_a_new_kubeadm_cluster_has_no_problem():
    (world := World(members=1, layout="kubeadm")).run(30)
    assert why(world) == "nothing is waiting or failing\n"


@pytest.mark.parametrize("name", [in_soak("storefront"), "redis"])
def test_an_ordinary_rollout_is_never_an_incident(name):
    set_env(world := shop(), name, COLOR="blue")
    for _ in range(40):
        world.run(1)
        assert incidents(view_of(world)) == []


@pytest.mark.soak
def test_a_failed_lookup_leads_to_coredns():
    kubectl(world := running("shop", "kubeadm"), "scale -n kube-system deployment coredns --replicas=0")
    world.run(45)
    assert causes(world) == ["update Deployment coredns"]
    text = why(world, "service/storefront")
    assert "Deployment kube-system/coredns" in text
    assert "coredns is scaled to 0 replicas" in text


@pytest.mark.soak
def test_a_failed_lookup_leads_to_the_policy_that_blocks_dns():
    spec = {
        "podSelector": {"matchLabels": {"app": "orders"}},
        "policyTypes": ["Egress"],
        "egress": [{"ports": [{"port": 8080}]}],
    }
    world = running("shop", "kubeadm")
    world.create(POLICIES, {"metadata": {"name": "only-http", "namespace": "default"}, "spec": spec})
    world.run(45)
    assert causes(world) == ["create NetworkPolicy only-http"]
    assert "kubectl describe networkpolicy only-http" in agreed_incidents(world)[0]["commands"]


@pytest.mark.soak
@pytest.mark.parametrize(
    ("node", "path", "edit"),
    [
        ("control-plane-1", "/etc/kubernetes/manifests/kube-scheduler.yaml", "sed -i s/--kubeconfig/--kubekonfig/ {}"),
        ("worker-1", "/var/lib/kubelet/config.yaml", "sed -i s/ca.crt/gone.crt/ {}; sudo systemctl restart kubelet"),
    ],
)
def test_an_edited_file_is_a_cause(node, path, edit):
    world = running("guestbook", "kubeadm")
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        assert shell.run(f"ssh {node} 'sudo {edit.format(path)}'").status == 0
    world.run(80)
    assert causes(world) == [f"file File {node}:{path}"]


def test_a_webhook_that_blocks_all_writes_is_named():
    scale(world := web_cluster(), "web", 1)
    world.run(40)
    [node] = (pod["spec"]["nodeName"] for pod in world.all("pods", "default"))
    rule = {name: ["*"] for name in ("apiGroups", "apiVersions", "operations", "resources")}
    webhook = {"name": "all.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"], "rules": [rule]}
    webhook["clientConfig"] = {"service": {"namespace": "default", "name": "web", "port": 80}}
    resource = "validatingwebhookconfigurations.admissionregistration.k8s.io"
    world.create(resource, {"metadata": {"name": "policy"}, "webhooks": [webhook]})
    inject(world, f"kill node/{node}")
    world.run(70)
    assert causes(world) == [f"fault Node {node}"]
    assert "cannot call the webhook all.example.com" in why(world)


@pytest.mark.soak
def test_a_short_timeout_is_blamed_on_the_caller():
    set_env(world := shop(), "orders", TIMEOUT="1ms")
    world.run(40)
    assert causes(world) == ["update Deployment orders"]


@pytest.mark.soak
def test_the_cause_stays_while_the_shop_recovers_from_its_undo():
    change(world := shop(), "payments", workingDir="/tmp")
    world.run(30)
    time = world.now
    release(world, "payments")
    world.run(30)
    kubectl(world, "rollout undo deployment payments")
    world.run(2)
    assert [incident["cause"]["time"] for incident in agreed_incidents(world)] == [time]


def test_history_opens_at_the_cause_and_a_recording_has_the_same_problems():
    (world := web_cluster()).run(40)
    kubectl(world, "set selector service web app=wbe")
    world.run(60)
    scale(world, "web", 2)
    world.run(10)
    [incident], history = agreed_incidents(world), get(world, "history.json").json()
    assert [each["text"] for each in history["markers"] if each["tone"] == "bad"] == [incident["cause"]["summary"]]
    recorded = content_of(Period(view_of(world).cluster, world.now - 5, world.now))["explanations"][-1]["health"]
    assert (recorded["incidents"], recorded["problems"]) == (1, incident["problems"])


def test_a_cause_is_named_at_the_instant_of_the_change():
    time = (world := shop()).now
    scale(world, "catalog", 0)
    world.run(1)
    assert [each.cause.kind for each in incidents(ClusterView.at(view_of(world).cluster, time))] == ["Deployment"]


def test_blocked_requests_suggest_the_policy_and_the_labels_that_it_selects():
    failures.blocked(world := shop())
    [incident] = agreed_incidents(world)
    assert incident["commands"][-2:] == ["kubectl describe networkpolicy deny-all", "kubectl get pods --show-labels"]
