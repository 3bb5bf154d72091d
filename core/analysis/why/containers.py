"""The containers of a pod as their kubelet reported them last, init containers first."""

from collections.abc import Iterator
from dataclasses import dataclass, field

from core.lib.kube.objects import Obj
from core.lib.kube.pods import container_statuses, containers_of


@dataclass(frozen=True, slots=True)
class Reported:
    """`waiting`, `ended` and `last_end` are those parts of its status, `{}` where they do not apply."""

    spec: Obj
    waiting: Obj = field(default_factory=dict)
    ended: Obj = field(default_factory=dict)
    last_end: Obj = field(default_factory=dict)
    restarts: int = 0
    is_ready: bool = False

    @property
    def name(self) -> str:
        """Its own in the pod."""
        return str(self.spec["name"])


def reported(pod: Obj) -> Iterator[Reported]:
    """Of a container that nobody has reported, the spec only."""
    by_name = container_statuses(pod)
    for spec in containers_of(pod["spec"]):
        report = by_name.get(spec["name"], {})
        now, before = report.get("state") or {}, report.get("lastState") or {}
        ended = now.get("terminated") or {}
        yield Reported(
            spec=spec,
            waiting=now.get("waiting") or {},
            ended=ended,
            last_end=ended or before.get("terminated") or {},
            restarts=report.get("restartCount", 0),
            is_ready=bool(report.get("ready")),
        )
