"""The table of weaknesses. A failure belongs to the first row that fits both the run and the manifest."""

from collections.abc import Callable
from functools import partial
from typing import NamedTuple

from core.analysis.references.workloads import Workload
from core.analysis.resilience.findings import fields
from core.analysis.resilience.findings.failures import DRAINS, LOSSES, RELEASES, Failure
from core.analysis.resilience.results import Impact
from core.lib.language import noted

FAILING = (Impact.NO_RECOVERY, Impact.OUTAGE, Impact.BRIEF_ERRORS)
BLOCKED = (Impact.BLOCKED,)
DISRUPTIONS = (*LOSSES, *DRAINS, "crash")
COSTS = ("unavoidable", "stops-first")  # a sound design has these too
DEPENDENCIES = ("lost-dependency", "slow-dependency")
HANDOVER = ("readiness-probe", "pre-stop")  # a hook alone works only for a server that starts as fast as a stand-in
REPLICATION = ("replicas", "spread", "add-budget", *HANDOVER)

RUNS_ALONE = noted("No patch: first check that two of its Pods can run at once.")
NEEDS_PLACE = noted("No patch: remove the rule unless the Pods need that place.")
NEEDS_CHECK = noted("No patch: write a probe that checks only this container's own work.")


class Weakness(NamedTuple):
    """A cause of failures. It fits if a failure has one of its `faults` and `impacts`, `when` holds, and `field` exists.

    Empty `faults` stand for all. `no_patch` is the outcome if the first of its `remedies` does not fit the workload.
    """

    key: str
    text: str
    field: Callable[[Workload], fields.Field | None]
    faults: tuple[str, ...] = ()
    when: Callable[[Workload, Failure], object] = lambda _workload, _failure: True
    impacts: tuple[Impact, ...] = FAILING
    remedies: tuple[str, ...] = ()
    no_patch: str = noted("No patch: none of the usual changes is safe for this workload.")


def _evicts_too_many(workload: Workload, failure: Failure) -> bool:
    is_slow = failure.impact != Impact.BRIEF_ERRORS and not fields.unready_addresses(workload)
    is_stopped = failure.has_lost_majority or failure.is_down or is_slow
    return is_stopped and workload.replicas > 1 and workload.evictions() > workload.spare


def _follows_dependency(workload: Workload, failure: Failure) -> bool:
    run, application = failure.run, failure.run.application
    called = application.called.intersection(application.calls.get(failure.workload, ()))
    has_failed = any(
        application.services_of(each) & called for each in run.measured.workloads.keys() - {failure.workload}
    )
    return run.fault in DEPENDENCIES or (has_failed and not (workload.is_single and run.hits(failure.workload)))


