"""The values in the table of references. They are cached and shared, so they are immutable and untranslated."""

from enum import StrEnum
from typing import NamedTuple

from core.lib.kube.checks import Address as Address
from core.lib.kube.checks import Field as Field
from core.lib.kube.checks import Path as Path
from core.lib.language import Phrase

DNS_METRICS = ("kube-system", "kube-dns"), 9153  # closed only because CoreDNS's metrics are not simulated


class State(StrEnum):
    """Whether a reference finds what it needs."""

    MET = "met"
    WAITING = "waiting"
    STALE = "stale"
    BROKEN = "broken"
    UNKNOWN = "unknown"


class Kind(StrEnum):
    """The kinds of reference. Each comment names source and target. A template can take the place of a Pod."""

    SELECTOR = "selector"  # Service → labels of Pods
    WORKLOAD_SELECTOR = "workload-selector"  # workload → labels of Pods
    POLICY_SELECTOR = "policy-selector"  # NetworkPolicy → labels of the Pods that it isolates
    POLICY_PEER = "policy-peer"  # peer in a NetworkPolicy's rule → labels of Pods
    BUDGET_SELECTOR = "budget-selector"  # PodDisruptionBudget → labels of Pods
    SERVICE_NAME = "service-name"  # StatefulSet → its headless Service
    BACKEND = "backend"  # Ingress or HTTPRoute → port of a Service
    PARENT = "parent"  # HTTPRoute → Gateway
    CLASS = "class"  # Ingress or Gateway → its class
    TLS = "tls"  # Ingress or Gateway → Secret
    TARGET_PORT = "target-port"  # Service → containers, each with its listening ports as the value
    PROBE = "probe"  # probe → containers of the same Pod, likewise
    VARIABLE = "variable"  # entry of `env` or `envFrom` → key; one for each variable, whose name is the source's value
    MOUNT = "mount"  # entry of `volumeMounts` → key; one for each file, whose path is the source's value
    PULL_SECRET = "pull-secret"  # Pod → Secret
    CLAIM = "claim"  # entry of a Pod's `volumes` → PersistentVolumeClaim
    VOLUME = "volume"  # claim → PersistentVolume
    CLAIM_REF = "claim-ref"  # Released or reserved volume → claim
    STORAGE_CLASS = "storage-class"  # claim or volume → StorageClass
    VOLUME_NODE = "volume-node"  # volume → labels of nodes
    REQUEST = "request"  # Pod → allocatable resource or host ports of nodes
    NODE_AFFINITY = "node-affinity"  # Pod → labels or names of nodes
    POD_AFFINITY = "pod-affinity"  # Pod → labels of Pods
    TOLERATION = "toleration"  # Pod → taints of nodes
    QUOTA = "quota"  # workload → ResourceQuota
    SERVICE_ACCOUNT = "service-account"  # Pod → ServiceAccount
    SUBJECT = "subject"  # binding → ServiceAccount
    ROLE = "role"  # binding → rules of a role
    ADMISSION_POLICY = "admission-policy"  # binding → validating or mutating admission policy
    OWNER = "owner"  # dependent → owner, which can be a custom resource
    SCALE_TARGET = "scale-target"  # autoscaler → workload
    METRIC = "metric"  # autoscaler → requests of the workload's Pods
    RELEASE = "release"  # object → newest Secret of its Helm release, whose name is the desired value
    DEFINITION = "definition"  # custom resource → CustomResourceDefinition
    HOST = "host"  # setting of a Pod → the Service that it names
    CALL = "call"  # caller → its target, or what refused it


class Reference(NamedTuple):
    """A field that needs something from other objects. It never holds a Secret's value.

    found            the fields that match; if the reference is broken, the nearest ones that do not
    is_optional      whether the source also works if the reference is not met
    missing          the object that the source names, if it does not exist
    actual           the value of a variable or file in the container; None if it is unknown or hidden
    is_confidential  whether `actual` and the found values come from a ConfigMap or Secret
    reason           one sentence about the state; a reference that is met has none
    """

    kind: str
    source: Field
    desired: str
    found: tuple[Field, ...]
    state: State
    is_optional: bool = False
    missing: Field | None = None
    actual: str | None = None
    is_confidential: bool = False
    reason: Phrase | None = None

    @property
    def message(self) -> str:
        """The reason in the reader's language."""
        return self.reason.translated() if self.reason else ""

    @property
    def is_problem(self) -> bool:
        """Whether it is broken and not optional."""
        return self.state == State.BROKEN and not self.is_optional

    def unmet(self, reason: Phrase, state: State = State.BROKEN) -> Reference:
        """Return a copy that is broken, or in another state, for this reason."""
        return self._replace(state=state, reason=reason)
