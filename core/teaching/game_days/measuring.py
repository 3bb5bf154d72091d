"""Runs a game day's experiment on a copy of a cluster, in virtual time. Use it in a job.

Only the copy decides a run, and nothing that happens to the learner's cluster after the start changes the result.
"""

from collections.abc import Iterator, Sequence
from math import ceil

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import Outcome, RequestCount
from core.lib.language import noted
from core.models import Cluster
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.faults.experiments import parse
from core.simulator.faults.experiments.steps import steps_of_round
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.expressions.cel_context import mark
from core.teaching.game_days import guard_rails, targets
from core.teaching.game_days.budget import Result
from core.teaching.game_days.history import pack_history
from core.teaching.game_days.replicas import ready_replicas, versions_of
from core.teaching.game_days.step import Experiment
from core.teaching.scripts.internal_errors import fails_on_internal_error
from core.teaching.scripts.virtual_cluster import VirtualCluster
from core.web.dashboard.lanes import Period

COUNTED_EVERY = 10.0  # virtual seconds between two journal entries of the copy
SAMPLED_EVERY = 15  # seconds between two samples of the requested CPU, as between two decisions of an autoscaler

BYPASSED = noted("Requests were answered without the Service {name}.")


def chaos_experiment(view: ClusterView, beginning: Beginning, step: Experiment) -> str:
    """Return the text of the chaos experiment for the cluster as it is now, including its clients."""
    nodes = beginning.worker_names()
    tiers = [
        [each.get("nodeName", "") for each in guard_rails.ready_endpoints(view.objects, tier)] for tier in step.tiers
    ]
    faults = targets.resolved(step.faults, nodes, step.zones, tiers, view.cluster.seed)
    clients = f"at 0s load service/{step.tiers[0]} {step.objective.rate} for {step.objective.seconds}s"
    return f"title {noted('Game day')}\nseed {view.cluster.seed % 10**9}\n{clients}\n{faults}\n"


def faults_of(text: str) -> list[tuple[float, str]]:
    """Return the second and the words of each action of a chaos experiment, except for its clients."""
    plan = parse(text)
    lines = {act.line: text.splitlines()[act.line - 1].split(maxsplit=2)[2] for act in plan.acts[1:]}
    return [(step.at, lines[step.line]) for step in steps_of_round(plan, 0, 0) if step.line in lines]


@fails_on_internal_error(is_pass=lambda result: result.is_met)
def measure(state: Checkpoint, beginning: Beginning, step: Experiment) -> Result:
    """Return the result of the experiment for the design in `state`."""
    objective = step.objective
    with VirtualCluster.restore(state) as copy:
        view = copy.look()
        if problems := guard_rails.before(view, beginning, step):
            return Result([], objective.budget, objective.requests, problems=problems)
        text = chaos_experiment(view, beginning, step)
        copy.count_every(COUNTED_EVERY)
        copy.align_with_heartbeats()
        since = mark(copy.look())
        copy.start_experiment(text)
        requested = _run(copy, beginning, objective.seconds)
        copy.run(COUNTED_EVERY + 1)
        counts = copy.counts(since.time, since.time + objective.seconds)
        problems = [*guard_rails.after(copy.look(), beginning, step, since), *_bypassed(counts, step)]
        problems += guard_rails.over_budget(requested, step)
        history = pack_history(Period(Cluster.read(copy.cluster.pk), since.time, since.time + objective.seconds))
        replicas = ready_replicas(versions_of(copy.cluster.pk, beginning, since.time, objective.seconds))
    bad = objective.bad_requests(counts, str(step.tiers[0]), since.time)
    return Result(bad, objective.budget, objective.requests, faults_of(text), problems, history, replicas, requested)


def _run(copy: VirtualCluster, beginning: Beginning, seconds: int) -> int:
    """Run the copy, and return the millicores that the application has requested on average."""
    total = 0
    for start in range(0, seconds, SAMPLED_EVERY):
        length = min(SAMPLED_EVERY, seconds - start)
        copy.run(length)
        total += length * guard_rails.requested_cpu(copy.look().objects, beginning)
    return ceil(total / seconds)


def _bypassed(counts: Sequence[RequestCount], step: Experiment) -> Iterator[str]:
    """Yield a sentence for each tier that has served fewer requests than the clients got answers."""
    served = dict.fromkeys(map(str, step.tiers), 0)
    for count in counts:
        if count.service in served and count.outcome == Outcome.SUCCESS:
            served[count.service] += count.requests
    least = served[str(step.tiers[0])] - max(step.objective.rates)  # a request can start before the run
    yield from (BYPASSED.format(name=tier.name) for tier in step.tiers if served[str(tier)] < least)
