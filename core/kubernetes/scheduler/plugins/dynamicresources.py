"""DynamicResources: the part of Dynamic Resource Allocation (DRA) that shows in a FailedScheduling message.

Upstream: `pkg/scheduler/framework/plugins/dynamicresources`. Ours never allocates a ResourceClaim, because the
simulated cluster has no device drivers. It only returns the upstream PostFilter message for a Pod without claims.
"""

from collections.abc import Mapping

from core.kubernetes.scheduler.framework import Code, CycleState, PostFilter, PostFilterResult, Status
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.podinfo import PodInfo

NO_CLAIMS = "no new claims to deallocate"


class DynamicResources(PostFilter):
    """The PostFilter plugin that adds `no new claims to deallocate` to a FailedScheduling message."""

    name = "DynamicResources"
    NOTHING_TO_DO = Status(Code.UNSCHEDULABLE, (NO_CLAIMS,), name)

    def __init__(self, handle: Handle) -> None:
        """Create the plugin, which does not use the framework handle."""

    def post_filter(self, state: CycleState, pod: PodInfo, verdicts: Mapping[str, Status]) -> PostFilterResult | Status:
        """Report that there is no ResourceClaim to deallocate."""
        return self.NOTHING_TO_DO
