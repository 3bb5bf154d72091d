"""Who owns the claim of a StatefulSet's pod, by policy."""

import pytest

from core.kubernetes.controllers.workloads.retention import owners

pytestmark = pytest.mark.quick

OTHER = {"apiVersion": "v1", "kind": "ConfigMap", "name": "mine", "uid": "c"}


def thing(kind, name, uid, **spec):
    return {"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "uid": uid}, "spec": spec}


@pytest.mark.parametrize(
    ("deleted", "scaled", "while_wanted", "when_not"),
    [
        ("Retain", "Retain", "", ""),
        ("Delete", "Retain", "s", "s"),
        ("Retain", "Delete", "", "p"),
        ("Delete", "Delete", "s", "p"),
    ],
)
def test_a_claim_belongs_to_who_takes_it_along(deleted, scaled, while_wanted, when_not):
    owner = thing(
        "StatefulSet", "web", "s", persistentVolumeClaimRetentionPolicy={"whenDeleted": deleted, "whenScaled": scaled}
    )
    pod, claim = thing("Pod", "web-1", "p"), thing("PersistentVolumeClaim", "data-web-1", "x")
    claim["metadata"]["ownerReferences"] = [OTHER]
    for is_wanted, expected in ((True, while_wanted), (False, when_not), (True, while_wanted)):
        found = owners(owner, pod, claim, is_wanted=is_wanted)
        assert "".join(each["uid"] for each in found) == "c" + expected
        claim["metadata"]["ownerReferences"] = found
