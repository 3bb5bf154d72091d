"""The output of a debrief's diagnostic path, from a copy of the cluster as the drill opened."""

import logging
from collections.abc import Sequence
from functools import lru_cache

from core.models import Cluster, SavedCheckpoint
from core.simulator.engine.history import checkpoints
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.drills.steps import Clue
from core.teaching.scripts.jobs import JobFailed, call
from core.teaching.scripts.virtual_cluster import VirtualCluster

logger = logging.getLogger(__name__)

LINES_MAX = 80
LINES_SHOWN = 9  # until the learner asks for more
LINE_MAX = 600  # characters
OMITTED = "…"


def path_outputs(cluster: Cluster, path: tuple[Clue, ...]) -> list[tuple[Clue, str]]:
    """Pair each command with its output. If that cannot be reproduced, use the part that the author names."""
    outputs = _outputs(cluster.pk, cluster.started, path) if path else []
    return [
        (clue, output if contains(output, clue.shows) else f"{OMITTED} {clue.shows} {OMITTED}")
        for clue, output in zip(path, outputs, strict=True)
    ]


@lru_cache(512)
def _outputs(cluster_id: int, started: float, path: tuple[Clue, ...]) -> list[str]:
    """`started` is part of the cache key, because a restored database can reuse an ID."""
    if first := SavedCheckpoint.objects.filter(cluster_id=cluster_id).order_by("id").first():
        try:
            return call(run_path, checkpoints.opened(first), path)
        except JobFailed as error:
            logger.warning("cannot run the diagnostic path in cluster %s: %s", cluster_id, error)
    return [""] * len(path)


def run_path(state: Checkpoint, path: Sequence[Clue]) -> list[str]:
    """Return the output of each command. Call it in a job."""
    with VirtualCluster.restore(state) as cluster:
        return [excerpt(cluster.shell(clue.run).output, clue.shows) for clue in path]


def excerpt(output: str, shows: str, most: int = LINES_MAX) -> str:
    """Return at most `most` lines around the first one that contains `shows`."""
    lines = output.rstrip().splitlines()
    found = next((number for number, line in enumerate(lines) if contains(line, shows)), 0)
    start = max(0, min(found - most // 2, len(lines) - most))
    end = start + most
    kept = [line if len(line) <= LINE_MAX else line[:LINE_MAX] + OMITTED for line in lines[start:end]]
    return "\n".join([OMITTED] * (start > 0) + kept + [OMITTED] * (end < len(lines)))


def contains(output: str, shows: str) -> bool:
    """Compare as the proofs do: runs of spaces count as one."""
    return bool(output) and " ".join(shows.split()) in " ".join(output.split())
