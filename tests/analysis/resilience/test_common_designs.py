"""The rows of whole reports on designs that first projects often have."""

import pytest

from core.analysis.resilience.advice import trials
from tests.support.analysis.resilience.designs import DISK, changed, named, report_of
from tests.support.analysis.resilience.objects import GRACEFUL, service, workload

pytestmark = pytest.mark.django_db(transaction=True)

DATABASE = [
    workload(
        "db",
        container=GRACEFUL | {"volumeMounts": [{"name": "data", "mountPath": "/data"}]},
        pod={"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]},
        strategy={"type": "Recreate"},
    ),
    service("db"),
    named("v1", "PersistentVolumeClaim", "data", **DISK),
]


@pytest.mark.soak
def test_a_pod_with_a_zonal_disk_recovers_from_a_drain():
    report = report_of(DATABASE, "drain")
    assert 0 < report.rows[0].figures.outage_s < 60
    assert not report.has_calculated_failures


def test_a_variable_makes_a_database_a_dependency():
    env = [{"name": "DATABASE_URL", "value": "postgres://db:80/app"}]
    report = report_of([workload("web", container={"env": env}), service("web"), *DATABASE], "lost-dependency")
    assert (report.services, report.rows[0].verdict) == (("default/web",), "failed")
    assert report.rows[0].workloads == ("Deployment/default/web",)
    assert report.has_calculated_failures


@pytest.mark.soak
def test_one_trial_gives_a_patch_to_each_server_beside_a_database(monkeypatch):
    copies, deploy = [], trials.deploy
    monkeypatch.setattr(trials, "deploy", lambda *arguments: copies.append(arguments) or deploy(*arguments))
    servers = [obj for name in ("web", "api") for obj in (workload(name, container={}), service(name))]
    (row,) = report_of([*servers, *DATABASE], "drain", advice=True).rows
    assert (len(row.advice), len(copies)) == (2, 1)


@pytest.mark.soak
def test_a_finding_names_the_disk_that_prevents_a_recovery():
    (finding,) = report_of(DATABASE, "node").findings
    assert "attached" in finding.cause["en"]


@pytest.mark.soak
def test_a_row_does_not_blame_one_rollout_for_the_block_of_another():
    blocked = changed(DATABASE, "Deployment", {"spec.strategy": None})
    (row,) = report_of([*blocked, workload("web", container={}), service("web")], "rollout").rows
    assert (row.verdict, row.target_title) == ("blocked", row.title)


def test_a_row_names_a_workload_that_only_loses_data():
    (row,) = report_of([workload("db", container={"image": "acme/couchdb:3"})], "rollout").rows
    assert row.workloads == ("Deployment/default/db",)
