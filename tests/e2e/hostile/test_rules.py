"""No rule raises: whatever conforms to its kind's schema is told what is wrong with it, or nothing."""

import pytest

from core.lib.apimachinery.decode import check
from core.lib.apimachinery.defaults import apply_defaults
from core.lib.apimachinery.schema import conform
from core.lib.apimachinery.structs import completed
from core.lib.apimachinery.validation import PARTS, validate_create, validate_update
from core.lib.kube.errors import ApiError
from tests.support.hostile.generators import stored_objects
from tests.support.hostile.samples import STORED, sample


@pytest.mark.parametrize("resource", STORED)
def test_rules_answer_whatever_conforms(resource: str) -> None:
    row = STORED[resource]
    old = sample(resource, "a")
    apply_defaults(row, old)
    old = completed(row, old)
    parts = ["", *(part for name, part in PARTS if name == resource)]
    for obj, status in stored_objects(resource, 60):
        if check([obj, status]):
            continue  # the decoder takes no such number or text
        if status:
            obj["status"] = status
        try:
            conform(row, obj)
        except ApiError:
            continue
        apply_defaults(row, obj)
        validate_create(row, obj)
        for part in parts:
            validate_update(row, obj, old, part, completed(row, obj))
            validate_update(row, old, completed(row, obj), part, old)
