"""Validation, selection, amounts and schedules, without a cluster."""

import json
from contextlib import suppress
from math import inf
from random import Random

import pytest
import yaml

from core.lib.chaos_mesh import check
from core.lib.chaos_mesh.effects import effects_of
from core.lib.chaos_mesh.experiment import Experiment, schemas
from core.lib.chaos_mesh.schedules import Schedule
from core.lib.chaos_mesh.selection import CannotSelect, select
from core.lib.chaos_mesh.warnings import warnings_for
from core.simulator.faults.experiments.parsing import InvalidExperiment, parse
from tests.support.lib.chaos_mesh.objects import delay, experiment, network, pods_of, schedule, stress

NODES = [{"metadata": {"name": f"n{number}", "labels": {"zone": zone}}} for number, zone in enumerate("ab")]
PODS = [
    {
        "metadata": {"namespace": namespace, "name": name, "labels": {"app": app}, "annotations": {"id": name}},
        "spec": {"nodeName": node, "containers": [{"name": "main"}, {"name": "proxy"}]},
        "status": {"phase": phase},
    }
    for namespace, name, app, node, phase in (
        ("default", "a", "web", "n0", "Running"),
        ("default", "b", "web", "n1", "Running"),
        ("default", "c", "web", "n1", "Pending"),
        ("default", "d", "db", "n0", "Running"),
        ("other", "e", "web", "n0", "Running"),
    )
]
BANDWIDTH = network("bandwidth", bandwidth={"rate": "1mbps", "limit": 100, "buffer": 100})


def selected(obj, seed=0):
    return select(Experiment.of(obj), PODS, NODES, Random(seed))


@pytest.mark.parametrize(
    ("selector", "names"),
    [
        ({}, "abcd"),
        ({"namespaces": ["default", "other"], "labelSelectors": {"app": "web"}}, "abce"),
        ({"expressionSelectors": [{"key": "app", "operator": "NotIn", "values": ["web"]}]}, "d"),
        ({"annotationSelectors": {"id": "b"}}, "b"),
        ({"fieldSelectors": {"spec.nodeName": "n1"}, "podPhaseSelectors": ["Running"]}, "b"),
        ({"nodeSelectors": {"zone": "a"}}, "ad"),
        ({"nodeSelectors": {"zone": "a"}, "nodes": ["n1"]}, "abcd"),
        ({"pods": {"other": ["e", "gone"]}, "labelSelectors": {"app": "db"}}, "e"),
    ],
)
def test_selectors(selector, names):
    assert "".join(each.pod.name for each in selected(delay(selector=selector))) == names


@pytest.mark.parametrize(
    ("mode", "value", "counts"),
    [
        ("one", "", {1}),
        ("fixed", "2", {2}),
        ("fixed", "9", {3}),
        ("fixed-percent", "50", {2}),
        ("random-max-percent", "60", {1, 2}),
    ],
)
def test_modes(mode, value, counts):
    assert {len(selected(delay(mode=mode, value=value), seed)) for seed in range(20)} == counts


@pytest.mark.quick
def test_the_first_container_is_the_default():
    for spec, name in (({}, "main"), ({"containerNames": ["proxy"]}, "proxy"), ({"containerName": "proxy"}, "proxy")):
        assert {each.container for each in selected(experiment("StressChaos", **spec))} == {name}


@pytest.mark.parametrize(
    ("obj", "amounts"),
    [
        (BANDWIDTH, {"bandwidth": 1e6}),
        (network("netem", rate={"rate": "8mbit"}, corrupt={"corrupt": "40"}), {"bandwidth": 1e6, "corruption": 0.4}),
        (delay(loss={"loss": "0"}, duplicate={"duplicate": "2.5"}), {"delay": 2, "duplication": 0.025}),
        (stress(cpu={"workers": 4, "load": 50}), {"cpu-stress": 2}),
        (stress(cpu={"workers": 1, "options": ["--cpu 3", "--cpu-load=50"]}), {"cpu-stress": 1.5}),
        (stress(memory={"workers": 4, "size": "256MB"}), {"memory-stress": 256e6}),
        (stress(memory={"workers": 1, "size": "1GiB"}), {"memory-stress": 2**30}),
    ],
)
def test_amounts(obj, amounts):
    assert {each.kind: each.amount for each in effects_of(Experiment.of(obj))} == amounts


