"""One of many on a machine cannot starve the others: a student who floods, and a neighbour who is answered in time."""

import asyncio
import threading
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from types import SimpleNamespace

import pytest
from django.db import connections

from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.http import rates
from core.kubernetes.apiserver.http.application import INFLIGHT_MAX, PATIENT, KubernetesApplication
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.rates import Rates
from core.models import Cluster, limits
from core.models.limits import GUEST
from core.simulator.engine.clock import ManualClock
from core.simulator.faults import act
from tests.support.builders import make_pod
from tests.support.kubernetes.apiserver.http.client import Client, Reply
from tests.support.kubernetes.apiserver.http.fixtures import WALL
from tests.support.world import newborn_cluster

MAPS = "/api/v1/namespaces/default/configmaps"
FLOOD = 400


@pytest.fixture
def student(api: Client) -> Client:
    Cluster.objects.filter(name="test").update(guest=True)
    return api


@pytest.fixture
def neighbour(application: KubernetesApplication, clock: ManualClock) -> Client:
    cluster = newborn_cluster("next-door", clock, {"members": 1, "workers": 0, "profile": "instant", "seed": 1})
    Cluster.objects.filter(pk=cluster.pk).update(guest=True)
    return Client(
        application, "/clusters/next-door", issue_token(cluster, "kubernetes-admin", ["system:masters"], WALL)
    )


async def ask(client: Client) -> Reply:
    return await client._request("GET", MAPS, None, (), None)


def test_neighbour_is_served_while_the_refusals_of_a_flood_wait(application, student, neighbour, monkeypatch):
    application.router.rates = Rates(lambda: 0.0)
    delays, delay_has_passed = [], asyncio.Event()

    async def sleep(seconds):
        delays.append(seconds)
        await delay_has_passed.wait()

    async def both():
        flood = [asyncio.create_task(ask(student)) for _ in range(FLOOD)]
        async with asyncio.timeout(60):
            calm = [await ask(neighbour) for _ in range(10)]
        delay_has_passed.set()
        return await asyncio.gather(*flood), calm

    monkeypatch.setattr(
        "core.kubernetes.apiserver.http.application.asyncio", SimpleNamespace(**vars(asyncio) | {"sleep": sleep})
    )
    flood, calm = asyncio.run(both())
    codes = Counter(reply.code for reply in flood)
    assert codes[200] <= GUEST.burst
    assert codes[429] == FLOOD - codes[200]
    refused = next(reply for reply in flood if reply.code == 429)
    assert (refused.header("retry-after"), refused.body) == ("1", b"Too many requests, please try again later.\n")
    assert delays == [rates.HELD] * codes[429]  # so retrying at once gains nothing
    assert {reply.code for reply in calm} == {200}


def test_cluster_that_was_not_looked_up_yet_cannot_take_every_place(application: KubernetesApplication) -> None:
    assert application.router.directory.places("not-seen") <= INFLIGHT_MAX / 2


def test_who_waits_for_a_quorum_holds_up_no_neighbour(
    application: KubernetesApplication, student: Client, neighbour: Client, cluster: Cluster, clock: ManualClock
) -> None:
    async def do(verb: str) -> None:
        await asyncio.wrap_future(application.writers.submit(act, cluster, verb, "etcd-0", now=clock.now))

    async def both() -> None:
        await asyncio.gather(ask(student), ask(neighbour))
        await do("kill")
        waiting = asyncio.create_task(ask(student))
        assert [(await ask(neighbour)).code for _ in range(3)] == [200] * 3
        assert not waiting.done()
        await do("restart")
        clock.time += 10
        await waiting

    with ThreadPoolExecutor(1) as application.patient:
        asyncio.run(both())
        application.patient.submit(connections.close_all)


