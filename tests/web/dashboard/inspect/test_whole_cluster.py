"""What panels say of a whole cluster at work, when something of it is broken: that facts are read from where they are."""

import html
import re
from typing import Any

import pytest
from django.test import Client

from core.lib.kube.objects import Obj
from core.models import Failure
from core.simulator.engine.clock import WallClock
from core.simulator.faults import act
from tests.support.builders import make_node, make_pod, make_service
from tests.support.web.dashboard.demo import working_world
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

KILL, CUT = "kill", "partition"
NODE, MANAGER = "node/worker-1", "controller-manager"


def fault(world: World, verb: str, target: str, peer: str = "") -> None:
    act(world.cluster, verb, target, peer, now=lambda cluster: world.now)


def panel(client: Client, subject: str) -> str:
    answer = client.get(f"/clusters/lab/inspect/{subject}")
    assert answer.status_code == 200
    return html.unescape(" ".join(answer.content.decode().split()))


def pod_on(world: World, node: str) -> str:
    return next(pod["metadata"]["name"] for pod in world.all("pods") if pod["spec"].get("nodeName") == node)


BROKEN: dict[str, tuple[list[tuple[str, ...]], str, str, str]] = {
    # faults, panel, what it says, what would be false; "{pod}" is a pod on worker-1
    "a pod on a dead machine": (
        [(KILL, NODE)],
        "pod/default/{pod}",
        "nothing is running on that node now",
        "Kill its containers",
    ),
    "a pod nobody hears of": (
        [(CUT, NODE, "apiserver")],
        "pod/default/{pod}",
        "its containers keep running",
        "Why does it run",
    ),
    "a container on a dead machine": (
        [(KILL, NODE)],
        "container/default/{pod}/nginx",
        "The panel shows the last state stored on worker-1.",
        "a root",
    ),
    "a machine nobody will miss": (
        [(KILL, MANAGER), (KILL, NODE)],
        NODE,
        "The node controller cannot detect this",
        "waits 50 s",
    ),
    "a node that is cut off": ([(CUT, NODE, "apiserver")], NODE, "Reconnect to apiserver", "Cut wire to apiserver"),
    "a kubelet of a dead machine": (
        [(KILL, NODE)],
        "component/kubelet/worker-1",
        "machine stopped",
        'data-verb="kill"',
    ),
    "a workload nobody minds": (
        [(KILL, MANAGER)],
        "object/deployments.apps/default/web",
        "Its Pods: 4 of 4 ready",
        "nothing to do",
    ),
    "a loop of a dead process": (
        [(KILL, MANAGER)],
        "controller/replicaset",
        "Why is it not reconciling?",
        "What does it do?",
    ),
    "old rules": (
        [(KILL, "kube-proxy/worker-1")],
        "service/default/web",
        "On worker-1, kube-proxy is not receiving updates, so the rules there may be out of date.",
        "no ready pod",
    ),
    "a scheduler that asks nobody": (
        [(KILL, "apiserver")],
        "scheduler/",
        "The process is running, but the API server has been",
        "What is it",
    ),
    "what was stored last": ([(KILL, "apiserver")], "workloads/", "This is the last stored state", "lack something"),
    "a loop nobody looked at": ([], "controller/replicaset", "Last stored action", "what is wanted is there"),
    "requests nobody looked at": ([], "apiserver/", "Last stored action", "no request"),
}


@pytest.mark.parametrize(("faults", "subject", "says", "never"), BROKEN.values(), ids=BROKEN)
def test_panel_knows_what_is_broken(
    client: Client, faults: list[tuple[str, ...]], subject: str, says: str, never: str
) -> None:
    world = working_world("lab")
    for line in faults:
        fault(world, *line)
    page = panel(client, subject.format(pod=pod_on(world, "worker-1")))
    assert says in page
    assert never not in page


FAILED: dict[str, tuple[tuple[str, ...], str, str]] = {
    "a controller": ((MANAGER, "", "deployment"), "controller/deployment", "has not run for 1 min 35 s"),
    "a controller among all": ((MANAGER, "", "deployment"), "controllers/", "failed: KeyError"),
    "one loop of a kubelet": (
        ("kubelet", "worker-1", "heartbeat"),
        "component/kubelet/worker-1",
        "The heartbeat loop has not run",
    ),
    "a whole role": (
        ("nodes", "", ""),
        "component/kube-proxy/worker-1",
        "The Celery worker has not run any control loop",
    ),
}


@pytest.mark.parametrize(("row", "subject", "says"), FAILED.values(), ids=FAILED)
@pytest.mark.usefixtures("wall_clock")
def test_what_fails_of_the_simulator_itself_is_said(
    client: Client, row: tuple[str, ...], subject: str, says: str
) -> None:
    fail(World("lab", workers=1), *row)
    assert says in panel(client, subject)


