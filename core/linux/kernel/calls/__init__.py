"""The system calls of a simulated program.

A program is a function `main(system: System) -> int | None` that returns its exit status. Read `replay.py` before you
write one. A call that fails raises `SystemCallError`.

Start with: `replay.py`.
"""

from core.linux.kernel.calls.contents import ContentCalls
from core.linux.kernel.calls.files import FileCalls
from core.linux.kernel.calls.flows import FlowCalls
from core.linux.kernel.calls.host import HostCalls
from core.linux.kernel.calls.processes import ProcessCalls
from core.linux.kernel.calls.requests import RequestCalls
from core.linux.kernel.calls.serving import ServingCalls


class System(FileCalls, ContentCalls, ProcessCalls, RequestCalls, ServingCalls, FlowCalls, HostCalls):
    """One run of a process, from its last commit until it blocks or ends."""

    def public_address(self, name: str) -> str:
        """Return the address of a host on the internet that the simulator stands in for, or nothing."""
        return ""
