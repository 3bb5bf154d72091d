"""`why` tells each incident first, from its cause to its symptom, in steps that do not change with the Pods."""

import json
import re

import pytest
from django.test import Client

from core.lib.kube.podsummary import summary
from core.simulator.faults import act
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import workload
from tests.support.analysis.incidents.readers import why
from tests.support.analysis.why.outlook import get, inject, web_cluster
from tests.support.linux.kernel.load.shop import change, scale, shop
from tests.support.traffic.clusters import add_client, kubectl, view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)
POD_NAME = r"\w+-\w{8,10}-\w{5}\b"


def steps(world: World) -> list[str]:
    return re.findall(r"^  \d\. (.*)", why(world), re.MULTILINE)


@pytest.mark.soak
def test_a_slow_release_is_told_from_its_cpu_time_while_probes_flap():
    change(world := shop(), "storefront", image="cluster-viz.dev/shop/storefront:1.1")
    world.run(25)
    beginnings = set()
    for _ in range(5):
        world.run(4)
        assert re.search(r"storefront:1\.1.* 12 ms of CPU time, up from 6 ms.*simulated", why(world))
        found = steps(world)
        assert 3 <= len(found) <= 5
        assert not re.search(POD_NAME, " ".join(found))
        beginnings.add(tuple(found[:3]))
    assert len(beginnings) == 1


def test_the_failure_rate_leaves_out_the_time_before_the_failure():
    scale(world := web_cluster(), "web", 2)
    inject(world, "load service/default/web 100")
    world.run(15)
    node, other = (pod["spec"]["nodeName"] for pod in view_of(world).objects.all("pods", "default"))
    assert node != other
    inject(world, f"kill node/{node}")
    world.run(5)
    [incident] = json.loads(why(world, "--json"))
    percent = int(re.search(r"(\d+) %", incident["title"])[1])
    assert 40 <= percent <= 60
    assert incident["story"]["failed_percent"] == percent
    assert "still succeed" not in why(world)


def test_killing_the_leader_promises_no_writes_before_the_election():
    leader = view_of(world := web_cluster()).status["etcd"]["leader"]
    assert act(world.cluster, "kill", leader, now=world.clock.now).message.endswith("writes continue after an election")


@pytest.mark.parametrize("replicas", [3, 0])
def test_a_lost_quorum_names_each_member_once_and_says_whether_the_application_serves(replicas):
    scale(world := web_cluster(), "web", replicas)
    world.run(10)
    inject(world, "kill etcd-0", "kill etcd-1")
    text = why(world)
    assert text.startswith("Incident: etcd has lost its quorum")
    assert " ".join(steps(world)).count("etcd-0") == 1
    assert ("The application still serves" in text) == bool(replicas)


def test_the_steps_lead_from_the_field_to_the_service_and_appear_once():
    kubectl(world := web_cluster(), "create deployment api --image=nginx:1.277 --replicas=2")
    kubectl(world, "expose deployment api --port=80")
    world.run(60)
    assert why(world).startswith("Incident: ")
    first, *_, last = found = steps(world)
    assert "nginx:1.277" in first
    assert last == "Service api has no ready endpoints."
    assert all(why(world).count(step) == 1 and not re.search(POD_NAME, step) for step in found)
    with in_virtual_time(world):
        response = Client(headers={"Host": "localhost"}).get("/api/clusters/outlook/why/service/api").json()
    assert [step["text"] for step in response["incidents"][0]["story"]["steps"]] == found


def test_a_wrong_target_port_is_told_with_both_ends():
    kubectl(world := web_cluster(), "expose deployment web --name=front --port=80 --target-port=8080")
    kubectl(world, "create ingress shop --rule=shop.example/=front:80")
    kubectl(world, "annotate ingress shop cluster-viz.dev/users=20")
    world.run(25)
    [story] = (incident["story"] for incident in json.loads(why(world, "--json")))
    assert story["title"] == "All requests to front fail"
    assert [(each["wanted"], each["found"]) for each in story["mismatches"]] == [("8080", "80")]
    assert story["steps"][-1]["text"] == "The users of Ingress shop get errors."
    assert "targetPort" in story["advice"]
    assert "still ready" in story["still_works"]


def test_a_failed_lookup_points_to_the_log_of_its_caller():
    add_client(world := web_cluster(), "visitor", "http://wbe/")
    world.run(50)
    [incident] = json.loads(why(world, "--json"))
    assert incident["story"]["commands"][-2:] == ["kubectl logs pod/visitor", "kubectl get services"]


def test_a_crash_loop_keeps_its_title_and_its_exit_code():
    kubectl(world := web_cluster(), "create deployment api --image=busybox -- sh -c 'sleep 8; exit 3'")
    world.run(45)
    for _ in range(8):
        world.run(5)
        assert why(world).startswith("Incident: Deployment api keeps restarting")
        assert "code 3" in " ".join(steps(world))


@pytest.mark.parametrize("place", ["containers", "initContainers"])
def test_a_running_pod_that_a_probe_keeps_restarting_is_an_incident(place):
    probed = {"name": "probed", "image": "nginx:1.27", "livenessProbe": {"tcpSocket": {"port": 81}}}
    spec = {"containers": [{"name": "main", "image": "redis"}], "initContainers": []}
    spec[place].append(probed | ({"restartPolicy": "Always"} if place == "initContainers" else {}))
    world = World(workers=1, profile="classroom")
    world.create("pods", {"metadata": {"name": "live", "namespace": "default"}, "spec": spec})
    world.run(60)
    for _ in range(4):
        assert summary(world.get("pods", "default", "live")).word == "Running"
        assert (text := why(world)).startswith("Incident: Pod live keeps restarting")
        assert "liveness probe" in text
        world.run(21)


def test_history_does_not_call_every_change_an_incident():
    assert 'data-period="Latest activity"' in get(web_cluster(), "history/").text


def test_a_sidecar_that_keeps_completing_is_explained():
    sidecar = "{name: shipper, image: busybox, restartPolicy: Always, command: [sleep, '5']}"
    world = play(World(members=1, workers=1), workload(pod=f"initContainers: [{sidecar}]"), 120)
    (pod,) = world.all("pods", "default")
    assert pod["status"]["initContainerStatuses"][0]["state"]["terminated"]["reason"] == "Completed"
    text = why(world)
    assert re.search(r"Incident: .*keeps restarting", text)
    assert "Container shipper exited" in text
    assert "Why is it Running?" not in why(world, f"pod/default/{pod['metadata']['name']}")