@pytest.mark.parametrize("is_cached", [True, False])
def test_waiting_writes_leave_threads_for_reads(is_cached):
    application, has_read = KubernetesApplication(None, lambda: WALL), threading.Event()

    def answer(incoming):
        if incoming.method == "GET":
            has_read.set()
        return has_read.wait(30)

    application.router.answer = answer
    application.router.answer_all = lambda batch: [answer(each) for each in batch]
    application.router.directory.is_prompt = lambda name: is_cached
    methods = ["POST"] * PATIENT + ["GET"]
    requests = [Incoming(method, f"/clusters/c{at}{MAPS}".encode(), b"", []) for at, method in enumerate(methods)]

    async def send_all():
        return await asyncio.gather(*map(application.answer, requests))

    assert asyncio.run(send_all()) == [True] * len(requests)


def test_tokens_come_back_with_time(cluster: Cluster) -> None:
    now = [0.0]
    bucket = Rates(lambda: now[0])
    assert all(bucket.allow(cluster) for _ in range(1000))  # who has the machine alone is not counted
    cluster.guest = True
    assert [bucket.allow(cluster) for _ in range(GUEST.burst + 1)] == [True] * GUEST.burst + [False]
    now[0] = 1.0
    assert sum(bucket.allow(cluster) for _ in range(100)) == GUEST.requests


@pytest.mark.parametrize(
    ("limit", "code", "said"),
    [
        ({"pods": 1}, 403, 'pods "two" is forbidden: a cluster on a shared server is limited to 1 pods'),
        ({"objects": 10}, 403, "is limited to 10 objects"),
        ({"stored": 1}, 500, "etcdserver: mvcc: database space exceeded"),
    ],
    ids=["pods", "objects", "bytes"],
)
def test_guest_has_only_so_much(
    student: Client, monkeypatch: pytest.MonkeyPatch, limit: dict[str, int], code: int, said: str
) -> None:
    path = "/api/v1/namespaces/default/pods"
    assert student.post(path, make_pod("one").obj()).code == 201
    monkeypatch.setattr(limits, "GUEST", replace(GUEST, **limit))
    refused = student.post(path, make_pod("two").obj())
    assert refused.code == code
    assert said in refused.json["message"]


def test_cluster_outside_a_class_has_a_pod_limit(api: Client, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(limits, "ALONE", replace(limits.ALONE, pods=1))
    path = "/api/v1/namespaces/default/pods"
    assert api.post(path, make_pod("one").obj()).code == 201
    refused = api.post(path, make_pod("two").obj())
    assert (refused.code, "limits a cluster to 1 pods" in refused.json["message"]) == (403, True)
    assert api.delete(f"{path}/one").code == 200
    assert api.post(path, make_pod("two").obj()).code == 201


def test_workload_beyond_the_pod_limit_is_stored_with_a_warning(api: Client) -> None:
    path, labels = "/apis/apps/v1/namespaces/default/deployments", {"app": "m"}
    template = {"metadata": {"labels": labels}, "spec": make_pod("m").obj()["spec"]}
    spec = {"replicas": 1_000_000, "selector": {"matchLabels": labels}, "template": template}
    created = api.post(path, {"metadata": {"name": "m"}, "spec": spec}, user_agent="kubectl")
    assert created.code == 201
    assert "spec.replicas is 1000000, but cluster-viz limits this cluster to 20000 pods" in created.header("warning")
    for replicas, is_warned in ((20_000, False), (20_001, True)):
        headers = {"content-type": "application/merge-patch+json", "user-agent": "kubectl"}
        scaled = api.request("PATCH", f"{path}/m/scale", {"spec": {"replicas": replicas}}, headers)
        assert bool(scaled.header("warning")) == is_warned
    spec = {"parallelism": 30_000, "template": {"spec": template["spec"] | {"restartPolicy": "Never"}}}
    job = api.post(
        "/apis/batch/v1/namespaces/default/jobs", {"metadata": {"name": "j"}, "spec": spec}, user_agent="kubectl"
    )
    assert "spec.parallelism is 30000" in job.header("warning")
