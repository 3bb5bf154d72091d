"""Files that a released version exported. Never regenerate them; add the files of a later release beside them."""

import base64
import io
import json

import pytest
from django.core.management import call_command
from django.test import Client

from core.journal.events import Outcome
from core.journal.traffic import counts_between
from core.lib.kube.node_pools import NODE_POOLS
from core.lib.kube.objects import condition, key_of
from core.lib.kube.pods import is_ready
from core.simulator.engine.history import forks
from core.teaching.demos.script_registry import load_script
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.runs.grading import OTHER_EDITION, grade
from core.teaching.runs.report import overview
from core.teaching.runs.submissions import Origin
from core.teaching.upgrade.demo_conversion import convert_demo
from tests.support.analysis.incidents.readers import why
from tests.support.builders import make_pod
from tests.support.kubernetes.autoscaling import pod_spec
from tests.support.linux.programs.node.etcd import etcd_world, start_from, succeed
from tests.support.linux.programs.node.shell import on_node, on_workstation
from tests.support.upgrade.clusters import FIXTURES, containers, log, names, reimport, resume, run
from tests.support.world import World

pytestmark = pytest.mark.django_db


def test_an_exported_cluster_continues():
    with (FIXTURES / "6d0b96d3-rich.cvz").open("rb") as file:
        cluster = forks.unpack(file)
    assert (cluster.name, cluster.paused, cluster.revision, cluster.objects_now.count()) == ("rich", True, 462, 300)
    assert dict(cluster.members.values_list("name", "state"))["etcd-2"] == "stopped"
    world = resume("rich")
    pods, before = names(world, "pods"), containers(world, without="crasher")
    assert len(pods) == 12
    assert containers(world)["crasher", "c"][1] == 2
    assert log(world, "counter") == [f"tick {number}" for number in range(8)]
    assert log(world, "shared", "reader") == ["Grüße", "begun", *["line"] * 4]

    run(world, 120)

    assert [name for name in names(world, "pods") if not name.startswith("minutely")] == pods
    assert containers(world).items() >= before.items()
    assert containers(world)["crasher", "c"][1] > 2
    assert log(world, "counter")[:30] == [f"tick {number}" for number in range(30)]
    assert log(world, "shared", "reader")[:10] == ["Grüße", "begun", *["line"] * 8]
    assert log(world, "keeper") == ["started"]
    assert world.get("persistentvolumeclaims", "default", "data")["status"]["capacity"] == {"storage": "1Gi"}
    assert world.get("deployments.apps", "default", "site")["status"]["readyReplicas"] == 2
    assert world.get("statefulsets.apps", "default", "cache")["status"]["readyReplicas"] == 2
    assert world.get("daemonsets.apps", "default", "each")["status"]["numberReady"] == 2
    assert world.get("services", "default", "site")["status"]["loadBalancer"]["ingress"][0]["ip"] == "203.0.113.1"
    completed = [job["metadata"]["name"] for job in world.all("jobs.batch") if job["status"].get("succeeded")]
    assert {name.partition("-")[0] for name in completed} == {"once", "minutely"}
    assert containers(reimport(world, "again")) == containers(world)


def test_a_lab_submission_keeps_its_grade():
    with (FIXTURES / "6d0b96d3-why-three-run.cvz").open("rb") as file:
        found = grade(file)
    assert (found.lab, found.student, found.origin) == ("why-three", "Student 1", Origin.ELSEWHERE)
    assert [row.passed for row in found.rows] == [True] * 10
    assert [row.right for row in found.rows if row.right is not None] == [True, False]
    assert (sum(row.tries for row in found.rows), sum(row.hints for row in found.rows)) == (4, 1)
    assert "0:48" in overview([("run.cvz", found)])


def test_a_pod_with_an_ephemeral_container_is_imported():
    world = World(workers=1)
    pod = world.create("pods", make_pod("web").obj())
    pod = pod | {"spec": pod["spec"] | {"ephemeralContainers": [{"name": "debugger", "image": "busybox"}]}}
    world.api("update", "pods", "default", "web", pod, subresource="ephemeralcontainers")
    run(world, 5)
    assert reimport(world, "copy").get("pods", "default", "web")["spec"]["ephemeralContainers"]


