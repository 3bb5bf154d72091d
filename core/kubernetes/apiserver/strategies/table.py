"""Which strategy belongs to which resource; those not named here have the plain one."""

from typing import Any

from core.kubernetes.apiserver.processing.batch import Batch
from core.kubernetes.apiserver.strategies.base import Strategy
from core.kubernetes.apiserver.strategies.certificates import SigningRequestStrategy
from core.kubernetes.apiserver.strategies.definitions import DefinitionStrategy
from core.kubernetes.apiserver.strategies.jobs import JobStrategy
from core.kubernetes.apiserver.strategies.namespaces import NamespaceStrategy
from core.kubernetes.apiserver.strategies.pods import PodStrategy
from core.kubernetes.apiserver.strategies.secrets import SecretStrategy
from core.kubernetes.apiserver.strategies.services import ServiceStrategy
from core.lib.kube.objects import Obj
from core.lib.kube.resources import API_SERVICES, CRDS


class ReturnsDeleted(Strategy):
    """DELETE answers the object that was deleted, where others answer a Status."""

    returns_deleted = True


class BeginsPending(ReturnsDeleted):
    """Volumes and claims are pending until a controller brings them together."""

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Whatever status the client wrote."""
        obj["status"] = {"phase": "Pending"}


class NodeStrategy(Strategy):
    """A Node comes with its status: a kubelet registers with all that it knows (pkg/registry/core/node/strategy.go)."""

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """As it was sent."""


class ReplicationControllerStrategy(Strategy):
    """For compatibility with old clients, a deletion orphans the pods by default."""

    default_propagation = "Orphan"


class EventStrategy(Strategy):
    """The garbage collector does not watch Events, so it would never remove its finalizers from one."""

    collects_dependents = False


class NeedsVersion(Strategy):
    """Updates must say which state they were made for: of these, one that does not would undo somebody else's unseen."""

    unconditional_update = False


class VersionedReturnsDeleted(NeedsVersion, ReturnsDeleted):
    """An update needs a resourceVersion, and a deletion returns the object."""


class AccountStrategy(ReturnsDeleted):
    """A ServiceAccount refers to its Secrets by name only."""

    def prepare_create(self, obj: Obj, batch: Batch) -> None:
        """Drop the other fields of each reference."""
        if "secrets" in obj:
            obj["secrets"] = [{"name": secret["name"]} if "name" in secret else {} for secret in obj["secrets"]]

    def prepare_update(self, new: Obj, old: Obj, batch: Batch) -> None:
        """As on creation."""
        self.prepare_create(new, batch)


class KeepsLabels(Strategy):
    """A Deployment's status takes no labels along."""

    kept_by_status = ("labels",)


class DeploymentStrategy(KeepsLabels):
    """A change of annotations is a new generation too, because the controller copies them to the ReplicaSet."""

    def content(self, obj: Obj) -> Any:
        """Include the annotations."""
        return super().content(obj), obj["metadata"].get("annotations") or {}


class AttachmentStrategy(NeedsVersion):
    """The status takes nothing of the metadata along (metav1.ResetObjectMetaForStatus)."""

    kept_by_status = ("labels", "annotations", "finalizers", "ownerReferences")


class SliceStrategy(Strategy):
    """EndpointSlices count a change of labels as a new generation too: proxies select by them."""

    def content(self, obj: Obj) -> Any:
        """Labels along with the rest."""
        return super().content(obj), obj["metadata"].get("labels")


STRATEGIES: dict[str, Strategy] = {
    "namespaces": NamespaceStrategy(),
    "nodes": NodeStrategy(),
    "pods": PodStrategy(has_generation=True),
    "services": ServiceStrategy(),
    "endpoints": Strategy(has_status=False),
    "events": EventStrategy(has_status=False),
    "configmaps": Strategy(has_status=False),
    "secrets": SecretStrategy(has_status=False),
    "serviceaccounts": AccountStrategy(has_status=False),
    "podtemplates": ReturnsDeleted(has_generation=True, has_status=False),
    "resourcequotas": ReturnsDeleted(),
    "persistentvolumes": BeginsPending(),
    "persistentvolumeclaims": BeginsPending(),
    "replicationcontrollers": ReplicationControllerStrategy(has_generation=True),
    API_SERVICES: NeedsVersion(),
    CRDS: DefinitionStrategy(has_generation=True),
    "deployments.apps": DeploymentStrategy(has_generation=True),
    "replicasets.apps": Strategy(has_generation=True),
    "statefulsets.apps": Strategy(has_generation=True),
    "daemonsets.apps": Strategy(has_generation=True),
    "controllerrevisions.apps": Strategy(has_status=False),
    "jobs.batch": JobStrategy(has_generation=True),
    "cronjobs.batch": Strategy(has_generation=True),
    "certificatesigningrequests.certificates.k8s.io": SigningRequestStrategy(),
    "leases.coordination.k8s.io": NeedsVersion(has_status=False),
    "endpointslices.discovery.k8s.io": SliceStrategy(has_generation=True, has_status=False),
    "poddisruptionbudgets.policy": NeedsVersion(has_generation=True),
    "ingresses.networking.k8s.io": Strategy(has_generation=True),
    "networkpolicies.networking.k8s.io": Strategy(has_generation=True, has_status=False),
    "volumeattributesclasses.storage.k8s.io": ReturnsDeleted(has_status=False),
    "storageclasses.storage.k8s.io": ReturnsDeleted(has_status=False),
    "priorityclasses.scheduling.k8s.io": Strategy(has_generation=True, has_status=False),
    "mutatingwebhookconfigurations.admissionregistration.k8s.io": NeedsVersion(),
    "validatingwebhookconfigurations.admissionregistration.k8s.io": NeedsVersion(),
    "mutatingadmissionpolicies.admissionregistration.k8s.io": NeedsVersion(has_generation=True, has_status=False),
    "mutatingadmissionpolicybindings.admissionregistration.k8s.io": NeedsVersion(has_generation=True, has_status=False),
    "validatingadmissionpolicies.admissionregistration.k8s.io": NeedsVersion(has_generation=True),
    "validatingadmissionpolicybindings.admissionregistration.k8s.io": NeedsVersion(
        has_generation=True, has_status=False
    ),
    "runtimeclasses.node.k8s.io": NeedsVersion(),
    "csidrivers.storage.k8s.io": VersionedReturnsDeleted(),
    "csinodes.storage.k8s.io": NeedsVersion(),
    "csistoragecapacities.storage.k8s.io": NeedsVersion(),
    "volumeattachments.storage.k8s.io": AttachmentStrategy(),
}
