"""The faults that an instructor adds to a live drill.

    added                           reads them
    scheduling, views               adds one to all clusters at the same cluster time

Start with: `added.py`.
"""

from core.teaching.classes.live_drills.faults.added import AddedFault, added_faults, announced

__all__ = ["AddedFault", "added_faults", "announced"]
