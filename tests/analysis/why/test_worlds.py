"""Whole clusters: break something for real, ask why, heal it, and there is nothing left to ask."""

import html
import random
import re
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import pytest
from django.test import Client

from core.analysis.why.availability import panel_of
from core.analysis.why.chains import ask
from core.analysis.why.subjects import UnknownSubject, address_of
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.resources import REGISTRY
from core.simulator.faults import act
from tests.support.analysis.why.asked import told
from tests.support.builders import make_pod, make_service
from tests.support.kubernetes.controllers.workloads.autoscalers import MODEST, make_deployment, make_hpa
from tests.support.simulator.engine.random_faults import break_something
from tests.support.soak import sweep
from tests.support.volumes import make_claim, make_class
from tests.support.web.dashboard.demo import moment_of, working_world
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def fault(verb: str, target: str, peer: str = "") -> Callable[[World], object]:
    return lambda world: act(world.cluster, verb, target, peer, by="ann", now=world.clock.now)


def create(resource: str, obj: Obj) -> Callable[[World], object]:
    return lambda world: world.create(resource, obj)


def delete(resource: str, namespace: str, name: str) -> Callable[[World], object]:
    return lambda world: world.api("delete", resource, namespace, name)


def patch(resource: str, name: str, change: Obj) -> Callable[[World], object]:
    return lambda world: world.patch(resource, "default", name, change)


def running(image: str = "busybox:1.36", command: str = "", **more: Any) -> Obj:
    pod = make_pod("web").image(image).obj()
    pod["spec"]["containers"][0] |= ({"command": ["sh", "-c", command]} if command else {}) | more
    return pod


def instead(pod: Obj) -> Callable[[World], object]:
    """Another pod of the same name."""

    def replace(world: World) -> None:
        world.api("delete", "pods", "default", "web", options={"gracePeriodSeconds": 0})
        world.create("pods", pod)

    return replace


@dataclass
class Case:
    """What is done, how long until it shows, what is asked, what it says, and what heals it within a minute or so."""

    breaks: list[Callable[[World], object]]
    after: float
    address: str
    says: tuple[str, ...]
    heals: list[Callable[[World], object]]
    heals_in: float = 90
    is_gone: bool = False  # what was asked about


MODEST_ONE = make_deployment(1, ["sleep", "9999"], MODEST)
POD, WEB = "pod/default/web", "object/deployments.apps/default/web"
CLASS = make_class("late", "Immediate", "disk.csi.cluster-viz.dev")
HELD = {
    "apiVersion": "v1",
    "kind": "ConfigMap",
    "metadata": {"name": "c", "namespace": "shop", "finalizers": ["example.com/hold"]},
}
SPACE = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "shop"}}
JOB = {
    "apiVersion": "batch/v1",
    "kind": "Job",
    "metadata": {"name": "sum", "namespace": "default"},
    "spec": {
        "template": {
            "spec": {"restartPolicy": "Never", "containers": running(command="sleep 40")["spec"]["containers"]}
        }
    },
}


def free(world: World) -> None:
    world.patch("configmaps", "shop", "c", {"metadata": {"finalizers": None}})


