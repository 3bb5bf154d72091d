"""The scheduler and the controller manager run, but do no work, after they have lost their Leases."""

from core.analysis.gaps.availability import lost_lease_age
from core.analysis.why.answer import Clause, fails
from core.analysis.why.formatting import ago
from core.analysis.why.view import View
from core.kubernetes.client.leaderelection import NAMESPACE
from core.kubernetes.controllers.cluster.leaderelection import ControllerManagerLease
from core.kubernetes.scheduler.leaderelection import SchedulerLease
from core.lib.kube.resources import LEASES
from core.lib.language import tr

NAMES = {"scheduler": SchedulerLease.lease_name, "controller-manager": ControllerManagerLease.lease_name}


def lost_lease(view: View, kind: str) -> Clause | None:
    """Return a clause if the leader of this kind has lost its Lease, and no process has acquired it since."""
    age = lost_lease_age(view, kind)
    if age is None:
        return None
    text = tr(
        "The Lease {name} was last renewed {ago}, and its component does no work without it",
        name=NAMES[kind],
        ago=ago(age),
    )
    return fails(text, f"object/{LEASES}/{NAMESPACE}/{NAMES[kind]}", "spec.renewTime")
