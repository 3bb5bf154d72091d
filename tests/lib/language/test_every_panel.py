"""Every kind of panel in German: of a cluster at work, of a broken one, and of what is not there."""

from collections.abc import Iterable

import pytest
from django.test import Client

from core.lib.kube.requests import APISERVER
from core.lib.language import speaking
from core.models import Cluster
from core.simulator.engine.injection import chaos
from core.simulator.engine.lifecycle.etcd_status import SIZES
from core.simulator.faults import act
from core.simulator.faults.experiments import text_of
from core.terminal.kubectl.examples import examples
from core.terminal.kubectl.manifest import applying
from core.web.dashboard.inspect.controller.words import difference
from core.web.dashboard.inspect.etcd.words import bears
from core.web.dashboard.inspect.follow.words import components, writer
from core.web.dashboard.inspect.panel import Act
from core.web.dashboard.inspect.registry import ONLY_NOW, PANELS
from tests.support.builders import make_pod
from tests.support.lib.language.english import english_in
from tests.support.web.dashboard.hand import client_of
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

HELLO = "deployments.apps/default/hello"
AUTOSCALER = """
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: hello}
spec: {minReplicas: 3, maxReplicas: 5, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: hello}}
"""
PROCESSES = (
    *("apiserver/", "controllers/", "controllers/cloud-controller-manager", "controller/replicaset", "scheduler/"),
    *("component/kubelet/worker-1", "component/runtime/worker-1", "component/kube-proxy/worker-1", "node/worker-1"),
    *("etcd/", "member/etcd-0", "member/etcd-1", "member/etcd-2", "container/default/writer/writer"),
)
THINGS = (
    *("everything/", "everything/nodes", "keys/", "keys/deployments/default/hello", "values/pods/default/writer"),
    *("attempt/default/writer", "attempt/default/giant", "attempt/default/giant,worker-1,requests,"),
    *("attempt/default/giant,worker-1,cpu,viel", "follow/deployments/default/hello", "follow/pods/default/giant"),
    *("pod/default/writer", "service/default/hello", "packet/,service/default/hello,,1", "autoscaler/default/hello"),
    *(f"{kind}/{HELLO}" for kind in ("object", "versions", "edit", "delete")),
    *("waterfall/default/hello", "call/"),
    *("claim/default/notes", "volumes/", "workloads/", "services/", "workers/", "moments/", "apply/", "chaos/"),
    *("files/default/writer/writer", "secret-file/default/writer/writer/etc/passwd"),
    *("raft/", "by-hand/", "impair/etcd-0", "impair/node/worker-1"),
    *("terminal/", "sharing/", "predict/kill/node/worker-1", "predict/partition/etcd-0,etcd-1", "fault/scheduler"),
)
STORAGE = {
    "volume": "persistentvolumes",
    "storageclass": "storageclasses.storage.k8s.io",
    "attachment": "volumeattachments.storage.k8s.io",
}
BROKEN = {
    "machines": ("kill node/worker-1", "kill controller-manager", "kill etcd-2", "wipe etcd-2", "pause etcd-1"),
    "wires": (
        *("drop kubelet/worker-1", "replicate scheduler", "switch kube-proxy/worker-1 userspace"),
        *("partition node/worker-1 apiserver", "partition etcd-0 etcd-1", "partition etcd-0 etcd-2"),
        *("delay etcd-0 etcd-1 20ms", "block node/worker-1 node/worker-2"),
    ),
}


@played_once
def busy() -> World:
    """Something of every kind, which came while somebody looked."""
    world = World("lab", workers=2)
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=1e12)
    play(world, "kill scheduler", "restart scheduler")
    for text in (*(one.text for one in examples() if one.slug in ("deployment", "service", "volume")), AUTOSCALER):
        applying.apply(client_of(world), text)
    world.create("pods", make_pod("giant").asks(cpu="64").obj())
    world.run(16)
    return world


def play(world: World, *faults: str) -> None:
    for line in faults:
        act(world.cluster, *line.split(), now=world.clock.now)
    world.run(5)


def opened(world: World, subjects: Iterable[str]) -> dict[str, str]:
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now)
    client = Client(headers={"Accept-Language": "de"})
    return {subject: client.get(f"/clusters/lab/inspect/{subject}").text for subject in subjects}


def english(pages: dict[str, str]) -> dict[str, list[str]]:
    return {subject: found for subject, page in pages.items() if (found := english_in(page))}


@pytest.mark.quick
def test_every_kind_of_panel_has_a_subject() -> None:
    assert {subject.partition("/")[0] for subject in (*PROCESSES, *THINGS, *STORAGE, "controller")} == set(PANELS)


def test_every_kind_of_panel() -> None:
    world = busy()
    stored = [f"{kind}/{world.all(resource)[0]['metadata']['name']}" for kind, resource in STORAGE.items()]
    pages = opened(world, (*PROCESSES, *THINGS, *stored, "controller/horizontalpodautoscaler"))
    assert english(pages) == {}
    bodies = dict.fromkeys(("apply", "edit"), '<textarea name="text"')
    assert [
        subject
        for subject, page in pages.items()
        if bodies.get(subject.split("/")[0], '<dl class="facts">') not in page
    ] == []
    assert "Was wird außerdem gelöscht? 1 × ReplicaSet und 3 × Pod. Der Garbage Collector" in pages[f"delete/{HELLO}"]


@pytest.mark.parametrize("faults", BROKEN.values(), ids=BROKEN)
def test_what_is_broken(faults: tuple[str, ...]) -> None:
    world = busy()
    play(world, *faults)
    assert english(opened(world, (*PROCESSES, f"fault/{faults[0].split()[1]}"))) == {}


def test_what_is_not_there_or_has_no_past() -> None:
    subjects = (*(f"{kind}/x/y" for kind in PANELS), *(f"{kind}/?at=20" for kind in (*ONLY_NOW, "keys", "etcd")))
    world = World("lab", workers=0)
    world.run(21)
    assert english(opened(world, subjects)) == {}


@pytest.mark.parametrize("slug", ["rolling-members", "blind-drill"])
def test_a_programme_that_runs(slug: str) -> None:
    world = World("lab", workers=1)
    chaos.start(world.cluster, text_of(slug))
    assert english(opened(world, ["chaos/"])) == {}


def test_what_came_of_a_manifest(client: Client) -> None:
    World("lab", workers=0)
    texts = {"würde angelegt": AUTOSCALER, "Behebe zuerst 1 Fehler": "a: b"}
    pages = {
        said: client.post("/clusters/lab/do/apply?lang=de", {"verb": "try", "text": text}).text
        for said, text in texts.items()
    }
    assert english(pages) == {}
    assert all(said in page for said, page in pages.items())


def test_verbs_follow_their_numbers_and_their_objects() -> None:
    with speaking("de"):
        assert [difference(lacking) for lacking in (1, 2, -1)] == ["1 fehlt", "2 fehlen", "1 zu viel"]
        assert (bears(SIZES[2]), bears(SIZES[4])) == ("einen Ausfall", "2 Ausfälle")
        assert Act("partition", "etcd-0", "etcd-1").order == "etcd-0 von etcd-1 trennen"


def test_an_author_is_not_named_in_the_language_of_who_asked_first() -> None:
    components.cache_clear()
    with speaking("de"):
        assert (writer(APISERVER.name).name, writer("scheduler").name) == ("API-Server", "scheduler")
    assert writer(APISERVER.name).name == "API server"