CASES = {
    "pod pending": Case(
        [create("pods", make_pod("web").asks(cpu="64").obj())],
        5,
        POD,
        (
            "It requests 64 CPU, but no node has more than 4 free.",
            "The scheduler checked 1 node 5 s ago",
            "→ In 4 min 55 s",
        ),
        [instead(make_pod("web").asks(cpu="1").obj())],
    ),
    "image not pulled": Case(
        [create("pods", running("nginx:nope"))],
        20,
        POD,
        (
            "The image nginx:nope does not exist on docker.io.",
            "The pull has failed",
            "the kubelet tries to pull nginx:nope again.",
        ),
        [instead(running("nginx:1.27"))],
    ),
    "container restarting": Case(
        [create("pods", running(command="echo no config; exit 3"))],
        20,
        POD,
        (
            "Container app exited 10 s ago with code 3",
            "Its last log line: “no config”",
            "the kubelet restarts container app; the back-off doubles each time, up to 5 min.",
        ),
        [instead(running(command="sleep 1000"))],
    ),
    "pod not ready": Case(
        [create("pods", running("nginx:1.27", readinessProbe={"tcpSocket": {"port": 8080}}))],
        20,
        POD,
        (
            "The readiness probe of container app (TCP on port 8080) is failing: connection refused.",
            "the container listens on 80.",
        ),
        [instead(running("nginx:1.27", readinessProbe={"tcpSocket": {"port": 80}}))],
    ),
    "pod that is slow to begin": Case(
        [
            create(
                "pods",
                make_pod("web").image("nginx:1.27").annotation("cluster-viz.dev/start-seconds", "60").obj()
                | {
                    "spec": running("nginx:1.27", startupProbe={"tcpSocket": {"port": 80}, "failureThreshold": 30})[
                        "spec"
                    ]
                },
            )
        ],
        20,
        POD,
        (
            "The startup probe of container app (TCP on port 80) is failing: connection refused",
            "and is still starting up.",
        ),
        [],
    ),
    "pod that answers no more": Case(
        [
            create(
                "pods",
                make_pod("web").annotation("cluster-viz.dev/unhealthy-after", "15").obj()
                | {"spec": running("nginx:1.27", readinessProbe={"tcpSocket": {"port": 80}})["spec"]},
            )
        ],
        60,
        POD,
        (
            "The readiness probe of container app (TCP on port 80) is failing: timed out.",
            "Its process is running but has stopped responding.",
        ),
        [instead(running("nginx:1.27"))],
    ),
    "container that cannot be made": Case(
        [
            create(
                "pods",
                running("nginx:1.27", env=[{"name": "A", "valueFrom": {"configMapKeyRef": {"name": "c", "key": "a"}}}]),
            )
        ],
        20,
        POD,
        ('Container app cannot be created: configmap "c" not found.', "the kubelet retries."),
        [create("configmaps", {"metadata": {"name": "c", "namespace": "default"}, "data": {"a": "b"}})],
    ),
    "object not deleted": Case(
        [create("pods", running(command="sleep 1000")), lambda world: world.run(10), delete("pods", "default", "web")],
        10,
        POD,
        (
            "Its containers have a grace period of 30 s to shut down before it is removed.",
            "→ In 20 s: the kubelet kills any remaining containers and removes the Pod.",
        ),
        [],
        is_gone=True,
    ),
    "rollout stuck": Case(
        [create("deployments.apps", make_deployment(3, resources={"requests": {"cpu": "1500m"}}))],
        5,
        WEB,
        ("Why are only 2 of 3 Pods ready?", "is Pending.", "requests 1.5 CPU, but no node has more than 1 free."),
        [patch("deployments.apps", "web", {"spec": {"replicas": 2}})],
    ),
    "job not ending": Case(
        [create("jobs.batch", JOB)],
        20,
        "object/jobs.batch/default/sum",
        ("1 of its Pods is still running.",),
        [],
    ),
    "namespace stuck": Case(
        [
            create("namespaces", SPACE),
            lambda world: world.run(5),
            create("configmaps", HELD),
            delete("namespaces", "", "shop"),
        ],
        20,
        "object/namespaces/shop",
        (
            "A namespace is removed only when it is empty, and this one still contains 1 configmap.",
            "c has not been deleted yet.",
            "The finalizer example.com/hold blocks its deletion",
        ),
        [free],
        is_gone=True,
    ),
    "claim unbound": Case(
        [create("persistentvolumeclaims", make_claim(storageClassName="late"))],
        5,
        "claim/default/data",
        ("Its StorageClass late does not exist",),
        [create("storageclasses.storage.k8s.io", CLASS)],
    ),
    "node not ready": Case(
        [fault("kill", "node/worker-1")],
        70,
        "node/worker-1",
        ("Why is it not ready?", "node/worker-1 was killed by ann, 1 min 10 s ago.", "After 50 s without a heartbeat"),
        [fault("restart", "node/worker-1")],
    ),
    "endpoint missing": Case(
        [
            create("services", make_service().selects(app="wep").port(80).obj()),
            create("pods", make_pod("web").image("nginx:1.27").label("app", "web").obj()),
        ],
        10,
        "service/default/web",
        ("No Pod matches the selector app=wep.", "The closest match is web, with app=web."),
        [patch("services", "web", {"spec": {"selector": {"app": "web"}}})],
    ),
    "write hanging": Case(
        [fault("kill", "etcd-0"), fault("kill", "etcd-1")],
        5,
        "etcd/",
        ("A write needs a quorum of 2 of the 3 members", "etcd-0 was killed by ann, 5 s ago."),
        [fault("restart", "etcd-0"), fault("restart", "etcd-1")],
    ),
    "autoscaler idle": Case(
        [create("deployments.apps", make_deployment()), create("horizontalpodautoscalers.autoscaling", make_hpa())],
        60,
        "autoscaler/default/web",
        (
            "has no cpu request, so the autoscaler cannot calculate its utilization.",
            "the autoscaler checks the metrics again.",
        ),
        [patch("deployments.apps", "web", {"spec": {"template": MODEST_ONE["spec"]["template"]}})],
        300,
    ),
    "component silent": Case(
        [fault("pause", "kubelet/worker-1")],
        5,
        "component/kubelet/worker-1",
        ("The kubelet on worker-1 has been paused for 5 s.", "This does not resolve on its own: resume it."),
        [fault("resume", "kubelet/worker-1")],
    ),
}


