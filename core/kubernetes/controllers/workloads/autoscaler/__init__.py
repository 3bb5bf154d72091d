"""The horizontal Pod autoscaling controller: adjusts the replicas of a workload to keep its metrics at their targets.

Every 15 s, the controller reads the scale and the metrics. Each metric proposes a replica count (`proposals.py`,
`calculator.py`). The controller takes the largest, and limits the change by the autoscaler's `behavior`
(`behavior.py`).

Upstream: `pkg/controller/podautoscaler`. This controller supports only Resource and ContainerResource metrics, and
reconciles all autoscalers at the same multiples of 15 s.

Start with: `controller.py`.
"""

from core.kubernetes.controllers.workloads.autoscaler.controller import AutoscalerController

__all__ = ["AutoscalerController"]
