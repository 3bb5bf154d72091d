"""The cluster with which an exercise starts."""

from dataclasses import dataclass

from core.kube.objects import Obj


@dataclass(frozen=True, slots=True)
class Beginning:
    """The initial cluster of a lab or demo."""

    members: int
    workers: int
    profile: str
    objects: tuple[Obj, ...]
    layout: str = "managed"
