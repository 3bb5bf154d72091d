"""Compares what is desired with what exists, and names the control loop that must close each gap.

`survey.py` takes a `ClusterView` and returns its gaps, which `model.py` defines. The other modules find them with the
components' own functions, and never read a workload's `status`, which a stopped controller leaves stale.
`availability.py` finds what keeps a loop from working, and `words.py` describes a gap.

Start with: `survey.py`.
"""

from core.analysis.gaps.availability import Unavailability, loop_unavailability
from core.analysis.gaps.model import Gap, GapKind, Reason, ReplicaCounts
from core.analysis.gaps.survey import gaps_of, replica_counts
from core.analysis.gaps.words import describe

__all__ = [
    "Gap",
    "GapKind",
    "Reason",
    "ReplicaCounts",
    "Unavailability",
    "describe",
    "gaps_of",
    "loop_unavailability",
    "replica_counts",
]
