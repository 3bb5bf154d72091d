"""Injecting, listing and ending impairments, by every route: the verbs, the control API, panels and chaos experiments."""

import io

import pytest

from core.analysis.incidents.impact.queries import impact_of
from core.analysis.incidents.impact.serialization import report_of
from core.journal.events import Intervened
from core.journal.reading import newest
from core.lib.impairments import IMPAIRMENTS, Link, Links
from core.lib.impairments.links import Active
from core.models import Fault
from core.simulator.engine.history.forks import pack, unpack
from core.simulator.engine.injection import chaos
from core.simulator.engine.lifecycle.status import cluster_status
from core.simulator.faults import NothingToDo, UnknownTarget, act
from core.simulator.faults.experiments.parsing import InvalidExperiment, parse
from tests.support.builders import make_pod, make_service
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

EXAMPLES = {
    "delay": "delay node/worker-1 apiserver 200ms",
    "jitter": "jitter etcd 50ms",
    "loss": "lose etcd-0 etcd-1 30%",
    "one-way": "block apiserver node/worker-1",
    "slow-disk": "slow etcd-1 1.5s",
    "dns-errors": "fail-dns pod/default/web 100%",
    "http-errors": "fail-http service/default/web 25%",
    "dns-random": "randomize-dns pod/default/web 50%",
    "isolation": "isolate pod/default/web",
    "corruption": "corrupt pod/default/web 20%",
    "duplication": "duplicate pod/default/web 20%",
    "bandwidth": "limit-bandwidth pod/default/web 1mbit",
    "cpu-stress": "stress-cpu pod/default/web 500m",
    "memory-stress": "stress-memory pod/default/web 64Mi",
    "pod-failure": "fail-pod pod/default/web",
    "hold": "hold etcd",
}


@pytest.fixture
@played_once
def world():
    world = World(members=3, workers=2)
    world.create("pods", make_pod("web").label("app", "web").obj())
    world.create("services", make_service("web").selects(app="web").port(80).obj())
    world.run(10)
    return world


def do(world, line):
    return act(world.cluster, *line.split(), now=world.clock.now).message


def active(cluster):
    faults = cluster_status(cluster)["faults"]
    return [" ".join(filter(None, (row["kind"], row["target"], row["peer"], row.get("value")))) for row in faults]


def report(world, verb):
    (fault,) = newest(world.cluster.pk, [Intervened], 1, verb=verb)
    return report_of(impact_of(world.cluster, fault.seq, world.now))


@pytest.mark.quick
def test_every_kind_has_an_example():
    assert EXAMPLES.keys() == IMPAIRMENTS.keys()


@pytest.mark.parametrize("kind", IMPAIRMENTS)
def test_an_experiment_injects_and_clears_each_kind_and_it_has_a_report(world, client, kind):
    verb, target, *argument = EXAMPLES[kind].split()
    chaos.start(world.cluster, f"title One\nat 1s {EXAMPLES[kind]} for 2s", now=world.clock.now)
    world.run(2)
    assert active(world.cluster) == [" ".join((kind, target, *argument))]
    panel = client.get(f"/clusters/test/inspect/impair/{argument[0] if target == 'apiserver' else target}").text
    assert f'data-verb="{verb}"' in panel
    assert 'data-verb="clear"' in panel
    world.run(2)
    assert active(world.cluster) == []
    assert report(world, verb)["healed"] == pytest.approx(2)


