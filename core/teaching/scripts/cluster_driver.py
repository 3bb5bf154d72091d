"""Applies the commands of a script to its cluster: shell lines, faults and the clock."""

from dataclasses import replace
from typing import TYPE_CHECKING

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.errors import ApiError
from core.linux.kernel.inodes import Tree
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.history import checkpoints, forks
from core.simulator.engine.injection import dispatch
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.engine.loop import clock_changes, control
from core.simulator.faults import NothingToDo, UnknownTarget
from core.terminal.kubectl.cli.invocation import error_text
from core.terminal.kubectl.client import Client
from core.terminal.workstation.script_shell import ScriptShell

if TYPE_CHECKING:
    from core.analysis.by_hand.model import Action


class Declined(Exception):
    """The cluster rejected a command. The message is the terminal output, which the script may expect."""


class ClusterDriver:
    """Acts on a live cluster as the user `login`. Subclasses use virtual time."""

    def __init__(self, cluster: Cluster, login: str = "") -> None:
        self.cluster = cluster
        self.login = login
        self._shell: ScriptShell | None = None
        self._files: Tree = {}

    def now(self) -> float:
        """Return the cluster's virtual time."""
        self.cluster.refresh_from_db()
        return WallClock().now(self.cluster)

    def look(self) -> ClusterView:
        """Return a view of the current cluster."""
        return ClusterView.of(self.cluster)

    def client(self) -> Client:
        """Return the API client that the script uses. Raises ApiError."""
        return Client.of(self.cluster, self.login)

    def do_by_hand(self, action: Action) -> str:
        """Perform an action of a role that is taken over, and return its message. Raises Declined."""
        # Few scripts need these, and they would delay the start.
        from core.analysis.by_hand.model import BadAction
        from core.analysis.by_hand.sending import perform

        try:
            return perform(self.look(), action, self.client())
        except ApiError as error:
            raise Declined(error_text(error)) from None
        except BadAction as error:
            raise Declined(f"error: {error}") from None

    def workstation(self) -> ScriptShell:
        """Return the workstation of the script, which starts on first use."""
        if self._shell is None:
            self._shell = self._create_workstation()
            self._shell.home.add(self._files)
        return self._shell

    def reset_workstation(self, files: Tree) -> None:
        """Give the next command a new workstation, with only these files in its home directory."""
        if self._shell is not None:
            self._shell.close()
        self._shell, self._files = None, files

    def home_files(self) -> Tree:
        """Return the files in the workstation's home directory."""
        return dict(self._files) if self._shell is None else self._shell.home.files()

    def _create_workstation(self) -> ScriptShell:
        raise NotImplementedError

    def checkpoint(self) -> Checkpoint:
        """Return the current state, with its recent history."""
        return checkpoints.present(self.cluster)

    def reset(self, state: Checkpoint) -> None:
        """Restore a state, with the clock paused."""
        row = state.cluster.with_values(paused=True, speed=Cluster.read(self.cluster.pk).speed)
        forks.reset(self.cluster, replace(state, cluster=row), by=self.login)

    def turn(self, verb: str, *ends: str) -> str:
        """Inject or recover from a fault, and return the result message. Raises Declined."""
        try:
            return self.act(verb, *ends)
        except (NothingToDo, UnknownTarget) as error:
            raise Declined(str(error)) from None

    def act(self, verb: str, *ends: str) -> str:
        """Apply a fault verb of a script. Raises NothingToDo or UnknownTarget."""
        if verb == dispatch.DRAIN and len(ends) == 1:  # an exercise must go on, whatever Pods the learner has added
            ends = (*ends, dispatch.FORCE)
        return dispatch.do(self.cluster, verb, *ends, by=self.login)

    def pace(self, speed: float) -> None:
        """Set the speed of the clock, in virtual seconds per second. 0 pauses it."""
        if not speed:
            control.pause(self.cluster)
            return
        control.set_speed(self.cluster, speed)
        control.resume(self.cluster, keeps_stop=True)

    def stop_at(self, time: float | None, *, pauses: bool = False) -> None:
        """Let the clock run only until a virtual time, or remove that limit. With `pauses`, it is then paused."""
        clock_changes.stop_at(self.cluster, time, pauses=pauses)

    def current_speed(self) -> float:
        """Return the virtual seconds that pass in a second while the clock runs."""
        return Cluster.read(self.cluster.pk).speed
