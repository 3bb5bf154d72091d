"""A command takes the variable that the kubelet sets for a Service for its own setting."""

import pytest

from core.analysis.incidents.detection import detect
from core.analysis.incidents.explanations import explain
from core.lib.kube.objects import Obj
from tests.support.analysis.incidents.corrections import agreed_proposal, apply, started
from tests.support.analysis.incidents.manifests import service, workload
from tests.support.analysis.why.lookups import text_of
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)

SERVICE = service("redis", ports="{port: 6379}")
PHRASES = "The kubelet sets REDIS_PORT to a URL", "uses it as a port number", "or turn these variables off with"


def runs(name: str, script: str, more: str = "") -> Obj:
    return workload(
        name, f"image: 'redis:7', command: [sh, -c, '{script}'], {more}", "terminationGracePeriodSeconds: 1"
    )


def test_setting_the_variable_ends_the_mistake() -> None:
    redis = workload("redis", "image: 'redis:7'")
    cases = {
        "server": ("", runs("redis", "redis-server --protected-mode no --port ${REDIS_PORT:-6379}"), SERVICE),
        "client": ("", runs("app", "while sleep 4; do redis-cli -h redis -p $REDIS_PORT ping; done"), redis, SERVICE),
    }
    world, subjects = started(cases)
    world.run(70)
    view = view_of(world)
    for subject in subjects.values():
        text = text_of(*explain(view, subject).clauses)
        assert [each for each in PHRASES if each not in text] == [], text
        assert "Change either the Service's port" not in text
        apply(world, view, agreed_proposal(view, [subject]), subject)
    world.run(100)
    assert [problem.subject for problem in detect(view_of(world))] == []


def test_a_variable_that_you_set_or_cut_is_not_blamed() -> None:
    own = runs("redis", "redis-server --port $REDIS_PORT", "env: [{name: REDIS_PORT, value: many}]")
    cut = runs("redis", "redis-server --port ${REDIS_PORT##*:} --databases many")
    world, subjects = started({"own": ("", own, SERVICE), "cut": ("", cut, SERVICE)})
    world.run(40)
    for subject in subjects.values():
        text = text_of(*explain(view_of(world), subject).clauses)
        assert "integer" in text
        assert PHRASES[0] not in text
