"""Admission plugins, which can change or reject a write after it is authorized.

Each plugin is one file and one row in `registry.py`. All plugins mutate before any validates, in the order of the real
server (`pkg/kubeapiserver/options/plugins.go`), and each records what it did in the request's trace. `chain.py` runs
them, and `switching.py` enables or disables one for a cluster.

Start with: `base.py`.
"""

from core.kubernetes.apiserver.admission.base import Attempt
from core.kubernetes.apiserver.admission.chain import admit_subresource, mutate, validate

__all__ = ["Attempt", "admit_subresource", "mutate", "validate"]
