"""Performs the commands of a solution as a student would, on a cluster in virtual time."""

from collections.abc import Callable
from functools import partial
from typing import TYPE_CHECKING

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import Continued
from core.models import Cluster, LabRun
from core.simulator.engine.history import forks
from core.teaching.authoring.solutions.editor import Editor
from core.teaching.exercise_format.model.lab import Lab, find_step
from core.teaching.exercise_format.model.setups import Setup
from core.teaching.exercise_format.model.step import StepResult, StepStatus
from core.teaching.expressions.cel_context import mark
from core.teaching.runs.goal_checks import check_now
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.records import Record
from core.teaching.runs.setup_runner import SETTLE
from core.teaching.scripts import actions
from core.teaching.scripts.actions import ActionContext, Do, Words, filled
from core.teaching.scripts.scenario import Exchange
from core.teaching.scripts.script import is_action
from core.teaching.scripts.virtual_cluster import START, ScriptFailed, VirtualCluster
from core.terminal.kubectl.manifest.resources import requests_for
from core.terminal.workstation.history import HISTORY
from core.terminal.workstation.shell_result import ShellResult

if TYPE_CHECKING:
    from core.terminal.workstation.virtual_shell import VirtualShell

SEED = 1
NODES_READY, READING = 1.0, 60.0  # virtual seconds before and after the lab's objects are created
FOREVER = 1e12  # a watched cluster journals fine detail, which some goals read
END = "the end"


class VirtualSession(LabSession):
    """A lab run that only moves forward, and runs set-ups in its own cluster. A failed one raises ScriptFailed."""

    def __init__(self, lab: Lab, cluster: VirtualCluster) -> None:
        self._cluster, self.home_files = cluster, cluster.home_files
        super().__init__(LabRun.objects.create(cluster=cluster.cluster, lab=lab.name), lab, self._view)

    def judge(self) -> StepResult:
        """Check the step first, if it has command goals."""
        if self.can_check:
            check_now(self, self._cluster.state(), self.home_files())
        return super().judge()

    def shell_history(self) -> str:
        """Return the history in the home directory that is in memory."""
        return "".join(inode.data for path, inode in self.home_files().items() if path == HISTORY)

    def _view(self, cluster: Cluster) -> ClusterView:
        return ClusterView.for_judging(cluster, self._cluster.now())

    def _begin(self) -> None:
        if self.step.setup is None:
            super()._begin()
            return
        if self.step.setup.is_implicit and self.record(self.step):  # the application has started
            return
        play_setup(self._cluster, self.step.setup, is_first=not self.run.steps)
        self.refresh()
        self._open(Record(mark(self.cluster_view)))


def play_setup(cluster: VirtualCluster, setup: Setup, *, is_first: bool) -> None:
    """Run a set-up and journal it, so that no incident names it as its cause. Raises ScriptFailed."""
    base = 0 if is_first or setup.is_hidden else cluster.look().cluster.revision
    cluster.play(setup.script)
    cluster.run(SETTLE)
    forks.record_at(cluster.cluster, Continued("setup", cluster.cluster.name, base=base), cluster.now())


def create_cluster(lab: Lab, name: str = "", seed: int = SEED) -> VirtualCluster:
    """Return the lab's cluster, with its objects running. Raises ScriptFailed."""
    cluster = VirtualCluster.create(lab.beginning, seed, START, name)
    create_objects(cluster, lab)
    return cluster


def create_objects(cluster: VirtualCluster, lab: Lab) -> None:
    """Give a new cluster the lab's objects, and let them start. Raises ScriptFailed."""
    cluster.run(NODES_READY)
    for request in requests_for(lab.beginning.objects):
        if errors := cluster.send([request]):
            raise ScriptFailed(f"lab.yaml:1: the API server rejected an object: {errors[0].message}")
    cluster.run(READING)
    Cluster.objects.filter(pk=cluster.cluster.pk).update(watched_until=FOREVER)


