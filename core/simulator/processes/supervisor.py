"""The parent of the embedded processes: starts them, restarts what dies, forwards what they say, ends them all.

`manage.py up` becomes it by exec, so that it stays small: it imports no Django. The roles that `prefork` started are its
children from the beginning. All are killed when the parent dies, however it dies (`lifetime`): they may be abandoned
at any instruction, and a worker that waits for a Redis that is gone too would not heed SIGTERM.
"""

import argparse
import os
import select
import signal
import socket
import subprocess
import sys
import threading
import time
from dataclasses import dataclass, field

from core.lib.instance import restarts
from core.lib.instance.escaping import escaped_lines
from core.lib.instance.paths import PYTHON_ARGUMENTS
from core.simulator.processes.lifetime import HAS_DEATH_SIGNAL, die_with_parent, watched
from core.simulator.processes.sizing import WEB_VARIABLE, WORKER_VARIABLE

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
POLL = 1.0  # seconds between two checks for a restore
GRACE = 5.0  # seconds from SIGTERM to SIGKILL
RESTART_PAUSE = (0.2, 5.0)  # seconds before a restart: first, at most
STEADY = 20.0  # a child that lived this long starts over with the first pause

SUPERVISED_ROLES = ("web", "worker", "beat")
COMMANDS = {
    # role → what Python runs
    **{role: [*PYTHON_ARGUMENTS, "up", "--role", role] for role in SUPERVISED_ROLES},
    "demo": [*PYTHON_ARGUMENTS, "demo"],
}
# Redis exits at once if the locale in its environment is not installed.
REDIS_ENVIRONMENT = {"LC_ALL": "C"}
WORKER_NAME = "CLUSTER_VIZ_WORKER"


class Adopted:
    """A child started before this process became the supervisor: as much of `subprocess.Popen` as is needed here."""

    def __init__(self, pid: int, output: int) -> None:
        self.pid = pid
        self.stdin = None
        self.stdout = os.fdopen(output, errors="replace")
        self.returncode: int | None = None

    def poll(self) -> int | None:
        """Its exit code; None while it runs."""
        if self.returncode is None:
            ended, status = os.waitpid(self.pid, os.WNOHANG)
            if ended:
                self.returncode = os.waitstatus_to_exitcode(status)
        return self.returncode

    def terminate(self) -> None:
        """Ask it to end."""
        if self.poll() is None:
            os.kill(self.pid, signal.SIGTERM)

    def wait(self, timeout: float | None = None) -> int:
        """Raises subprocess.TimeoutExpired."""
        deadline = time.monotonic() + (float("inf") if timeout is None else timeout)
        while (code := self.poll()) is None:
            if time.monotonic() > deadline:
                raise subprocess.TimeoutExpired(str(self.pid), timeout or 0.0)
            time.sleep(0.02)
        return code


Process = subprocess.Popen[str] | Adopted


@dataclass
class Child:
    """One process to keep running. `once` children are not restarted (the demo)."""

    name: str
    command: list[str]
    once: bool = False
    environment: dict[str, str] = field(default_factory=dict)
    process: Process | None = None
    started: float = 0.0
    pause: float = RESTART_PAUSE[0]
    due: float = 0.0  # when to start it again, while it does not run
    done: bool = False


