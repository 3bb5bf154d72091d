"""The ClusterConfiguration, from the ConfigMap `kubeadm-config` or from the file that `--config` names."""

from typing import Any, NamedTuple

from core.kernel.calls import System
from core.kube.go.duration import parse_duration
from core.kubeadm import documents, objects, pki, skew, versions
from core.kubeadm.config import ClusterConfig
from core.kubeadm.versions import Version
from core.programs.kubeadm import node
from core.programs.kubeadm.api import Api
from core.programs.kubeadm.node import KubeadmError

READING = 'Reading configuration from the "kubeadm-config" ConfigMap in namespace "kube-system"...'
VERSION, VALIDITY = "kubernetesVersion", "certificateValidityPeriod"


class Configuration(NamedTuple):
    """The document, and the two fields that you can change in the simulator. `validity` is in seconds."""

    document: dict[str, Any]
    version: Version
    validity: float

    def refuse_customization(self, system: System) -> None:
        """End the process if any other field was changed, because it would have no effect."""
        usual = documents.load(objects.cluster_configuration(ClusterConfig(0, 0)))
        for field, value in self.document.items():
            if value and field not in (VERSION, VALIDITY) and value != usual.get(field):
                system.not_simulated(f"changing {field} in the ClusterConfiguration")


def from_cluster(api: Api) -> Configuration:
    """Return the configuration that the cluster stores."""
    return _parse(api.system, api.config_text("kubeadm-config", "ClusterConfiguration"))


def from_file(system: System, path: str) -> Configuration:
    """Return the configuration in a file."""
    text = node.read(system, path)
    if text is None:
        raise KubeadmError(f'unable to read config from "{path}": open {path}: no such file or directory')
    return _parse(system, text)


def _parse(system: System, text: str) -> Configuration:
    kubeadm = node.version_of(system, "kubeadm")
    try:
        document = documents.load(text)
        validity = parse_duration(str(document[VALIDITY])) if VALIDITY in document else pki.YEAR
    except ValueError as error:
        raise KubeadmError(f"failed to decode cluster configuration data: {error}") from None
    if not document.get("kind") or not document.get("apiVersion"):
        raise KubeadmError("invalid configuration: kind and apiVersion is mandatory information that must be specified")
    if validity <= 0:
        raise KubeadmError(f"{VALIDITY}: Invalid value: must be greater than zero")
    version = versions.parse(str(document.get(VERSION, kubeadm)))
    if version is None:
        raise KubeadmError(f'couldn\'t parse Kubernetes version "{document[VERSION]}"')
    if version < (oldest := skew.oldest_supported(kubeadm)):
        raise KubeadmError(
            "this version of kubeadm only supports deploying clusters with the control plane version "
            f">= {str(oldest).removeprefix('v')}. Current version: {version}"
        )
    return Configuration(document, version, validity)
