"""The panels of nodes, pods, Services, storage and workers, and the text view, in German."""

from dataclasses import replace

import pytest
from django.test import Client

from core.lib.kube.objects import Key, key_of
from core.lib.kube.storage import ATTACHMENTS, CLAIMS, CLASSES, VOLUMES
from core.lib.language import speaking, translate_noted
from core.simulator.engine.injection.node_drain import Drain
from core.simulator.faults import act, wordings
from core.web.dashboard.feed.scribe import mark_watched
from core.web.dashboard.inspect.node.facts import Node
from core.web.dashboard.inspect.node.words import draining
from core.web.dashboard.inspect.scheduler.facts import Scheduler
from core.web.dashboard.inspect.scheduler.words import at_work
from core.web.dashboard.inspect.service.facts import Endpoint, Service
from core.web.dashboard.inspect.service.words import tally
from core.web.dashboard.inspect.workers import words as workers
from tests.support.builders import make_node, make_pod, make_service
from tests.support.lib.language.english import english_in, is_english
from tests.support.volumes import make_claim
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.fixtures import fresh_process  # noqa: F401
from tests.support.web.dashboard.inspect.workers import CREW
from tests.support.world import World

ALWAYS = (
    *(
        f"{kind}/"
        for kind in ("moments", "scheduler", "services", "sharing", "terminal", "volumes", "workers", "workloads")
    ),
    "object/deployments.apps/default/web",
    "object/namespaces/default",
    "versions/deployments.apps/default/web",
    "packet/,service/default/web,,1",
    "packet/,service/default/bare,,1",
    "packet/node/worker-2,node/worker-1,81,1",
    "node/worker-9",
)
PANELS = {
    "nodes": "node",
    "pods": "pod",
    "services": "service",
    CLAIMS: "claim",
    VOLUMES: "volume",
    CLASSES: "storageclass",
    ATTACHMENTS: "attachment",
}
FAULTS = (
    ("kill", "node/worker-1", ""),
    ("kill", "kube-proxy/worker-2", ""),
    ("partition", "node/worker-3", "apiserver"),
    ("kill", "controller-manager", ""),
)


def crowded() -> World:
    """With one of each: a pod with a volume and a probe, one that crashes, one that fits nowhere."""
    world = working_world("lab")
    mark_watched(world.cluster)
    keeper, crasher = make_pod("keeper").image("nginx:1.27"), make_pod("crasher").image("busybox")
    keeper.spec["volumes"] = [{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]
    keeper.container["readinessProbe"] = {"tcpSocket": {"port": 80}}
    crasher.container["command"] = ["sh", "-c", "exit 3"]
    world.create(CLAIMS, make_claim())
    for pod in (keeper, crasher, make_pod("giant").asks(cpu="64")):
        world.create("pods", pod.obj())
    world.create("services", make_service("bare").selects(app="web").port(80).headless().obj())
    world.run(30)
    world.create("nodes", make_node("ghost").obj())
    return world


def pages(client: Client, world: World) -> str:
    things = (f"{panel}/{key_of(obj)}" for resource, panel in PANELS.items() for obj in world.all(resource))
    paths = ("text/", *(f"inspect/{subject}" for subject in (*ALWAYS, *things)))
    answers = [client.get(f"/clusters/lab/{path}?lang=de") for path in paths]
    assert {answer.status_code for answer in answers} == {200}
    return "".join(answer.content.decode() for answer in answers)


@pytest.mark.django_db(transaction=True)
def test_nothing_is_english_in_a_cluster_at_work_or_broken(client: Client) -> None:
    world = crowded()
    whole = pages(client, world)
    for fault in FAULTS:
        act(world.cluster, *fault, now=lambda cluster: world.now)
    broken = pages(client, world)
    assert set(english_in(whole + broken)) <= {"None"}, "the clusterIP of a headless Service"
    assert "0 Neustarts" in whole
    assert "unter 0,25" in whole
    assert "Maschine gestoppt" in broken


@pytest.mark.parametrize(
    ("pods", "waits", "stays", "endpoints"),
    [
        (("a",), "Warum wartet ein Pod?", "Für 1 Pod wird", "1 von 1 Endpoint"),
        (("a", "b"), "Warum warten 2 Pods?", "Für 2 Pods wird", "2 von 2 Endpoints"),
    ],
)
def test_one_and_many(pods: tuple[str, ...], waits: str, stays: str, endpoints: str) -> None:
    node = Node("worker-1", None, drain=Drain(0.0, "", dict.fromkeys(pods, "No.")))
    behind = tuple(Endpoint("", True, pod, "") for pod in pods)
    with speaking("de"):
        assert at_work(Scheduler("running", waiting=pods)).text.startswith(waits)
        assert draining(node, 3.0).startswith(
            f"Der Node wird seit 3 s geleert. {stays} die Eviction noch abgelehnt: „No.“"
        )
        assert tally(Service(Key("default", "web"), "ClusterIP", "", (), endpoints=behind)) == endpoints


def test_workers_that_no_test_has_running() -> None:
    with speaking("de"):
        assert [name for name in workers.PROCESSES if is_english(workers.killed(CREW, name))] == []
        assert "Zeitscheiben von 0,5 s" in workers.why(replace(CREW, slice=0.5)).text


@pytest.mark.parametrize("message", [wordings.LOADED, *wordings.SHORT.values()])
def test_a_moment_is_named_by_the_beginning_of_its_fault(message: str) -> None:
    whole = message.format(node="worker-1", service="default/web", requests=20)
    with speaking("de"):
        assert translate_noted(whole.partition(":")[0]) == translate_noted(whole).partition(":")[0]
        assert not is_english(translate_noted(whole))
