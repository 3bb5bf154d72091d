"""What is said to go with an object goes, and nothing else."""

import pytest

from core.lib.kube.objects import owner_reference
from core.simulator.faults import act
from core.terminal.kubectl import object_actions
from core.terminal.kubectl.target import Target
from core.web.dashboard.inspect.deletion.panel import delete
from core.web.dashboard.inspect.panel import Panel
from tests.support.kubernetes.apiserver.objects import config_map
from tests.support.volumes import make_claim, make_volume
from tests.support.web.dashboard.demo import moment_of, working_world
from tests.support.web.dashboard.hand import client_of
from tests.support.web.dashboard.scene import scene
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def deleted(world: World, subject: str, seconds: float = 60) -> Panel:
    """The panel that asked before, once all that it named is gone."""
    asked = delete(moment_of(world), subject)
    named = [(one, world.get(one.row.name, one.namespace, one.name)) for one in asked.rows["gone"]]
    object_actions.delete(client_of(world), Target.at(subject))
    world.run(seconds)
    left = {obj["metadata"]["uid"] for one, _ in named for obj in world.all(one.row.name, one.namespace)}
    assert [str(one) for one, obj in named if obj["metadata"]["uid"] in left] == []
    return asked


def test_what_has_lost_its_owner_goes() -> None:
    asked = deleted(working_world(), "deployments.apps/default/web")
    told = (
        "1 ReplicaSet and 4 Pods. The garbage collector follows owner references and deletes objects whose "
        "owner is gone."
    )
    assert asked.why.text == f"What else is deleted? {told}"


@pytest.mark.soak
def test_nothing_goes_with_what_owns_nothing() -> None:
    world = World(workers=0)
    world.create("configmaps", config_map("a"))
    before = {obj["metadata"]["name"] for obj in world.all("configmaps")}
    assert deleted(world, "configmaps/default/a").why == (
        "What else is deleted? Nothing: this object has no dependents.",
        False,
    )
    assert before - {obj["metadata"]["name"] for obj in world.all("configmaps")} == {"a"}


def test_a_dead_node_takes_its_pods_along_and_one_that_runs_comes_back() -> None:
    world = working_world()
    pods = {pod["metadata"]["uid"] for pod in world.all("pods")}
    assert "Pod" not in deleted(world, "nodes/worker-1", 120).why.text
    assert {pod["metadata"]["uid"] for pod in world.all("pods")} == pods
    act(world.cluster, "kill", "node/worker-2", now=world.clock.now)
    asked = deleted(world, "nodes/worker-2", 120)
    assert asked.why.text.endswith(
        "1 CSINode. The garbage collector follows owner references and deletes objects whose owner is gone. "
        "Also deleted: 1 Pod."
    )


@pytest.mark.soak
def test_a_service_takes_its_endpoints_along() -> None:
    asked = deleted(working_world(), "services/default/web")
    assert {one.row.kind for one in asked.rows["gone"]} == {"EndpointSlice", "Endpoints"}


@pytest.mark.parametrize(
    ("policy", "said"),
    [
        ("Delete", "1 PersistentVolume."),
        ("Retain", "Nothing: this object has no dependents"),
    ],
)
def test_a_claim_takes_its_volume_along_unless_that_is_kept(policy: str, said: str) -> None:
    claim, volume = make_claim(volumeName="pv"), make_volume("pv", persistentVolumeReclaimPolicy=policy)
    claim["metadata"]["uid"] = "claim"
    asked = delete(scene(claim, volume), "persistentvolumeclaims/default/data")
    assert asked.why.text.startswith(f"What else is deleted? {said}")


def test_an_object_goes_with_the_last_of_its_owners() -> None:
    world = World(workers=0)

    def owned_by(name: str, *owners: dict) -> dict:
        obj = config_map(name)
        obj["metadata"]["ownerReferences"] = [owner_reference(each) | {"controller": False} for each in owners]
        return world.create("configmaps", obj)

    top, other = owned_by("top"), owned_by("other")
    owned_by("shared", owned_by("left", top), owned_by("right", top))
    owned_by("kept", top, other)
    asked = deleted(world, "configmaps/default/top", 5)
    assert {one.name for one in asked.rows["gone"]} == {"left", "right", "shared"}
