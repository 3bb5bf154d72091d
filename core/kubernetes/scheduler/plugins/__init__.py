"""The scheduler's plugins, one in each file.

The registry here lists the plugins of the default profile in the order in which they run, with the weights of the
scoring plugins. To add a plugin, add a file and a row.

Upstream: `pkg/scheduler/framework/plugins`. Ours take no arguments from a KubeSchedulerConfiguration.

Start with: `nodename.py`.
"""

from collections.abc import Callable

from core.kubernetes.scheduler.framework import Plugin
from core.kubernetes.scheduler.handle import Handle
from core.kubernetes.scheduler.plugins.defaultbinder import DefaultBinder
from core.kubernetes.scheduler.plugins.defaultpreemption import DefaultPreemption
from core.kubernetes.scheduler.plugins.dynamicresources import DynamicResources
from core.kubernetes.scheduler.plugins.imagelocality import ImageLocality
from core.kubernetes.scheduler.plugins.interpodaffinity import InterPodAffinity
from core.kubernetes.scheduler.plugins.nodeaffinity import NodeAffinity
from core.kubernetes.scheduler.plugins.nodename import NodeName
from core.kubernetes.scheduler.plugins.nodeports import NodePorts
from core.kubernetes.scheduler.plugins.noderesources import NodeResourcesBalancedAllocation, NodeResourcesFit
from core.kubernetes.scheduler.plugins.nodeunschedulable import NodeUnschedulable
from core.kubernetes.scheduler.plugins.nodevolumelimits import NodeVolumeLimits
from core.kubernetes.scheduler.plugins.podtopologyspread import PodTopologySpread
from core.kubernetes.scheduler.plugins.prioritysort import PrioritySort
from core.kubernetes.scheduler.plugins.schedulinggates import SchedulingGates
from core.kubernetes.scheduler.plugins.tainttoleration import TaintToleration
from core.kubernetes.scheduler.plugins.volumebinding import VolumeBinding
from core.kubernetes.scheduler.plugins.volumerestrictions import VolumeRestrictions
from core.kubernetes.scheduler.plugins.volumezone import VolumeZone

REGISTRY: dict[Callable[[Handle], Plugin], int] = {
    SchedulingGates: 0,
    PrioritySort: 0,
    NodeUnschedulable: 0,
    NodeName: 0,
    TaintToleration: 3,  # a soft taint outweighs everything else
    NodeAffinity: 2,
    NodePorts: 0,
    NodeResourcesFit: 1,
    VolumeRestrictions: 0,
    NodeVolumeLimits: 0,
    VolumeBinding: 0,
    VolumeZone: 0,
    PodTopologySpread: 2,  # the user's preferences outweigh resource scores
    InterPodAffinity: 2,
    DynamicResources: 0,
    DefaultPreemption: 0,
    NodeResourcesBalancedAllocation: 1,
    ImageLocality: 1,
    DefaultBinder: 0,
}
