"""A request's trace tells its way through the stages."""

from dataclasses import replace

import pytest

from core.kubernetes.apiserver.processing import trace
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.errors import ApiError
from core.lib.kube.requests import ADMIN, Request
from core.models import JournalEntry
from core.models.limits import ALONE
from tests.support.kubernetes.apiserver.objects import config_map, pod
from tests.support.kubernetes.apiserver.users import ALICE
from tests.support.told import answers, watch


@pytest.fixture(autouse=True)
def somebody_looks(world):
    watch(world.host.server)


def stages(server):
    names = [line.stage for line in answers(server)[-1].stages]
    return list(dict.fromkeys(names))


def test_create_passes_every_stage_in_order(world):
    world.create("pods", pod("web"))
    wanted = ["authentication", "authorization", "decode", "mutating admission", "validating admission", "etcd"]
    assert [name for name in stages(world.host.server) if name in wanted] == wanted


def stored(world, name="there", **more):
    return world.create("configmaps", config_map(name) | more)


REFUSED = {
    "authorization": lambda world: {"verb": "create", "resource": "pods", "body": pod("web"), "user": ALICE},
    "decode": lambda world: {"verb": "create", "resource": "pods", "body": ["not", "an", "object"]},
    "mutating admission": lambda world: {
        "verb": "create", "resource": "pods", "body": pod("web", serviceAccountName="nobody"),
    },
    "validation": lambda world: {"verb": "create", "resource": "configmaps", "body": config_map("A_B")},
    "registry": lambda world: {"verb": "get", "resource": "configmaps", "name": "absent"},
    "registry, it exists": lambda world: {
        "verb": "create", "resource": "configmaps", "body": config_map(stored(world)["metadata"]["name"]),
    },
    "registry, another was meant": lambda world: {
        "verb": "update", "resource": "configmaps", "name": "there",
        "body": {**config_map("there"), "metadata": stored(world)["metadata"] | {"resourceVersion": "1"}},
    },
}  # fmt: skip


@pytest.mark.parametrize("where", REFUSED)
def test_a_refusal_is_told_at_the_stage_that_refused(world, where):
    request = Request(**{"namespace": "default", "user": ADMIN} | REFUSED[where](world))
    (answer,) = world.host.server.execute([request])
    told = answers(world.host.server)[-1]
    assert (told.refused, told.code) == (where.partition(",")[0], answer.code)
    assert (told.stages[-1].stage, told.stages[-1].verdict) == (told.refused, f"refused: {answer.message}")


def test_etcd_refuses_in_the_end_what_it_cannot_store(world, refused, monkeypatch):
    monkeypatch.setattr("core.models.limits.ALONE", replace(ALONE, stored=0))
    refused("create", "configmaps", "default", body=config_map("a"))
    assert answers(world.host.server)[-1].refused == "etcd"


UNSTORED = {
    "a dry run": lambda world: Request("create", "configmaps", "default", body=config_map("a"), options={"dryRun": "All"}),
    "an update that changes nothing": lambda world: Request(
        "update", "configmaps", "default", "there", body=stored(world)
    ),
    "a review": lambda world: Request(
        "create", "selfsubjectreviews.authentication.k8s.io",
        body={"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"},
    ),
    "a read": lambda world: Request("get", "namespaces", name="default"),
}  # fmt: skip


@pytest.mark.parametrize("name", UNSTORED)
def test_etcd_has_a_line_only_where_it_was_asked_to_write(world, name):
    request = UNSTORED[name](world)
    request.user = ADMIN
    (answer,) = world.host.server.execute([request])
    assert not isinstance(answer, ApiError)
    assert "etcd" not in stages(world.host.server)
    assert answers(world.host.server)[-1].revision == 0


def test_a_write_tells_the_revision_it_made_and_what_it_was_made_for(world):
    made = Request("create", "configmaps", "default", body=config_map("a"), user=ADMIN, cause=7)
    (answer,) = world.host.server.execute([made])
    told = answers(world.host.server)[-1]
    assert (str(told.revision), told.cause) == (answer["metadata"]["resourceVersion"], 7)


def test_what_is_told_is_short_whatever_the_client_sent(world, refused):
    world.create("configmaps", config_map("huge") | {"data": {"text": "a" * 100_000}})
    assert len(str(answers(world.host.server)[-1])) < 10_000
    refused("get", "configmaps", "default", "n" * 100_000)
    assert len(answers(world.host.server)[-1].message) <= trace.MESSAGE_MAX + 1


def test_stopwatch_is_handed_in(world):
    ticks = iter(range(0, 10**9, 5000))
    server = ApiServer(world.cluster.pk, lambda cluster: world.now, stopwatch=lambda: next(ticks))
    watch(server)
    server.execute([Request("create", "configmaps", "default", body=config_map("a"), user=ADMIN)])
    assert {line.micros for line in answers(server)[-1].stages} == {5}
    assert answers(server)[-1].micros > 0


def test_requests_are_journaled_while_somebody_watches(world):
    watched = ApiServer(world.cluster.pk, lambda cluster: world.now, watched=lambda cluster: True)
    quiet = ApiServer(world.cluster.pk, lambda cluster: world.now)
    for server, name in ((watched, "a"), (quiet, "b")):
        server.execute([Request("create", "configmaps", "default", body=config_map(name), user=ADMIN)])
    (entry,) = JournalEntry.objects.filter(kind="request")
    assert entry.actor == "kubernetes-admin"
    assert (entry.data["verb"], entry.data["resource"], entry.data["code"]) == ("create", "configmaps", 201)
    assert entry.data["stages"][0][0] == "authentication"
