"""The texts of an Invalid answer."""

import pytest

from core.lib.apimachinery.causes import duplicate, invalid, invalid_value, not_supported, required

pytestmark = pytest.mark.quick


def test_invalid_lists_every_cause_once() -> None:
    error = invalid(
        "Scale.autoscaling", "web", [invalid_value("spec.replicas", -1, "must be greater than or equal to 0")]
    )
    assert error.message == (
        'Scale.autoscaling "web" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0'
    )
    assert error.status["details"] == {
        "name": "web",
        "group": "autoscaling",
        "kind": "Scale",
        "causes": [
            {
                "reason": "FieldValueInvalid",
                "message": "Invalid value: -1: must be greater than or equal to 0",
                "field": "spec.replicas",
            }
        ],
    }
    several = invalid(
        "Pod", "", [required("a"), required("a"), duplicate("b", "x"), not_supported("c", "z", ("q", "p"))]
    )
    assert several.message == (
        'Pod "" is invalid: [a: Required value, b: Duplicate value: "x",'
        ' c: Unsupported value: "z": supported values: "q", "p"]'
    )
    assert "name" not in several.details
