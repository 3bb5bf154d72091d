"""Runs a built-in drill once in the server process, whose children then inherit the imports and caches."""

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.setup import set_up
from core.teaching.drills.verdict import Check
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.exercise_format.loading.registry import DRILLS
from core.teaching.scripts.virtual_cluster import START, VirtualCluster

SAMPLE = DRILLS / "37-service-unreachable"


def warm_up() -> None:
    """Set up the sample, repair it and judge it."""
    drill = DrillLab(read_lab(SAMPLE))
    broken = set_up(drill.lab.beginning, drill.scripts.setup, 0, START)
    with VirtualCluster.restore(broken.state) as cluster:
        cluster.play(drill.scripts.repairs[0])
        Check(cluster, drill.expectations(broken.state.time)).run()