def test_an_exported_kubeadm_cluster_continues():
    with (FIXTURES / "aea12f78-rich.cvz").open("rb") as file:
        cluster = forks.unpack(file)
    assert (cluster.name, cluster.paused, cluster.revision) == ("rich", True, 498)
    world = resume("rich")
    pods, before = names(world, "pods"), containers(world)
    assert [condition(pod, "Ready")["status"] for pod in world.all("pods")] == ["True"] * 14
    assert {restarts for _, restarts in before.values()} == {0}
    assert log(world, "counter") == [f"tick {number}" for number in range(7)]

    run(world, 120)

    assert names(world, "pods") == pods
    assert containers(world) == before
    ready = {node["metadata"]["name"]: condition(node, "Ready")["status"] for node in world.all("nodes")}
    assert ready == {"control-plane-1": "True", "worker-1": "True", "worker-2": "True"}
    assert log(world, "counter")[:30] == [f"tick {number}" for number in range(30)]
    outputs = {
        "kubectl get kettle small -o jsonpath='{.spec.litres} {.spec.colour}'": "2 red",
        "kubectl exec keeper -- cat /data/starts /data/note /root/todo": "started Grüße in the layer",
        "kubectl exec cache -- redis-cli -h cache get visits": "42",
        "kubectl exec cache -- redis-cli lrange queue 0 -1": "a b c",
        "kubectl exec cache -- redis-cli hget cup size": "big",
        "kubectl exec counter -- wget -q -O /dev/null mystery:9000 && echo responds": "responds",
        "kubectl exec counter -- wget -q -O- teashop:8080": "Teashop v1",
        "kubectl exec deploy/teashop -- cat /app/config.ini": "brew = strong",
        "ssh worker-1 cat /root/node-note": "on the node",
    }
    assert {line: " ".join(on_workstation(world, line).output.split()) for line in outputs} == outputs
    too_large = """kubectl patch kettle small --type merge -p '{"spec": {"litres": 6}}'"""
    assert "too large" in on_workstation(world, too_large).output
    world.create("pods", make_pod("new").obj())
    run(world, 30)
    assert world.get("pods", "default", "new")["status"]["phase"] == "Running"
    assert containers(reimport(world, "again")) == containers(world)


def test_a_drill_submission_keeps_its_grade():
    with (FIXTURES / "aea12f78-service-unreachable-run.cvz").open("rb") as file:
        found = grade(file)
    assert (found.lab, found.origin) == ("service-unreachable", Origin.ELSEWHERE)
    assert [row.passed for row in found.rows] == [True] * 4
    assert (sum(row.tries for row in found.rows), sum(row.hints for row in found.rows)) == (2, 1)
    output = io.StringIO()
    call_command("lab", "grade", str(FIXTURES / "aea12f78-service-unreachable-run.cvz"), stdout=output)
    expected = ("4 of 4", "6:49", "2 of 2", "another server", "Diagnosis", "Repair", "cannot be verified")
    assert [text for text in expected if text not in output.getvalue()] == [], output.getvalue()


def test_an_etcd_snapshot_is_restored():
    world = etcd_world(1)
    encoded = base64.b64encode((FIXTURES / "aea12f78-etcd-snapshot.db").read_bytes()).decode()
    assert on_node(world, "control-plane-1", "base64 -d > /opt/backup.db", encoded).status == 0
    succeed(world, "etcdutl snapshot restore /opt/backup.db --data-dir /var/lib/restored")
    start_from(world, "/var/lib/restored")
    world.run(40)
    assert names(world, "deployments.apps") == ["web"]


