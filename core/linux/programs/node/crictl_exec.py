"""The two ends of `crictl exec`. Four pipes join them: input, output, errors and the exit status."""

from collections.abc import Sequence
from contextlib import suppress

from core.linux.kernel.calls import System
from core.linux.kernel.calls.descriptors import FIRST_FREE, STDERR, STDIN, STDOUT
from core.linux.kernel.errors import SIGNALED, Signal, SystemCallError
from core.linux.programs.kubelet.runc import FAILED_EXEC_STATUS, failed_exec_output

STATUS = 3


def run(system: System, container: str, argv: Sequence[str], *, stdin: bool, tty: bool) -> int:
    """On the node: start a command in a container, pass its input and output, and return its status."""
    system.host_call("cri/exec", id=container, argv=argv, tty=tty, first_fd=FIRST_FREE)
    targets = {STDIN: FIRST_FREE + STDIN, FIRST_FREE + STDOUT: STDOUT, FIRST_FREE + STDERR: STDERR}
    if not stdin:
        system.close(targets[STDIN])
    for state in system.loop(open=[fd for fd in targets if stdin or fd != STDIN]):
        for fd in system.poll(state["open"]):
            if not (data := system.read(fd)):
                state["open"].remove(fd)
                system.close(targets[fd] if fd == STDIN else fd)
            else:
                with suppress(SystemCallError):
                    system.write(data, targets[fd])
        if state["open"] in ([], [STDIN]):
            break
    return int(system.read_all(FIRST_FREE + STATUS) or SIGNALED + Signal.KILL)


def in_container(system: System) -> None:
    """In the container: run the command, and report its status."""
    try:
        status = system.run(system.argv, fds={STATUS: None})
    except SystemCallError as error:
        system.write(failed_exec_output(system, system.argv) or f"{error}\n", STDERR)
        status = FAILED_EXEC_STATUS
    system.write(str(status), STATUS)
