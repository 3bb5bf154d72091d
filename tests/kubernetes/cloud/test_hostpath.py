"""The local-path and minikube provisioners."""

import pytest

from core.lib.kube.hostpaths import LOCAL_PATH, MINIKUBE, provisioned_directory
from core.lib.kube.storage import PROVISIONED_BY
from tests.support.kubernetes.cloud.claims import start_pod
from tests.support.terminal.kubectl.virtual import run_kubectl
from tests.support.volumes import CLAIMS, CLASSES, VOLUMES, make_claim, make_class, make_volume
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(
    ("provisioner", "mode", "path"),
    [
        (LOCAL_PATH, "WaitForFirstConsumer", "/opt/local-path-provisioner/{name}_default_data"),
        (MINIKUBE, "Immediate", "/tmp/hostpath-provisioner/default/data"),
    ],
)
def test_a_claim_gets_a_directory_that_lasts_as_long_as_the_claim(provisioner, mode, path):
    world = World(members=1, workers=1)
    world.create(CLASSES, make_class("local", mode, provisioner))
    world.create(CLAIMS, make_claim(storageClassName="local"))
    assert start_pod(world, "echo kept >/data/file && stat -c %a /data") == "777\n"
    assert start_pod(world, "cat /data/file") == "kept\n"
    [volume] = world.all(VOLUMES)
    assert volume["spec"]["hostPath"]["path"] == path.format(name=volume["metadata"]["name"])
    assert ("nodeAffinity" in volume["spec"]) == (provisioner == LOCAL_PATH)

    world.api("delete", CLAIMS, "default", "data")
    world.run(20)
    assert world.all(VOLUMES) == []
    world.create(CLAIMS, make_claim(storageClassName="local"))
    assert start_pod(world, "ls /data; echo end") == "end\n"


def test_a_forged_annotation_does_not_claim_another_directory():
    reference = {"namespace": "default", "name": "data"}
    forged = make_volume(
        meta={"annotations": {PROVISIONED_BY: MINIKUBE}}, hostPath={"path": "/etc"}, claimRef=reference
    )
    assert provisioned_directory(forged) == ""


@pytest.mark.parametrize("name", ["local-path", "hostpath"])
def test_the_class_of_a_local_cluster_appears_when_a_claim_names_it(name):
    world = World(members=1, workers=1)
    world.create(CLAIMS, make_claim(storageClassName=name))
    world.create(CLAIMS, make_claim("typo", storageClassName=f"{name}s"))
    assert start_pod(world, "touch /data/file && ls /data") == "file\n"
    assert world.get(CLAIMS, "default", "typo")["status"]["phase"] == "Pending"
    assert "cluster-viz created the StorageClass" in run_kubectl(world, ["describe", "pvc", "data"]).output


def test_a_deleted_class_of_a_local_cluster_stays_deleted():
    world = World(members=1, workers=1)
    world.create(CLAIMS, make_claim(storageClassName="local-path"))
    world.run(1)
    world.api("delete", CLASSES, name="local-path")
    world.patch(CLAIMS, "default", "data", {"metadata": {"labels": {"edited": "true"}}})
    world.create(CLAIMS, make_claim("later", storageClassName="local-path"))
    world.create(CLAIMS, make_claim("other", storageClassName="microk8s-hostpath"))
    world.run(1)
    names = {each["metadata"]["name"] for each in world.all(CLASSES)}
    assert names & {"local-path", "microk8s-hostpath"} == {"microk8s-hostpath"}


def test_a_deleted_class_stays_deleted_if_the_provisioner_did_not_create_it():
    """An earlier release or a user created it, so the cluster has no record of it."""
    world = World(members=1, workers=1)
    world.create(CLASSES, make_class("local-path", "WaitForFirstConsumer", LOCAL_PATH))
    world.run(1)
    world.api("delete", CLASSES, name="local-path")
    world.create(CLAIMS, make_claim(storageClassName="local-path"))
    world.run(1)
    assert "local-path" not in {each["metadata"]["name"] for each in world.all(CLASSES)}