@pytest.mark.parametrize(
    ("line", "error"),
    [
        ("delay etcd-0", "write this fault as `delay TARGET [PEER] 200ms`"),
        ("delay etcd-0 200", "invalid duration '200'; use 1ms to 60s, for example 200ms"),
        ("slow etcd-0 fast", "invalid duration 'fast'"),
        ("delay etcd-0 61s", "invalid duration '61s'"),
        ("lose etcd-0 101%", "invalid percentage '101%'; use 0.1% to 100%"),
        ("lose etcd-0 -1%", "invalid percentage"),
        ("delay etcd-0 node/worker-1 1s", "there is no network link between etcd-0 and node/worker-1"),
        ("delay pod/default/web etcd-0 1s", "there is no network link"),
        ("delay etcd-0 etcd-9 1s", "unknown target 'etcd-9'"),
        ("block etcd-0", "write this fault as `block TARGET PEER`"),
        ("slow node/worker-1 1s", "slow does not apply to this node"),
        ("split etcd", "name a group to separate from the others, as in `split etcd etcd-0`"),
        ("split etcd etcd-0 etcd-0", "etcd-0 can be in only one group"),
        ("split nodes worker-9", "unknown name 'worker-9' in a group; choose from: worker-1, worker-2, apiserver"),
        ("clear etcd-0", "etcd-0 has no such fault"),
        ("clear etcd-0 rain", "unknown kind of fault 'rain'"),
        ("deliver etcd", "no Raft message is in flight"),
        ("prevote etcd", "write this fault as `prevote etcd on|off`"),
        ("propose etcd-1", "etcd-1"),
        ("disarm etcd", "etcd has no active alarm"),
    ],
)
def test_a_bad_argument_is_refused_with_the_reason(world, line, error):
    with pytest.raises((NothingToDo, UnknownTarget)) as refusal:
        do(world, line)
    assert error in str(refusal.value)
    assert not Fault.objects.exists()


def test_an_experiment_reports_a_bad_amount_before_it_starts():
    with pytest.raises(InvalidExperiment, match="line 2: invalid percentage '5s'"):
        parse("title One\nat 1s lose @leader 5s for 2s")


def test_a_fault_replaces_its_like_and_clear_ends_only_the_one_it_names(world):
    for line in ("delay etcd-0 etcd-1 1ms", "delay etcd-1 etcd-0 2ms", "delay etcd-0 3ms", "lose etcd-0 etcd-2 1%"):
        do(world, line)
    assert active(world.cluster) == ["delay etcd-1 etcd-0 2ms", "delay etcd-0 3ms", "loss etcd-0 etcd-2 1%"]
    do(world, "clear etcd-0 delay")
    assert active(world.cluster) == ["delay etcd-1 etcd-0 2ms", "loss etcd-0 etcd-2 1%"]
    assert do(world, "heal etcd-0").startswith("2 faults were removed from etcd-0")


def test_a_cluster_file_and_the_text_view_have_every_kind(world, client):
    for line in (*EXAMPLES.values(), "prevote etcd off"):
        do(world, line)
    assert client.get("/clusters/test/text/").text.count('data-verb="clear"') == len(EXAMPLES)
    assert active(unpack(io.BytesIO(pack(world.cluster)), "copy")) == active(world.cluster)


def test_the_control_api_takes_the_amount_as_value(world, client):
    body = {"verb": "delay", "target": "node/worker-1", "peer": "node/worker-2", "value": "1.5s"}
    assert client.post("/api/clusters/test/faults", body, "application/json").status_code == 200
    (fault,) = client.get("/api/clusters/test/faults").json()["broken"]
    assert (fault["kind"], fault["peer"], fault["amount"], fault["value"]) == ("delay", "node/worker-2", 1.5, "1.5s")


def test_the_report_estimates_injected_errors(world):
    do(world, EXAMPLES["http-errors"])
    world.run(8)
    assert report(world, "fail-http")["services"][0]["failing"] == pytest.approx(2)


def test_a_full_etcd_is_listed_and_reported_until_its_space_is_reclaimed(world):
    do(world, "fill etcd")
    world.run(1)
    assert active(world.cluster) == ["nospace etcd"]
    assert [lack["of"] for lack in report(world, "fill")["missing"]["now"]] == ["etcd writes"]
    do(world, "reclaim etcd")
    world.create("pods", make_pod("next").obj())
    assert active(world.cluster) == []


def test_faults_on_one_link_combine():
    one, other = "etcd-0", "etcd-1"
    links = Links([Active("delay", one, "", 1), Active("delay", other, one, 2), Active("one-way", one, other)])
    assert links.between(one, other) == Link(delay=3, is_cut=True)
    assert links.between("etcd-1", "etcd-0") == Link(delay=3)
    assert links.between("etcd-1", "etcd-2") == Link()


def test_a_delay_between_control_plane_nodes_slows_down_writes():
    world = World(members=3, workers=0, layout="kubeadm")
    for node in ("control-plane-1", "control-plane-2"):
        do(world, f"delay node/{node} 10ms")
    assert cluster_status(world.cluster)["etcd"]["slowdown"]["seconds"] == 0.02
