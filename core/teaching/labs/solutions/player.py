"""Performs the commands of a solution as a student would, on a cluster in virtual time."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.errors import ApiError
from core.models import Cluster, LabRun
from core.simulator.engine.lifecycle.status import cluster_status
from core.teaching.labs.cel_context import mark
from core.teaching.labs.model.lab import Lab, find_step
from core.teaching.labs.model.step import StepResult, StepStatus
from core.teaching.labs.records import Record
from core.teaching.labs.runner.actions import ActionContext, filled
from core.teaching.labs.runner.scenario import Exchange
from core.teaching.labs.runner.script import ACTIONS
from core.teaching.labs.runner.virtual_cluster import START, ScriptFailed, VirtualCluster
from core.teaching.labs.runs.lab_run import LabSession
from core.teaching.labs.runs.setup_runner import SETTLE
from core.teaching.labs.solutions.editor import Editor
from core.teaching.labs.solutions.placeholders import NAMES, Seen, named
from core.teaching.labs.solutions.terminal import Terminal
from core.terminal.kubectl.manifest.resources import requests_for
from core.terminal.workstation.shell_result import ShellResult

SEED = 1
NODES_READY, READING = 1.0, 60.0  # virtual seconds before and after the lab's objects are created
FOREVER = 1e12  # a watched cluster journals fine detail, which some goals read
END = "the end"


class VirtualSession(LabSession):
    """A lab run that only moves forward, and runs set-ups in its own cluster. A failed one raises ScriptFailed."""

    def __init__(self, lab: Lab, cluster: VirtualCluster) -> None:
        self._cluster = cluster
        super().__init__(LabRun.objects.create(cluster=cluster.cluster, lab=lab.name), lab, self._view)

    def _view(self, cluster: Cluster) -> ClusterView:
        return replace(ClusterView.for_judging(cluster), now=self._cluster.now())

    def _begin(self) -> None:
        if self.step.setup is None:
            super()._begin()
            return
        self._cluster.play(self.step.setup.script)
        self._cluster.run(SETTLE)
        self.refresh()
        self._open(Record(mark(self.cluster_view)))


def create_cluster(lab: Lab, name: str = "") -> VirtualCluster:
    """Return the lab's cluster, with its objects running. Raises ScriptFailed."""
    cluster = VirtualCluster.create(lab.beginning, SEED, START, name)
    cluster.run(NODES_READY)
    for request in requests_for(lab.beginning.objects):
        if errors := cluster.send([request]):
            raise ScriptFailed(f"lab.yaml:1: the API server rejected an object: {errors[0].message}")
    cluster.run(READING)
    Cluster.objects.filter(pk=cluster.cluster.pk).update(watched_until=FOREVER)
    return cluster


class Player:
    """Opens the first step of a lab on `cluster`. `known` has the values of `let`. Call `close` afterward."""

    def __init__(self, lab: Lab, cluster: VirtualCluster) -> None:
        self.lab, self.cluster = lab, cluster
        self.known: dict[str, Any] = {}
        self._session = VirtualSession(lab, cluster)
        self._shell = Terminal(cluster.driver, cluster.clock)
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

    def look(self) -> Seen:
        """Return what placeholders are chosen from."""
        pods = [pod["metadata"]["name"] for pod in self.cluster.all("pods", "default")]
        return Seen(cluster_status(self.cluster.cluster), pods, self.cluster.all("services", "default"))

    def execute(self, exchange: Exchange) -> ShellResult:
        """Run one of COMMANDS or ACTIONS. Raises ScriptFailed if the set-up of a step fails."""
        try:
            line = " ".join(self._resolve(word) for word in filled(exchange.command, self.known).split(" "))
            word, _, argument = line.partition(" ")
            if word in COMMANDS:
                return COMMANDS[word](self, argument.strip(), [filled(each, self.known) for each in exchange.given])
            session = self.session
            record = session.record(session.step)
            assert record is not None, "the current step has begun"
            context = ActionContext(self.cluster, record.began, self.known)
            return self.cluster.perform(replace(exchange, command=line), context)
        except (ApiError, ValueError) as error:
            return ShellResult(str(error), 1)

    def _resolve(self, word: str) -> str:
        if word not in NAMES:
            return word
        try:
            return " ".join(named([word], self.look))
        except (LookupError, StopIteration, TypeError):
            raise ValueError(f"nothing in the cluster matches {word} now") from None

    def shell(self, line: str) -> ShellResult:
        """Run a line in the student's terminal. Cluster time passes while it waits."""
        return self._shell.enter(line)


def describe(result: StepResult) -> str:
    """Return the status of a step and of each finding, with the trace of a failed test scenario."""
    lines = [str(result.standing)]
    for finding in result.findings:
        lines.append(f"  {finding.standing}: {finding.say}")
        if finding.standing == StepStatus.WRONG:
            lines += [f"    {line}" for line in finding.told]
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


def _kubectl(player: Player, argument: str, given: list[str]) -> ShellResult:
    if not given:
        return player.shell(f"kubectl {argument}")
    return player.shell("\n".join([f"kubectl {argument} <<'END-OF-INPUT'", *given, "END-OF-INPUT"]))


def _facts(player: Player, argument: str, given: list[str]) -> ShellResult:
    lines = [
        f"{fact.question.name}: {'right' if fact.is_met else 'wrong'}: said {fact.said}; was {fact.was}"
        for fact in player.session.facts()
    ]
    return _printed("\n".join(lines))


def _members(player: Player, argument: str, given: list[str]) -> ShellResult:
    etcd = player.look().status["etcd"]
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
    "kubectl": _kubectl,
    "$": lambda player, argument, given: player.shell("\n".join([argument, *given])),
    "apply": lambda player, argument, given: _printed(player.editor.apply("\n".join(given))),
    "edit": lambda player, argument, given: _printed(player.editor.edit(argument)),
    "save": lambda player, argument, given: _printed(player.editor.save(given)),
}
"""The first word of a command → a function of the player, the rest of the line and the input lines."""

WORDS = (*COMMANDS, *sorted(ACTIONS))
"""Every word with which a command of a solution can start."""