def test_an_exported_cluster_with_load_and_built_images_continues():
    with (FIXTURES / "a43662dc-rich.cvz").open("rb") as file:
        cluster = forks.unpack(file)
    assert (cluster.name, cluster.paused, cluster.revision, cluster.members.count()) == ("rich", True, 593, 3)
    assert cluster.clock_base - cluster.started == pytest.approx(69, abs=1)
    world = resume("rich")
    pods, before = names(world, "pods"), containers(world)
    assert [condition(pod, "Ready")["status"] for pod in world.all("pods")] == ["True"] * 15
    assert {restarts for _, restarts in before.values()} == {0}
    assert log(world, "keeper") == [f"tick {number}" for number in range(13)]
    assert "storefront" in Client().get("/clusters/rich/history.json?from=0&to=69").text

    run(world, 60)

    assert names(world, "pods") == pods
    assert containers(world) == before
    assert log(world, "keeper")[:24] == [f"tick {number}" for number in range(24)]
    counts = counts_between(cluster.pk, world.now - 50, world.now - 10)
    assert {count.outcome for count in counts} == {Outcome.SUCCESS}
    for service, rate in {"storefront": 200, "catalog": 200, "site": 20}.items():
        requests = sum(count.requests for count in counts if count.service == f"default/{service}")
        assert requests / 40 == pytest.approx(rate, rel=0.05)
    on_workstation(world, "kubectl run new --image registry.example.com/site:2; sleep 30")
    outputs = {
        "kubectl exec deploy/redis -- redis-cli get visits": "42",
        "kubectl exec keeper -- wget -qO- site": "Grüße v1",
        "kubectl exec keeper -- cat /data/starts /data/note /scratch/note /root/todo": "started Grüße scratch in the layer",
        "kubectl exec new -- sh -c 'echo $BREW; cat /built.txt; curl -s localhost'": "strong built Grüße v2",
        "kubectl exec new -- ls /usr/share/nginx/html": "index.html",
        "kubectl get kettle small -o jsonpath='{.spec.litres} {.spec.colour}'": "2 red",
    }
    assert {line: " ".join(on_workstation(world, line).output.split()) for line in outputs} == outputs
    too_large = """kubectl patch kettle small --type merge -p '{"spec": {"litres": 6}}'"""
    assert "too large" in on_workstation(world, too_large).output
    run(world, 1)
    assert containers(reimport(world, "again")) == containers(world)


def test_a_task_submission_keeps_its_partial_credit():
    path = FIXTURES / "a43662dc-publish-a-web-server-run.cvz"
    with path.open("rb") as file:
        found = grade(file)
    assert (sum(row.tries for row in found.rows), sum(row.hints for row in found.rows)) == (1, 1)
    output = io.StringIO()
    call_command("lab", "grade", str(path), stdout=output)
    assert "2 of 3" in output.getvalue()
    assert "3 of 4" in output.getvalue()
    assert OTHER_EDITION not in output.getvalue()  # the task of that release grades it


def output_of(*arguments):
    output = io.StringIO()
    call_command(*arguments, stdout=output)
    return output.getvalue()


def causes_in(name):
    return {incident["subject"]: incident["cause"] for incident in json.loads(output_of("why", name, "--json"))}


def test_an_exported_cluster_keeps_the_causes_of_its_incidents():
    with (FIXTURES / "2f1a4656-rich.cvz").open("rb") as file:
        cluster = forks.unpack(file)
    assert (cluster.name, cluster.paused, cluster.revision, cluster.members.count()) == ("rich", True, 445, 3)
    assert cluster.clock_base - cluster.started == pytest.approx(154, abs=1)
    world = resume("rich")
    pods, before = names(world, "pods"), containers(world)
    assert [condition(pod, "Ready")["status"] for pod in world.all("pods")] == ["True"] * 4
    assert {restarts for _, restarts in before.values()} == {0}
    assert log(world, "keeper") == [f"tick {number}" for number in range(27)]

    run(world, 60)

    assert names(world, "pods") == pods
    assert containers(world) == before
    assert log(world, "keeper")[:36] == [f"tick {number}" for number in range(36)]
    assert [condition(node, "Ready")["status"] == "True" for node in world.all("nodes")] == [True, True, False]
    assert world.get("nodes", "", "worker-3")["spec"]["unschedulable"]
    counts = counts_between(cluster.pk, world.now - 50, world.now - 10)
    assert Outcome.SUCCESS not in {count.outcome for count in counts}
    for service, rate in {"site": 20, "lossy": 10}.items():
        requests = sum(count.requests for count in counts if count.service == f"default/{service}")
        assert requests / 40 == pytest.approx(rate, rel=0.1)
    assert containers(reimport(world, "again")) == before
    for name in ("rich", "again"):
        causes = causes_in(name)
        assert causes.keys() == {"service/default/site", "service/default/lossy", "node/worker-3"}
        assert causes["service/default/site"]["diff"] == [{"field": "spec.selector.app", "old": "site", "new": "sight"}]
        assert "NetworkChaos lossy" in causes["service/default/lossy"]["actor"]
        assert causes["node/worker-3"]["name"] == "worker-3:/var/lib/kubelet/config.yaml"
        (edit,) = causes["node/worker-3"]["diff"]
        assert [edit[side].rpartition("/")[2] for side in ("old", "new")] == ["containerd.sock", "missing.sock"]
    files = on_workstation(world, "kubectl exec keeper -- cat /data/starts /data/note")
    assert files.output.split() == ["started", "Grüße"]

    assert on_workstation(world, "kubectl delete networkchaos lossy").status == 0
    run(world, 40)
    counts = counts_between(cluster.pk, world.now - 20, world.now)
    assert {count.outcome for count in counts if count.service == "default/lossy"} == {Outcome.SUCCESS}


