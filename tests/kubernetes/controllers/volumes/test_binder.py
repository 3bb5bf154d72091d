"""Claims and volumes on a cluster where only the controllers act."""

import pytest

from core.lib.kube.errors import Forbidden
from core.lib.kube.objects import annotations_of
from tests.support.volumes import CLAIMS, CLASSES, VOLUMES, make_claim, make_class, make_volume, phase

pytestmark = pytest.mark.django_db(transaction=True)


def claimed(stage, **more):
    stage.create(CLAIMS, make_claim(**{"storageClassName": "", **more}))
    stage.run(2)
    return stage.get(CLAIMS, "default", "data")


@pytest.mark.soak
@pytest.mark.parametrize(
    ("mode", "spec", "reason", "words"),
    [
        (None, {}, "FailedBinding", "no persistent volumes available for this claim and no storage class is set"),
        (None, {"storageClassName": "fast"}, "ProvisioningFailed", 'storageclass.storage.k8s.io "fast" not found'),
        ("Immediate", {"storageClassName": "fast"}, "ExternalProvisioning", "provisioner 'example.com/disk'"),
        ("WaitForFirstConsumer", {"storageClassName": "fast"}, "WaitForFirstConsumer", "waiting for first consumer"),
    ],
    ids=["no-class", "unknown-class", "no-provisioner", "first-consumer"],
)
def test_a_claim_is_told_what_it_waits_for(stage, mode, spec, reason, words):
    if mode:
        stage.create(CLASSES, make_class(mode=mode))
    assert claimed(stage, **spec)["status"] == {"phase": "Pending"}
    (told,) = stage.events_of("PersistentVolumeClaim", reason)
    assert words in told


def test_a_claim_and_a_volume_name_each_other(stage):
    stage.create(VOLUMES, make_volume())
    stage.run(1)
    assert phase(stage, VOLUMES, "disk") == "Available"
    claim, volume = claimed(stage), stage.get(VOLUMES, "", "disk")
    assert claim["spec"]["volumeName"] == "disk"
    assert claim["status"] == {"phase": "Bound", "accessModes": ["ReadWriteOnce"], "capacity": {"storage": "5Gi"}}
    assert annotations_of(claim) == {
        "pv.kubernetes.io/bind-completed": "yes",
        "pv.kubernetes.io/bound-by-controller": "yes",
    }
    assert volume["spec"]["claimRef"]["uid"] == claim["metadata"]["uid"]
    assert (volume["status"], annotations_of(volume)) == (
        {"phase": "Bound"},
        {"pv.kubernetes.io/bound-by-controller": "yes"},
    )


def test_a_volume_that_comes_later_is_taken_by_who_waits(stage):
    claimed(stage)
    stage.create(VOLUMES, make_volume())
    stage.run(2)
    assert phase(stage, CLAIMS, "data") == "Bound"


def test_two_claims_do_not_get_the_same_volume(stage):
    stage.create(VOLUMES, make_volume())
    stage.create(CLAIMS, make_claim("one", storageClassName=""))
    stage.create(CLAIMS, make_claim("two", storageClassName=""))
    stage.run(5)
    assert sorted(phase(stage, CLAIMS, name) for name in ("one", "two")) == ["Bound", "Pending"]


def test_what_a_person_bound_is_not_signed_by_the_controller(stage):
    stage.create(VOLUMES, make_volume(claimRef={"namespace": "default", "name": "data"}))
    stage.create(VOLUMES, make_volume("smaller", "1Gi"))
    claim = claimed(stage, volumeName="disk")
    assert claim["status"]["phase"] == "Bound"
    assert "pv.kubernetes.io/bound-by-controller" not in annotations_of(claim) | annotations_of(
        stage.get(VOLUMES, "", "disk")
    )


def test_a_claim_that_names_a_volume_too_small_waits_and_says_why(stage):
    stage.create(VOLUMES, make_volume(size="500Mi"))
    assert claimed(stage, volumeName="disk")["status"]["phase"] == "Pending"
    assert stage.events_of("PersistentVolumeClaim", "VolumeMismatch") == [
        'Cannot bind to requested volume "disk": requested PV is too small'
    ]


