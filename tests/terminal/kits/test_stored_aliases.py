"""Every copy of a cluster keeps its aliases, and a learner cannot change them."""

import io

import pytest

from core.lib.kube.aliases import Aliases, aliases_of
from core.models import Course, Enrollment
from core.simulator import faults
from core.simulator.engine.clock import WallClock
from core.simulator.engine.creation import clusters
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle.checkpoint import take
from core.simulator.engine.lifecycle.shape import worker_names
from core.teaching.classes.assigning import assignments
from core.teaching.classes.student_work import runs
from core.teaching.history_scripts.capture import capture
from core.terminal.kits.attachment import current_kit, kit_configmaps
from core.terminal.kits.storage import store
from tests.support.terminal.kits.course import kit_of, with_kit
from tests.support.terminal.kits.local_cluster import FILES, PAGE, ROUTE, WEB, created, world_of
from tests.support.terminal.kits.transcripts import READY, assert_transcript
from tests.support.terminal.workstation.learner import learner_at
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def test_aliases_survive_a_restart_a_fork_an_export_and_a_reset(tmp_path):
    world = with_kit(created(tmp_path, "--workers=1"), FILES)
    pods = "kubectl run r --image=bitnami/redis; sed s,acme/proxy,traefik, /kit/proxy.yaml | kubectl apply -f -"
    with learner_at(world) as shell:
        assert_transcript(shell, (f"{pods}; {ROUTE}traefik", ".*", 0), WEB)
    fork = forks.fork(world.cluster, "fork")
    imported = forks.unpack(io.BytesIO(forks.pack(fork)), "imported")
    checkpoint = take(imported)
    with_kit(world_of(imported), {"kit.toml": ""})
    forks.reset(imported, checkpoint)
    with learner_at(world_of(imported, world.now)) as shell:
        assert_transcript(
            shell,
            (f"{READY}; kubectl exec r -- redis-cli ping", "PONG\n", 0),
            ("kubectl get nodes -o name", "node/k3d-a-server-0\n", 0),
            *((f"curl -sS localhost:{port}", PAGE, 0) for port in (9090, 9092)),
        )


def test_learner_cannot_add_an_alias():
    forged = """kubectl -n kube-public create cm images.kit --from-literal=aliases='{"ingress": ["other"]}'"""
    unserved = (
        "sleep 1; kubectl get ingress -o jsonpath={..ip}; curl -so /dev/null -w %{http_code} localhost",
        "404",
        0,
    )
    with learner_at(with_kit(World(workers=0), FILES)) as shell:
        assert_transcript(
            shell,
            (f"{ROUTE}other; {forged} --dry-run=client -o yaml | kubectl replace -f -", ".*only the course kit.*", 0),
            unserved,
            (f"kubectl -n kube-public delete cm images.kit; {forged}", ".*only the course kit.*", 0),
            unserved,
        )


@pytest.mark.parametrize(
    ("kind", "name", "node", "has_controllers"),
    [("cluster", "managed", "k3d-a-server-0", True), ("drill", "new-site-not-found", "worker-1", False)],
)
def test_exercise_keeps_its_nodes_and_controllers(kind, name, node, has_controllers):
    course = Course.objects.create(code="ABCDE", opened=0, kit_id=store(kit_of(FILES)))
    assignment = assignments.add(course, kind, name, assignments.Schedule())
    cluster = runs.open_run(assignment, Enrollment.objects.create(course=course, name="Kim")).cluster
    assert cluster.components.filter(node=node).exists()
    world = world_of(cluster)
    for _ in range(2):
        world.run()
        aliases = aliases_of(world.host.server.cache.get)
        assert "docker.io/bitnami/redis" in aliases.images
        assert bool(aliases.ingress) == ("docker.io/library/traefik" in aliases.images) == has_controllers
        world.api("delete", "configmaps", "kube-public", "images.kit")
        current_kit(cluster)


@pytest.mark.soak
def test_workers_have_different_numbers():
    assert list(worker_names(3, Aliases(nodes={"node02": "worker-1"}))) == ["node02", "worker-4", "worker-3"]


@pytest.mark.soak
def test_new_node_cannot_take_the_number_of_an_alias():
    configmaps = kit_configmaps(store(kit_of({"kit.toml": 'aliases.nodes.node02 = "worker-1"'})))
    cluster = clusters.create("c", workers=1, configmaps=configmaps)
    with pytest.raises(faults.NothingToDo, match="node02"):
        faults.act(cluster, "add", "node/worker-2", now=WallClock().now)


@pytest.mark.soak
def test_capture_for_a_drill_reports_renamed_workers(tmp_path):
    assert capture(take(created(tmp_path, "--workers=1").cluster)).has_node_aliases
