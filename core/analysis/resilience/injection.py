"""Starts the experiment of a row on a copy of the baseline."""

from collections.abc import Iterator, Sequence
from functools import partial

from core.analysis.resilience.measuring.copies import restored
from core.analysis.resilience.results import Experiment, Patch
from core.lib.kube.objects import key_of
from core.lib.kube.pods import is_awaited, node_of
from core.lib.kube.rates import RATE_MAX, Stages, peak_rate
from core.lib.kube.requests import PatchType, Request
from core.lib.kube.users import RESOURCES, USERS, users_of
from core.simulator.engine.injection.node_drain import DRAIN
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.runner import Runner


def start(runner: Runner, experiment: Experiment) -> None:
    """Inject the fault now. Raises ApiError or NothingToDo."""
    for patch in (*experiment.patches, *_user_patches(runner, experiment.users_factor)):
        address = patch.resource, patch.namespace, patch.name
        runner.execute(Request("patch", *address, body=patch.body, patch_type=PatchType.STRATEGIC))
    if experiment.text:
        runner.start_experiment(experiment.text)
    for node in experiment.crash_nodes:
        runner.act("pause", f"kubelet/{node}")
        runner.driver.host.agenda.at(runner.clock.time + 1, partial(_resume_kubelet, runner, node))
    _drain_in_turn(runner, experiment.drain_nodes)
    runner.run(0)  # the steps at 0 s; the nodes notice them when the runner continues


def scaled_rate(stages: Stages, factor: int) -> int:
    """Return a multiple of the peak rate."""
    return min(int(factor * peak_rate(stages)), RATE_MAX)


def _user_patches(runner: Runner, factor: int) -> Iterator[Patch]:
    if factor == 1:
        return
    for resource in RESOURCES:
        for obj in filter(users_of, runner.all(resource)):
            value = "; ".join(f"{scaled_rate(each.stages, factor)} {each.target}" for each in users_of(obj))
            yield Patch(resource, *key_of(obj), {"metadata": {"annotations": {USERS: value}}})


def _resume_kubelet(runner: Runner, node: str) -> None:
    runner.act("resume", f"kubelet/{node}")


def _drain_in_turn(runner: Runner, nodes: Sequence[str]) -> None:
    """Like kubectl, wait only for the Pods that the node had when its drain began."""
    for index, node in enumerate(nodes):
        if pods := _awaited_on(runner, node):
            runner.act("drain", f"node/{node}")
            _uncordon_when_empty(runner, nodes[index:], pods)
            return


def _uncordon_when_empty(runner: Runner, nodes: Sequence[str], pods: set[str]) -> None:
    if pods & _awaited_on(runner, nodes[0]):
        runner.host.agenda.at(runner.now() + 1, partial(_uncordon_when_empty, runner, nodes, pods))
        return
    body = {"metadata": {"annotations": {DRAIN: None}}, "spec": {"unschedulable": None}}
    runner.execute(Request("patch", "nodes", name=nodes[0], body=body, patch_type=PatchType.MERGE))
    _drain_in_turn(runner, nodes[1:])


def _awaited_on(runner: Runner, node: str) -> set[str]:
    return {pod["metadata"]["uid"] for pod in runner.all("pods") if node_of(pod) == node and is_awaited(pod)}


def replay(state: Checkpoint, experiment: Experiment) -> Runner:
    """Repeat a run with a full journal. The fault starts `experiment.seconds` before the returned runner's time."""
    runner = restored(state, is_watched=True)
    start(runner, experiment)
    runner.run(experiment.seconds)
    runner.save()
    return runner
