"""Formats and parses the FailedScheduling message, such as `0/4 nodes are available: 4 Insufficient cpu.`

Upstream: `FitError` in `pkg/scheduler/framework`.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping

from core.kubernetes.scheduler.framework import Status

NO_NODES = "no nodes available to schedule pods"
ABSENT = "node(s) didn't satisfy plugin(s) [{plugins}]"


def fit_error(total: int, reasons: Mapping[str, int]) -> str:
    """Return the message `0/N nodes are available: …` from the node count of each reason, sorted as text."""
    sentence = f"0/{total} nodes are available:"
    listed = sorted(f"{count} {reason}" for reason, count in reasons.items())
    return f"{sentence} {', '.join(listed)}." if listed else sentence


def histogram(verdicts: Iterable[Status]) -> Counter[str]:
    """Count the rejected nodes by reason. One node can have several reasons."""
    return Counter(reason for verdict in verdicts for reason in verdict.reasons)


def node_count_of(message: str) -> int:
    """Return N from the message `0/N nodes are available`, or 0 for any other message."""
    found = re.match(r"0/(\d{1,9}) nodes are available", message)
    return int(found[1]) if found else 0
