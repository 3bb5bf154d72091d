"""A container's own program calls Redis without the password that it requires."""

import pytest

from core.analysis.incidents.detection import detect
from core.analysis.incidents.explanations import explain
from core.analysis.why.calls.question import explain_first
from core.lib.kube.objects import Obj
from tests.support.analysis.incidents.corrections import started
from tests.support.analysis.incidents.manifests import service, workload
from tests.support.analysis.why.lookups import text_of
from tests.support.traffic.clusters import view_of

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

PROBE = "readinessProbe: {exec: {command: [redis-cli, ping]}}"
REDIS = workload("redis", f"image: 'redis:7', args: [--requirepass, sesame], {PROBE}")
SERVICE = service("redis", ports="{port: 6379}")


def runs(script: str) -> Obj:
    return workload("app", f"image: 'redis:7', command: [sh, -c, '{script}']")


def test_noauth_leads_to_the_setting_of_the_server() -> None:
    cases = {
        "repeats": ("", runs("while sleep 4; do redis-cli -h redis ping; done"), REDIS, SERVICE),
        "exits": ("", runs("redis-cli -e -h redis ping && sleep 999"), REDIS, SERVICE),
        "works": ("", runs("while sleep 4; do redis-cli -h redis -a sesame ping; done"), REDIS, SERVICE),
    }
    world, subjects = started(cases)
    world.run(70)
    view = view_of(world)
    problems = {each.subject: each.symptom for each in detect(view)}
    assert problems["service/repeats/redis"] == "database logins fail"
    assert [subject for subject in problems if "/works/" in subject] == []
    for name in ("repeats", "exits"):
        text = text_of(*explain(view, subjects[name]).clauses)
        assert "requires a login for this request" in text
        assert "requirepass is set in" in text
        assert "sesame" not in text
    calls = (each.call for series in view.failure_series.values() for each in series if each.is_lasting)
    found = explain_first(view, (call for call in calls if call.client.startswith("repeats/")))
    assert "requires a password, but app sends none" in text_of(*found.clauses)
