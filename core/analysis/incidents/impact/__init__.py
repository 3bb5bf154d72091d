"""Computes the impact report of a fault from the journal and the revisions.

`measure` takes the `Records` since the fault, and returns an `Impact`: which component detected the fault, when the
cluster recovered, which Pods were replaced, which requests failed, and whether etcd lost an acknowledged write.

Real faults and predictions use the same code. Only `queries.py` reads the database.
Start with: `report.py`.
"""

from core.analysis.incidents.impact.records import EVENT_TYPES, RESOURCES, Records, Write
from core.analysis.incidents.impact.report import Impact, measure

__all__ = ["EVENT_TYPES", "RESOURCES", "Impact", "Records", "Write", "measure"]
