"""docs/reference/workloads.md names what the code knows."""

from pathlib import Path

from core.kubernetes.runtime.annotations import ANNOTATION, SETTINGS

TEXT = (Path(__file__).parents[2] / "docs" / "reference/workloads.md").read_text()


def test_every_annotation_is_documented() -> None:
    assert [name for name in SETTINGS if f"`{ANNOTATION}{name}: " not in TEXT] == []
