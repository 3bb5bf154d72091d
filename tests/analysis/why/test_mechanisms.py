"""An explanation goes on to the mechanism of a failure, and promises nothing that cannot happen."""

import re

import pytest

from core.analysis.incidents.grouping import incidents
from core.analysis.incidents.story import cause_text
from core.analysis.why.preemption import PRIORITY_CLASSES
from core.lib.language import speaking
from core.linux.network.objects import POLICIES
from core.simulator.faults import act
from tests.support.analysis.incidents.generator import DEPLOYMENTS, running
from tests.support.analysis.incidents.readers import causes, why
from tests.support.analysis.why.outlook import get, inject, web_cluster
from tests.support.linux.kernel.load.shop import change, fault, scale, shop
from tests.support.soak import in_soak
from tests.support.traffic.clusters import kubectl, view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.soak
def test_a_default_priority_class_is_named_for_the_preemptions_that_it_causes():
    world = World(members=1)
    kubectl(world, "create deployment big --image=nginx --replicas=0")
    kubectl(world, "set resources deployment big --requests=memory=3Gi")
    scale(world, "big", 6)
    world.run(30)
    world.create(PRIORITY_CLASSES, {"metadata": {"name": "usual"}, "value": 1000, "globalDefault": True})
    world.run(120)
    scale(world, "big", 7)
    world.run(90)
    assert kubectl(world, "get events").count("Preempted by") == 6
    assert "preempted 6 Pods of this workload" in why(world)
    assert "usual is the global default" in why(world)
    assert causes(world) == ["create PriorityClass usual"]
    assert "changed Deployment big" in why(world)


@pytest.mark.soak
def test_an_autoscaler_names_the_write_that_overrode_it():
    kubectl(world := web_cluster(), "set resources deployment web --requests=cpu=100m")
    kubectl(world, "autoscale deployment web --min=5 --max=8")
    world.run(90)
    assert "overrode" not in why(world)
    scale(world, "web", 1)
    world.run(60)
    assert re.search("kubernetes-admin overrode the autoscaler .* from 5 to 1", why(world))
    assert causes(world) == []


@pytest.mark.soak
@pytest.mark.parametrize(("namespace", "direction"), [("default", "Egress"), ("kube-system", "Ingress")])
def test_a_failed_lookup_is_explained_by_the_policy(namespace, direction):
    spec = {"podSelector": {}, "policyTypes": [direction], direction.lower(): [{"ports": [{"port": 53}]}]}
    world = running("shop", "kubeadm")
    world.create(POLICIES, {"metadata": {"name": "only-tcp", "namespace": namespace}, "spec": spec})
    world.run(45)
    assert re.search("NetworkPolicy .*only-tcp blocks the DNS queries .*UDP port 53", why(world, "service/storefront"))


@pytest.mark.parametrize("name", ["catalog", in_soak("redis")])
def test_a_changed_service_port_is_explained(name):
    [port] = (world := shop()).get("services", "default", name)["spec"]["ports"]
    world.patch("services", "default", name, {"spec": {"ports": [port | {"port": 81}]}})
    world.run(40)
    assert f"Service {name} has no port {port['port']}" in why(world)
    assert causes(world) == [f"update Service {name}"]


def with_webhook(policy: str, layout: str) -> tuple[World, str]:
    world = World(members=1, layout=layout)
    kubectl(world, "create deployment web --image=nginx")
    kubectl(world, "expose deployment web --port=80")
    world.run(40)
    [node] = (pod["spec"]["nodeName"] for pod in world.all("pods", "default"))
    rule = {name: ["*"] for name in ("apiGroups", "apiVersions", "operations", "resources")}
    webhook = {"name": "all.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"], "rules": [rule]}
    webhook |= {"clientConfig": {"service": {"namespace": "default", "name": "web", "port": 80}}}
    webhook |= {"failurePolicy": policy, "timeoutSeconds": 30}
    resource = "validatingwebhookconfigurations.admissionregistration.k8s.io"
    world.create(resource, {"metadata": {"name": "policy"}, "webhooks": [webhook]})
    return world, node


@pytest.mark.soak
@pytest.mark.parametrize("layout", ["managed", "kubeadm"])
@pytest.mark.parametrize("policy", ["Fail", "Ignore"])
def test_a_webhook_that_keeps_the_leaders_from_their_leases_is_explained(policy, layout):
    world, node = with_webhook(policy, layout)
    inject(world, f"kill node/{node}" if policy == "Fail" else f"lose node/{node} 100%")
    world.run(100)
    assert "kube-scheduler was last renewed" in why(world)
    assert "In 0 s" not in why(world)
    assert re.search(f"all.example.com.*{policy}", why(world, "scheduler"))
    assert causes(world) == [f"fault Node {node}"]


@pytest.mark.soak
def test_a_webhook_that_never_worked_is_the_cause_of_lost_leases():
    world, _ = with_webhook("Fail", "managed")
    world.run(100)
    assert "all.example.com intercepts each renewal" in why(world, "scheduler")
    assert causes(world) == ["create ValidatingWebhookConfiguration policy"]


@pytest.mark.soak
def test_a_paused_rollout_waits_and_is_no_incident():
    kubectl(world := web_cluster(), "rollout pause deployment web")
    world.run(5)
    assert "progressing" not in get(world).json()
    kubectl(world, "set env deployment web A=1")
    world.run(700)
    assert [each["symptom"] for each in get(world).json().get("progressing", ())] == ["rollout paused"]
    assert causes(world) == []


def test_a_pause_does_not_hide_why_pods_fail():
    change(world := web_cluster(), "web", image="nginx:nope-x")
    world.run(20)
    kubectl(world, "rollout pause deployment web")
    world.run(20)
    assert "ProgressDeadlineExceeded" not in why(world)
    assert re.search("paused.*pull", why(world), re.DOTALL)


@pytest.mark.soak
def test_a_pause_that_leaves_no_pods_is_the_cause():
    (world := web_cluster()).run(10)
    world.patch(DEPLOYMENTS, "default", "web", {"spec": {"paused": True}})
    kubectl(world, "delete replicasets --all")
    world.run(100)
    assert causes(world) == ["update Deployment web"]


@pytest.mark.soak
def test_a_rollout_with_rare_probes_is_no_incident():
    probe = {"tcpSocket": {"port": 80}, "initialDelaySeconds": 5, "periodSeconds": 150}
    change(world := web_cluster(), "web", readinessProbe=probe)
    for _ in range(10):
        world.run(20)
        assert incidents(view_of(world)) == []


def test_the_command_line_is_translated_as_an_actor():
    world = web_cluster()
    act(world.cluster, "kill", "scheduler", by="command line", now=world.clock.now)
    with speaking("de"):
        [text] = map(cause_text, incidents(view_of(world)))
    assert (text.count("Kommandozeile"), text.count("command line")) == (1, 0)


@pytest.mark.soak
def test_the_log_of_a_server_shows_its_overload():
    (world := shop()).run(30)
    assert "cluster-viz:" not in kubectl(world, "logs deployment/cart")
    fault(world, "load", "service/default/cart", "2000")
    world.run(12)
    assert re.search(r"cluster-viz: overloaded: \d+ requests", kubectl(world, "logs deployment/cart"))


@pytest.mark.soak
def test_a_proxy_that_keeps_the_address_of_a_deleted_service_is_explained():
    kubectl(world := running("notes"), "delete service api")
    world.run(75)
    assert "configuration of web names the Service api, which was deleted after its Pods had started" in why(world)
    assert causes(world) == ["delete Service api"]
