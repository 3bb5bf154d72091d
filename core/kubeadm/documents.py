"""Read and write the YAML files of a node."""

from typing import Any

from core.apimachinery import plainyaml
from core.kube.go import yaml

DEPTH_MAX = 32
SIZE_MAX = 1 << 16


def dump(document: dict[str, Any]) -> str:
    """Return YAML as kubeadm writes it: sorted keys, and no line folding."""
    return yaml.dump(document)


def load(text: str) -> dict[str, Any]:
    """Return the mapping in a file that a user may have edited. Raises ValueError."""
    if len(text) > SIZE_MAX:
        raise ValueError("yaml: the file is too large")
    document = plainyaml.load(text.encode(errors="replace"), DEPTH_MAX)[0]
    if document is not None and not isinstance(document, dict):
        raise ValueError("json: cannot unmarshal a value that is not a mapping into Go value of type struct")
    return document or {}
