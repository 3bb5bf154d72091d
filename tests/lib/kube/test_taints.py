"""Taints and who tolerates them."""

import pytest

from core.lib.kube.taints import first_untolerated, tolerates

pytestmark = pytest.mark.quick

TAINT = {"key": "gpu", "value": "yes", "effect": "NoSchedule"}


@pytest.mark.parametrize(
    ("toleration", "expected"),
    [
        ({"key": "gpu", "value": "yes", "effect": "NoSchedule"}, True),
        ({"key": "gpu", "operator": "Equal", "value": "yes"}, True),
        ({"key": "gpu", "operator": "Exists"}, True),
        ({"operator": "Exists"}, True),
        ({"key": "gpu", "value": "no"}, False),
        ({"key": "cpu", "operator": "Exists"}, False),
        ({"key": "gpu", "operator": "Exists", "effect": "NoExecute"}, False),
        ({"value": "yes"}, False),
    ],
)
def test_toleration(toleration: dict[str, str], expected: bool) -> None:
    assert tolerates(toleration, TAINT) is expected
    assert (first_untolerated([TAINT], [toleration]) is None) is expected


def test_preferences_do_not_keep_pods_off() -> None:
    assert first_untolerated([{"key": "a", "effect": "PreferNoSchedule"}], []) is None
