"""Which controllers are off, and the buttons that turn a controller off and on."""

from core.analysis.gaps.availability import disabled_by_faults
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX
from core.lib.language import tr, trc
from core.simulator.faults.controller_names import NAMES
from core.simulator.faults.controllers import loop_of
from core.web.dashboard.inspect.panel import Act


def off_states(view: ClusterView) -> dict[str, str]:
    """Return a word for each control loop of the controller manager that is off."""
    managers = (part for part in view.parts.values() if part.kind == CONTROLLER_MANAGER)
    loops = [loop for part in managers for loop in part.disabled_loops]
    loops += map(loop_of, disabled_by_faults(view))
    states = dict.fromkeys(loops, trc("state of a controller", "disabled"))
    return states | {role.value: tr("taken over") for role in view.manual_roles}


def switch_acts(view: ClusterView, loop: str) -> tuple[Act, ...]:
    """Return *Disable* or *Enable* for a controller, unless a user has taken it over."""
    if loop not in NAMES or loop in view.manual_roles:
        return ()
    if loop in off_states(view):
        return (Act("enable", CONTROLLER_PREFIX + loop, label=tr("Enable")),)
    return (Act("disable", CONTROLLER_PREFIX + loop, label=tr("Disable")),)


def repair_acts(view: ClusterView) -> tuple[Act, ...]:
    """Return a button for each controller that a fault has disabled."""
    acts = (Act("enable", target) for target in disabled_by_faults(view))
    return tuple(Act(act.verb, act.target, label=act.order) for act in acts)
