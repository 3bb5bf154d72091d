"""Chaos Mesh objects as rows of a resilience report."""

import pytest
import yaml

from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.manifests import read_files
from core.analysis.resilience.results import Options, Verdict
from tests.support.lib.chaos_mesh.objects import delay, experiment, network, pods_of, schedule, stress

pytestmark = pytest.mark.django_db(transaction=True)

APPLICATION = b"""
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: nginx}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80}]}
"""
OBJECTS = {
    "schedule/test": schedule("@daily", experiment("PodChaos", action="pod-kill", mode="one")),
    "networkchaos/test": network("partition", duration="20s"),
    "networkchaos/test/2": delay(delay={"latency": "5ms"}, duration="5s"),
    "networkchaos/test/3": network("netem", rate={"rate": "1kbps"}, duration="5s"),
    "networkchaos/typo": delay(name="typo", **pods_of("wbe")),
    "iochaos/test": experiment("IOChaos"),
}


def test_each_object_gets_a_row_and_only_a_real_test_is_survived():
    files = {"app.yaml": APPLICATION, "chaos.yaml": yaml.safe_dump_all(OBJECTS.values()).encode()}
    *_, report = analyze(read_files(files), Options(faults=tuple(OBJECTS), advice=False), workers=1)
    kill, partition, slow, *others = report.rows
    assert (kill.verdict, partition.verdict, slow.verdict) == (Verdict.FAILED, Verdict.FAILED, Verdict.SURVIVED)
    assert partition.figures.outage_s == pytest.approx(20, abs=2)
    for row, reason in zip(others, ("bandwidth", "no pod is selected", "IOChaos is not simulated"), strict=True):
        assert row.verdict == Verdict.NOT_JUDGED
        assert reason in row.reason


@pytest.mark.soak
def test_a_killed_container_gets_requests_until_the_kubelet_notices():
    kill = experiment("PodChaos", action="container-kill", containerNames=["web"], mode="one")
    replicated = APPLICATION.replace(b"  template:", b"  replicas: 2\n  template:")
    files = {"app.yaml": replicated, "chaos.yaml": yaml.safe_dump(kill).encode()}
    *_, report = analyze(read_files(files), Options(faults=("crash", "podchaos/test"), advice=False), workers=1)
    crash, row = report.rows
    assert row.figures.failed == crash.figures.failed > 0


@pytest.mark.soak
def test_a_fault_for_names_that_no_service_has_is_not_survived():
    objects = {
        "dnschaos/short": experiment("DNSChaos", "short", action="error", patterns=["web"], duration="1s"),
        "dnschaos/public": experiment("DNSChaos", "public", action="error", patterns=["example.*"], duration="1s"),
        "networkchaos/typo": delay(name="typo", externalTargets=["wbe.default.svc"], duration="1s"),
        "networkchaos/test": delay(externalTargets=["web.default.svc"], duration="1s"),
        "dnschaos/test": experiment("DNSChaos", action="error", patterns=["web.*"], duration="1s"),
    }
    files = {"app.yaml": APPLICATION, "chaos.yaml": yaml.safe_dump_all(objects.values()).encode()}
    *_, report = analyze(read_files(files), Options(faults=tuple(objects), advice=False), workers=1)
    assert [row.verdict for row in report.rows] == [Verdict.NOT_JUDGED] * 3 + [Verdict.SURVIVED] * 2


@pytest.mark.soak
@pytest.mark.parametrize(
    ("fields", "words"), [({}, "without a size"), ({"size": "1MB", "oomScoreAdj": -1}, "oomScoreAdj")]
)
def test_a_fault_that_is_partly_simulated_is_not_survived(fields, words):
    files = {"app.yaml": APPLICATION, "chaos.yaml": yaml.safe_dump(stress(memory={"workers": 1, **fields})).encode()}
    *_, report = analyze(read_files(files), Options(faults=("stresschaos/test",), advice=False), workers=1)
    assert report.rows[0].verdict == Verdict.NOT_JUDGED
    assert [note.file for note in report.assumptions if words in note.text] == ["chaos.yaml"]


@pytest.mark.soak
def test_a_delay_shows_the_latency_of_the_users():
    slow = delay(delay={"latency": "200ms"}, duration="20s")
    files = {"app.yaml": APPLICATION.replace(b"nginx", b"acme/web:1"), "chaos.yaml": yaml.safe_dump(slow).encode()}
    *_, report = analyze(read_files(files), Options(faults=("networkchaos/test",), advice=False), workers=1)
    assert 200 <= int(report.rows[0].reason.partition(" takes ")[2].split()[0]) <= 450
