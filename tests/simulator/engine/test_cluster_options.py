"""The optional settings of a cluster: their validation, and each way in which they reach a cluster."""

import gzip
import io
import shutil
from pathlib import Path

import pytest
from django.core.management import CommandError, call_command
from django.test import Client

from core.lib.kube.cluster_options import BadCluster, ClusterOptions
from core.lib.kube.node_pools import API_VERSION, FIRST_MACHINES, NODE_POOLS
from core.models import Cluster
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.faults import act
from core.teaching.authoring.checking import check_lab
from core.teaching.demos.script import read_script
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.history_scripts.capture import capture
from core.teaching.history_scripts.demo_text import script_text
from core.teaching.parsing.problems import BadLab
from core.teaching.scripts.virtual_cluster import START, VirtualCluster
from tests.support.world import World

pytestmark = pytest.mark.django_db

OPTIONS = ClusterOptions((4, 6), starvation=True, pod_cidr="10.8.0.0/24", node_cidr_mask_size=27)
FLAGS = "--autoscale 4:6 --starvation --pod-cidr 10.8.0.0/24 --node-cidr-mask-size 27"
SCENE = "\n> kubectl get nodes\n# The nodes.\n"


def created() -> tuple[ClusterOptions, int]:
    cluster = Cluster.named("new")
    return cluster.options, cluster.components.filter(kind="node").count()


def drill_with(fields: str, tmp_path: Path) -> Path:
    folder = tmp_path / "drill"
    shutil.copytree("core/teaching/catalog/drills/37-service-unreachable", folder)
    (folder / "lab.yaml").write_text(f"{fields}\n{(folder / 'lab.yaml').read_text()}")
    return folder


def test_the_command_moves_the_default_workers_into_the_bounds() -> None:
    call_command("cluster", "create", "new", *FLAGS.split())
    assert created() == (OPTIONS, 4)


def test_the_control_api_takes_and_reports_the_settings(client: Client) -> None:
    response = client.post("/api/clusters", {"name": "new", **OPTIONS.as_fields()}, "application/json")
    assert response.json().items() >= OPTIONS.as_fields().items()
    assert created() == (OPTIONS, 4)


def test_the_form_keeps_the_settings_after_an_error(client: Client) -> None:
    form = {"name": "new", "members": 1, "profile": "instant", **OPTIONS.as_fields()}
    page = client.post("/", form | {"workers": 7}).content.decode()
    assert "outside the autoscale bounds 4:6" in page
    assert 'value="10.8.0.0/24"' in page
    client.post("/", form | {"workers": 5})
    assert created() == (OPTIONS, 5)


@pytest.mark.parametrize(
    ("flags", "message"),
    [
        ("--autoscale 5", "must be MIN:MAX"),
        ("--autoscale 5:2", "not less than MIN"),
        ("--autoscale 0:0", "at least 1"),
        ("--autoscale 1:5001", "exceeds the limit of 5000"),
        ("--autoscale 1:2 --workers 3", "outside the autoscale bounds"),
        ("--autoscale 1:5 --without cloud", "needs the add-on cloud"),
        ("--pod-cidr 10.8.0.1/16", "must be a subnet"),
        ("--pod-cidr fd00::/48", "must be a subnet"),
        ("--pod-cidr 172.18.0.0/16", "must be a subnet"),
        ("--pod-cidr 10.100.0.0/16", "overlaps 10.96.0.0/12"),
        ("--pod-cidr 10.0.0.0/16", "overlaps 10.0.0.10"),
        ("--pod-cidr 10.8.0.0/23", "too small"),
        ("--pod-cidr 10.8.0.0/25 --workers 0", "too small"),
        ("--pod-cidr 10.8.0.0/22 --layout kubeadm", "too small"),
        ("--node-cidr-mask-size 31", "from 16 to 30"),
    ],
)
def test_impossible_settings_are_refused(flags: str, message: str) -> None:
    with pytest.raises(CommandError, match=message):
        call_command("cluster", "create", "new", *flags.split())
    assert not Cluster.objects.exists()