def fail(world: World, component: str, node: str, loop: str) -> None:
    now = WallClock().now(world.cluster)
    about = {"component": component, "node": node, "loop": loop, "error": "KeyError: 'spec' (job.py:7)"}
    Failure.objects.create(cluster=world.cluster, **about, since=now - 95, tries=7, next_try=now + 33)


def test_failed_loops_are_told_to_twin_and_picture(client: Client) -> None:
    fail(World("lab", workers=1), "kubelet", "worker-1", "heartbeat")
    assert (
        "heartbeat (kubelet/worker-1) has not been running since" in client.get("/clusters/lab/text/").content.decode()
    )
    (told,) = client.get("/clusters/lab/snapshot.json").json()["status"]["failures"]
    assert (told["component"], told["node"], told["loop"], told["key"]) == ("kubelet", "worker-1", "heartbeat", "")


def test_node_that_is_only_written_down_is_told_alike_by_panel_and_twin(client: Client) -> None:
    World("lab", workers=1).create("nodes", make_node("ghost").obj())
    assert "no machine has this name" in panel(client, "node/ghost")
    twin = client.get("/clusters/lab/text/").content.decode()
    assert "none (Node object only)" in twin
    assert 'data-target="node/ghost"' not in twin


def test_headless_service_has_no_address_to_send_to(client: Client) -> None:
    world = working_world("lab")
    world.create("services", make_service("bare").selects(app="web").port(80).headless().obj())
    world.run(5)
    page = panel(client, "service/default/bare")
    assert "This Service is headless, so it has no cluster IP and no iptables rules." in page
    assert "Send a packet" not in page
    assert "has no cluster IP to send a packet to" in panel(client, "packet/,service/default/bare,,1")


def test_member_that_is_behind_shows_its_own_revision(client: Client) -> None:
    world = World("lab", workers=1)
    fault(world, KILL, "etcd-2")
    before = world.cluster.revision
    world.create("pods", make_pod("late").obj())
    now = world.all("pods")[0]["metadata"]["resourceVersion"]
    assert f"<dt>revision</dt> <dd> {before} </dd>" in panel(client, "member/etcd-2")
    assert f"<dt>revision</dt> <dd> {now} </dd>" in panel(client, "member/etcd-1")


def test_crashing_container_is_told_with_its_exit_code(client: Client) -> None:
    world = World("lab", workers=1)
    world.run(1)
    crasher = make_pod("crasher").obj()
    crasher["spec"]["containers"][0] |= {"image": "busybox", "command": ["sh", "-c", "exit 3"]}
    world.create("pods", crasher)
    world.run(30)
    page = panel(client, "pod/default/crasher")
    assert "Why is it CrashLoopBackOff? Container app exited 0 s ago with code 3." in page


def wanted(kind: str, group: str, **spec: Any) -> Obj:
    labels = {"app": kind.lower()}
    selector = labels if kind == "ReplicationController" else {"matchLabels": labels}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "c", "image": "nginx:1.27"}]}}
    meta = {"name": kind.lower(), "namespace": "default"}
    return {
        "apiVersion": group,
        "kind": kind,
        "metadata": meta,
        "spec": {"selector": selector, "template": template, **spec},
    }


def test_every_kind_of_workload_is_listed_and_says_what_it_lacks(client: Client) -> None:
    world = working_world("lab")
    world.create("daemonsets.apps", wanted("DaemonSet", "apps/v1"))
    world.create("replicationcontrollers", wanted("ReplicationController", "v1", replicas=2))
    job = {"template": wanted("Job", "batch/v1")["spec"]["template"]}
    job["template"]["spec"]["restartPolicy"] = "Never"
    cron = {"schedule": "0 3 * * *", "jobTemplate": {"spec": job}}
    meta = {"name": "nightly", "namespace": "default"}
    world.create("cronjobs.batch", {"apiVersion": "batch/v1", "kind": "CronJob", "metadata": meta, "spec": cron})
    assert "No, 2 of 4 are not. Open one to see why." in panel(client, "workloads/")
    world.run(60)
    page = panel(client, "workloads/")
    assert "Yes, all of them are." in page
    for words in ("DaemonSet", "ReplicationController", "0 3 * * *", "3 of 3 ready", "2 of 2 ready"):
        assert words in page


BUTTON = re.compile(r'<button id="([^"]+)"[^>]* data-verb="([^"]*)" data-target="([^"]*)" data-peer="([^"]*)"')


def test_button_never_turns_into_another_under_a_finger(client: Client) -> None:
    """A renewed panel keeps the elements whose names stay; one without a name would become whatever stands in its place."""
    world = working_world("lab")
    subject = "component/kube-proxy/worker-1"
    runs = BUTTON.findall(panel(client, subject))
    fault(world, KILL, "kube-proxy/worker-1")
    page = panel(client, subject)
    stopped = BUTTON.findall(page)
    assert page.count("data-verb") == len(stopped) > 0
    assert runs != stopped
    deeds = {(name, *deed) for name, *deed in (*runs, *stopped)}
    assert len({name for name, *_ in deeds}) == len(deeds)
