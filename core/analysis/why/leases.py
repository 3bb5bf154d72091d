"""The scheduler and the controller manager run, but do no work, after they have lost their Leases."""

from core.analysis.why.answer import Clause, fails
from core.analysis.why.formatting import ago
from core.analysis.why.view import View
from core.journal.events import LeaseLost
from core.kubernetes.client.leaderelection import LEASE_SECONDS, NAMESPACE
from core.kubernetes.controllers.cluster.leaderelection import ControllerManagerLease
from core.kubernetes.scheduler.leaderelection import SchedulerLease
from core.lib.kube.controlplane import kind_of
from core.lib.kube.resources import LEASES
from core.lib.language import tr

NAMES = {"scheduler": SchedulerLease.lease_name, "controller-manager": ControllerManagerLease.lease_name}
LOSSES_MAX = 6  # one for each scheduler and controller manager of three control plane nodes


def lost_lease(view: View, kind: str) -> Clause | None:
    """Return a clause if the leader of this kind has lost its Lease, and no process has acquired it since."""
    lease = view.objects.get(LEASES, NAMESPACE, NAMES[kind]) if kind in NAMES else None
    age = view.age(lease.get("spec", {}).get("renewTime")) if lease else None
    if age is None or age <= LEASE_SECONDS:
        return None
    if not any(
        kind_of(past.event.target) == kind and past.age < age for past in view.journal(LeaseLost, most=LOSSES_MAX)
    ):
        return None
    text = tr(
        "The Lease {name} was last renewed {ago}, and its component does no work without it",
        name=NAMES[kind],
        ago=ago(age),
    )
    return fails(text, f"object/{LEASES}/{NAMESPACE}/{NAMES[kind]}", "spec.renewTime")
