"""Finds the fault or the edit of a manifest that has turned a controller off."""

from core.analysis.gaps.availability import disabled_by_faults, panel_of
from core.analysis.incidents.candidates import Candidate, best
from core.analysis.incidents.changes import ChangeLog
from core.analysis.incidents.component_inputs import of_disabled_loops
from core.analysis.incidents.inputs import Faults
from core.analysis.incidents.onsets import Onset
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.controlplane import CONTROLLER_MANAGER, CONTROLLER_PREFIX
from core.models import DISABLED, TAKEN_OVER


def flag_cause(view: ClusterView, log: ChangeLog, target: str) -> Candidate | None:
    """Return the cause for a disabled controller, or for a controller manager that lacks one.

    A fault that has ended on one node is still the cause on a node that started with its flag.
    """
    found, process = best(log, of_disabled_loops(view, target), None), view.parts.get(target)
    if found or process is None:
        return found
    targets = (CONTROLLER_PREFIX + loop for loop in process.disabled_loops)
    faults = [Faults(each, (DISABLED, TAKEN_OVER)) for each in targets]
    return best(log, faults, Onset(view.now - process.age, has_worked=False))


def cause_behind(view: ClusterView, log: ChangeLog, address: str) -> Candidate | None:
    """Return `flag_cause` for the subject at which an explanation ends, if that subject fits."""
    if address in disabled_by_faults(view):
        return flag_cause(view, log, address)
    if address != panel_of(CONTROLLER_MANAGER):
        return None
    managers = (part for part in view.parts.values() if part.kind == CONTROLLER_MANAGER)
    causes = (flag_cause(view, log, part.target) for part in managers if part.disabled_loops)
    return next(filter(None, causes), None)
