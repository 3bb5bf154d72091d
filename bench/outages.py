"""The CPU time of the most expensive check among the repairs of all outages."""

import time
from collections.abc import Iterator

from bench.inline import temporary_database

SEED = 1


def check_seconds() -> Iterator[float]:
    """Yield the time of each check. As for a learner, it includes any set-up that the check must repeat."""
    from core.teaching.drills.drill_lab import DrillLab
    from core.teaching.drills.overload import after_solution
    from core.teaching.drills.setup import set_up
    from core.teaching.drills.verdict import judge
    from core.teaching.exercise_format.loading.registry import lab_named, outage_names
    from core.teaching.scripts.virtual_cluster import START

    for name in outage_names():
        drill = DrillLab(lab_named(name, SEED))
        broken = set_up(drill.lab.beginning, drill.scripts.setup, SEED, START)
        for repair in drill.scripts.repairs:
            state = after_solution(broken, repair).state
            began = time.process_time()
            verdict = judge(state, drill.expectations(broken.state.time, broken.baseline))
            assert not verdict.problems, (name, verdict)
            yield time.process_time() - began


if __name__ == "__main__":
    with temporary_database():
        print("outage_check_cpu_s", max(check_seconds()))
