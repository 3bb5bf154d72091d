"""The released names whose values are grouped by worker role. `names.py` puts them at their old paths."""

from collections import UserDict
from collections.abc import Iterable, Mapping
from typing import Any

from core.models import Cluster
from core.simulator.engine import capacity
from core.simulator.engine.components import CONTROL_LOOPS, NODE_LOCAL, LoopFactory, Unit, desired_units
from core.simulator.engine.roles import CONTROL_PLANE, NODES, ROLES, role_of


class LoopsWithRoles(UserDict[str, Any]):
    """A writable view of `CONTROL_LOOPS` in which each value is a role and the control loops."""

    def __getitem__(self, kind: str) -> tuple[str, tuple[LoopFactory, ...]]:
        return NODES if kind in NODE_LOCAL else CONTROL_PLANE, self.data[kind]

    def __setitem__(self, kind: str, value: tuple[str, tuple[LoopFactory, ...]]) -> None:
        self.data[kind] = value[1]


LOOPS = LoopsWithRoles()
LOOPS.data = CONTROL_LOOPS


def units_of(role: str, *arguments: Any, **keywords: Any) -> list[Unit]:
    """Return the `desired_units` of either the control plane or the nodes."""
    return [unit for unit in desired_units(*arguments, **keywords) if role_of(unit.node) == role]


def absent_roles(running: Iterable[Cluster], driven: Mapping[str, float], wall: float) -> list[str]:
    """Return the roles for which `capacity.is_worker_absent` is true, given the wall time at which each last ran."""
    clusters = list(running)
    return [role for role in ROLES if capacity.is_worker_absent(clusters, driven.get(role, 0.0), wall)]


def currently_absent_roles() -> list[str]:
    """Return both roles if all workers are stopped or missing, and otherwise none."""
    from core.simulator.processes import load_monitor

    return list(ROLES) if load_monitor.is_worker_absent() else []