class Player(ActionContext):
    """Opens the first step of a lab on `cluster`. Call `close` afterward."""

    def __init__(self, lab: Lab, cluster: VirtualCluster) -> None:
        from core.terminal.workstation.virtual_shell import VirtualShell  # its kubectl would delay the start

        super().__init__(cluster, mark(cluster.look()), {})
        self.lab, self.cluster = lab, cluster
        self._session = VirtualSession(lab, cluster)
        self._shell = VirtualShell(cluster.driver, cluster.clock)
        self._session.home_files = self._shell.home.files
        self.editor = Editor(self._shell.client)

    def close(self) -> None:
        """End the programs that still run in the student's shell, and in that of the set-ups."""
        self._shell.close()
        self.cluster.close()

    @property
    def session(self) -> LabSession:
        """The run, with a current view of the cluster."""
        self.cluster.host.server.flush_traces()  # as an open dashboard does
        self._session.refresh()
        return self._session

    @property
    def run(self) -> LabRun:
        """The run's record. Unlike `session`, you can read it while the cluster is running."""
        return self._session.run

    def workstation(self) -> VirtualShell:
        """Return the student's workstation, which is not that of the set-ups."""
        return self._shell

    def execute(self, exchange: Exchange) -> ShellResult:
        """Run a command. Raises ScriptFailed if the set-up of a step fails."""
        if is_action(exchange.command):
            session = self.session
            record = session.record(session.step)
            assert record is not None, "the current step has begun"
            self.since = record.began
        return self.cluster.perform(exchange, self, WORDS)

    def shell(self, line: str) -> ShellResult:
        """Run a line in the student's terminal. Cluster time passes while it waits."""
        return self._shell.enter(line)


def describe(result: StepResult) -> str:
    """Return the status of a step and of each finding, with the trace of a failed test scenario."""
    lines = [str(result.standing)]
    for finding in result.findings:
        lines.append(f"  {finding.standing}: {finding.say}")
        if finding.standing == StepStatus.WRONG:
            lines += [f"    {line}" for line in finding.trace]
    return "\n".join(lines)


def _next(player: Player, argument: str, given: list[str]) -> ShellResult:
    result = player.session.judge()
    if result.standing != StepStatus.PASSED:
        return ShellResult(f"not yet\n{describe(result)}", 1)
    return _printed(player.session.step.title if player.session.go_on() else END)


def _open(player: Player, name: str, given: list[str]) -> ShellResult:
    step = find_step(player.lab.steps[player.session.run.step :], name)
    if step is None:
        raise ValueError(f"no later step has the id or title {name!r}")
    while player.session.step is not step:
        player.session.go_on()
    return _printed("")


def _answer(player: Player, argument: str, given: list[str]) -> ShellResult:
    result = player.session.answer("\n".join(given) or argument)
    return ShellResult(describe(result), int(result.standing == StepStatus.WRONG))


def _facts(player: Player, argument: str, given: list[str]) -> ShellResult:
    lines = [
        f"{fact.question.name}: {'right' if fact.is_met else 'wrong'}: said {fact.guess_text}; was {fact.was}"
        for fact in player.session.facts()
    ]
    return _printed("\n".join(lines))


def _members(player: Player, argument: str, given: list[str]) -> ShellResult:
    etcd = player.cluster.look().status["etcd"]
    lines = [f"{member['name']}: {member['role'] or member['state']}" for member in etcd["members"]]
    return _printed("\n".join([*lines, etcd["say"]]))


def _printed(output: str) -> ShellResult:
    return ShellResult(output, 0)


COMMANDS: dict[str, Callable[[Player, str, list[str]], ShellResult]] = {
    "begin": lambda player, argument, given: _printed(player.session.step.title),
    "next": _next,
    "open": _open,
    "answer": _answer,
    "judge": lambda player, argument, given: _printed(describe(player.session.judge())),
    "hint": lambda player, argument, given: _printed(player.session.hint()),
    "facts": _facts,
    "members": _members,
    "apply": lambda player, argument, given: _printed(player.editor.apply("\n".join(given))),
    "edit": lambda player, argument, given: _printed(player.editor.edit(argument)),
    "save": lambda player, argument, given: _printed(player.editor.save(given)),
}
"""The first word of a command → a function of the player, the rest of the line and the input lines."""


def _own_command(word: str, argument: str, given: str) -> Do:
    def do(player: ActionContext) -> ShellResult:
        assert isinstance(player, Player)
        return COMMANDS[word](player, player.substitute(argument), filled(given, player.known).splitlines())

    return do


WORDS: Words = {**actions.WORDS, **{word: partial(_own_command, word) for word in COMMANDS}}
