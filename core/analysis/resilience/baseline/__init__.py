"""Prepares the running application from which the run of each fault starts.

`plan.py` holds the objects to deploy. The steps in `deployment.py` adapt them to the simulated cluster, and record each
assumption. `startup.py` waits for the Pods, and `users.py` starts the requests. `live.py` starts from a cluster instead.

Start with: `deployment.py`.
"""

from core.analysis.resilience.baseline.deployment import deploy
from core.analysis.resilience.baseline.live import from_checkpoint
from core.analysis.resilience.baseline.model import Baseline

__all__ = ["Baseline", "deploy", "from_checkpoint"]
