"""Makes a baseline from a copy of an existing cluster."""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from dataclasses import replace

from core.analysis.resilience.baseline.applying import apply_all
from core.analysis.resilience.baseline.exported import BUILT_IN, strip
from core.analysis.resilience.baseline.model import Baseline
from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.baseline.replicas import AUTOSCALERS, check_size, limit_autoscalers
from core.analysis.resilience.baseline.selection import NO_OPERATOR, WITHOUT_PODS
from core.analysis.resilience.baseline.settling import objects_of, redacting, require_workloads, settle
from core.analysis.resilience.baseline.startup import Startup
from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.masks import Redactor
from core.analysis.resilience.measuring.application import RESOURCES
from core.analysis.resilience.results import Assumption, Options
from core.journal.effects import undo_of
from core.lib.chaos_mesh import is_chaos_mesh
from core.lib.kube.objects import Obj, clone, controller_of, is_deleting
from core.lib.kube.pods import is_finished
from core.lib.kube.requests import Request
from core.lib.kube.resources import CRDS
from core.lib.language import noted
from core.models import LOAD, TAKEN_OVER, ChaosExperiment, Cluster
from core.simulator.engine.creation import clusters
from core.simulator.engine.injection import chaos
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.faults import NothingToDo, UnknownTarget
from core.simulator.faults.active import faults_in
from core.simulator.jobs.runner import Runner

ADD_ON_NAMESPACES = ("kube-system", "kube-flannel", "ingress-nginx", "chaos-mesh", "local-path-storage")
GATEWAY_API = "gateway.networking.k8s.io"
RECOVERY_SECONDS = 60

RECOVERED = noted("The copy first recovers from the active faults on: {verbatim}.")
HANDED_BACK = noted("The copy first hands back what you have taken over: {verbatim}.")
STOPPED = noted("The running chaos experiment is stopped in the copy.")
CORDONED = noted("Node {name} is cordoned, and stays so in the copy.")


def from_checkpoint(state: Checkpoint, options: Options, changes: Iterable[Obj] = ()) -> Baseline:
    """Continue a cluster without its faults. Each of `changes` is created, or else is a patch. Raises BadInput."""
    runner = Runner.restore(state)
    try:
        Cluster.objects.filter(pk=runner.cluster.pk).update(paused=False)
        plan = Plan(list(_application(runner)), is_live=True)
        redact = Redactor.of([*objects_of(runner, "secrets"), *(each.obj for each in plan.documents)])
        with redacting(redact):
            _list_untested(runner, plan)
            require_workloads(plan)
            check_size(plan, len(runner.all("nodes")))
            _recover(runner, plan)
            experiments = _remove_chaos_mesh(runner)
            apply_all(runner, [Document(clone(each)) for each in changes])
            limit_autoscalers(runner, plan)
            return replace(settle(Startup(runner, plan), options, redact), chaos=experiments)
    finally:
        clusters.delete(runner.cluster)


def _application(runner: Runner) -> Iterator[Document]:
    for resource in (*RESOURCES.values(), "services", AUTOSCALERS):
        for obj in objects_of(runner, resource):
            document = Document(obj)
            is_owned = (controller_of(obj) or {}).get("kind") in (*RESOURCES, "Job")
            is_system = document.namespace in ADD_ON_NAMESPACES or document.key in BUILT_IN
            if not (is_owned or is_system or is_finished(obj) or is_deleting(obj)):
                yield Document(clone(obj))


def _custom_resources(runner: Runner) -> Iterator[tuple[str, Document]]:
    for definition in objects_of(runner, CRDS):
        resource = definition["metadata"]["name"]
        yield from ((resource, Document(clone(obj))) for obj in runner.all(resource))


def _list_untested(runner: Runner, plan: Plan) -> None:
    """A custom resource that owns a workload has a working operator."""
    owners = {(controller_of(each.obj) or {}).get("uid") for each in plan.documents}
    for resource, document in _custom_resources(runner):
        is_handled = resource.endswith(GATEWAY_API) or is_chaos_mesh(document.obj) or document.kind in WITHOUT_PODS
        if not is_handled and document.obj["metadata"]["uid"] not in owners:
            plan.untested.append(Assumption(NO_OPERATOR.format(object=document.title)))


def _recover(runner: Runner, plan: Plan) -> None:
    """End all roles and all faults but load, so that each row shows the effect of its own fault."""
    cluster, now = runner.cluster, runner.clock.now
    if experiment := ChaosExperiment.running(cluster.pk):
        chaos.cancel(cluster, experiment, now)
        plan.assumptions.append(Assumption(STOPPED))
    faults = [effect for effect in faults_in(cluster, now) if effect.kind != LOAD]
    for action in filter(None, map(undo_of, faults)):
        with suppress(NothingToDo, UnknownTarget):  # restarting a node also restarts its components
            runner.act(*action)
    roles = [effect for effect in faults if effect.kind == TAKEN_OVER]
    others = [effect for effect in faults if effect.kind != TAKEN_OVER]
    for text, effects in ((RECOVERED, others), (HANDED_BACK, roles)):
        if targets := ", ".join(sorted({effect.target for effect in effects})):
            plan.assumptions.append(Assumption(text.format(verbatim=targets)))
    if faults:
        runner.run(RECOVERY_SECONDS)
    for node in objects_of(runner, "nodes"):
        if node["spec"].get("unschedulable"):
            plan.assumptions.append(Assumption(CORDONED.format(name=node["metadata"]["name"])))


def _remove_chaos_mesh(runner: Runner) -> tuple[Document, ...]:
    """Delete the Chaos Mesh objects, which ends their faults, and return them to become rows."""
    found = []
    for resource, document in _custom_resources(runner):
        if is_chaos_mesh(document.obj) and not document.obj["metadata"].get("ownerReferences"):
            runner.execute(Request("delete", resource, document.namespace, document.name))
            strip(document.obj)
            found.append(document)
    return tuple(found)
