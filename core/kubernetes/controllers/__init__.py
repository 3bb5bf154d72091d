"""The controllers of kube-controller-manager.

Each controller is one file or folder, and one row of `REGISTRY`. It receives the key of an object, reads the current
state from informers, and writes through the API server until the current state matches the desired state.

Upstream: `cmd/kube-controller-manager` and `pkg/controller`. Here, a controller runs as coroutines in virtual time, and
its `syncHandler` is called `reconcile`. The informers catch up with a controller's own writes before it reconciles
again, so no controller needs expectations. Each module lists its other differences.

Start with: `workloads/replicaset.py`.
"""

from core.kubernetes.client import Reconciler
from core.kubernetes.controllers.batch.cronjob import CronJobController
from core.kubernetes.controllers.batch.job import JobController
from core.kubernetes.controllers.batch.ttlafterfinished import TTLAfterFinishedController
from core.kubernetes.controllers.bootstrap.signer import BootstrapSignerController
from core.kubernetes.controllers.bootstrap.tokencleaner import TokenCleanerController
from core.kubernetes.controllers.certificates.approving import ApprovingController
from core.kubernetes.controllers.certificates.cleaner import CleanerController
from core.kubernetes.controllers.certificates.signing import SigningController
from core.kubernetes.controllers.cluster.clusterroleaggregation import ClusterRoleAggregationController
from core.kubernetes.controllers.cluster.disruption import DisruptionController
from core.kubernetes.controllers.cluster.garbagecollector import GarbageCollector
from core.kubernetes.controllers.cluster.leaderelection import ControllerManagerLease
from core.kubernetes.controllers.cluster.namespace import NamespaceController
from core.kubernetes.controllers.cluster.resourcequota import ResourceQuotaController
from core.kubernetes.controllers.cluster.rootca import RootCAPublisher
from core.kubernetes.controllers.cluster.serviceaccount import ServiceAccountController
from core.kubernetes.controllers.cluster.serviceaccounttoken import TokenController
from core.kubernetes.controllers.context import ManagerContext
from core.kubernetes.controllers.network.endpoints import EndpointsController
from core.kubernetes.controllers.network.endpointslice import EndpointSliceController
from core.kubernetes.controllers.network.endpointslicemirroring import EndpointSliceMirroringController
from core.kubernetes.controllers.network.servicecidrs import ServiceCIDRsController
from core.kubernetes.controllers.nodes.nodeipam import NodeIPAMController
from core.kubernetes.controllers.nodes.nodelifecycle import NodeLifecycleController
from core.kubernetes.controllers.nodes.nodettl import NodeTTLController
from core.kubernetes.controllers.nodes.tainteviction import TaintEvictionController
from core.kubernetes.controllers.pods.podgc import PodGCController
from core.kubernetes.controllers.volumes.attachdetach import AttachDetachController
from core.kubernetes.controllers.volumes.binder import PersistentVolumeController
from core.kubernetes.controllers.volumes.claimprotection import ClaimProtectionController
from core.kubernetes.controllers.volumes.ephemeral import EphemeralVolumeController
from core.kubernetes.controllers.volumes.expand import ExpandController
from core.kubernetes.controllers.volumes.volumeprotection import VolumeProtectionController
from core.kubernetes.controllers.workloads.autoscaler import AutoscalerController
from core.kubernetes.controllers.workloads.daemonset import DaemonSetController
from core.kubernetes.controllers.workloads.deployment import DeploymentController
from core.kubernetes.controllers.workloads.replicaset import ReplicaSetController
from core.kubernetes.controllers.workloads.replicationcontroller import ReplicationControllerController
from core.kubernetes.controllers.workloads.statefulset import StatefulSetController

__all__ = ["REGISTRY", "ManagerContext"]

REGISTRY: dict[str, type[Reconciler]] = {
    "namespace": NamespaceController,
    "serviceaccount": ServiceAccountController,
    "serviceaccount-token": TokenController,
    "root-ca-certificate-publisher": RootCAPublisher,
    "clusterrole-aggregation": ClusterRoleAggregationController,
    "resourcequota": ResourceQuotaController,
    "replicaset": ReplicaSetController,
    "replicationcontroller": ReplicationControllerController,
    "deployment": DeploymentController,
    "daemonset": DaemonSetController,
    "statefulset": StatefulSetController,
    "horizontalpodautoscaler": AutoscalerController,
    "job": JobController,
    "cronjob": CronJobController,
    "ttl-after-finished": TTLAfterFinishedController,
    "endpoints": EndpointsController,
    "endpointslice": EndpointSliceController,
    "endpointslice-mirroring": EndpointSliceMirroringController,
    "servicecidr": ServiceCIDRsController,
    "node": NodeLifecycleController,
    "nodeipam": NodeIPAMController,
    "ttl": NodeTTLController,
    "taint-eviction": TaintEvictionController,
    "disruption": DisruptionController,
    "persistentvolume": PersistentVolumeController,
    "attachdetach": AttachDetachController,
    "expand": ExpandController,
    "pvc-protection": ClaimProtectionController,
    "pv-protection": VolumeProtectionController,
    "ephemeral-volume": EphemeralVolumeController,
    "podgc": PodGCController,
    "garbagecollector": GarbageCollector,
    "csrsigning": SigningController,
    "csrapproving": ApprovingController,
    "csrcleaner": CleanerController,
    "bootstrapsigner": BootstrapSignerController,
    "tokencleaner": TokenCleanerController,
    "leader-election": ControllerManagerLease,
}


def families() -> dict[str, list[str]]:
    """Return the names of the controllers, grouped by their subpackage, such as `workloads` or `network`."""
    found: dict[str, list[str]] = {}
    for loop in REGISTRY.values():
        family, *_ = loop.__module__.removeprefix(f"{__name__}.").split(".")
        found.setdefault(family, []).append(loop.name)
    return found