def test_a_drill_moves_its_default_workers_into_the_bounds(tmp_path: Path) -> None:
    beginning = read_lab(drill_with('autoscale: "4:6"', tmp_path)).beginning
    assert (beginning.options.autoscale, beginning.workers) == ((4, 6), 4)


@pytest.mark.parametrize(
    ("fields", "message"),
    [
        ("autoscale: 2:5", "with the quotes"),
        ('autoscale: "1:21"', "limit of 20"),
        ("starvation: 3", "true or false"),
        ("pod_cidr: 10.8.0.0/24", "too small"),
    ],
)
def test_an_exercise_reports_a_bad_setting_at_its_line(fields: str, message: str, tmp_path: Path) -> None:
    with pytest.raises(BadLab, match=f"lab.yaml:1: .*{message}"):
        read_lab(drill_with(fields, tmp_path))


@pytest.mark.parametrize(
    ("fields", "pool", "message"),
    [
        ("", "metadata: {name: worker}", "needs the setting autoscale"),
        ('autoscale: "1:5"', "metadata: {name: worker}\nspec: {cpus: 2}", "unknown field"),
        ('autoscale: "1:5"', "metadata: {name: more}\nspec: {replicas: 2, maxSize: 1}", "between minSize"),
        ('autoscale: "1:5"', "metadata: {}\nspec: {maxSize: 1}", "name"),
        ('autoscale: "1:5"', "metadata: {name: worker}\nspec: {template: {cpu: 2}}", None),
    ],
)
def test_the_check_of_a_lab_validates_its_pools(fields: str, pool: str, message: str | None, tmp_path: Path) -> None:
    folder = shutil.copytree("core/teaching/catalog/labs/01-who-talks-to-etcd", tmp_path / "lab")
    card = folder / "lab.yaml"
    card.write_text(f"{fields}\n{card.read_text()}\n---\napiVersion: {API_VERSION}\nkind: NodePool\n{pool}\n")
    problems = list(map(str, check_lab(folder)[1]))
    assert any(message in each for each in problems) if message else not problems, problems


def test_a_demo_takes_the_flags_of_the_command(tmp_path: Path) -> None:
    (path := tmp_path / "demo.txt").write_text(f"# Title\n# About.\n\n> cluster {FLAGS}\n{SCENE}")
    beginning = read_script(path).beginning
    assert (beginning.options, beginning.workers) == (OPTIONS, 4)


def test_a_saved_demo_keeps_the_settings(tmp_path: Path) -> None:
    world = World(workers=5, options=OPTIONS)
    world.run(30)
    found = capture(checkpoint.take(world.cluster, now=world.now))
    (path := tmp_path / "demo.txt").write_text(script_text(found, [], []) + SCENE)
    beginning = read_script(path).beginning
    assert (beginning.options, beginning.workers, found.setup) == (OPTIONS, 5, [])


def test_a_saved_demo_keeps_the_pools_and_their_faults(tmp_path: Path) -> None:
    world = World(members=1, workers=4, options=OPTIONS)
    world.create(
        NODE_POOLS,
        {"apiVersion": API_VERSION, "kind": "NodePool", "metadata": {"name": "more"}, "spec": {"maxSize": 2}},
    )
    world.patch(NODE_POOLS, "", "worker", {"spec": {"maxSize": 7}})
    act(world.cluster, "fail-join", "nodepool/more", "bad", now=world.clock.now)
    world.run(30)
    found = capture(checkpoint.take(world.cluster, now=world.now))
    assert found.setup == ["fail-join nodepool/more bad"]
    (path := tmp_path / "demo.txt").write_text(script_text(found, [], []) + SCENE)
    with VirtualCluster.create(read_script(path).beginning, 1, START) as copy:
        assert sorted(pool["spec"]["maxSize"] for pool in copy.all(NODE_POOLS)) == [2, 7]


