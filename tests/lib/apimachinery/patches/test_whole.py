"""What all patches share."""

import pytest

from core.lib.apimachinery.patches import apply_patch
from core.lib.kube.errors import BadRequest
from core.lib.kube.requests import PatchType
from core.lib.kube.resources import REGISTRY

pytestmark = pytest.mark.quick

PODS = REGISTRY["pods"]


@pytest.mark.parametrize("patch_type", [PatchType.MERGE, PatchType.STRATEGIC])
@pytest.mark.parametrize("patch", [[], "x", 7, None])
def test_patches_that_are_no_objects_are_bad_requests(patch_type, patch):
    with pytest.raises(BadRequest):
        apply_patch(PODS, patch_type, {}, patch)
