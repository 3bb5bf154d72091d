"""How a reconciliation words the fields that it changed."""

import pytest

from core.web.dashboard.reconciliations.writes import ChangedField

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("path", "old", "text"),
    [
        ("status.updatedReplicas", "4", "updatedReplicas: 4 → 0"),
        ("subsets[0].addresses[3].ip", "10.244.3.4", "addresses.ip: 10.244.3.4 → <none>"),
    ],
)
def test_removed_field_shows_its_old_value(path: str, old: str, text: str) -> None:
    assert ChangedField(path, old, None).text == text


def test_status_field_that_appears_empty_says_nothing() -> None:
    assert not ChangedField("status.terminatingReplicas", None, "0").is_telling
    assert ChangedField("status.terminatingReplicas", "1", "0").is_telling
    assert ChangedField("spec.replicas", None, "0").is_telling
