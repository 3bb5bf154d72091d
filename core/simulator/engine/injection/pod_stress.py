"""CPU and memory stress: one hidden process in each affected container uses the sum of its faults.

As with Chaos Mesh, the process ends with its container, and a restarted container runs without it.
"""

from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.stats import MIB
from core.kubernetes.runtime.tasks import Tasks
from core.lib.impairments import Links
from core.lib.impairments.kinds.cpu_stress import CPU_STRESS
from core.lib.impairments.kinds.memory_stress import MEMORY_STRESS
from core.linux.kernel import outside
from core.linux.kernel.usage import ONE_CORE
from core.linux.programs.kubelet import STRESSOR


def sync_stressors(tasks: Tasks, links: Links, now: float) -> None:
    """Start, replace and end the stress processes to match the active faults."""
    for task in list(tasks.kernel.tasks.values()):
        if (container := tasks.disks[task.pod.node].containers.get(task.id)) is None:
            continue
        wanted = _wanted_usage(container, links)
        current = next((each.state for each in task.state.processes if each.program == STRESSOR), {})
        if current == wanted or tasks.running(container, now) is None:
            continue
        outside.end_hidden(tasks.kernel, task, lambda process: process.program == STRESSOR)
        if wanted:
            outside.start_hidden(tasks.kernel, task, STRESSOR, wanted, max(now, container.started_at or now))
        tasks.kernel.note_change(task)
        tasks.usage_changed(task)


def _wanted_usage(container: Container, links: Links) -> dict[str, float]:
    faults = [
        fault
        for fault in links.faults_at(f"pod/{container.pod}")
        if container.created_at < fault.since and fault.settings.matches_container(container.name)
    ]
    cores = sum(fault.amount for fault in faults if fault.kind == CPU_STRESS.kind)
    size = sum(fault.amount for fault in faults if fault.kind == MEMORY_STRESS.kind)
    return {"cpu_millis": cores * ONE_CORE, "memory_mib": size / MIB} if cores or size else {}