class Supervisor:
    """Keeps `children` running until it receives a stop signal. Those that `prefork` started are already running."""

    def __init__(self, children: list[Child]) -> None:
        self.children = children
        self.is_ending = False  # not an Event, whose lock a signal handler could deadlock on

    def run(self) -> int:
        """Keep the children running until SIGINT or SIGTERM; the exit code."""
        for number in STOP_SIGNALS:
            signal.signal(number, self._note_signal)
        signals, wakeup = os.pipe()
        poll = select.poll()  # `select` fails on descriptors above 1,023
        poll.register(signals, select.POLLIN)
        os.set_blocking(wakeup, False)
        signal.set_wakeup_fd(wakeup, warn_on_full_buffer=False)
        signal.signal(signal.SIGCHLD, lambda *_: None)  # only a signal with a handler is written to the pipe
        signal.pthread_sigmask(signal.SIG_UNBLOCK, STOP_SIGNALS)
        for child in self.children:
            if child.process is None:
                self.start(child)
            else:
                self.follow(child, child.process)
        while not self.is_ending:
            if restarts.is_requested():
                say("up", "stopping for a restore; the instance starts again afterwards")
                self.end_all()
                if not self.is_ending:
                    restarts.wait_and_start_again()
            for child in self.children:
                self.look_after(child)
            now = time.monotonic()
            restarts_in = [child.due - now for child in self.children if child.process is None and not child.done]
            if poll.poll(1000 * max(0.0, min([POLL, *restarts_in]))):
                os.read(signals, 1024)
        say("up", "stopping")
        self.end_all()
        return 0

    def _note_signal(self, *_: object) -> None:
        self.is_ending = True

    def start(self, child: Child) -> None:
        """Fork it, out of reach of the terminal's signals, but not of its parent's death."""
        process = subprocess.Popen(
            child.command if HAS_DEATH_SIGNAL else watched(child.command),
            env=os.environ | child.environment,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            stdin=subprocess.DEVNULL if HAS_DEATH_SIGNAL else subprocess.PIPE,
            text=True,
            errors="replace",
            start_new_session=True,  # Ctrl-C reaches the parent only, which ends them in order
            preexec_fn=die_with_parent if HAS_DEATH_SIGNAL else None,
        )
        self.follow(child, process)

    def follow(self, child: Child, process: Process) -> None:
        """A process that runs is the child's now: its output is forwarded from here on."""
        child.process, child.started = process, time.monotonic()
        threading.Thread(target=forward, args=(child.name, process), daemon=True).start()

    def look_after(self, child: Child) -> None:
        """Once around: note an end, and start again what is due. Who dies young waits longer each time."""
        process, now = child.process, time.monotonic()
        if process is None:
            # From this thread only: a child gets its death signal when the thread that forked it ends.
            if not child.done and now >= child.due:
                self.start(child)
            return
        if process.poll() is None:
            return
        if process.stdin is not None:
            process.stdin.close()  # ends its watcher
        child.process = None
        child.done = child.once and process.returncode == 0
        if child.done:
            return
        lived = now - child.started
        child.pause = RESTART_PAUSE[0] if lived > STEADY else min(child.pause * 2, RESTART_PAUSE[1])
        say("up", f"{child.name} exited with code {process.returncode}; restarting it in {child.pause:.1f} s")
        child.due = now + child.pause

    def end_all(self) -> None:
        """End what needs Redis before Redis, which was started first, so that nobody complains of its absence."""
        end(self.children[1:])
        end(self.children[:1])


def end(children: list[Child]) -> None:
    """SIGTERM, then SIGKILL for what is left."""
    running = [child.process for child in children if child.process and child.process.poll() is None]
    for process in running:
        process.terminate()
    deadline = time.monotonic() + GRACE
    for process in running:
        try:
            process.wait(max(0.0, deadline - time.monotonic()))
        except subprocess.TimeoutExpired:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()


def forward(name: str, process: Process) -> None:
    """Print what a child prints, line by line, until it closes its output."""
    assert process.stdout is not None
    for line in process.stdout:
        say(name, line.rstrip())


def say(name: str, text: str) -> None:
    """As `web | text`, so that all children share one terminal. A child's traceback can quote an object."""
    print(f"{name:>13} | {escaped_lines(text)}", flush=True)


def children_of(role: str) -> list[Child]:
    """Return as many processes of a role as the environment asks for: `worker`, `worker-2` and so on."""
    variable = {"web": WEB_VARIABLE, "worker": WORKER_VARIABLE}.get(role, "")
    machine = os.environ.get(WORKER_NAME) or socket.gethostname()
    suffixes = ["", *(f"-{number}" for number in range(2, int(os.environ.get(variable) or 1) + 1))]
    command = [sys.executable, *COMMANDS[role]]
    return [Child(role + suffix, command, environment={WORKER_NAME: machine + suffix}) for suffix in suffixes]


def main() -> int:
    """`--redis` is the command of the embedded server, `--adopt` a child that runs; the settings are in the environment."""
    parser = argparse.ArgumentParser()
    parser.add_argument("--redis", nargs=2, metavar=("EXECUTABLE", "CONFIGURATION"))
    parser.add_argument("--demo", action="store_true")
    parser.add_argument("--adopt", action="append", default=[])
    options = parser.parse_args()
    children = [Child("redis", options.redis, environment=REDIS_ENVIRONMENT)] if options.redis else []
    children += [child for role in SUPERVISED_ROLES for child in children_of(role)]
    if options.demo:
        children.append(Child("demo", [sys.executable, *COMMANDS["demo"]], once=True))
    entries = (text.split(":") for text in options.adopt)
    adopted = {name: Adopted(int(pid), int(output)) for name, pid, output in entries}
    for child in children:
        child.process = adopted.get(child.name)
    return Supervisor(children).run()


if __name__ == "__main__":
    sys.exit(main())
