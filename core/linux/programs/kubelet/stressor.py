"""The process of an injected CPU or memory stress. It counts toward its container's usage and limits."""

from core.linux.kernel.calls import System


def main(system: System) -> None:
    """Use the CPU and the memory in the process's state until the fault ends."""
    system.use(cpu_millis=system.state["cpu_millis"], memory_mib=system.state["memory_mib"])
    system.sleep(None)
