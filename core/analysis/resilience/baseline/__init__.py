"""Prepares the running application from which the run of each fault starts.

`plan.py` holds the objects to deploy. `supplying.py` adds what they need, and records each assumption. `deployment.py`
creates them. `startup.py` waits for the Pods, and `users.py` starts the requests. `live.py` starts from a cluster instead.

Start with: `deployment.py`.
"""

from core.analysis.resilience.baseline.deployment import deploy
from core.analysis.resilience.baseline.live import from_checkpoint
from core.analysis.resilience.baseline.model import Baseline

__all__ = ["Baseline", "deploy", "from_checkpoint"]
