"""The shorter paths for Pods, Events and status updates give what the general path gives."""

from random import Random

import orjson
import pytest

from core.kubernetes.apiserver.admission import switching
from core.kubernetes.apiserver.processing import admission_cache, pipeline
from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.server import ApiServer
from core.kubernetes.apiserver.verbs import repeated, subresources, writing
from core.lib.kube.errors import ApiError, Forbidden
from core.lib.kube.objects import clone
from core.lib.kube.requests import ADMIN, Request, node_user
from core.models import ClusterObject
from tests.support.kubernetes.apiserver.objects import deployment, namespace
from tests.support.soak import in_soak

CLASSES = "priorityclasses.scheduling.k8s.io"
TIME = "2026-01-01T00:00:45Z"
OWN_TOKEN = {"name": "own", "mountPath": "/var/run/secrets/kubernetes.io/serviceaccount"}
CLAIM = {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
PLAIN = {"name": "c", "image": "nginx"}
SPECS = [
    {},
    {"nodeName": "worker-1"},
    {"automountServiceAccountToken": False},
    {"automountServiceAccountToken": False, "volumes": [{"name": "kube-api-access-own"}]},
    {"initContainers": [PLAIN | {"name": "i", "volumeMounts": [OWN_TOKEN]}], "volumes": [{"name": "own"}]},
    {"initContainers": [PLAIN | {"name": "i"}], "unknown": 1},
    {"volumes": [{"name": "scratch", "ephemeral": {"volumeClaimTemplate": CLAIM}}]},
    {"priorityClassName": "high"},
    {"restartPolicy": "Sometimes"},
]
EVENTS = [
    *[{}] * 6,
    {"message": "a\0b"},
    {"count": 0},
    {"count": "many"},
    {"unknown": 1},
    {"kind": "Pod"},
    {"lastTimestamp": "2026-02-30T00:00:00Z"},
    {"involvedObject": {"namespace": "elsewhere"}},
    {"metadata": {"name": "a/b", "namespace": "default"}},
    {"metadata": {"name": "e", "labels": {"a b": "c"}}},
    {"metadata": None},
]
POD_STATUSES = [
    {"phase": "Running", "podIPs": [{"ip": "10.244.1.2"}], "startTime": TIME},
    {"phase": "Running", "conditions": [{"type": "Ready", "status": "True"}]},
    {"containerStatuses": [{"name": "c", "state": {"running": {}}}]},
    {"podIPs": [{"ip": "10.244.1.256"}]},
    {"qosClass": "Guaranteed"},
    {"message": "a\0b"},
    {"phase": 1},
    {"reason": ""},
    None,
]
DEPLOYMENT_STATUSES = [{"replicas": 2, "readyReplicas": 1}, {"replicas": 1, "readyReplicas": 2}, {"replicas": 0}]


def template(**spec):
    meta = {"generateName": "web-", "labels": {"app": "web"}}
    return {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": {"containers": [PLAIN]} | spec}


def event(name, place="default"):
    about = {"kind": "Pod", "name": "web", "namespace": place}
    meta = {"name": name, "namespace": place}
    return {"apiVersion": "v1", "kind": "Event", "metadata": meta, "involvedObject": about, "firstTimestamp": TIME}


def priority_class(name, value, **more):
    return {"metadata": {"name": name}, "value": value} | more


def status_update(random, resource, obj, status):
    meta = dict(obj["metadata"])
    meta |= random.choice([{}, {}, {}, {"labels": {"new": "label"}}, {"resourceVersion": "1"}])
    if random.random() < 0.3:
        del meta["resourceVersion"]
    body = {"apiVersion": obj["apiVersion"], "kind": obj["kind"], "metadata": meta, "status": status}
    user = random.choice([ADMIN, ADMIN, node_user("worker-1")])
    return Request("update", resource, meta["namespace"], meta["name"], "status", body, user=user)


def disturbance(random):
    """Return a write that changes what admission does, or undoes such a change."""
    level = {"pod-security.kubernetes.io/" + random.choice(["warn", "enforce"]): "restricted"}
    limits = {"limits": [{"type": "Container", "default": {"cpu": f"{random.randint(1, 9)}"}}]}
    account = {"metadata": {"name": "default"}, "imagePullSecrets": [{"name": f"s{random.randint(1, 9)}"}]}
    verb, resource, place, name, body = random.choice(
        [
            ("create", CLASSES, "", "", priority_class("high", random.randint(1, 9))),
            ("delete", CLASSES, "", "high", None),
            ("update", "namespaces", "", "other", {"metadata": {"name": "other", "labels": level}}),
            ("update", "namespaces", "", "other", {"metadata": {"name": "other"}}),
            ("update", "limitranges", "other", "l", {"metadata": {"name": "l"}, "spec": limits}),
            ("update", "serviceaccounts", "default", "default", account),
        ]
    )
    return Request(verb, resource, place, name, body=body, user=ADMIN)


def some_request(random, world):
    place, kind = random.choice(["default", "default", "default", "other", "missing"]), random.random()
    pods = world.all("pods")
    if kind < 0.02:
        return disturbance(random)
    if kind < 0.3:
        body = event(f"e{random.randrange(150)}", place) | random.choice(EVENTS)
        return Request("create", "events", place, body=body, user=ADMIN)
    if kind < 0.4:
        web = world.get("deployments.apps", "default", "web")
        return status_update(random, "deployments.apps", web, random.choice(DEPLOYMENT_STATUSES))
    if kind < 0.6 and pods:
        return status_update(random, "pods", random.choice(pods), random.choice(POD_STATUSES))
    user = random.choice([*[ADMIN] * 9, node_user("worker-1")])
    return Request("create", "pods", place, body=template(**random.choice(SPECS)), user=user)


@pytest.fixture
def world(world):
    world.create("namespaces", namespace("other"))
    world.run()
    world.create("deployments.apps", deployment("web"))
    return world


def record_calls(monkeypatch, holder, name, calls):
    """Append the second argument of each call of a function to `calls`."""
    function = getattr(holder, name)

    def recorded(*arguments):
        calls.append(arguments[1])
        return function(*arguments)

    monkeypatch.setattr(holder, name, recorded)


@pytest.fixture
def general(world, monkeypatch):
    """The requests that the shorter paths have passed on to the general one."""
    passed = []
    record_calls(monkeypatch, writing, "create", passed)
    record_calls(monkeypatch, subresources, "write_part", passed)
    return passed


@pytest.mark.parametrize("is_watched", [in_soak(True), False])
def test_random_requests_get_the_results_of_the_general_path(world, general, monkeypatch, is_watched):
    decide, handlers, shortened = pipeline.decide, dict(repeated.HANDLERS), set()

    def outcome(request, batch):
        try:
            answer = decide(request, batch)
        except ApiError as error:
            answer = error.status
        written = [op.value for op in batch.ops]
        drawn = batch.random.getstate()
        return orjson.dumps(answer), written, list(batch.trace.lines), request.code, request.warnings, drawn

    def compare(request, batch):
        if request.is_read:
            return decide(request, batch)
        count, drawn, body, outcomes = len(batch.ops), batch.random.getstate(), clone(request.body), []
        for table in ({}, handlers):
            monkeypatch.setattr(repeated, "HANDLERS", table)
            general.clear()
            outcomes.append(outcome(request, batch))
            batch.roll_back(count)
            batch.random.setstate(drawn)
            batch.trace.lines, batch.trace.refused = [], None
        assert outcomes[0] == outcomes[1]
        assert request.body == body
        if not general:
            shortened.add((request.verb, request.resource, request.subresource))
        return decide(request, batch)

    world.host.server.watched = lambda cluster: is_watched
    monkeypatch.setattr(pipeline, "decide", compare)
    random = Random(int(is_watched))
    for _ in range(60):
        world.host.server.execute([some_request(random, world) for _ in range(10)])
        world.clock.time += 1
    assert shortened >= handlers.keys() - {("update", "replicasets.apps", "status")}


def new_pod(world):
    return world.api("create", "pods", "default", body=template())


def test_a_write_of_another_process_outdates_the_result(world, general):
    assert [new_pod(world)["spec"]["priority"] for _ in range(3)] == [0, 0, 0]
    assert len(general) == 1
    other = ApiServer(world.cluster.pk, world.host.server.now)
    other.execute([Request("create", CLASSES, body=priority_class("usual", 7, globalDefault=True), user=ADMIN)])
    assert new_pod(world)["spec"]["priority"] == 7


def test_an_object_that_changed_without_a_revision_outdates_the_result(world):
    new_pod(world)
    row = ClusterObject.objects.filter(cluster=world.cluster, resource="serviceaccounts", namespace="default")
    row.update(value=orjson.dumps(orjson.loads(row.get().value) | {"automountServiceAccountToken": False}).decode())
    world.host.server.cache.reread()
    assert "volumes" not in new_pod(world)["spec"]


def test_a_plugin_that_is_switched_on_sees_the_next_pod(world):
    body = template(containers=[{"name": "c", "image": "nginx:1"}])
    world.api("create", "pods", "default", body=body)
    switching.switch(world.cluster, "AlwaysPullImages", True, now=world.host.server.now)
    assert world.api("create", "pods", "default", body=body)["spec"]["containers"][0]["imagePullPolicy"] == "Always"


def test_a_quota_counts_every_pod(world):
    new_pod(world)
    quota = {"metadata": {"name": "q", "namespace": "default"}, "spec": {"hard": {"pods": "3"}}}
    world.create("resourcequotas", quota)
    new_pod(world), new_pod(world)
    with pytest.raises(Forbidden, match="exceeded quota"):
        new_pod(world)


def test_admission_reads_only_the_resources_that_outdate_a_result(world, monkeypatch):
    world.create("runtimeclasses.node.k8s.io", {"metadata": {"name": "r"}, "handler": "runc"})
    read = []
    for name in ("find", "all", "has_any"):
        record_calls(monkeypatch, Batch, name, read)
    world.api("create", "pods", "default", body=template(runtimeClassName="r"))
    world.create("events", event("e"))
    assert set(read) - {"pods", "events"} == set(admission_cache.SOURCES)


def test_the_cache_keeps_a_limited_number_of_templates(world):
    for number in range(admission_cache.ENTRIES_MAX + 3):
        world.api("create", "pods", "default", body=template(hostname=f"h{number}"))
    assert len(world.host.server.admitted._entries) == admission_cache.ENTRIES_MAX
