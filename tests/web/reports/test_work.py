"""The functions of the report jobs, run in this process."""

import gzip
import json
import re
import shutil
from base64 import b64decode, b64encode
from dataclasses import replace

import pytest

from core.analysis.resilience.baseline import deploy
from core.analysis.resilience.manifests import read_files
from core.analysis.resilience.results import Options
from core.lib.language import speaking
from core.simulator.jobs.runner import Runner
from core.web.reports import work
from core.web.reports.diagram import diagrams_of
from core.web.reports.document import html
from core.web.reports.stored_baseline import StoredBaseline
from tests.support.lib.language.english import english_in
from tests.support.web.reports.samples import DETECTION, MANIFEST, PASSWORD, SINGLE, STUCK

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_replay_has_the_failures_of_its_row_and_no_secret():
    *results, report = work.report({"web.yaml": MANIFEST}, Options(faults=("drain",), advice=False), 1)
    (stored,) = (result for result in results if isinstance(result, StoredBaseline))
    (row,) = report.rows
    (page,) = work.recording(stored, row.experiment, "en")
    payload = gzip.decompress(b64decode(re.findall(rb'id="payload">([^<]+)', page)[0])).decode()
    (chart,) = (each for each in json.loads(payload)["content"]["history"]["charts"] if each["metric"] == "requests")
    assert row.figures.failed
    assert round(sum((end - start) * rate for start, end, _, rate in chart["points"])) == row.figures.failed
    for value in (PASSWORD, b64encode(PASSWORD.encode()).decode()):
        assert value not in payload + html(report)


def test_a_replay_starts_with_the_history_if_the_baseline_ends_on_a_heartbeat(monkeypatch):
    state = Runner.state

    def state_on_heartbeat(runner):
        runner.align_with_heartbeats()
        return state(runner)

    monkeypatch.setattr(Runner, "state", state_on_heartbeat)
    *results, report = work.report({"web.yaml": MANIFEST}, Options(faults=("drain",), advice=False), 1)
    (stored,) = (result for result in results if isinstance(result, StoredBaseline))
    (page,) = work.recording(stored, report.rows[0].experiment, "en")
    assert b'id="payload"' in page


def test_the_diagram_has_each_finding_on_its_field_and_no_secret():
    manifest = MANIFEST.replace(b"envFrom:", f"args: [{PASSWORD}]\n          envFrom:".encode())
    baseline = deploy(read_files({"web.yaml": manifest}), Options(nodes=1))
    others = [replace(SINGLE, path=f"spec.template.spec.containers[0].{name}") for name in ("lifecycle", "args[0]")]
    others += [replace(SINGLE, weakness=key, path="") for key in ("no-budget", "unexplained")]
    others.append(replace(SINGLE, subject="PodDisruptionBudget/default/web", path="spec.minAvailable"))
    diagrams = diagrams_of(baseline, [STUCK, SINGLE, *others, DETECTION])
    (card,) = (card for card in diagrams["en"]["cards"] if card["rows"])
    assert [(row["id"], row["key"], row["value"]) for row in card["rows"]] == [
        ("finding-1", "replicas:", "1"),
        ("finding-2", "lifecycle:", "not set"),
        ("finding-3", "args[0]:", "[redacted]"),
        ("finding-4", "PodDisruptionBudget:", "not set"),
        ("finding-5", "Finding", ""),
        ("finding-6", "PodDisruptionBudget", ""),
    ]
    assert "nicht gesetzt" in json.dumps(diagrams["de"])
    for value in (PASSWORD, b64encode(PASSWORD.encode()).decode()):
        assert value not in json.dumps(diagrams)


def test_an_incident_is_german_for_a_german_reader():
    crashing = MANIFEST.replace(
        b"example.com/acme/web:1", b"busybox:1.36\n          command: [sh, -c, 'echo $PASSWORD; exit 1']"
    )
    *_, report = work.report({"web.yaml": crashing}, Options(), 1)
    assert report.start_incident.explanation
    assert PASSWORD not in json.dumps(report.to_json())
    with speaking("de"):
        assert english_in(html(report)) == []


def test_bad_input_gives_its_file_and_line():
    *_, (problem,) = work.report({"web.yaml": b"apiVersion: v1\nkind: Pod\n\tname: x\n"}, Options(), 1)
    assert (problem.file, problem.line) == ("web.yaml", 3)


@pytest.mark.system
def test_an_upload_that_needs_kubectl_gets_findings_with_their_lines(settings):
    settings.KUBECTL = shutil.which("kubectl")
    files = {"app/web.yaml": MANIFEST, "app/kustomization.yaml": b"resources: [web.yaml]\nsortOptions: {order: fifo}"}
    *_, diagrams, report = work.report(files, Options(faults=("drain",), advice=False), 1)
    assert [(each.weakness, each.file, each.line) for each in report.findings] == [("one-replica", "app/web.yaml", 6)]
    assert PASSWORD not in json.dumps([diagrams, report.to_json()])
