"""What the autoscaler remembers between scans. Its status ConfigMap stores this, for checkpoints and explanations."""

import json
from dataclasses import asdict, dataclass, field
from zlib import crc32

from core.lib.kube.objects import Obj, annotations_of

STATUS, TIMERS = "cluster-autoscaler-status", "cluster-viz.dev/autoscaler-timers"


@dataclass
class Timers:
    """The virtual times that one process of the autoscaler has recorded. `starts` identifies the process."""

    starts: int = 0
    last: dict[str, float] = field(default_factory=dict)  # the last `add`, `delete` and `failure`
    requested: dict[str, float] = field(default_factory=dict)  # unfinished scale-ups, by pool
    backoffs: dict[str, Obj] = field(default_factory=dict)  # `at`, `until`, `errorCode` and `errorMessage`, by pool
    unneeded: dict[str, float] = field(default_factory=dict)  # by node
    draining: dict[str, float] = field(default_factory=dict)  # by node
    daemon_requests: dict[str, dict[str, str]] = field(default_factory=dict)  # see `DaemonPods.requests`

    def encode(self) -> str:
        """Return the value of the annotation."""
        fields = asdict(self)
        if not self.daemon_requests:
            del fields["daemon_requests"]  # so the annotation of a stored cluster stays the same
        text = json.dumps(fields)
        return f"{crc32(text.encode())} {text}"


def stored_timers(status: Obj | None) -> Timers:
    """Return the timers in the status ConfigMap, unless a user has edited them."""
    checksum, _, text = (annotations_of(status) if status else {}).get(TIMERS, "").partition(" ")
    return Timers(**json.loads(text)) if text and checksum == str(crc32(text.encode())) else Timers()