def test_a_fork_and_a_reset_keep_the_settings() -> None:
    world = World(members=1, workers=4, options=OPTIONS)
    checkpoints.keep(world.cluster, checkpoints.Why.BEGUN, found=checkpoint.take(world.cluster, now=world.now))
    forks.go_back(world.cluster)
    forks.fork(world.cluster, "new")
    assert created() == (OPTIONS, 4)


def exported(world: World, tmp_path: Path) -> bytes:
    call_command("cluster", "export", world.cluster.name, str(tmp_path / "test.cvz"))
    return gzip.decompress((tmp_path / "test.cvz").read_bytes())


def test_a_file_keeps_the_settings_and_the_import_validates_them(tmp_path: Path) -> None:
    text = exported(World(workers=4, options=OPTIONS), tmp_path)
    forks.unpack(io.BytesIO(gzip.compress(text)), "new", by="")
    assert created() == (OPTIONS, 4)
    for valid, invalid in ((b'"4:6"', b'"6:4"'), (b'"starvation"', b'"other"'), (b"10.8.0.0/24", b"10.8.0.0/28")):
        with pytest.raises(BadCluster, match="optional settings"):
            forks.unpack(io.BytesIO(gzip.compress(text.replace(valid, invalid, 1))), "other", by="")


def test_a_file_without_settings_has_the_field_too(tmp_path: Path) -> None:
    assert b'"option_fields":{}' in exported(World(), tmp_path)


@pytest.mark.parametrize(("bounds", "workers"), [("", 3), ("1:2", 2), ("5:8", 5)])
def test_the_form_fits_its_default_workers_to_the_bounds(client: Client, bounds: str, workers: int) -> None:
    untouched = client.get("/").context["values"]["workers"]
    client.post("/", {"name": "new", "members": 1, "profile": "instant", "workers": untouched, "autoscale": bounds})
    assert created()[1] == workers


@pytest.mark.soak
def test_a_saved_demo_keeps_the_names_of_machines(tmp_path: Path) -> None:
    world = World(members=1, workers=3, options=ClusterOptions(autoscale=(1, 3)))
    world.run(10)
    world.patch(NODE_POOLS, "", "worker", {"spec": {"replicas": 2, "deleteMachines": ["worker-1"]}})
    world.patch("nodes", "", "worker-3", {"metadata": {"labels": {"disk": "ssd"}}})
    world.run(10)
    act(world.cluster, "kill", "kubelet/worker-3", now=world.clock.now)
    found = capture(checkpoint.take(world.cluster, now=world.now))
    label = """kubectl patch node/worker-3 --type=merge -p '{"metadata":{"labels":{"disk":"ssd"}}}'"""
    assert found.setup == [label, "kill kubelet/worker-3", "run 60s"]
    (path := tmp_path / "demo.txt").write_text(script_text(found, [], []) + SCENE)
    with VirtualCluster.create(read_script(path).beginning, 1, START) as copy:
        copy.run(10)
        assert [node["metadata"]["name"] for node in copy.all("nodes")] == ["worker-2", "worker-3"]


@pytest.mark.parametrize("names", ["worker-2 worker-2", "other-1", "worker-0", "worker", "worker-99999999"])
def test_the_names_of_the_first_machines_are_validated(names: str) -> None:
    metadata = {"name": "worker", "annotations": {FIRST_MACHINES: names}}
    pool = {"apiVersion": API_VERSION, "kind": "NodePool", "metadata": metadata}
    with pytest.raises(BadCluster, match="must be worker-NUMBER"):
        clusters.create("new", workers=4, options=OPTIONS, manifests=[pool])


def test_a_blank_field_of_the_form_is_off(client: Client) -> None:
    client.post("/", {"name": "new", "members": 1, "profile": "instant", "autoscale": " ", "pod_cidr": " "})
    assert created() == (ClusterOptions(), 3)


def test_a_mask_size_can_have_its_slash() -> None:
    call_command("cluster", "create", "new", "--node-cidr-mask-size", "/27")
    assert created()[0].mask_size == 27
