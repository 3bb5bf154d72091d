"""Runs the shell commands of a live demo as jobs, on a copy of its cluster in virtual time.

So a command also ends while the clock is paused. The copy replaces the cluster in the transaction that stores the
demo's progress, so the command takes effect completely and once, or not at all. If someone has changed the cluster
meanwhile, the playback discards the copy, and runs the command on a new one.
"""

from core.journal.actors import SENT_BY_PERSON
from core.journal.events import ClockSet, Continued, Intervened
from core.linux.kernel.inodes import Tree
from core.models.store import store
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle.checkpoint import Checkpoint, put_back, take
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.requesters import requester_of
from core.teaching.labs.runner import jobs
from core.teaching.labs.runner.actions import ActionFailed
from core.teaching.labs.runner.cluster_driver import ClusterDriver
from core.teaching.labs.runner.virtual_cluster import VirtualCluster
from core.terminal.workstation.shell_result import ShellResult


class LiveDriver(ClusterDriver):
    """Acts on a cluster that the workers run."""

    _copy: Checkpoint | None = None
    _copied_revision = 0
    _copied_entry = 0

    def bash(self, line: str, stdin: str, files: Tree) -> tuple[ShellResult, Tree]:
        """Run the line on a copy, which `commit` applies. Raises ActionFailed."""
        try:
            with jobs.using(JobClient("set-up", requester_of(self.cluster))):
                outcome, self._copy = jobs.call_deferred(run_on_copy, lambda: (self._take(), line, stdin, files))
        except jobs.JobFailed as error:
            raise ActionFailed(str(error)) from None
        return outcome

    def is_result_outdated(self) -> bool:
        """Components and Pods do the same work on the copy. The cluster stays locked until the transaction ends."""
        if self._copy is None:
            return False
        with store.transaction(self.cluster.pk) as row:
            writes = row.revisions.filter(SENT_BY_PERSON, revision__gt=self._copied_revision)
            actions = row.journal.filter(seq__gt=self._copied_entry, kind__in=(Intervened.kind, ClockSet.kind))
            return actions.exists() or writes.exists()

    def commit(self) -> None:
        """Replace the cluster with the copy on which the last action ran, if it used one."""
        if self._copy is not None:
            put_back(self._copy, self.cluster)
            forks.announce_continuation(self.cluster, Continued("demo", self.cluster.name))
            self._copy = None

    def _take(self) -> Checkpoint:
        state = take(self.cluster)
        (row,) = state.cluster
        self._copied_revision, self._copied_entry = row["revision"], row["journal_seq"]
        return state


def run_on_copy(state: Checkpoint, line: str, stdin: str, files: Tree) -> tuple[tuple[ShellResult, Tree], Checkpoint]:
    """In a job: return the outcome of `bash`, and the cluster afterward."""
    copy = VirtualCluster.restore(state, is_watched=True)
    outcome = copy.bash(line, stdin, files)
    copy.save()
    return outcome, take(copy.cluster, now=copy.now())
