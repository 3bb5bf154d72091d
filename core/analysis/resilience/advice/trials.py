"""Tries the patches of all workloads on one copy, and judges each by the figures of its own workload."""

from collections.abc import Generator, Sequence
from dataclasses import dataclass, replace

from core.analysis.incidents.fixes.remedies import REMEDIES
from core.analysis.resilience.advice.candidates import Candidate, Change, candidate_for
from core.analysis.resilience.advice.patches import PatchText, patch_of, with_changes
from core.analysis.resilience.advice.ranking import is_better, is_worse, worst
from core.analysis.resilience.baseline import Baseline, deploy, from_checkpoint
from core.analysis.resilience.findings.attribution import Diagnosis
from core.analysis.resilience.findings.failures import Failure, failures_in
from core.analysis.resilience.findings.sentences import effect_of
from core.analysis.resilience.manifests import BadInput, Manifests
from core.analysis.resilience.results import WORST, Advice, Figures, Finding, Impact, Options, Progress, Row
from core.analysis.resilience.table import NOT_PLACED, Table
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj
from core.lib.kube.pods import workload_of
from core.lib.kube.storage import claims_of
from core.lib.language import noted

TRYING = noted("Trying remedies")
WITH_PATCH, WITH_WHOLE_PATCH = noted("With the patch"), noted("With all changes of its patch")
FAILOVER = noted("another Pod can take over. The time for that is not simulated.")
NOT_TRIED = noted("No patch: the changed application does not run on the same nodes under the same load.")
NO_GAIN = noted("No patch: the usual change did not clearly help on a copy.")
HARMFUL = noted("No patch: the usual change made the fault {name} worse on a copy.")


def advise(
    manifests: Manifests | None, table: Table, diagnoses: Sequence[Diagnosis]
) -> Generator[Progress | Row, None, list[Finding]]:
    """Add advice to the rows, yield them again, and return the findings. `manifests` is None for a live cluster."""
    objects = [document.obj for document in manifests.documents] if manifests else table.baseline.objects
    by_workload = group_by(diagnoses, lambda each: each.finding.workload)
    candidates = {name: _candidate(name, own, objects) for name, own in by_workload.items()}
    patched = [each for each in diagnoses if _is_addressed(each, candidates[each.finding.workload].remedies)]
    changes = [change for each in candidates.values() for change in each.changes]
    findings = {_key(each): replace(each.finding, outcome=each.weakness.no_patch) for each in diagnoses}
    findings |= {_key(each): replace(each.finding, outcome=NOT_TRIED) for each in patched}
    if patched and (copy := (yield from _run(manifests, table, changes, patched))):
        for name, own in group_by(patched, lambda each: each.finding.workload).items():
            others = [each for each in changes if each not in candidates[name].changes]
            patch = patch_of(candidates[name].changes, manifests, table.baseline.redact, others)
            trial = Trial(name, candidates[name].remedies, patch, table, copy)
            findings |= {_key(each): trial.finding(each) for each in own}
            helped = (failure for each in own if findings[_key(each)].advice for failure in each.failures)
            for fault in {each.run.key for each in helped if trial.helps(each)} & table.rows.keys():
                table.rows[fault] = replace(table.rows[fault], advice=(*table.rows[fault].advice, trial.advice(fault)))
    yield from (row for row in table.rows.values() if row.advice)
    return list(findings.values())


def _key(diagnosis: Diagnosis) -> tuple[str, str]:
    return diagnosis.finding.workload, diagnosis.finding.weakness


def _is_addressed(diagnosis: Diagnosis, remedies: Sequence[str]) -> bool:
    return any(key in remedies for key in diagnosis.weakness.remedies[:1])


def _candidate(workload: str, diagnoses: Sequence[Diagnosis], objects: Sequence[Obj]) -> Candidate:
    """The further remedies of a weakness only support its first one, which has to fit."""
    fitting = candidate_for(workload, {key for each in diagnoses for key in each.weakness.remedies[:1]}, objects)
    keys = set(fitting.remedies)
    for diagnosis in diagnoses:
        if _is_addressed(diagnosis, fitting.remedies):
            faults = {each.run.fault for each in diagnosis.failures}
            keys.update(key for key in diagnosis.weakness.remedies if faults.intersection(REMEDIES[key].faults))
    return candidate_for(workload, keys, objects)


