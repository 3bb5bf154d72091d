"""A claim reports the prepared volume that it has passed over, and the field that excluded it."""

import pytest

from core.analysis.incidents.explanations import explain
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.answer import Correction
from core.analysis.why.notices.table import notices_of
from core.analysis.why.text_output import as_text
from core.lib.kube.objects import Obj
from tests.support.analysis.incidents.manifests import create, workload
from tests.support.analysis.why.notices import noticed
from tests.support.analysis.why.quotations import is_quoted
from tests.support.traffic.clusters import view_of
from tests.support.volumes import CLAIMS, VOLUMES, make_claim, make_volume, phase
from tests.support.world import World

pytestmark = pytest.mark.django_db

CLAIM = "claim/default/data"
MOUNT = "volumeMounts: [{name: data, mountPath: /files}]"
USER = workload("web", MOUNT, "volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]")
STANDARD = {"storageClassName": "standard"}
DEFAULTED = "has the default class standard, which Kubernetes fills in if you omit storageClassName"
NO_CLASS = Correction((CLAIMS, "default", "data"), ((("spec", "storageClassName"), ""),))
ON_MINIKUBE = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["minikube"]}]}


def world_with(*objects: Obj, seconds: float = 2) -> World:
    world = World(members=1, workers=1)
    for obj in objects:
        create(world, obj, is_component=False)
    world.run(seconds)
    return world


def corrections(world: World) -> list[Correction]:
    chain = explain(view_of(world), CLAIM)
    return [each.mismatch.correction for each in chain.clauses if each.mismatch and each.mismatch.correction]


def test_the_default_class_is_named_while_the_claim_waits_and_after_it_has_bound() -> None:
    world = world_with(make_volume(), make_claim(size="5Gi"))
    waiting_at, text = world.now - 1, as_text("data", explain(view_of(world), CLAIM))
    assert "No Pod uses it yet" in text
    assert f"will not use the PersistentVolume disk. The claim {DEFAULTED}" in text
    assert 'create it again with storageClassName: "".' in text
    assert corrections(world) == [NO_CLASS]

    create(world, USER)
    world.run(30)
    assert (phase(world, CLAIMS, "data"), phase(world, VOLUMES, "disk")) == ("Bound", "Available")
    view = view_of(world)
    [text] = noticed(view, CLAIM)
    assert "got a new, empty volume instead of the PersistentVolume disk" in text
    assert "deleting the claim deletes its current volume" in text
    assert corrections(world) == []
    pod = world.all("pods", "default")[0]["metadata"]["name"]
    assert noticed(view, "volume/disk") == noticed(view, f"pod/default/{pod}") == [text]
    assert "will not use" in noticed(ClusterView.at(view.cluster, waiting_at))[0]


def test_the_correction_binds_the_claim_to_the_volume() -> None:
    world = world_with(make_volume(), make_claim(storageClassName=""))
    assert phase(world, VOLUMES, "disk") == "Bound"
    assert noticed(view_of(world)) == []


WAITING = {
    "written class": (make_volume(storageClassName="manual"), STANDARD, "requests storageClassName standard, but"),
    "size": (make_volume(size="500Mi", **STANDARD), STANDARD, "requests storage 1Gi, but"),
    "size and default class": (make_volume(size="500Mi"), {}, f"has 500Mi. The claim {DEFAULTED}"),
    "access mode": (
        make_volume(mode="ReadWriteMany", **STANDARD),
        {},
        "requests accessModes ReadWriteOnce, but … "
        "To use disk, make the claim and the volume agree in each of these fields.",
    ),
    "volume mode": (make_volume(volumeMode="Block", **STANDARD), {}, "requests volumeMode Filesystem, but"),
    "selector": (make_volume(**STANDARD), {"selector": {"matchLabels": {"a": "b"}}}, "requests selector a=b, but"),
    "other name": (
        make_volume(claimRef={"namespace": "default", "name": "date"}, **STANDARD),
        {},
        "is reserved for the claim default/date",
    ),
    "other namespace": (
        make_volume(claimRef={"namespace": "shop", "name": "data"}),
        {},
        "is reserved for the claim shop/data",
    ),
    "reserved but small": (
        make_volume(size="500Mi", claimRef={"namespace": "default", "name": "data"}),
        {},
        "has 500Mi. See spec.resources",
    ),
}


