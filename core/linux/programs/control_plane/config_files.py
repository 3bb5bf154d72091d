"""Reads the file that `--config` gives to the scheduler or to kube-proxy. `config_files.toml` declares the fields."""

from pathlib import Path

from core.lib.kube.settings.feature_gates import gate_error
from core.lib.kube.settings.fields import Fields, decode
from core.lib.kube.settings.go_types import rejected_item
from core.lib.kube.settings.setting import read_declarations
from core.lib.kubeadm import documents

DECLARATIONS = Path(__file__).with_suffix(".toml")
KUBECONFIG = "clientConnection.kubeconfig"
API_VERSIONS = {
    "KubeSchedulerConfiguration": "kubescheduler.config.k8s.io/v1",
    "KubeProxyConfiguration": "kubeproxy.config.k8s.io/v1alpha1",
}


def read_config(text: str, kind: str) -> Fields:
    """Return the fields of a file. Raises ValueError if one is invalid."""
    settings = read_declarations(DECLARATIONS)[kind]
    fields = decode(documents.load_kind(text, kind, API_VERSIONS[kind]), settings, kind)
    if error := gate_error(fields.values.get("featureGates", {})):
        raise ValueError(error)
    for name, value in fields.values.items():
        if value != "" and (item := rejected_item(settings[name], value)) is not None:
            raise ValueError(f"{name}: Invalid value: {item}: {settings[name].message(item)}")
    return fields


def unused_fields(fields: Fields, kind: str) -> list[str]:
    """Return the fields that have no effect. An empty one stands for its default."""
    settings = read_declarations(DECLARATIONS)[kind]
    given = ((settings[name], value) for name, value in fields.values.items())
    return [each.name for each, value in given if (value or each.fixed is True) and not each.is_simulated(value)]
