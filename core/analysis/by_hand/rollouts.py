"""The part of the ReplicaSet controller's job that a rollout waits for: reporting available Pods.

The Deployment controller reads `status.availableReplicas` before it scales an old ReplicaSet down.
At any other time, a stale status holds nothing up, so it is no work.
"""

from core.analysis.by_hand.model import Action, BadAction
from core.analysis.by_hand.plans import Plan, find, fine, short_name
from core.analysis.gaps import GapKind, Reason, gaps_of
from core.analysis.gaps.inventory import REPLICA_SETS
from core.analysis.gaps.survey import inventory_of
from core.analysis.gaps.workloads import claim_replicas
from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.client.calls import update_request
from core.kubernetes.controllers.workloads.deployment.sizes import available_of
from core.kubernetes.controllers.workloads.replicaset import ReplicaSetController
from core.lib.kube.objects import Obj, key_of
from core.lib.language import tr


def awaited_reports(view: ClusterView) -> dict[str, int]:
    """Return the number of available Pods of each ReplicaSet whose status misleads a rollout."""
    reports: dict[str, int] = {}
    for gap in gaps_of(view):
        if gap.kind is GapKind.REPLICA_SETS and gap.reason is Reason.TEMPLATE:
            deployment = find(view, gap.resource, gap.key)
            for owner in inventory_of(view).owned(deployment, REPLICA_SETS):
                available = available_of(_with_current_status(view, owner))
                if available != available_of(owner):
                    reports[str(key_of(owner))] = available
    return reports


def plan_report(view: ClusterView, action: Action) -> Plan:
    """Return the update of a ReplicaSet's status. Raises BadAction or ObjectMissing."""
    owner, name = find(view, REPLICA_SETS, action.subject), short_name(action.subject)
    current = _with_current_status(view, owner)
    if current == owner:
        raise BadAction(tr("The status of {name} is up to date.", name=name))
    return Plan(
        requests=[update_request(REPLICA_SETS, current, "status")],
        change=f"availableReplicas: {available_of(current)}",
        consequence=fine(tr("A rollout reads this number to decide when old Pods can go.")),
        done=tr("You updated the status of {name}.", name=name),
    )


def _with_current_status(view: ClusterView, owner: Obj) -> Obj:
    inventory = inventory_of(view)
    kept = claim_replicas(owner, inventory.owned(owner), inventory.orphans(owner)).kept
    status, _ = ReplicaSetController.counted_status(owner, kept, view.now)
    return owner | {"status": status}