@pytest.mark.soak
@pytest.mark.parametrize(("volume", "spec", "expected"), WAITING.values(), ids=WAITING)
def test_each_field_that_excludes_the_volume_is_named(volume: Obj, spec: Obj, expected: str) -> None:
    world = world_with(volume, make_claim(**spec))
    [text] = noticed(view_of(world), CLAIM)
    assert is_quoted(text, expected), text
    assert corrections(world) == []


def test_a_volume_on_another_node_is_named() -> None:
    volume = make_volume(nodeAffinity={"required": {"nodeSelectorTerms": [ON_MINIKUBE]}}, **STANDARD)
    [text] = noticed(view_of(world_with(volume, make_claim(), USER, seconds=20)))
    assert "nodeAffinity of the PersistentVolume disk excludes worker-1" in text


def test_a_recreated_claim_names_the_volume_with_its_earlier_data() -> None:
    claim = make_claim(storageClassName="standard-immediate")
    world = world_with(claim, seconds=15)
    name = world.get(CLAIMS, "default", "data")["spec"]["volumeName"]
    world.patch(VOLUMES, "", name, {"spec": {"persistentVolumeReclaimPolicy": "Retain"}})
    world.api("delete", CLAIMS, "default", "data")
    world.run(5)
    create(world, make_claim("other", storageClassName="standard-immediate"))
    assert noticed(view_of(world)) == []
    create(world, claim)
    world.run(15)
    [text] = noticed(view_of(world), CLAIM)
    assert f"{name} is still reserved for the deleted claim default/data" in text


def test_the_class_of_a_statefulset_is_named_in_its_template() -> None:
    spec = "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
    templates = f"serviceName: web, volumeClaimTemplates: [{{metadata: {{name: data}}, spec: {spec}}}]"
    world = world_with(make_volume(), workload("web", MOUNT, kind="StatefulSet", spec=templates), seconds=20)
    [text] = noticed(view_of(world), "object/statefulsets.apps/default/web")
    assert DEFAULTED in text
    assert "spec.volumeClaimTemplates[0].spec.storageClassName in StatefulSet web" in text


@pytest.mark.parametrize(
    "objects",
    [
        [make_volume(), make_claim(volumeName="disk")],
        [make_volume(mode="ReadWriteMany"), make_claim(mode="ReadWriteMany"), USER],
    ],
    ids=["named volume", "no disk has this access mode"],
)
def test_a_failing_claim_names_the_default_class_in_its_explanation(objects: list[Obj]) -> None:
    world = world_with(*objects, seconds=10)
    assert as_text("data", explain(view_of(world), CLAIM)).count(DEFAULTED) == 1
    assert corrections(world) == [NO_CLASS]
    assert noticed(view_of(world)) == []


QUIET = {
    "it matches": [make_volume(**STANDARD), make_claim()],
    "only the name is similar": [make_volume("data-pv", "100Mi", "ReadOnlyMany"), make_claim()],
    "another claim will get it": [make_volume(**STANDARD), make_claim("first"), make_claim(size="9Gi")],
    "it is reserved for another purpose": [make_volume(claimRef={"namespace": "a", "name": "b"}), make_claim()],
    "it is a spare of another class": [
        *(make_volume(name, storageClassName="manual") for name in "ab"),
        make_claim("first", storageClassName="manual"),
        make_claim(),
    ],
}


@pytest.mark.parametrize("objects", QUIET.values(), ids=QUIET)
def test_a_volume_that_was_not_meant_for_the_claim_is_not_named(objects: list[Obj]) -> None:
    assert noticed(view_of(world_with(*objects))) == []


def test_a_volume_that_came_after_the_binding_was_not_passed_over() -> None:
    world = world_with(make_claim(storageClassName="standard-immediate"), seconds=15)
    create(world, make_volume())
    world.run(2)
    assert noticed(view_of(world)) == []


def test_a_volume_is_reported_on_one_claim_and_a_tie_gets_no_correction() -> None:
    world = world_with(make_volume("data-pv"), make_claim("logs"), make_claim())
    assert [each.subject for each in notices_of(view_of(world))] == [CLAIM]
    assert corrections(world) == []
