"""The faults in the order of the report. The first has few and short runs, so that its row appears soon."""

from core.analysis.resilience.faults import bad_release, crash, dependency, drain, node, quorum, rollout, spike, zone

FAULTS = (
    drain.FAULT,
    node.FAULT,
    zone.FAULT,
    crash.FAULT,
    rollout.FAULT,
    bad_release.FAULT,
    dependency.SLOW,
    dependency.LOST,
    spike.FAULT,
    quorum.FAULT,
)
