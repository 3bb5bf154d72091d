"""Chaos Mesh objects, as pure functions: their validation, the Pods that they select, and the faults that they stand for.

The API server, the add-on's controller, `chaos start` and resilience reports all use this one mapping.
Reference: Chaos Mesh 2, `api/v1alpha1`, `pkg/selector` and `controllers`.

Start with: `experiment.py`.
"""

from core.lib.chaos_mesh.kinds import is_chaos_mesh, is_litmus
from core.lib.chaos_mesh.validation import check

__all__ = ["check", "is_chaos_mesh", "is_litmus"]
