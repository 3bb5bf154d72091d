"""Makes a resilience report from manifests or from the checkpoint of a cluster.

The copies are created in the caller's database, which should be an in-memory one.
"""

from collections.abc import Generator
from dataclasses import replace

from core.analysis.resilience.advice.trials import advise
from core.analysis.resilience.baseline import Baseline, deploy, from_checkpoint
from core.analysis.resilience.digest import digest_of
from core.analysis.resilience.manifests import Manifests
from core.analysis.resilience.results import Assumption, Options, Progress, Report, Row
from core.analysis.resilience.start_fix import start_fix_of
from core.analysis.resilience.table import WORKERS_MAX, rows
from core.lib.language import noted
from core.simulator.engine.lifecycle.checkpoint import Checkpoint

ASSUMPTIONS = (
    noted("An unknown image starts at once, and finishes its open requests when it stops."),
    noted("Any ready replica can answer any request. Leader elections and lost data are not simulated."),
    noted("The results hold for one placement of the Pods, which can be better than your manifests guarantee."),
    noted("A lost node does not return, and nobody rolls a release back. Jobs and CronJobs are not tested."),
    noted("The built-in DNS server, ingress controller and load balancers never fail."),
)


def analyze(
    source: Manifests | Checkpoint, options: Options, workers: int = WORKERS_MAX
) -> Generator[Progress | Baseline | Row | Report, None, None]:
    """Yield the baseline, each row, each row with advice again, and finally the report.

    Closing the generator cancels it. Raises BadInput.
    """
    yield Progress(0, 1, noted("Starting the application"))
    baseline = deploy(source, options) if isinstance(source, Manifests) else from_checkpoint(source, options)
    yield baseline
    found: dict[str, Row] = {}
    for item in rows(baseline, options, workers):
        if isinstance(item, Row):
            found[item.fault] = item
        yield item
    manifests = source if isinstance(source, Manifests) else None
    if options.advice and found:
        for item in advise(manifests, baseline, list(found.values()), options, workers):
            if isinstance(item, Row):
                found[item.fault] = item
            yield item
    yield Report(
        options=replace(options, nodes=baseline.nodes, zones=baseline.zones),
        services=baseline.services,
        rows=tuple(found.values()),
        assumptions=(*baseline.assumptions, *map(Assumption, ASSUMPTIONS if found else ())),
        untested=baseline.untested,
        start_incident=baseline.start_incident,
        start_fix=start_fix_of(manifests, baseline, options),
        digest=digest_of(baseline.objects, baseline.redact),
    )
