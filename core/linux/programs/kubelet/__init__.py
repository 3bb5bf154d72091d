"""What the kubelet and the container runtime run in a container: probes, hooks, the stop sequence and annotations.

They are hidden processes (`core.linux.kernel.outside.start_hidden`), and pass their results to the kubelet as reports.

Start with: `prober.py`.
"""

PROBER, HOOK, STOPPER = "kubelet/prober", "kubelet/hook", "kubelet/stopper"
ANNOTATIONS, LINGER = "kubelet/annotations", "kubelet/linger"
PLANNED_EXIT = "kubelet/planned-exit"
STRESSOR = "kubelet/stressor"

PROGRAMS: dict[str, str] = {
    PROBER: "prober:main",
    HOOK: "hook:main",
    STOPPER: "stopper:main",
    PLANNED_EXIT: "stopper:planned_exit",
    ANNOTATIONS: "annotations:main",
    STRESSOR: "stressor:main",
    LINGER: "annotations:linger",
    "kubelet/failed-exec": "runc:failed_exec",
}