@pytest.mark.parametrize(
    ("obj", "name"),
    [
        (experiment("IOChaos"), "IOChaos is not simulated"),
        ({"apiVersion": "litmuschaos.io/v1alpha1", "kind": "ChaosEngine"}, "Litmus is not simulated"),
        (delay(remoteCluster="b"), "spec.remoteCluster"),
        (delay(selector={"matchLabels": {}}), "spec.selector.matchLabels"),
        (delay(selector={"fieldSelectors": {"size": "1"}}), "spec.selector.fieldSelectors"),
        (delay(device="eth1"), "spec.device"),
        (delay(duration="10"), "spec.duration"),
        (delay(direction="from"), "spec.direction"),
        (delay(target={"mode": "fixed", "selector": {}}), "spec.target.value"),
        (delay(delay={"latency": "9h"}), "spec.delay.latency"),
        (network("loss"), "spec.loss"),
        (experiment("PodChaos", action="container-kill"), "spec.containerNames"),
        (stress(cpu={"workers": 1, "options": ["--fork 4"]}), "the option --fork"),
        (stress(cpu={"workers": 1, "options": ["--io 1"]}), "the option --io"),
        (delay(delay={"latency": "1s", "reorder": {"reorder": "50", "gap": 1}}), "spec.delay.reorder"),
        (schedule("@every 1s", delay(), historyLimit=101), "spec.historyLimit"),
        (delay(externalTargets=["example.com", "api.example.org:443"]), "spec.externalTargets"),
        (schedule("often", delay()), "spec.schedule"),
        (schedule("@daily", delay(), type="Workflow"), "Workflow"),
        (schedule("@daily", network("loss", loss={"loss": "5%"})), "spec.networkChaos.loss.loss"),
    ],
)
def test_a_refusal_names_the_kind_or_field_and_its_document(obj, name):
    with pytest.raises(InvalidExperiment) as raised:
        parse(f"{json.dumps(delay())}\n---\n{yaml.safe_dump(obj)}")
    ((line, message),) = raised.value.problems
    assert line == 3
    assert name in message


def test_settings_without_effect_get_a_warning():
    assert list(warnings_for(delay())) == []
    assert "spec.bandwidth.limit, spec.bandwidth.buffer" in next(warnings_for(BANDWIDTH))
    assert "does not use spec.loss" in next(warnings_for(network("partition", loss={"loss": "1"})))
    assert "only Pod IP addresses" in next(warnings_for(delay(target=pods_of("db"))))


def test_the_correlation_of_jitter_gets_a_warning():
    section = {"latency": "1s", "jitter": "10ms", "correlation": "25"}
    assert "spec.delay.correlation" in "".join(warnings_for(delay(delay=section)))
    assert not any(warnings_for(delay(delay=section | {"jitter": "0ms"})))


@pytest.mark.parametrize(("pattern", "warns"), [("web", True), ("web.*", False), ("web.a.svc.cluster.local.", False)])
def test_a_pattern_that_matches_no_full_name_gets_a_warning(pattern, warns):
    assert any(warnings_for(experiment("DNSChaos", action="error", patterns=[pattern]))) is warns


def test_an_internet_host_beside_a_service_gets_only_a_warning():
    obj = delay(externalTargets=["example.com", "web.default.svc"])
    assert check(obj) == []
    assert "no internet access" in next(warnings_for(obj))


def variants(value, node):
    """Yield the value with each field of its schema set to each of several unusual values."""
    yield from (None, "", "0", "-1", "²", "9" * 250, 0, 1.0, True, [], [""], [None], {}, {"a": None})
    for name, child in node.properties.items() if isinstance(value, dict) else ():
        yield from (value | {name: each} for each in variants(value.get(name), child))


@pytest.mark.parametrize(
    "obj",
    [
        schedule("@every 1m", delay(loss={"loss": "1"}, target=pods_of("db"), mode="fixed", value="1")),
        stress(cpu={"workers": 1}, memory={"workers": 1, "size": "5%"}),
        experiment("PodChaos", action="pod-kill", scheduler={"cron": "@hourly"}),
        BANDWIDTH,
    ],
)
def test_every_object_is_either_refused_or_usable(obj):
    accepted = [
        each for spec in variants(obj["spec"], schemas()[obj["kind"]]) if not check(each := obj | {"spec": spec})
    ]
    assert accepted
    for each in accepted:
        list(warnings_for(each))
        with suppress(CannotSelect):
            assert selected(each)


@pytest.mark.parametrize(
    ("found", "now", "start"),
    [
        (Schedule("@every 30s"), 610, 640),
        (Schedule("*/5 * * * *"), 610, 900),
        (Schedule("*/20 * * * * *"), 610, 620),
        (Schedule("CRON_TZ=Asia/Tokyo 0 10 * * *"), 610, 3600),
        (Schedule("*/5 * * * *"), 950, 950),
        (Schedule("*/5 * * * *", deadline=10), 950, 1200),
        (Schedule("0 0 31 2 *"), 610, inf),
    ],
)
def test_the_next_run_of_a_schedule(found, now, start):
    assert found.next_start(610, now) == start


def test_a_running_file_is_not_decoded_again_for_each_step():
    assert parse(json.dumps(delay())) is parse(json.dumps(delay()))


@pytest.mark.parametrize(
    ("obj", "words"),
    [
        (stress(cpu={"workers": 1, "options": ["--hdd 1"]}), "not simulated: --hdd"),
        (stress(memory={"workers": 1, "size": "1MB", "oomScoreAdj": -1000}), "spec.stressors.memory.oomScoreAdj"),
        (stress(memory={"workers": 1, "size": "256Mi"}), "refuses its suffix"),
        (stress(memory={"workers": 1}), "without a size"),
        (network("bandwidth", bandwidth=BANDWIDTH["spec"]["bandwidth"] | {"peakrate": 1, "minburst": 1}), "peakrate"),
    ],
)
def test_a_setting_that_differs_from_chaos_mesh_is_accepted_with_a_warning(obj, words):
    parse(json.dumps(obj))
    assert words in next(warnings_for(obj))