NO_SPREADING = Weakness(
    "no-spreading",
    noted("The Pods of {name} can share a node or a zone."),
    fields.spreading,
    LOSSES,
    lambda workload, failure: failure.is_crowded and workload.replicas > 1,
    remedies=("spread",),
    no_patch=noted("No patch: tighten the rules that already place its Pods."),
)
UNAVOIDABLE = Weakness(
    "unavoidable",
    noted("A failed Pod of {name} gets requests until Kubernetes notices."),
    fields.whole,
    when=lambda _, failure: failure.is_unavoidable,
    no_patch=noted("Only retries in the clients can hide this."),
)
WEAKNESSES = (
    Weakness(
        "host-path-data",
        noted("{name} keeps its data on a hostPath volume."),
        partial(fields.in_pod, path="volumes"),
        when=lambda _, failure: failure.workload in failure.run.application.host_paths,
        impacts=(Impact.DATA_LOSS,),
        no_patch=noted("No patch: on a cluster with several nodes, use a volume that can follow the Pod."),
    ),
    Weakness(
        "ephemeral-data",
        noted("{name} keeps its data outside a persistent volume."),
        fields.data,
        impacts=(Impact.DATA_LOSS,),
        no_patch=noted("No patch: unless it is a cache, move the data to a PersistentVolumeClaim."),
    ),
    Weakness(
        "bare-pod",
        noted("{name} is a Pod that no controller replaces."),
        fields.bare_pod,
        DISRUPTIONS,
        impacts=FAILING + BLOCKED,
        no_patch=noted("No patch: run it in a Deployment or a StatefulSet."),
    ),
    Weakness(
        "several-budgets",
        noted("Several PodDisruptionBudgets select {name}, so every eviction is refused."),
        fields.budget,
        DRAINS,
        lambda workload, _: len(workload.budgets()) > 1,
        BLOCKED,
        no_patch=noted("No patch: choose which budget to keep."),
    ),
    Weakness(
        "blocking-budget",
        noted("The PodDisruptionBudget of {name} allows no eviction."),
        fields.budget,
        DRAINS,
        lambda workload, _: workload.evictions() < 1,
        BLOCKED,
        ("loosen-budget", *HANDOVER),
        noted("No patch: it needs a spare replica before the budget can allow one."),
    ),
    Weakness(
        "claim-blocks-rollout",
        noted("The new Pod of {name} needs the ReadWriteOnce volume that the old one holds."),
        fields.strategy,
        ("rollout",),
        lambda workload, failure: failure.is_unstarted and workload.is_deployment and fields.exclusive_claim(workload),
        BLOCKED,
        ("recreate",),
    ),
    Weakness(
        "anti-affinity-blocks-rollout",
        noted("The Pods of {name} must run apart, so this cluster has no place for an extra one."),
        fields.anti_affinity,
        ("rollout",),
        lambda workload, failure: failure.is_unstarted and workload.is_deployment and not workload.max_unavailable,
        BLOCKED,
        ("stop-first", *HANDOVER),
    ),
    Weakness(
        "no-replication",
        noted("{name} runs {replicas} database servers, but no setting makes them replicate their data."),
        fields.replicas,
        DISRUPTIONS,
        lambda workload, _: workload.is_unreplicated,
        no_patch=noted("No patch: run one server, or set up replication in a StatefulSet."),
    ),
    UNAVOIDABLE,
    Weakness(
        "one-node",
        noted("{name} can run on only one node."),
        fields.pinned,
        LOSSES + DRAINS,
        impacts=FAILING + BLOCKED,
        no_patch=NEEDS_PLACE,
    ),
    Weakness(
        "one-zone",
        noted("{name} can run in only one zone."),
        partial(fields.pinned, suffixes=("/zone",)),
        ("zone",),
        impacts=FAILING + BLOCKED,
        no_patch=NEEDS_PLACE,
    ),
    Weakness(
        "dependent-liveness-probe",
        noted("The liveness probe of {name} depends on another Service."),
        partial(fields.dependent_probe, name="livenessProbe"),
        when=_follows_dependency,
        no_patch=NEEDS_CHECK,
    ),
    Weakness(
        "dependent-readiness-probe",
        noted("The readiness probe of {name} depends on another Service."),
        partial(fields.dependent_probe, name="readinessProbe"),
        when=_follows_dependency,
        no_patch=noted("No patch: keep the probe only if every request needs that Service."),
    ),
    Weakness(
        "too-few-members",
        noted("{name} needs a majority, and has only {replicas} members."),
        fields.replicas,
        when=lambda workload, failure: failure.has_lost_majority and not workload.spare,
        no_patch=noted("No patch: add a third member, also in the store's own configuration."),
    ),
    Weakness(
        "stops-first",
        noted("A rollout of {name} stops its only Pod before the new one is ready."),
        fields.strategy,
        RELEASES,
        lambda workload, _: workload.is_single and workload.is_stateful and workload.max_unavailable,
        no_patch=noted("No patch: this is the safe order for a Pod with data. Be ready to roll back."),
    ),
    Weakness(
        "unknown-replicas",
        noted("The autoscaler of {name} is not simulated, so the report assumes one replica."),
        fields.replicas,
        when=lambda workload, _: workload.is_single and workload.has_other_autoscaler(),
        no_patch=noted("No patch: set replicas to the autoscaler's minimum, and run the report again."),
    ),
    Weakness(
        "one-replica",
        noted("{name} has one replica."),
        fields.replicas,
        DISRUPTIONS + RELEASES,
        lambda workload, failure: (
            workload.is_single
            and workload.is_stateful
            and (failure.run.fault != "bad-release" or not workload.is_deployment)
        ),
        no_patch=noted("No patch: more replicas help only if they share or replicate its data."),
    ),
    Weakness(
        "one-replica",
        noted("{name} has one replica."),
        fields.replicas,
        DISRUPTIONS,
        lambda workload, _: workload.is_single,
        remedies=REPLICATION,
        no_patch=RUNS_ALONE,
    ),
    Weakness(
        "shared-claim",
        noted("The Pods of {name} share a ReadWriteOnce volume, which keeps them on one node."),
        fields.exclusive_claim,
        LOSSES + DRAINS,
        lambda workload, _: not workload.is_single,
        impacts=FAILING + BLOCKED,
        no_patch=noted("No patch: use a ReadWriteMany volume, or a volume for each Pod."),
    ),
    NO_SPREADING._replace(text=noted("The Pods of {name} can share a zone."), faults=("zone",)),
    NO_SPREADING,
    Weakness(
        "no-budget",
        noted("{name} has no PodDisruptionBudget."),
        fields.whole,
        DRAINS,
        lambda workload, failure: _evicts_too_many(workload, failure) and not workload.budgets(),
        remedies=("add-budget", *HANDOVER),
    ),
    Weakness(
        "loose-budget",
        noted("The PodDisruptionBudget of {name} allows too many evictions at once."),
        fields.budget,
        DRAINS,
        _evicts_too_many,
        remedies=("tighten-budget", *HANDOVER),
    ),
    Weakness(
        "strategy",
        noted("A rollout of {name} stops too many Pods before the new ones are ready."),
        fields.strategy,
        RELEASES,
        lambda workload, _: workload.is_deployment and workload.max_unavailable > workload.spare,
        remedies=("strategy", *HANDOVER),
        no_patch=RUNS_ALONE,
    ),
    Weakness(
        "unready-addresses",
        noted("A Service of {name} forwards to Pods that are not ready."),
        fields.unready_addresses,
        DISRUPTIONS + RELEASES,
        no_patch=noted("No patch: the members may need this to find each other. Give clients another Service."),
    ),
    Weakness(
        "no-pre-stop",
        noted("{name} has no preStop hook, so a stopping Pod still gets requests."),
        fields.missing_hook,
        DRAINS + RELEASES,
        lambda _, failure: failure.has_service,
        impacts=(Impact.BRIEF_ERRORS,),
        remedies=("pre-stop", "readiness-probe"),
        no_patch=noted("No patch: this is harmless if its clients reconnect and retry."),
    ),
    Weakness(
        "no-readiness-probe",
        noted("The container {container} of {name} has no readiness probe."),
        fields.missing_probe,
        ("bad-release",),
        lambda workload, _: len(workload.pod_spec["containers"]) > 1,
        remedies=HANDOVER,
        no_patch=NEEDS_CHECK,
    ),
    Weakness(
        "no-readiness-probe",
        noted("{name} has no readiness probe."),
        fields.missing_probe,
        (*RELEASES, *DRAINS, "crash"),
        lambda _, failure: failure.run.fault == "bad-release" or (failure.has_service and not failure.is_down),
        remedies=HANDOVER,
        no_patch=NEEDS_CHECK,
    ),
    Weakness(
        "wrong-readiness-probe",
        noted("The readiness probe of {name} does not check its server."),
        fields.wrong_probe,
        ("bad-release",),
        no_patch=NEEDS_CHECK,
    ),
    UNAVOIDABLE._replace(
        text=noted("{name} has one Pod on each node, and no other Pod does its work."),
        faults=("crash", *RELEASES),
        when=lambda _, failure: failure.is_of_node_agent,
        no_patch=noted("This affects only the nodes whose Pods restart."),
    ),
    Weakness(
        "capacity",
        noted("{name} has too little estimated capacity for a traffic spike."),
        fields.replicas,
        ("spike",),
        no_patch=noted("No patch: run a load test before you add replicas or CPU."),
    ),
    Weakness(
        "unexplained",
        noted("{name} does not tolerate this fault."),
        fields.whole,
        impacts=tuple(Impact),
        no_patch=noted("No patch: the report blames no field."),
    ),
)
