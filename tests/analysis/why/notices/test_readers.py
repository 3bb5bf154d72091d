"""Who shares a cluster's notices, what a recording may learn from them, and how much work they take."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

import pytest

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inputs import PODS, PodSource
from core.analysis.references.model import Field
from core.analysis.why import policy_rules
from core.analysis.why.notices import variables
from core.analysis.why.notices.table import notices_of
from core.analysis.why.pull_secrets import passed_over
from core.web.dashboard.inspect.read_only_view import read_only_view
from core.web.dashboard.recording.redacted_view import redacted_view
from tests.support.analysis.why.lookups import cluster, deployment, env, policy, registry_secret, staged
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db

PRIVATE = deployment("app", "registry.acme.io:5000/app:1", {"imagePullSecrets": [{"name": "regcred"}]})
UNMOUNTED = deployment("other", "nginx", {"volumes": [{"name": "v", "emptyDir": {}}]})
SHOP = "k expose deploy web --name shop --port 8080 --target-port 80"


def calls_of(monkeypatch: pytest.MonkeyPatch, module: Any, name: str) -> list[tuple[Any, ...]]:
    calls: list[tuple[Any, ...]] = []
    original: Callable[..., Any] = getattr(module, name)
    monkeypatch.setattr(module, name, lambda *args: calls.append(args) or original(*args))
    return calls


def test_read_only_visitors_share_a_result_but_not_the_owners() -> None:
    world = staged(cluster(), registry_secret("registry.acme.io"), PRIVATE, UNMOUNTED, seconds=3)
    assert len(notices_of(view_of(world))) == 2
    first = notices_of(read_only_view(view_of(world)))
    assert [each.kind for each in first] == ["unmounted-volume"]
    assert notices_of(read_only_view(view_of(world))) is first
    assert len(notices_of(view_of(world))) == 2
    staged(world, "k delete deploy other", seconds=1)
    assert notices_of(read_only_view(view_of(world))) == ()


def test_a_recording_does_not_say_for_which_registry_a_secret_has_a_login() -> None:
    world = staged(cluster(), registry_secret("registry.acme.io"), PRIVATE, seconds=3)
    past = ClusterView.at(view_of(world).cluster, view_of(world).now)
    (pod,) = (each for each in past.objects.all(PODS, "default") if "imagePullSecrets" in each["spec"])
    source, image = PodSource(Field.of(PODS, pod), pod), "registry.acme.io:5000/app"
    assert notices_of(past)
    assert passed_over(past, source, image)
    assert notices_of(redacted_view(past)) == ()
    assert passed_over(redacted_view(past), source, image) == []


def test_working_policies_cost_no_disk_and_no_work_for_each_rule(monkeypatch: pytest.MonkeyPatch) -> None:
    anywhere = [{"namespaceSelector": {}}]
    ports = [{"port": 8080}, {"port": 80}]
    policies = (policy(f"p{number}", egress=[{"to": anywhere, "ports": ports}]) for number in range(5))
    view = view_of(staged(cluster(), SHOP, *policies, seconds=1))
    comparisons, disks = calls_of(monkeypatch, policy_rules, "selects"), []
    assert notices_of(replace(view, disk=lambda node: disks.append(node) or view.disk(node))) == ()
    assert disks == []
    assert len(comparisons) <= len(view.objects.all(PODS)) * len(view.objects.all("services"))


def test_a_database_looks_up_the_workload_of_only_its_own_pods(monkeypatch: pytest.MonkeyPatch) -> None:
    mounts = [{"name": "v", "mountPath": "/var/lib/postgresql/data"}]
    volumes = {"volumes": [{"name": "v", "emptyDir": {}}]}
    database = deployment("zdb", "postgres:16", volumes, env=env(POSTGRES_PASSWORD="a"), volumeMounts=mounts)
    view = view_of(staged(cluster(), database, seconds=30))
    lookups = calls_of(monkeypatch, variables, "editable_field")
    assert notices_of(view) == ()
    assert [field.name.partition("-")[0] for _, field in lookups] == ["zdb"]