@pytest.mark.parametrize("case", sweep(CASES.values(), checked=list(CASES.values())[::3]), ids=CASES)
def test_what_is_broken_says_why_until_it_is_healed(case: Case) -> None:
    world = World(workers=1)
    world.run(10)
    for step in case.breaks:
        step(world)
    world.run(case.after)
    text = told(ask(moment_of(world), case.address))
    assert [part for part in case.says if part not in text] == [], text
    for step in case.heals:
        step(world)
    world.run(case.heals_in)
    if case.is_gone:
        with pytest.raises(UnknownSubject):
            ask(moment_of(world), case.address)
    else:
        assert told(ask(moment_of(world), case.address)) == ""


def broken(world: World) -> None:
    """One of each trouble."""
    for resource, obj in (
        ("pods", make_pod("big").asks(cpu="64").obj()),
        ("pods", running(command="exit 3")),
        ("persistentvolumeclaims", make_claim(storageClassName="late")),
        ("services", make_service("shop").selects(app="wep").port(80).obj()),
    ):
        world.create(resource, obj)
    world.run(20)
    for verb, target in (("kill", "node/worker-1"), ("kill", "scheduler"), ("kill", "etcd-0")):
        fault(verb, target)(world)
    world.run(70)


LINK = re.compile(r'class="proof" href="([^"]*)"')


@pytest.mark.soak
def test_every_link_of_a_broken_cluster_opens_a_panel(client: Client, wall_clock) -> None:
    """Of each thing's panel, and from there on: no proof is missing."""
    world = working_world("lab")
    broken(world)
    wall_clock.advance(90)  # pages follow it, and a wait becomes an incident only after a while
    stage = client.get("/clusters/lab/text/").content.decode()
    incidents = "".join(re.findall(r'<article class="incident".*?</article>', stage, re.DOTALL))
    links = set(re.findall(r'href="[^"#]*#([^"]+)"', html.unescape(incidents)))
    assert {"node/worker-1", "claim/default/data"} <= links
    seen: set[str] = set()
    while links - seen:
        subject = min(links - seen)
        seen.add(subject)
        answer = client.get(f"/clusters/lab/inspect/{subject}")
        page = answer.content.decode()
        assert answer.status_code == 200, subject
        assert '<div class="kick">gone</div>' not in page, subject
        links |= {html.unescape(found).partition("#")[2] for found in LINK.findall(page)}


@pytest.mark.soak
@pytest.mark.parametrize("seed", range(20))
def test_whatever_breaks_can_be_asked_about(seed: int) -> None:
    draw, world = random.Random(seed), working_world(members=3, workers=3)
    broken(world)
    for _ in range(6):
        break_something(world, draw)
        world.run(draw.choice([1, 20, 70, 400]))
        moment = moment_of(world)
        for resource in REGISTRY:
            for obj in moment.objects.all(resource):
                told(ask(moment, address_of(resource, key_of(obj))))
        for part in moment.parts:
            told(ask(moment, panel_of(part)))
        for row in moment.status["etcd"]["members"]:
            told(ask(moment, panel_of(row["name"])))