def test_a_submission_of_a_network_policy_keeps_its_partial_credit():
    path = FIXTURES / "2f1a4656-restrict-incoming-traffic-run.cvz"
    with path.open("rb") as file:
        found = grade(file)
    assert (sum(row.tries for row in found.rows), sum(row.hints for row in found.rows)) == (1, 1)
    output = output_of("lab", "grade", str(path))
    assert "2 of 3" in output
    assert "2 of 5" in output


def test_an_exported_cluster_keeps_its_misspellings_and_gets_fixes():
    with (FIXTURES / "4cfee4b9-rich.cvz").open("rb") as file:
        cluster = forks.unpack(file)
    assert (cluster.name, cluster.paused, cluster.revision, cluster.members.count()) == ("rich", True, 396, 3)
    assert cluster.clock_base - cluster.started == pytest.approx(149, abs=1)
    assert cluster.journal.filter(kind="traffic.failures").exists()
    forks.unpack(io.BytesIO(forks.pack(cluster)), "again")
    for name in ("rich", "again"):
        mismatches = [str(each["story"]["mismatches"]) for each in json.loads(output_of("why", name, "--json"))]
        assert sorted(("callr" in each, "setings" in each) for each in mismatches) == [(False, True), (True, False)]
    world = resume("rich")
    pods, before = names(world, "pods"), containers(world)
    assert sorted(condition(pod, "Ready")["status"] for pod in world.all("pods")) == ["False", *["True"] * 3]
    assert {restarts for _, restarts in before.values()} == {0}
    assert log(world, "keeper") == [f"tick {number}" for number in range(27)]

    run(world, 60)

    assert names(world, "pods") == pods
    assert containers(world) == before
    assert log(world, "keeper")[:36] == [f"tick {number}" for number in range(36)]
    assert [bool(each["fix"]["commands"]) for each in json.loads(why(world, "--fix", "--json"))] == [True, True]
    files = on_workstation(world, "kubectl exec keeper -- cat /data/starts /data/note")
    assert files.output.split() == ["started", "Grüße"]


@pytest.mark.django_db(transaction=True)
def test_a_demo_script_prints_the_same_and_is_exported(tmp_path):
    path = tmp_path / "menu.txt"
    path.write_text(convert_demo((FIXTURES / "4cfee4b9-demo.txt").read_text()))
    with VirtualDemo(load_script(path)) as demo:
        scenes = [[output for _, output in demo.playback.outputs] for has_ended in demo.steps() if has_ended]
    assert len(scenes) == 4
    assert "/menu/menu.txt=Schwarzer Tee\n/single.txt=Grüner Tee" in scenes[2]
    assert "worker-1=Schwarzer Tee" in scenes[3]
    output_of("demo", "export", str(path), str(tmp_path / "demo.html"))
    assert "Does a mounted ConfigMap change?" in (tmp_path / "demo.html").read_text()


def check_three_causes(name):
    found = json.loads(output_of("why", name, "--json"))
    assert len(found) == 3
    for part in ("8080", "10.8.0.16/29", "batch"):
        assert any(part in json.dumps(each) for each in found), part