def _run(
    manifests: Manifests | None, table: Table, changes: Sequence[Change], patched: Sequence[Diagnosis]
) -> Generator[Progress, None, Table | None]:
    """Repeat the faults of the findings, and the drain and the rollout, which any patch could block."""
    yield Progress(0, 1, TRYING)
    shown = {each.finding.faults[0] for each in patched}
    faults = {"drain", "rollout", *(fault for each in patched for fault in each.finding.faults)}
    faults |= {key.removeprefix(WORST) for key in shown}
    options = replace(table.options, rates=table.baseline.rates, faults=tuple(faults & table.rows.keys()))
    if (baseline := _copy_with(changes, manifests, table.baseline, options)) is None:
        return None
    copy = Table(baseline, options, table.workers, only={each.finding.workload for each in patched})
    for item in copy.run(extra=shown):
        if isinstance(item, Progress):
            yield replace(item, text=TRYING)
    return copy


def _copy_with(
    changes: Sequence[Change], manifests: Manifests | None, baseline: Baseline, options: Options
) -> Baseline | None:
    """Return None unless the changed application serves the same users on the same nodes."""
    try:
        if manifests:
            copy = deploy(with_changes(manifests, changes), options)
        else:
            copy = from_checkpoint(baseline.checkpoint, options, [change.partial_object() for change in changes])
    except BadInput:
        return None
    scopes = {(each.nodes, frozenset(each.services), frozenset(each.workloads)) for each in (copy, baseline)}
    has_same_load = copy.rates.items() <= baseline.rates.items()  # a live copy keeps the users that it has
    is_sound = not copy.start_incident and len(copy.problems) <= len(baseline.problems)
    return copy if len(scopes) == 1 and has_same_load and is_sound else None


@dataclass(frozen=True, slots=True)
class Trial:
    """The patch of one workload, with the runs `before` and `after` it."""

    workload: str
    remedies: tuple[str, ...]
    patch: PatchText
    before: Table
    after: Table

    def finding(self, diagnosis: Diagnosis) -> Finding:
        """Return the finding with the patch and its result, or with the reason for none."""
        accepted = {fault for key in self.remedies for fault in REMEDIES[key].worsens}
        for fault in self.after.rows:
            if fault not in accepted and is_worse(self._worst(self.after, fault), self._worst(self.before, fault)):
                return replace(diagnosis.finding, outcome=HARMFUL.format(name=fault))
        shown = diagnosis.failures[0]
        if not self.helps(shown):
            return replace(diagnosis.finding, outcome=NO_GAIN)
        condition = WITH_PATCH if len(self.remedies) == 1 else WITH_WHOLE_PATCH
        remaining = self._worst(self.after, shown.run.key)
        repeated = (each for each in self.after.results if each.fault == shown.run.fault)
        needs_failover = not remaining and any(self.workload in each.measured.uncertain for each in repeated)
        outcome = f"{condition}, {FAILOVER if needs_failover else effect_of(remaining)}"
        return replace(diagnosis.finding, outcome=outcome, advice=self.advice(shown.run.key))

    def helps(self, failure: Failure) -> bool:
        """Return whether the fault costs clearly less, in complete runs that do not rely on a stand-in's fast start."""
        if any(row.fault == failure.run.key and row.reason == NOT_PLACED for row in self.after.extra_rows):
            return False
        runs = [each for each in self.after.results if each.hits(self.workload)]
        repeated = [each for each in runs if each.fault == failure.run.fault]
        after = self._worst(self.after, failure.run.key)
        is_lucky = after is None and any(self.workload in each.measured.racing for each in repeated)
        is_complete = bool(repeated) and not any(each.measured.flaw for each in runs)
        return is_complete and not is_lucky and is_better(after, failure)

    def advice(self, key: str) -> Advice:
        """Return the patch with the workload's own figures for one row."""
        remedies = [REMEDIES[each] for each in self.remedies]
        before, after = self._worst(self.before, key), self._worst(self.after, key)
        pods = self.before.results[0].application.pods
        has_volumes = any(claims_of(pod) for pod in pods if workload_of(pod) == self.workload)
        caveats = (REMEDIES[each].caveat for each in self.remedies if each != "spread" or has_volumes)
        return Advice(
            remedy="+".join(self.remedies),
            title=remedies[0].title,
            file=self.patch.file,
            line=self.patch.line,
            diff=self.patch.text,
            before=before.figures if before else Figures(),
            after=after.figures if after else Figures(),
            form=self.patch.form,
            also=tuple(remedy.title for remedy in remedies[1:]),
            notes=tuple(filter(None, (*caveats, self.patch.note))),
        )

    def _worst(self, table: Table, key: str) -> Failure | None:
        """If no placement is worse than the scheduler's, that one is the worst. No remedy is about lost data."""
        failures = failures_in(each for each in table.results if key in (each.key, WORST + each.key))
        return worst(each for each in failures if each.workload == self.workload and each.impact != Impact.DATA_LOSS)
