"""Nothing goes while it is used; and the claims that pods carry in themselves."""

import pytest

from core.lib.kube.objects import finalizers_of, is_deleting
from tests.support.kubernetes.controllers.stage import pod
from tests.support.volumes import CLAIMS, VOLUMES, make_claim, make_volume

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_claim_stays_until_the_last_pod_on_a_node_is_gone(stage):
    stage.create(CLAIMS, make_claim(storageClassName=""))
    volume = {"name": "files", "persistentVolumeClaim": {"claimName": "data"}}
    stage.create("pods", pod(volumes=[volume]))
    stage.bind(stage.pods())
    stage.run(1)
    stage.api("delete", CLAIMS, "default", "data")
    stage.run(1)
    assert is_deleting(stage.get(CLAIMS, "default", "data"))
    stage.bury(stage.pods())
    stage.run(1)
    assert stage.all(CLAIMS) == []


def test_a_pod_without_a_node_does_not_keep_a_claim(stage):
    stage.create(CLAIMS, make_claim(storageClassName=""))
    stage.create("pods", pod(volumes=[{"name": "files", "persistentVolumeClaim": {"claimName": "data"}}]))
    stage.api("delete", CLAIMS, "default", "data")
    stage.run(1)
    assert stage.all(CLAIMS) == []


def test_a_volume_stays_while_it_is_bound(stage):
    stage.create(VOLUMES, make_volume())
    stage.create(CLAIMS, make_claim(storageClassName=""))
    stage.run(2)
    stage.api("delete", VOLUMES, "", "disk")
    stage.run(1)
    assert is_deleting(stage.get(VOLUMES, "", "disk"))
    stage.api("delete", CLAIMS, "default", "data")
    stage.run(2)
    assert stage.all(VOLUMES) == []


def test_a_finalizer_that_somebody_took_off_is_put_back(stage):
    stage.create(CLAIMS, make_claim(storageClassName=""))
    stage.patch(CLAIMS, "default", "data", {"metadata": {"finalizers": None}})
    stage.run(1)
    assert finalizers_of(stage.get(CLAIMS, "default", "data")) == ["kubernetes.io/pvc-protection"]


def test_an_ephemeral_volumes_claim_comes_and_goes_with_its_pod(stage):
    template = {"metadata": {"labels": {"kind": "scratch"}}, "spec": make_claim()["spec"]}
    stage.create("pods", pod(volumes=[{"name": "scratch", "ephemeral": {"volumeClaimTemplate": template}}]))
    stage.run(1)
    (claim,) = stage.all(CLAIMS)
    assert (claim["metadata"]["name"], claim["metadata"]["labels"]) == ("lone-scratch", {"kind": "scratch"})
    stage.bury(stage.pods())
    stage.run(5)
    assert stage.all(CLAIMS) == []
