"""Moves the Pods of a baseline to the nodes that `packing.py` chooses.

The scheduler is stopped while the replacements are bound, so no spec changes, and later Pods are scheduled normally.
"""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.resilience.baseline.applying import patch
from core.analysis.resilience.baseline.model import Baseline
from core.analysis.resilience.baseline.packing import pack, preferred_topologies
from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.baseline.startup import POLL, SECONDS_MAX, Startup
from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.measuring.application import name_of
from core.analysis.resilience.measuring.copies import temporary_copy
from core.analysis.resilience.results import Assumption, Options
from core.kubernetes.scheduler.podinfo import PodInfo, pod_info
from core.lib.kube.errors import ApiError
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj, annotations_of, clone, key_of, labels_of
from core.lib.kube.pods import is_ready, node_of, workload_of
from core.lib.kube.requests import Request
from core.lib.kube.storage import CLAIMS, SELECTED_NODE, by_claim, is_bound
from core.lib.kube.wellknown import ZONE
from core.lib.language import noted
from core.simulator.engine.analysis.whatif import detached_scheduler
from core.simulator.faults import NothingToDo, UnknownTarget
from core.simulator.jobs.runner import Runner

RESTART_SECONDS = 20  # until the scheduler holds its Lease again
PREFERENCE = noted("{object} only prefers to spread its Pods. The report assumes that it can, which is not guaranteed.")

Move = tuple[Obj, str]  # a Pod, and the node for its replacement


class PlacementFailed(Exception):
    """A worse placement exists, but the Pods did not move there or did not become ready."""


def worst_placement(baseline: Baseline, options: Options) -> Baseline | None:
    """Return a baseline with `packed` and `packed_targets`, or None if no placement is worse. Raises PlacementFailed."""
    if baseline.start_incident or not _replicated(baseline):
        return None
    with temporary_copy(baseline.checkpoint) as runner:
        moves, targets = _plan(runner, _replicated(baseline))
        if not moves:
            return None
        try:
            has_moved = _move(runner, moves)
        except ApiError, NothingToDo, UnknownTarget:  # such as an admission policy that forbids the deletion
            has_moved = False
        plan = Plan([Document(clone(obj)) for obj in baseline.objects], is_live=True)
        if not has_moved or Startup(runner, plan).wait():
            raise PlacementFailed
        if options.faults and "node" not in options.faults:  # then no node's loss stands for that of its zone
            nodes = [each for each in runner.all("nodes") if f"node/{key_of(each).name}" in targets]
            targets |= {f"zone/{labels_of(each).get(ZONE)}" for each in nodes}
        packed = tuple(sorted({workload_of(pod) for pod, _ in moves}))
        return replace(baseline, checkpoint=runner.state(), packed=packed, packed_targets=tuple(sorted(targets)))


def preference_assumptions(baseline: Baseline) -> Iterator[Assumption]:
    """Yield an assumption for each workload whose preference the worst placement keeps."""
    for workload in _replicated(baseline):
        template = workload.obj["spec"]["template"]
        pod = template | {"metadata": workload.obj["metadata"] | template["metadata"]}
        if preferred_topologies(pod_info(pod)):
            yield Assumption(PREFERENCE.format(object=workload.title))


def _replicated(baseline: Baseline) -> list[Document]:
    return [Document(obj) for obj in baseline.objects if obj.get("spec", {}).get("replicas", 1) > 1]


def _plan(runner: Runner, workloads: list[Document]) -> tuple[list[Move], set[str]]:
    scheduler = detached_scheduler(runner, runner.now())
    ready = group_by(sorted(filter(is_ready, runner.all("pods")), key=key_of), workload_of)
    moves: list[Move] = []
    targets: set[str] = set()
    for workload in workloads:
        spec = workload.obj["spec"]["template"]["spec"]
        if (pods := ready.get(workload.key)) and spec["schedulerName"] == scheduler.scheduler_name:
            nodes, worse = pack(scheduler, [_replacement(runner, pod, spec) for pod in pods])
            moves += [(pod, node) for pod, node in zip(pods, nodes, strict=True) if node != node_of(pod)]
            targets.update(worse)
    return moves, targets


def _replacement(runner: Runner, pod: Obj, template: Obj) -> PodInfo:
    """Return the Pod without its node, and without the claims that follow it."""
    info = pod_info(pod | {"spec": pod["spec"] | {"nodeName": template.get("nodeName", "")}})
    own = set(map(name_of, _own_claims(runner, pod)))
    return replace(info, claims=tuple(name for name in info.claims if name not in own))


def _claims(runner: Runner, pod: Obj) -> list[Obj]:
    return [claim for claim in runner.all(CLAIMS) if name_of(claim) in by_claim(pod)]


def _own_claims(runner: Runner, pod: Obj) -> list[Obj]:
    """Return the claims that a template made for this Pod, and whose volumes were provisioned for its node."""
    templated = (claim for claim in _claims(runner, pod) if key_of(pod).name in key_of(claim).name)
    return [claim for claim in templated if SELECTED_NODE in annotations_of(claim)]


def _move(runner: Runner, moves: list[Move]) -> bool:
    """Replace the Pods and their own claims, and return whether all replacements were bound."""
    runner.act("kill", "scheduler")
    runner.run(0)
    for pod, _ in moves:
        for claim in _own_claims(runner, pod):
            runner.execute(Request("delete", CLAIMS, *key_of(claim)))
        runner.execute(Request("delete", "pods", *key_of(pod), options={"gracePeriodSeconds": 1}))
    deadline = runner.now() + SECONDS_MAX
    while moves and runner.now() < deadline:
        runner.run(POLL)
        moves = _bind_replacements(runner, moves)
    runner.act("restart", "scheduler")
    runner.run(RESTART_SECONDS)
    return not moves


def _bind_replacements(runner: Runner, moves: list[Move]) -> list[Move]:
    """Return the moves that still wait for a Pod or a volume."""
    pending = group_by((pod for pod in sorted(runner.all("pods"), key=key_of) if not node_of(pod)), _identity)
    waiting = []
    for old, node in moves:
        candidates = pending.get(_identity(old))
        if not candidates or not _bind(runner, candidates.pop(0), node):
            waiting.append((old, node))
    return waiting


def _identity(pod: Obj) -> str:
    return name_of(pod) if workload_of(pod).startswith("StatefulSet/") else workload_of(pod)


def _bind(runner: Runner, pod: Obj, node: str) -> bool:
    claims = _claims(runner, pod)
    if len(claims) < len(by_claim(pod)):  # it was created before its old claim was gone
        runner.execute(Request("delete", "pods", *key_of(pod)))
        return False
    for claim in claims:
        if not is_bound(claim):
            patch(runner, CLAIMS, claim, {"metadata": {"annotations": {SELECTED_NODE: node}}})
    if not all(map(is_bound, claims)):
        return False
    binding = {"apiVersion": "v1", "kind": "Binding", "metadata": {"name": key_of(pod).name}, "target": {"name": node}}
    runner.execute(Request("create", "pods", *key_of(pod), subresource="binding", body=binding))
    return True
