"""The Deployment controller: rolls out changes to the Pod template by scaling ReplicaSets. Owns ReplicaSets.

In the desired state, the ReplicaSet with the current template has all replicas. Each reconciliation scales the new
ReplicaSet up or the old ones down, as far as `maxSurge` and `maxUnavailable` allow, and writes the status. A change in
a ReplicaSet triggers the next step. Old ReplicaSets stay, with zero replicas, as the history for `kubectl rollout
undo`.

- `controller.py`: the watches, and one reconciliation
- `rollout.py`: the state of a Deployment and its ReplicaSets, and how one is scaled
- `strategies.py`, `sizes.py`: RollingUpdate, Recreate and proportional scaling
- `newset.py`: finds or creates the ReplicaSet with the current template
- `revisions.py`: revision numbers and the history limit
- `status.py`, `progress.py`: the status and its conditions

Upstream: `pkg/controller/deployment`. This controller ignores the deprecated rollback annotation, and deletes old
ReplicaSets only when the rollout is complete, even if the Deployment is paused.

Start with: `controller.py`.
"""

from core.kubernetes.controllers.workloads.deployment.controller import DeploymentController

__all__ = ["DeploymentController"]
