"""The student's terminal in virtual time: one shell, which keeps its variables, directory and jobs between commands."""

import re
import shlex
import weakref

from core.linux.kernel import outside
from core.linux.kernel.encoding import from_text, to_text
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.loop.drive import Driver
from core.terminal.kubectl.cli.running import TIMED_OUT
from core.terminal.workstation.shell_result import ShellResult
from core.terminal.workstation.virtual_shell import OUTPUT_MAX, SECONDS_MAX, VirtualShell

END = "end of the command, status "
ENDED = re.compile(rf"{END}(\d+)\n")


class Terminal(VirtualShell):
    """After `exit`, or a command that does not end, the next command gets a new shell."""

    def __init__(self, driver: Driver, clock: ManualClock) -> None:
        super().__init__(driver, clock)
        self._bash: outside.Command | None = None
        weakref.finalize(self, self._loop.close)  # frees the loop's sockets even without `close`

    def enter(self, line: str) -> ShellResult:
        """Run a line to its end. The cluster's time passes while it waits."""
        kernel, output, deadline = self._kernel, "", self.clock.time + SECONDS_MAX
        kernel.run(self.clock.time)
        bash = self._bash = self._bash or outside.Command(kernel, kernel.task, ["bash"], stdin=True)
        bash.stdin.write(from_text(f'eval {shlex.quote(line)} </dev/null 2>&1; echo "{END}$?"\n'))
        while bash.status is None and self.clock.time < deadline and len(output) < OUTPUT_MAX:
            kernel.run(self.clock.time)
            self._dispatch()
            has_worked, printed = self._loop.work(), bash.stdout.read()
            output += printed
            if printed and (ended := ENDED.search(output)):
                return ShellResult(to_text(output[: ended.start()]), int(ended[1]))
            if not (has_worked or printed):
                self._let_time_pass()
        self._bash, status = None, bash.status
        bash.close()
        return ShellResult(to_text(output), TIMED_OUT if status is None else status)
