"""Simulated nodes have the outcomes that `make compare NAME=nodes` has recorded on real ones."""

from functools import cache

import pytest

from tests.support.compare.nodes import case_files, recordings, timings
from tests.support.compare.nodes.__main__ import parse
from tests.support.compare.nodes.clusters import SimulatedCluster
from tests.support.compare.nodes.outcomes import compare, known
from tests.support.compare.nodes.report import simulate
from tests.support.compare.nodes.runner import observe
from tests.support.compare.nodes.timelines import TOLERANCE
from tests.support.machine import ROOT
from tests.support.soak import in_soak, sweep

AREAS = {path.stem: case_files.load(path) for path in case_files.FILES}
CHECKED_AREAS = ("commands", "probes", "users")  # the cases of an area share one simulation


@cache
def outcomes_of(area):
    return recordings.read(area), simulate(AREAS[area])


def every_case():
    for area, cases in AREAS.items():
        for name in cases:
            yield (area, name) if area in CHECKED_AREAS else in_soak(area, name)


@pytest.mark.django_db
@pytest.mark.parametrize(("area", "name"), list(every_case()))
def test_a_case_has_the_outcome_of_a_real_node(area, name):
    real, simulated = outcomes_of(area)
    assert "timed out waiting for {" not in real[name]
    assert compare(real[name], simulated[name]).lines == []


@pytest.mark.django_db
@pytest.mark.parametrize("name", sweep(timings.DISRUPTIONS, ["rollout"]))
def test_a_disruption_lasts_as_long_as_on_a_real_cluster(name):
    real, simulated = recordings.read(recordings.SUMMARY)[name]["real"], timings.measure(SimulatedCluster(), name)
    assert timings.disagreements(real, simulated) == [], simulated


@pytest.mark.parametrize(
    ("old", "new"),
    [("exitCode=0", "exitCode=1"), ("Succeeded", "Failed"), ("Normal Started", "Warning Started"), (r"main\n", "main")],
)
def test_a_changed_outcome_is_unexplained(old, new):
    real = recordings.read("commands")["init-containers-in-order"]
    assert compare(real, real.replace(old, new)).lines


@pytest.mark.django_db
def test_a_timeline_shows_the_restarts_and_notices_other_times_and_states():
    (timeline,) = simulate({"case": AREAS["restarts"]["liveness-tcp"]}).values()
    *_, fourth, back_off, fifth = timeline.splitlines(keepends=True)
    assert fourth.endswith("restarts=4 1/1 Running phase=Running\n")
    assert back_off.endswith("restarts=4 0/1 CrashLoopBackOff phase=Running back-off=40s\n")
    seconds = int(fifth.split()[1])
    assert not compare(timeline, timeline.replace(f"at {seconds} s", f"at {seconds + TOLERANCE} s")).lines
    for old, new in [
        (f"at {seconds} s", f"at {seconds + TOLERANCE + 1} s"),
        ("back-off=40s", "back-off=20s"),
        (back_off, ""),
        (fifth, ""),
        (fourth, fourth.replace("1/1 Running", "0/1 ContainerCreating") + fourth),
    ]:
        assert compare(timeline, timeline.replace(old, new)).lines, new


@pytest.mark.parametrize("prefix", ["log main: ", "event main: Normal "])
def test_the_order_of_lines_counts(prefix):
    assert compare(f"{prefix}A\n{prefix}B\n", f"{prefix}B\n{prefix}A\n").lines


@pytest.mark.quick
def test_the_manual_explains_each_known_difference():
    manual = (ROOT / "docs/internals/comparisons.md").read_text()
    assert [topic for topic in known() if f"| {topic} |" not in manual] == []


@pytest.mark.parametrize(
    "argv",
    [
        [],
        [""],
        ["absent"],
        [__file__, "drain"],
        [__file__, "--power-off=true"],
        [__file__, "--node-faults", "lost-node"],
        [__file__, "typo"],
    ],
)
def test_bad_arguments_are_refused(argv):
    with pytest.raises(SystemExit, match="2"):
        parse(argv)


def test_node_faults_need_their_flag():
    assert parse([__file__]).disruptions == ["rollout"]
    assert parse([__file__, "--node-faults", "--power-off=true"]).disruptions == list(timings.DISRUPTIONS)


@pytest.mark.parametrize(
    "case",
    [
        "{scrip: ls}",
        "{steps: []}",
        "{steps: [finish: true]}",
        "{metadata: {namespace: default}}",
        "{steps: [patch: {kind: Node, metadata: {name: worker-1}}]}",
        "{steps: [patch: {kind: Pod, metadata: {name: ../../default/pods/web}}]}",
    ],
)
def test_a_bad_case_is_refused(case, tmp_path):
    (tmp_path / "cases.yaml").write_text(f"mine: {case}")
    with pytest.raises(ValueError, match="mine is invalid"):
        case_files.load(tmp_path / "cases.yaml")


@pytest.mark.django_db
def test_an_interrupted_run_deletes_its_namespaces():
    cluster = SimulatedCluster()
    before = cluster.world.all("namespaces")
    slow = case_files.Case("sleep 999", steps=[{"ready": True}, {"delete": {}}, {"sleep": 99}])
    run = observe(cluster, {"slow": slow, "quick": case_files.Case()}, jobs=2)
    next(run)
    run.close()
    cluster.sleep(60)
    assert cluster.world.all("namespaces") == before
