"""The text view's table of the work that the control loops have not done. The diagram draws the same list."""

from dataclasses import dataclass
from typing import Any

from core.analysis.gaps.availability import panel_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.controlplane import CONTROLLER_MANAGER
from core.lib.kube.resources import REGISTRY
from core.web.dashboard.feed.gaps import gaps_part

PANELS = {"pods": "pod", "nodes": "node", "services": "service"}


@dataclass(frozen=True, slots=True)
class UndoneWork:
    """One gap. The two subjects are the addresses of panels, and `held_by` is empty while its loop works."""

    kind: str
    key: str
    subject: str
    text: str
    component: str
    component_subject: str
    loop: str
    held_by: str


def undone_work(view: ClusterView, only: frozenset[str] | None = None) -> tuple[list[UndoneWork], int]:
    """Return the gaps, those that are held up first, and the count of omitted work. `only` keeps those of some subjects."""
    part = gaps_part(view)
    gaps = sorted(part["open"], key=lambda gap: gap["held_by"] is None)
    matching = (gap for gap in gaps if only is None or only & {_subject_of(gap), f"object/{gap['workload']}"})
    return list(map(_row, matching)), part.get("omitted", {}).get("work", 0)


def _subject_of(gap: dict[str, Any]) -> str:
    panel = PANELS.get(gap["resource"], f"object/{gap['resource']}")
    return f"{panel}/{gap['key']}"


def _row(gap: dict[str, Any]) -> UndoneWork:
    return UndoneWork(
        kind=REGISTRY[gap["resource"]].kind,
        key=gap["key"],
        subject=_subject_of(gap),
        text=gap["text"],
        component=gap["component"],
        component_subject=panel_of(gap["component"]),
        loop=gap["loop"] if gap["component"] == CONTROLLER_MANAGER else "",
        held_by=gap["held_by"]["text"] if gap["held_by"] else "",
    )