def test_a_claim_without_a_class_gets_the_default_one_when_that_comes(stage):
    stage.api("delete", CLASSES, "", "standard")
    stage.create(CLAIMS, make_claim())
    stage.run(1)
    assert "storageClassName" not in stage.get(CLAIMS, "default", "data")["spec"]
    default = {"storageclass.kubernetes.io/is-default-class": "true"}
    stage.create(CLASSES, make_class() | {"metadata": {"name": "fast", "annotations": default}})
    stage.run(2)
    assert stage.get(CLAIMS, "default", "data")["spec"]["storageClassName"] == "fast"


def delete_claim(stage):
    stage.api("delete", CLAIMS, "default", "data")
    stage.run(5)


def test_claim_that_names_a_released_volume_says_why_it_waits(stage):
    stage.create(VOLUMES, make_volume())
    stage.run(1)
    claimed(stage)
    delete_claim(stage)
    assert claimed(stage, volumeName="disk")["status"]["phase"] == "Pending"
    assert stage.events_of("PersistentVolumeClaim", "FailedBinding") == [
        'volume "disk" already bound to a different claim.'
    ]


def test_a_retained_volume_is_released_and_nobody_elses_until_it_is_freed(stage):
    stage.create(VOLUMES, make_volume())
    claimed(stage)
    delete_claim(stage)
    assert phase(stage, VOLUMES, "disk") == "Released"
    assert claimed(stage)["status"]["phase"] == "Pending"
    stage.patch(VOLUMES, "", "disk", {"spec": {"claimRef": None}})
    stage.run(2)
    assert phase(stage, CLAIMS, "data") == "Bound"


@pytest.mark.parametrize(
    ("spec", "reason", "why"),
    [
        (
            {"persistentVolumeReclaimPolicy": "Recycle"},
            "VolumeFailedRecycle",
            "No recycler plugin found for the volume!",
        ),
        (
            {"persistentVolumeReclaimPolicy": "Delete", "nfs": {"server": "x", "path": "/"}},
            "VolumeFailedDelete",
            'error getting deleter volume plugin for volume "disk": no deletable volume plugin matched',
        ),
        (
            {"persistentVolumeReclaimPolicy": "Delete", "hostPath": {"path": "/mnt/data"}},
            "VolumeFailedDelete",
            "host_path deleter only supports /tmp/.+ but received provided /mnt/data",
        ),
    ],
    ids=["recycle", "nfs", "host-path"],
)
def test_a_volume_that_cannot_be_reclaimed_fails(stage, spec, reason, why):
    stage.create(VOLUMES, make_volume(**spec))
    claimed(stage)
    delete_claim(stage)
    assert stage.get(VOLUMES, "", "disk")["status"] == {"phase": "Failed", "message": why}
    assert stage.events_of("PersistentVolume", reason) == [why]


def test_a_claim_whose_volume_is_gone_is_lost(stage):
    stage.create(VOLUMES, make_volume())
    claimed(stage)
    stage.api("delete", VOLUMES, "", "disk")
    stage.run(1)
    assert phase(stage, VOLUMES, "disk") == "Bound"  # protected
    stage.patch(VOLUMES, "", "disk", {"metadata": {"finalizers": None}})
    stage.run(2)
    assert phase(stage, CLAIMS, "data") == "Lost"
    (told,) = stage.events_of("PersistentVolumeClaim", "ClaimLost")
    assert told == "Bound claim has lost its PersistentVolume. Data on the volume is lost!"


def test_a_claim_grows_only_if_its_class_lets_it(stage):
    stage.create(VOLUMES, make_volume())
    claimed(stage)
    with pytest.raises(Forbidden, match="only dynamically provisioned pvc can be resized"):
        stage.patch(CLAIMS, "default", "data", {"spec": {"resources": {"requests": {"storage": "9Gi"}}}})
