"""A lab with manifests opens on its application, after that has started."""

import pytest
import yaml

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.pods import is_ready
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.labs.views import start_lab
from core.teaching.runs import setup_runner
from tests.support.teaching.labs.small_lessons import write_steps

EXPLAIN = {"kind": "explain"}
PROBE = {"httpGet": {"port": 80}, "initialDelaySeconds": 50}
POD = {
    "apiVersion": "v1",
    "kind": "Pod",
    "metadata": {"name": "web"},
    "spec": {"containers": [{"name": "web", "image": "nginx", "readinessProbe": PROBE}]},
}


def lab_with_pod(folder, *steps, **card):
    with (write_steps(folder, *steps, **card) / "lab.yaml").open("a") as file:
        file.write(f"---\n{yaml.dump(POD)}")
    return read_lab(folder)


def levels(lab):
    return [step.presentation.level for step in lab.steps]


def test_the_level_is_the_application_until_a_step_names_another(tmp_path):
    steps = EXPLAIN, EXPLAIN | {"highlight": ["etcd/"]}, EXPLAIN, EXPLAIN | {"level": "overview"}, EXPLAIN
    assert levels(lab_with_pod(tmp_path, *steps)) == ["application", "internals", "application", "overview", ""]
    assert levels(lab_with_pod(tmp_path, EXPLAIN, level="overview")) == ["overview"]
    assert levels(read_lab(write_steps(tmp_path, EXPLAIN))) == [""]


@pytest.mark.django_db(transaction=True)
def test_the_first_step_opens_with_ready_pods(tmp_path):
    run = start_lab(lab_with_pod(tmp_path, EXPLAIN))
    assert is_ready(ClusterView.of(run.cluster).objects.get("pods", "default", "web"))


@pytest.mark.django_db(transaction=True)
def test_a_run_that_began_without_the_wait_keeps_its_start(tmp_path):
    lab = lab_with_pod(tmp_path, EXPLAIN)
    run = start_lab(lab)
    (record,) = run.steps.values()
    record["setup"] = None  # as an earlier release has stored it
    assert not setup_runner.is_due(run, lab.steps[0])
