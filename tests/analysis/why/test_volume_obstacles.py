"""The explanation of a claim says why a volume that looks right does not match."""

import pytest

from core.analysis.incidents.explanations import explain
from tests.support.analysis.why.servers import manifest, started, text_of
from tests.support.traffic.clusters import view_of

pytestmark = [pytest.mark.quick, pytest.mark.django_db]
COMMON = {"accessModes": ["ReadWriteOnce"], "storageClassName": "slow"}


def explained(capacity: str, request: str):
    volume = {"capacity": {"storage": capacity}, "hostPath": {"path": "/data"}}
    claim = {"resources": {"requests": {"storage": request}}}
    objects = [
        manifest("PersistentVolume", "disk", spec=COMMON | volume),
        manifest("PersistentVolumeClaim", "data", spec=COMMON | claim),
    ]
    return explain(view_of(started(objects)), "claim/default/data")


@pytest.mark.parametrize(("capacity", "has_hint"), [("1G", True), ("500Mi", False), ("1M", False)])
def test_sizes_that_differ_only_in_their_unit_are_told_apart(capacity, has_hint):
    assert ("1G is less than 1Gi" in text_of(explained(capacity, "1Gi"))) == has_hint


def test_the_evidence_is_the_field_that_differs():
    assert explained("1G", "1Gi").clauses[0].evidence.what == "spec.resources.requests.storage"
