"""What the flags and files of the serving kube-apiserver change in the handling of requests, in the `kubeadm` layout."""

from collections.abc import Sequence
from dataclasses import dataclass, field

from core.kubernetes.apiserver.availability import serving_row
from core.lib.apimachinery.serverconfig import admission, audit, encryption
from core.lib.apimachinery.serverconfig.decoding import ConfigError, decode
from core.lib.kube.controlplane import CONFIGURATION, node_of
from core.lib.kube.objects import Obj
from core.models import Cluster
from core.models.store import store

NODE_PORTS = range(30000, 32768)
PORTS = range(65536)
SETTINGS = {
    "audit": {"path": str, "rules": [audit.RULE]},
    "encryption": [encryption.RULE],
    "image_policy": {"url": str, "ca_bundle": str, "default_allow": bool},
    "node_ports": [int],
    "pod_security": admission.POD_SECURITY_SHAPE,
    "rejects_anonymous": bool,
}


@dataclass(frozen=True, slots=True)
class Configuration:
    """The settings from kube-apiserver's flags and files (see SETTINGS). `node` runs it, and is empty in a managed
    cluster.
    """

    node: str = ""
    audit: Obj = field(default_factory=dict)
    encryption: Sequence[Obj] = ()
    image_policy: Obj = field(default_factory=dict)
    node_ports: range = NODE_PORTS
    pod_security: Obj = field(default_factory=dict)
    rejects_anonymous: bool = False


DEFAULT = Configuration()


class ConfigurationCache:
    """Reads a cluster's configuration again only when its components have changed."""

    def __init__(self, cluster_id: int) -> None:
        self._cluster_id = cluster_id
        self._is_managed = False
        self._known = (-1, DEFAULT)

    @property
    def last(self) -> Configuration:
        """The configuration that was read last."""
        return self._known[1]

    def of(self, cluster: Cluster) -> Configuration:
        """Return the configuration according to a recently read row."""
        if not cluster.is_kubeadm:
            self._is_managed = True
            return DEFAULT
        known = self._known
        if known[0] != cluster.topology:
            known = self._known = (cluster.topology, _load(cluster))
        return known[1]

    def current(self) -> Configuration:
        """Return the configuration for a caller without a row. A managed cluster costs no query."""
        try:
            return DEFAULT if self._is_managed else self.of(store.cluster(self._cluster_id))
        except Cluster.DoesNotExist:
            return DEFAULT


def _load(cluster: Cluster) -> Configuration:
    if (row := serving_row(cluster)) is None:
        return DEFAULT
    try:
        settings = decode(row.settings.get(CONFIGURATION), SETTINGS, [])
    except ConfigError:  # an imported cluster can hold any settings
        settings = {}
    ports = settings.pop("node_ports", None) or NODE_PORTS
    return Configuration(
        node_of(row.target), node_ports=PORTS[max(1, ports[0]) : ports[-1] + 1] or NODE_PORTS, **settings
    )