def test_an_exported_cluster_keeps_its_pools_and_pod_ranges():
    with (FIXTURES / "209844bf-rich.cvz").open("rb") as file:
        cluster = forks.unpack(file)
    assert (cluster.name, cluster.paused, cluster.revision, cluster.members.count()) == ("rich", True, 453, 3)
    assert cluster.clock_base - cluster.started == pytest.approx(91, abs=1)
    assert cluster.journal.filter(kind="traffic.typed").exists()
    forks.unpack(io.BytesIO(forks.pack(cluster)), "again")
    check_three_causes("rich")
    check_three_causes("again")
    world = resume("rich")
    pods, before = names(world, "pods"), containers(world)
    assert sum(map(is_ready, world.all("pods"))) == 8
    assert log(world, "keeper") == [f"tick {number}" for number in range(15)]

    run(world, 90)

    assert names(world, "pods") == pods
    assert {restarts for _, restarts in containers(world).values()} == {0}
    running = {key: value for key, value in before.items() if value[0]}
    assert containers(world).items() >= running.items()
    assert log(world, "keeper")[:30] == [f"tick {number}" for number in range(30)]
    assert world.get("nodes", "", "batch-3")["spec"]["podCIDR"] == "10.8.0.24/29"
    assert [key_of(pod).name.split("-")[0] for pod in world.all("pods") if not is_ready(pod)] == ["crowd"]
    files = on_workstation(world, "kubectl exec keeper -- cat /data/starts /data/note")
    assert files.output.split() == ["started", "Grüße"]

    for number in range(3):
        world.create("pods", {"metadata": {"namespace": "default", "name": f"large-{number}"}, "spec": pod_spec("3")})
    run(world, 30)
    assert world.get(NODE_POOLS, "", "worker")["spec"]["replicas"] == 3


@pytest.mark.django_db(transaction=True)
def test_a_demo_script_with_a_shell_and_a_node_pool_prints_the_same_and_is_exported(tmp_path):
    path = FIXTURES / "209844bf-demo.txt"
    with VirtualDemo(load_script(path)) as demo:
        scenes = [[output for _, output in demo.playback.outputs] for has_ended in demo.steps() if has_ended]
    assert len(scenes) == 5
    printed = "\n".join(output for scene in scenes for output in scene)
    for line in ("tea=Grüner Tee", "range=10.8.0.16/28", "worker-2=cafe", "ready=1"):
        assert line in printed
    assert "OK" in output_of("lab", "check", str(path))
    output_of("demo", "export", str(path), str(tmp_path / "demo.html"))
    assert "A Pod waits for a node" in (tmp_path / "demo.html").read_text()


def status_of(name):
    return Client().get(f"/clusters/{name}/snapshot.json").json()["status"]


def check_role_and_disabled_controller(name):
    status = status_of(name)
    assert status["manual_roles"] == ["scheduler"]
    assert ["replicaset"] in [component.get("disabled_loops") for component in status["components"]]
    assert len(status["gaps"]["open"]) == 2
    assert ["controller/replicaset" in json.dumps(cause) for cause in causes_in(name).values()] == [True]


def test_an_exported_cluster_keeps_its_role_and_its_disabled_controller():
    with (FIXTURES / "7cd8a73a-rich.cvz").open("rb") as file:
        cluster = forks.unpack(file)
    assert (cluster.name, cluster.paused, cluster.revision, cluster.members.count()) == ("rich", True, 426, 3)
    forks.unpack(io.BytesIO(forks.pack(cluster)), "again")
    check_role_and_disabled_controller("rich")
    check_role_and_disabled_controller("again")
    world = resume("rich")
    pods, before = names(world, "pods"), containers(world)
    assert log(world, "ledger-0") == [f"tick {number}" for number in range(14)]

    run(world, 60)

    assert (names(world, "pods"), containers(world)) == (pods, before)
    assert log(world, "ledger-0")[:24] == [f"tick {number}" for number in range(24)]
    assert world.get("pods", "default", "site-65b75d5988-5hz48")["spec"]["nodeName"] == "worker-1"
    assert "nodeName" not in world.get("pods", "default", "site-65b75d5988-bl7zk")["spec"]
    files = on_workstation(world, "kubectl exec ledger-0 -- cat /data/starts /data/note")
    assert files.output.split() == ["started", "Grüße", "ledger-0"]

    for verb, target in (("hand-back", "scheduler"), ("enable", "controller/replicaset")):
        assert Client().post("/clusters/rich/do/fault", {"verb": verb, "target": target}).status_code == 204
    run(world, 60)
    assert [is_ready(pod) for pod in world.all("pods", "default")] == [True] * 7
