"""docs/reference/workloads.md names what the code knows."""

import pytest

from core.kubernetes.runtime.annotations import ANNOTATION, SETTINGS
from tests.support.machine import ROOT

pytestmark = pytest.mark.quick

TEXT = (ROOT / "docs/reference/workloads.md").read_text()


def test_every_annotation_is_documented() -> None:
    assert [name for name in SETTINGS if f"`{ANNOTATION}{name}: " not in TEXT] == []
