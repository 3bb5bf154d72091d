"""Advice is offered only if its copy does better, and no other row gets worse."""

from dataclasses import replace

import pytest
import yaml

from core.analysis.resilience.advice import trials
from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.baseline import Baseline, deploy
from core.analysis.resilience.manifests import read_files
from core.analysis.resilience.results import Figures, Incident, Options, Row, Verdict
from tests.support.analysis.resilience.advice.examples import budget, web

WORKLOADS = ("Deployment/default/web",)
BASELINE = Baseline(checkpoint=None, services=("default/web",), workloads=WORKLOADS, nodes=3)


def manifests_of(objects):
    return read_files({"web.yaml": yaml.dump_all(objects).encode()})


def row(fault, failed, verdict=None):
    verdict = verdict or (Verdict.FAILED if failed else Verdict.SURVIVED)
    return Row(fault, "", verdict, figures=Figures(failed=failed), workloads=WORKLOADS)


def offered(monkeypatch, after, copy=BASELINE):
    """Return the remedies that are offered if every copy has the rows `after`."""
    monkeypatch.setattr(trials, "deploy", lambda *_: copy)
    monkeypatch.setattr(
        trials.table, "rows", lambda _, options, __: (each for each in after if each.fault in options.faults)
    )
    items = trials.advise(manifests_of(web()), BASELINE, [row("crash", 100), row("quorum", 0)], Options(), 1)
    return [advice.remedy for item in items if isinstance(item, Row) for advice in item.advice]


def test_the_smallest_change_with_the_same_result_is_offered(monkeypatch):
    assert offered(monkeypatch, [row("crash", 30), row("quorum", 0)]) == ["replicas"]


@pytest.mark.parametrize(
    "after",
    [
        [row("crash", 95), row("quorum", 0)],
        [row("crash", 0, Verdict.NOT_JUDGED), row("quorum", 0)],
        [replace(row("crash", 1), unjudged=("The worst target depends on a start time.",)), row("quorum", 0)],
        [row("crash", 0), row("quorum", 1)],
        [row("crash", 0), row("quorum", 0, Verdict.BLOCKED)],
        [row("crash", 0), row("quorum", 0, Verdict.NOT_JUDGED)],
        [row("crash", 0)],
    ],
)
def test_a_doubtful_gain_or_any_loss_gives_no_advice(monkeypatch, after):
    assert offered(monkeypatch, after) == []


@pytest.mark.parametrize(
    "fields", [{"nodes": 4}, {"services": ()}, {"rates": {"default/web": 3}}, {"start_incident": Incident("quota")}]
)
def test_a_copy_that_is_not_comparable_gives_no_advice(monkeypatch, fields):
    assert offered(monkeypatch, [row("crash", 0), row("quorum", 0)], replace(BASELINE, **fields)) == []


def test_a_large_application_gets_two_trials(monkeypatch):
    copies = []
    monkeypatch.setattr(trials, "deploy", lambda manifests, _: copies.append(manifests) or replace(BASELINE, nodes=4))
    large = replace(BASELINE, workloads=WORKLOADS * 40)
    list(trials.advise(manifests_of(web()), large, [row("drain", 9), row("node", 9)], Options(), 1))
    assert len(copies) == 2


@pytest.mark.long
@pytest.mark.django_db(transaction=True)
def test_a_live_cluster_with_a_blocked_drain_gets_a_command_that_loosens_its_budget():
    options = Options(faults=("drain",))
    container = {"readinessProbe": {"tcpSocket": {"port": 8080}}, "lifecycle": {"preStop": {"sleep": {"seconds": 5}}}}
    live = deploy(manifests_of(web(budget(minAvailable=3), replicas=3, container=container)), options)
    *_, report = analyze(live.checkpoint, options)
    (advice,) = report.rows[0].advice
    assert report.rows[0].verdict == Verdict.BLOCKED
    assert advice.diff == "kubectl patch poddisruptionbudget web -n default -p '\nspec:\n  minAvailable: 2'\n"
