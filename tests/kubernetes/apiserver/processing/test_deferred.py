"""Work that a handler has done outside the cluster's transaction."""

import pytest
from django.db import connection

from core.kubernetes.apiserver.admission.resourcequota import ResourceQuota
from core.lib.apimachinery.steps import STEPS_MAX, spend
from core.lib.kube.errors import Conflict, Forbidden
from core.lib.kube.requests import ADMIN, PatchType, Request

pytestmark = pytest.mark.quick


@pytest.fixture
def review(monkeypatch):
    """Have admission call a function outside the transaction, with the name and data of each ConfigMap."""

    def install(function):
        def validate(self, attempt, batch):
            if attempt.row.name == "configmaps":
                batch.outside(function, attempt.name, (attempt.obj or attempt.old).get("data"), batch.now)

        monkeypatch.setattr(ResourceQuota, "validate", validate)
        monkeypatch.setattr(ResourceQuota, "configured_by", "")

    return install


def create(**metadata):
    return Request("create", "configmaps", "default", body={"metadata": metadata}, user=ADMIN)


def patch(name, **data):
    return Request("patch", "configmaps", "default", name, "", {"data": data}, PatchType.MERGE, user=ADMIN)


def test_work_runs_once_and_outside_the_transaction(world, review):
    calls = []
    review(lambda name, data, now: calls.append((name, connection.in_atomic_block)))
    answers = world.host.server.execute([create(generateName="a-"), create(generateName="a-")])
    assert calls == [(answer["metadata"]["name"], False) for answer in answers]
    assert len({answer["metadata"]["uid"] for answer in answers}) == 2


def test_requests_keep_their_order_behind_a_deferred_one(world, review):
    review(lambda name, data, now: None)
    world.host.server.execute([create(name="a"), patch("a", x="1"), patch("a", x="2")])
    assert world.get("configmaps", "default", "a")["data"] == {"x": "2"}


def test_error_of_the_work_fails_only_its_request(world, review):
    def refuse(name, data, now):
        if name == "bad":
            raise Forbidden("no")

    review(refuse)
    bad, good = world.host.server.execute([create(name="bad"), create(name="good")])
    assert (bad.message, good["metadata"]["name"]) == ("no", "good")


def test_work_is_redone_when_the_object_changes_meanwhile(world, review):
    world.host.server.execute([create(name="a")])
    seen = []

    def interfere(name, data, now):
        seen.append(data)
        if len(seen) == 1:
            world.host.server.execute([patch("a", y="2")])

    review(interfere)
    world.host.server.execute([patch("a", x="1")])
    assert seen == [{"x": "1"}, {"y": "2"}, {"x": "1", "y": "2"}]


def test_request_whose_input_never_settles_gets_a_conflict(world, monkeypatch):
    monkeypatch.setattr("core.kubernetes.apiserver.processing.decisions.ATTEMPTS_MAX", 3)
    monkeypatch.setattr(ResourceQuota, "validate", lambda self, attempt, batch: batch.outside(id, object()))
    monkeypatch.setattr(ResourceQuota, "configured_by", "")
    (answer,) = world.host.server.execute([create(name="a")])
    assert isinstance(answer, Conflict)


def test_batch_stops_starting_work_after_its_share_of_steps(world, review):
    review(lambda name, data, now: spend(STEPS_MAX))
    answers = world.host.server.execute([create(name=name) for name in "abc"])
    assert [getattr(answer, "code", 201) for answer in answers] == [201, 201, 429]
