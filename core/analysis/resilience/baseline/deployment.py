"""Deploys manifests on a new cluster."""

from dataclasses import replace

from core.analysis.resilience.baseline import replicas
from core.analysis.resilience.baseline.applying import apply_valid, request_for, stored
from core.analysis.resilience.baseline.images import description_of
from core.analysis.resilience.baseline.model import Baseline
from core.analysis.resilience.baseline.nodes import Nodes
from core.analysis.resilience.baseline.plan import Plan
from core.analysis.resilience.baseline.settling import redacting, require_workloads, settle
from core.analysis.resilience.baseline.stand_ins import lift_cpu_limits, set_up_stand_ins, simplify_sentinel_probes
from core.analysis.resilience.baseline.startup import Startup
from core.analysis.resilience.baseline.supplying import selected_plan, supply
from core.analysis.resilience.faults.chaos_mesh import warnings_of
from core.analysis.resilience.manifests.model import Document, Manifests, bad_input
from core.analysis.resilience.masks import Redactor
from core.analysis.resilience.results import Assumption, Options
from core.kubernetes.runtime.descriptions.configmaps import LAB, shared_configmaps
from core.lib.kube.pods import containers_of
from core.lib.language import noted
from core.simulator.engine.clock import ManualClock
from core.simulator.engine.creation import clusters
from core.simulator.jobs.runner import Runner, copy_name

START = 1_767_225_600.0  # 2026-01-01T00:00:00Z; a fixed time makes reports repeatable

UNUSED = noted("The description image.{name}.toml has no effect: no image outside the catalog has that name.")
SKIPPED = noted("These files and folders have nothing to deploy, and are skipped: {verbatim}.")


def deploy(manifests: Manifests, options: Options) -> Baseline:
    """Start the application on a temporary cluster in the current database. Raises BadInput."""
    redact = Redactor.of(each.obj for each in manifests.documents)
    with redacting(redact):
        plan, nodes = plan_for(manifests, options)
        runner = _create_cluster(manifests, options)
        try:
            nodes.start(runner)
            _install(runner, plan, manifests, options)
            baseline = settle(Startup(runner, plan, nodes), options, redact)
            unused = _unused_descriptions(runner, plan, manifests)
        finally:
            clusters.delete(runner.cluster)
    assumptions = (
        *baseline.assumptions,
        *unused,
        *_skipped_files(manifests),
        *redact.notes(warnings_of(manifests.chaos)),
        *nodes.assumptions(options),
    )
    return replace(baseline, assumptions=assumptions, chaos=manifests.chaos)


def plan_for(manifests: Manifests, options: Options) -> tuple[Plan, Nodes]:
    """Return the objects and nodes to create. This needs no cluster. Raises BadInput."""
    plan = selected_plan(manifests)
    require_workloads(plan)
    replicas.set_replicas(plan)
    return plan, supply(plan, options)


def _create_cluster(manifests: Manifests, options: Options) -> Runner:
    try:
        cluster = clusters.create(
            copy_name(),
            workers=0,
            profile="realistic",
            seed=options.seed,
            start=START,
            clock=ManualClock(START),
            has_kubeconfig=False,
            configmaps=shared_configmaps(LAB, manifests.images),
        )
    except clusters.BadCluster as error:
        raise bad_input(str(error)) from None
    return Runner(cluster, START)


def _install(runner: Runner, plan: Plan, manifests: Manifests, options: Options) -> None:
    for document in plan.of_kind("StorageClass", "IngressClass", "CSIDriver"):  # their fields are immutable
        if stored(runner, document):
            runner.execute(request_for("delete", document))
    first = ("Namespace", "ConfigMap")  # a ConfigMap can describe an image
    stand_ins = set_up_stand_ins(plan, list(shared_configmaps(LAB, manifests.images)))
    _apply(runner, plan, [*stand_ins, *plan.of_kind(*first)])
    simplify_sentinel_probes(plan)
    lift_cpu_limits(runner, plan, options.rate)
    _apply(runner, plan, [each for each in plan.documents if each.kind not in first])
    replicas.limit_autoscalers(runner, plan)


def _apply(runner: Runner, plan: Plan, documents: list[Document]) -> None:
    for document, errors in apply_valid(runner, documents):
        plan.reject(document, errors)


def _skipped_files(manifests: Manifests) -> list[Assumption]:
    names = ", ".join(each.file or "…" for each in manifests.skipped)
    return [Assumption(SKIPPED.format(verbatim=names))] if names else []


def _unused_descriptions(runner: Runner, plan: Plan, manifests: Manifests) -> list[Assumption]:
    used = {
        description_of(runner, template.document.namespace, container["image"])
        for template in plan.templates()
        for container in containers_of(template.spec)
    }
    return [
        Assumption(UNUSED.format(name=name)) for name, text in manifests.images.items() if text and text not in used
    ]
