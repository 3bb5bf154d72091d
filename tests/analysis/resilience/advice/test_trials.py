"""Advice is offered only if its copy does better, and no other row gets worse."""

from dataclasses import replace
from types import SimpleNamespace

import pytest
import yaml

from core.analysis.resilience.advice import trials
from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.baseline import Baseline, deploy
from core.analysis.resilience.findings.attribution import diagnose
from core.analysis.resilience.findings.failures import failures_in
from core.analysis.resilience.manifests import read_files
from core.analysis.resilience.masks import Redactor
from core.analysis.resilience.measuring.application import Target
from core.analysis.resilience.measuring.run import Measurement
from core.analysis.resilience.results import Figures, Incident, Options, Row, Verdict
from core.analysis.resilience.table import NOT_PLACED, Result, Table
from tests.support.analysis.resilience.advice.examples import budget, web

WORKLOADS = ("Deployment/default/web",)
BASELINE = Baseline(checkpoint=None, services=("default/web",), workloads=WORKLOADS, nodes=3)


def manifests_of(objects):
    return read_files({"web.yaml": yaml.dump_all(objects).encode()})


def run(fault, seconds=0, **fields):
    figures = dict.fromkeys(WORKLOADS if seconds else (), Figures(outage_s=seconds, outage_share=1))
    application = SimpleNamespace(
        pods=[], unrelated=(), workloads=WORKLOADS, called=set(), calls={}, services_of=lambda _: set()
    )
    return Result(fault, Target("", ""), Measurement(workloads=figures, **fields), application)


def table_of(results):
    table = Table(BASELINE, Options(), 1)
    table.results = results
    table.rows = {each.fault: Row(each.fault, "", Verdict.FAILED) for each in results}
    table.run = lambda **_: ()
    return table


def offered(monkeypatch, after, copy=BASELINE):
    """Return the remedies that are offered if the copy has the runs `after`."""
    monkeypatch.setattr(trials, "deploy", lambda *_: copy)
    monkeypatch.setattr(trials, "Table", lambda *_, **__: table_of(after))
    manifests, table = manifests_of(web()), table_of([run("crash", 100), run("drain")])
    items = trials.advise(manifests, table, diagnose(manifests.documents, table.results, Redactor()))
    return [advice.remedy for item in items if isinstance(item, Row) for advice in item.advice]


def test_a_patch_has_only_the_remedies_for_the_faults_that_failed(monkeypatch):
    assert offered(monkeypatch, [run("crash", 30), run("drain")]) == ["replicas"]


@pytest.mark.parametrize(
    "after",
    [
        [run("crash", 95), run("drain")],
        [run("crash", flaw="The run was cut short."), run("drain")],
        [run("crash", racing=WORKLOADS), run("drain")],
        [run("crash"), run("drain", 1)],
        [run("crash"), run("drain", blocking=WORKLOADS)],
        [run("crash"), run("drain", flaw="The run was cut short.")],
        [run("drain")],
    ],
)
def test_a_doubtful_gain_or_any_loss_gives_no_advice(monkeypatch, after):
    assert offered(monkeypatch, after) == []


@pytest.mark.parametrize(
    "fields", [{"nodes": 4}, {"services": ()}, {"rates": {"default/web": 3}}, {"start_incident": Incident("quota")}]
)
def test_a_copy_that_is_not_comparable_gives_no_advice(monkeypatch, fields):
    assert offered(monkeypatch, [run("crash"), run("drain")], replace(BASELINE, **fields)) == []


@pytest.mark.soak
@pytest.mark.django_db(transaction=True)
def test_a_live_cluster_with_a_blocked_drain_gets_a_command_that_loosens_its_budget():
    options = Options(faults=("drain",))
    container = {"readinessProbe": {"tcpSocket": {"port": 8080}}, "lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}
    live = deploy(manifests_of(web(budget(minAvailable=3), replicas=3, container=container)), options)
    *_, report = analyze(live.checkpoint, options)
    (advice,) = report.rows[0].advice
    assert report.rows[0].verdict == Verdict.BLOCKED
    assert advice.diff == "kubectl patch poddisruptionbudget web -n default -p '\nspec:\n  minAvailable: 2'\n"


@pytest.mark.soak
@pytest.mark.django_db(transaction=True)
def test_a_row_has_the_advice_of_its_finding():
    *_, report = analyze(manifests_of(web()), Options(faults=("drain",)), workers=1)
    assert [each.advice for each in report.findings] == list(report.rows[0].advice)
    assert ["replicas" in each.remedy for each in report.rows[0].advice] == [True]


def test_a_worst_placement_that_cannot_be_built_proves_no_gain():
    (failure,) = failures_in([run("node", 100)._replace(packed=WORKLOADS)])
    trial = trials.Trial(WORKLOADS[0], ("spread",), None, None, table_of([run("node", 10)]))
    assert trial.helps(failure)
    trial.after.extra_rows.append(Row("worst-node", "", Verdict.NOT_JUDGED, reason=NOT_PLACED))
    assert not trial.helps(failure)


def test_a_failure_in_a_spike_is_about_capacity():
    (diagnosis,) = diagnose(manifests_of(web()).documents, [run("spike", 100)], Redactor())
    assert diagnosis.finding.weakness == "capacity"
