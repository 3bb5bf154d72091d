"""Which of several volumes a claim gets."""

import pytest

from core.lib.kube.volumematching import best_match, mismatch
from tests.support.volumes import make_claim, make_volume

pytestmark = pytest.mark.quick


def free(*arguments, **more):
    return make_volume(*arguments, **more) | {"status": {"phase": "Available"}}


def wish(**more):
    claim = make_claim(**{"storageClassName": "", **more})
    claim["metadata"]["uid"] = "u1"
    return claim


VOLUMES = {
    "small": free("small", "1Gi"),
    "middle": free("middle", "5Gi"),
    "big": free("big", "50Gi"),
    "of a class": free("of-a-class", "5Gi", storageClassName="fast"),
    "raw": free("raw", "4Gi", volumeMode="Block"),
    "shared": free("shared", "3Gi", "ReadWriteMany"),
    "green": free("green", "60Gi", meta={"labels": {"colour": "green"}}),
    "of another": free("of-another", "2Gi", claimRef={"namespace": "default", "name": "other", "uid": "u2"}),
    "released": free("released", "2Gi") | {"status": {"phase": "Released"}},
}


@pytest.mark.parametrize(
    ("claim", "name"),
    [
        pytest.param(wish(size="2Gi"), "middle", id="the smallest that is big enough"),
        pytest.param(wish(size="1Gi"), "small", id="just enough"),
        pytest.param(wish(size="100Gi"), None, id="nothing so big"),
        pytest.param(wish(storageClassName="fast"), "of-a-class", id="of its class"),
        pytest.param(wish(volumeMode="Block"), "raw", id="of its volume mode"),
        pytest.param(wish(mode="ReadWriteMany"), "shared", id="with its access mode"),
        pytest.param(wish(selector={"matchLabels": {"colour": "green"}}), "green", id="by its labels"),
        pytest.param(wish(selector={"matchLabels": {"colour": "red"}}), None, id="no such labels"),
    ],
)
def test_a_claim_gets_the_smallest_volume_that_does(claim, name):
    found = best_match(VOLUMES.values(), claim)
    assert (found["metadata"]["name"] if found else None) == name


def test_a_volume_that_is_kept_for_the_claim_goes_before_a_smaller_one():
    kept = free("kept", "50Gi", claimRef={"namespace": "default", "name": "data"})
    assert best_match([*VOLUMES.values(), kept], wish()) is kept


def test_a_volume_that_is_kept_for_a_namesake_is_not_the_claims():
    kept = free("kept", claimRef={"namespace": "default", "name": "data", "uid": "of one that is gone"})
    assert best_match([kept], wish()) is None


def test_only_what_is_kept_is_taken_while_the_first_consumer_is_awaited():
    assert best_match(VOLUMES.values(), wish(), reserved_only=True) is None


def test_a_volume_that_another_pod_is_about_to_get_is_left_to_it():
    assert best_match(VOLUMES.values(), wish(), taken={"small"})["metadata"]["name"] == "middle"


@pytest.mark.parametrize(
    ("volume", "why"),
    [
        (make_volume(size="500Mi"), "requested PV is too small"),
        (make_volume(storageClassName="fast"), "storageClassName does not match"),
        (make_volume(volumeMode="Block"), "incompatible volumeMode"),
        (make_volume(mode="ReadOnlyMany"), "incompatible accessMode"),
        (make_volume(meta={"deletionTimestamp": "2026-01-01T00:00:00Z"}), 'the volume is marked for deletion "disk"'),
        (make_volume(), ""),
    ],
    ids=lambda value: value if isinstance(value, str) else "",
)
def test_what_is_wrong_with_a_volume_is_said(volume, why):
    assert mismatch(volume, wish()) == why
