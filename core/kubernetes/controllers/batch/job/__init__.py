"""The Job controller: runs Pods until the desired number have succeeded. Owns Pods.

The controller watches Jobs and Pods. It runs at most `parallelism` Pods until `completions` have succeeded, too many
have failed, or `activeDeadlineSeconds` has passed. Without `completions`, one Pod must succeed and the others must
terminate. An Indexed Job needs one success for each index. A failed Pod is replaced after 10 s, doubling up to 10
minutes.

A Job finishes in two steps. It first gets the condition SuccessCriteriaMet or FailureTarget, and then Complete or
Failed when its last Pod has terminated. A finished Job keeps its Pods, so that you can read their logs.

- `controller.py`: the watches, and one reconciliation
- `jobpods.py`: classifies and counts the Job's Pods
- `conditions.py`, `policies.py`: decide whether the Job finishes, and why
- `indexes.py`: the completions of an Indexed Job
- `tracking.py`: the finalizer that ensures each Pod is counted once

Upstream: `pkg/controller/job`. Here, the backoff and the failures of an index are computed from the existing Pods, so
deleting those Pods resets them.

Start with: `controller.py`.
"""

from core.kubernetes.controllers.batch.job.conditions import finished_at, is_finished
from core.kubernetes.controllers.batch.job.controller import JobController

__all__ = ["JobController", "finished_at", "is_finished"]
