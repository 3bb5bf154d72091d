"""Groups the failures of each workload by their weakness. Pure."""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from core.analysis.references.workloads import Workload, workloads_of
from core.analysis.resilience.findings.failures import Failure, failures_in
from core.analysis.resilience.findings.fields import Field
from core.analysis.resilience.findings.sentences import EVENTS, cost_of
from core.analysis.resilience.findings.weaknesses import COSTS, WEAKNESSES, Weakness
from core.analysis.resilience.manifests import Document
from core.analysis.resilience.masks import Redactor
from core.analysis.resilience.results import Finding, Impact
from core.analysis.resilience.table import Result
from core.lib.language import noted

FAULT_ORDER = {fault: index for index, fault in enumerate(EVENTS)}


class Diagnosis(NamedTuple):
    """A finding with its evidence. The first of `failures` gave its figures."""

    finding: Finding
    weakness: Weakness
    failures: list[Failure]


def diagnose(documents: Sequence[Document], runs: Iterable[Result], redact: Redactor) -> list[Diagnosis]:
    """Return one diagnosis for each weakness of each workload, worst first."""
    workloads = workloads_of([each.obj for each in documents])
    found: dict[tuple[str, str], Diagnosis] = {}
    for failure in sorted(failures_in(runs), key=_order):
        workload = workloads.get(failure.workload) or _as_deployed(failure)
        if failure.run.packed and workload.is_unreplicated:  # no placement would make it sound
            continue
        weakness, field = _cause(workload, failure)
        document = next((each for each in documents if each.obj is field.obj), Document(field.obj))
        finding = _finding(workload, failure, weakness, document, field)
        if finding.impact in (Impact.NO_RECOVERY, Impact.BLOCKED) or weakness.key == "unexplained":
            finding = replace(finding, cause={code: redact(text) for code, text in failure.cause.items()})
        first = Diagnosis(finding, weakness, [])
        found.setdefault((failure.workload, weakness.key), first).failures.append(failure)
    return sorted(map(_with_faults, found.values()), key=lambda each: list(Impact).index(each.finding.impact))


def _order(failure: Failure) -> tuple[float, ...]:
    return -failure.severity, FAULT_ORDER.get(failure.run.fault, len(EVENTS)), -failure.cost


def _as_deployed(failure: Failure) -> Workload:
    """A workload with `generateName` has another name than its manifest."""
    obj = failure.run.application.workloads[failure.workload] | {"kind": failure.workload.partition("/")[0]}
    return Workload(obj, [obj])


def _cause(workload: Workload, failure: Failure) -> tuple[Weakness, Field]:
    rows = (each for each in WEAKNESSES if not each.faults or failure.run.fault in each.faults)
    if failure.impact == Impact.NO_RECOVERY and failure.is_unstarted and not failure.has_lost_majority:
        rows = (each for each in rows if Impact.BLOCKED in each.impacts)  # only these keep a new Pod from starting
    fitting = (each for each in rows if failure.impact in each.impacts and each.when(workload, failure))
    return next((each, field) for each in fitting if (field := each.field(workload)))


def _finding(workload: Workload, failure: Failure, weakness: Weakness, document: Document, field: Field) -> Finding:
    run = failure.run
    text = weakness.text.format(name=workload.name, replicas=workload.replicas, container=field.container)
    is_handover = weakness.key == "no-pre-stop" or (weakness.key == "no-readiness-probe" and not run.target.defect)
    if is_handover and run.application.stand_ins[failure.workload]:
        text = noted("{finding} The report assumes that the program does not delay its own shutdown.", finding=text)
    return Finding(
        workload=failure.workload,
        weakness=weakness.key,
        impact=Impact.UNAVOIDABLE if weakness.key in COSTS else failure.impact,
        subject=document.key,
        path=field.path,
        file=document.file,
        line=document.line_of(field.path),
        text=text,
        cost=cost_of(failure),
        outcome="" if weakness.remedies else weakness.no_patch,
        figures=failure.figures,
        is_worst_placement=bool(run.packed),
        experiment=run.experiment,
    )


def _with_faults(diagnosis: Diagnosis) -> Diagnosis:
    faults = tuple(dict.fromkeys(each.run.key for each in diagnosis.failures))
    return diagnosis._replace(finding=replace(diagnosis.finding, faults=faults))
