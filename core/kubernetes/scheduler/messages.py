"""The sentence a user reads when no node was found: how many nodes, and how many for which reason.

`0/5 nodes are available: 1 node(s) had untolerated taint {key: value}, 4 Insufficient cpu.`; as `framework.FitError`.
"""

import re
from collections import Counter
from collections.abc import Iterable, Mapping

from core.kubernetes.scheduler.framework import Status

NO_NODES = "no nodes available to schedule pods"
ABSENT = "node(s) didn't satisfy plugin(s) [{plugins}]"


def fit_error(total: int, reasons: Mapping[str, int]) -> str:
    """`0/3 nodes are available: 1 …, 2 ….` Sorted as text, number first, as the real one does."""
    sentence = f"0/{total} nodes are available:"
    listed = sorted(f"{count} {reason}" for reason, count in reasons.items())
    return f"{sentence} {', '.join(listed)}." if listed else sentence


def histogram(verdicts: Iterable[Status]) -> Counter[str]:
    """How many nodes gave each reason; one node may give several."""
    return Counter(reason for verdict in verdicts for reason in verdict.reasons)


def node_count_of(message: str) -> int:
    """Return the `total` of a message from `fit_error`, or 0 for any other message."""
    found = re.match(r"0/(\d{1,9}) nodes are available", message)
    return int(found[1]) if found else 0


def reasons_of(message: str) -> dict[str, int]:
    """The reasons that `fit_error` listed in a pod's condition, each with its number of nodes."""
    listed = re.match(r"\d+/\d+ nodes are available: (\d.+?)\.(?: |$)", message)
    found = re.findall(r"(\d+) (.+?)(?=, \d+ |$)", listed[1]) if listed else ()
    return {reason: int(count) for count, reason in found}
