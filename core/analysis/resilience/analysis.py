"""Makes a resilience report from manifests or from the checkpoint of a cluster.

The copies are created in the caller's database, which should be an in-memory one.
"""

from collections.abc import Generator, Iterator
from dataclasses import replace

from core.analysis.resilience.advice.trials import advise
from core.analysis.resilience.baseline import Baseline, deploy, from_checkpoint
from core.analysis.resilience.baseline.worst_placement import preference_assumptions
from core.analysis.resilience.digest import digest_of
from core.analysis.resilience.findings.attribution import diagnose
from core.analysis.resilience.manifests import Document, Manifests
from core.analysis.resilience.measuring.application import label_of
from core.analysis.resilience.results import Assumption, Options, Progress, Report, Row
from core.analysis.resilience.start_fix import start_fix_of
from core.analysis.resilience.table import WORKERS_MAX, Table, extra_faults
from core.lib.language import noted
from core.simulator.engine.lifecycle.checkpoint import Checkpoint

DATA_DIRECTORY = noted("The report assumes that {workload} keeps its data in {paths}.")
ASSUMPTIONS = (
    noted("An unknown image starts at once, and finishes its open requests when it stops."),
    noted("Any ready replica can answer any request. Leader elections, replication and failover are not simulated."),
    noted(
        "The table of faults holds for the scheduler's placement, which can be better than your manifests guarantee."
    ),
    noted("A restarted Pod needs no manual step, such as unsealing Vault."),
    noted("A lost node does not return, and nobody rolls a release back. Jobs and CronJobs are not tested."),
    noted("The built-in DNS server, ingress controller and load balancers never fail."),
)


def analyze(
    source: Manifests | Checkpoint, options: Options, workers: int = WORKERS_MAX
) -> Generator[Progress | Baseline | Row | Report]:
    """Yield the baseline, each row, each row with advice again, and finally the report.

    Closing the generator cancels it. Raises BadInput.
    """
    yield Progress(0, 1, noted("Starting the application"))
    baseline = deploy(source, options) if isinstance(source, Manifests) else from_checkpoint(source, options)
    yield baseline
    table = Table(baseline, options, workers)
    extra = extra_faults(baseline, options)
    yield from table.run(extra)
    manifests = source if isinstance(source, Manifests) else None
    documents = manifests.documents if manifests else list(map(Document, baseline.objects))
    diagnoses = diagnose(documents, table.results, baseline.redact)
    findings = [each.finding for each in diagnoses]
    if options.advice:
        findings = yield from advise(manifests, table, diagnoses)
    stores = baseline.redact.notes(_about_stores(table))
    general = [*(preference_assumptions(baseline) if extra else ()), *map(Assumption, ASSUMPTIONS)]
    yield Report(
        options=replace(options, nodes=baseline.nodes, zones=baseline.zones),
        services=baseline.services,
        rows=tuple(table.rows.values()),
        findings=tuple(findings),
        extra_rows=tuple(table.extra_rows),
        assumptions=(*baseline.assumptions, *stores, *(general if table.rows else ())),
        untested=baseline.untested,
        problems=baseline.problems,
        start_incident=baseline.start_incident,
        start_fix=start_fix_of(manifests, baseline, options),
        has_calculated_failures=any(each.application.assumed or each.measured.lost_majority for each in table.results),
        digest=digest_of(baseline.objects, baseline.redact),
    )


def _about_stores(table: Table) -> Iterator[Assumption]:
    for run in table.results:
        for name, store in run.application.stores.items():
            if store.paths and store.directory not in store.paths:
                yield Assumption(DATA_DIRECTORY.format(workload=label_of(name), paths=", ".join(store.paths)))
        if run.target.rollout and run.measured.replaced and run.target.doubt:  # its row may show another workload
            yield Assumption(run.target.doubt.reason)
