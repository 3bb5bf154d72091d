"""Runs the faults on a copy with each candidate, and picks the advice."""

from collections.abc import Generator, Sequence
from contextlib import closing
from dataclasses import dataclass, replace
from itertools import islice
from typing import NamedTuple

from core.analysis.resilience import table
from core.analysis.resilience.advice.candidates import Candidate, candidates
from core.analysis.resilience.advice.patches import patch_of, with_changes
from core.analysis.resilience.advice.ranking import costs, has_gain, is_better, is_worse
from core.analysis.resilience.advice.remedies import REMEDIES
from core.analysis.resilience.baseline import Baseline, deploy, from_checkpoint
from core.analysis.resilience.manifests import BadInput, Manifests
from core.analysis.resilience.results import Advice, Options, Progress, Row, Verdict
from core.lib.language import noted

TRIALS_BUDGET = 16  # trials times workloads; a count, so that the result does not depend on the machine
TRIALS_MIN = 2
TRYING = noted("Trying remedies")


class Trial(NamedTuple):
    """A candidate that made no row worse, with the rows that it `improved`."""

    candidate: Candidate
    improved: dict[str, Row]


def advise(
    manifests: Manifests | None, baseline: Baseline, rows: Sequence[Row], options: Options, workers: int
) -> Generator[Progress | Row, None, None]:
    """Yield each row that gets advice again, with the best advice first. `manifests` is None for a live cluster."""
    objects = [document.obj for document in manifests.documents] if manifests else baseline.objects
    limit = max(TRIALS_MIN, TRIALS_BUDGET // max(len(baseline.workloads), 1))
    planned = list(islice(candidates(objects, rows), limit))
    options = replace(options, rates=baseline.rates)
    search = Search(manifests, baseline, {row.fault: row for row in rows}, options, workers, best={})
    for done, candidate in enumerate(planned):
        yield from search.try_out(candidate, Progress(done, len(planned), TRYING))
    for fault in search.best:
        yield replace(search.rows[fault], advice=search.advice_for(fault))


@dataclass(frozen=True, slots=True)
class Search:
    """`rows` are the results without a remedy, and `best` has the best trial so far for each fault."""

    manifests: Manifests | None
    baseline: Baseline
    rows: dict[str, Row]
    options: Options
    workers: int
    best: dict[str, Trial]

    def try_out(self, candidate: Candidate, progress: Progress) -> Generator[Progress, None, None]:
        """Run the faults at which the candidate could become the best. Only if it does, run all others too."""
        contested = [fault for fault in candidate.faults if self._wins(candidate, Row(fault, "", Verdict.SURVIVED))]
        if not contested:
            return
        yield progress
        if (copy := self._copy_with(candidate)) is None:
            return
        first = yield from self._run(copy, contested, progress)
        won = [row.fault for row in first or () if self._wins(candidate, row)]
        if first is None or not won:
            return
        others = yield from self._run(copy, [fault for fault in self.rows if fault not in contested], progress)
        if others is not None:
            improved = {row.fault: row for row in first + others if row.fault in candidate.faults and self._helps(row)}
            self.best.update(dict.fromkeys(won, Trial(candidate, improved)))

    def advice_for(self, fault: str) -> tuple[Advice, ...]:
        """Return the fault's best advice, followed by that of other faults if it also helps here."""
        others = [trial for trial in self.best.values() if fault in trial.improved]
        others.sort(key=lambda trial: costs(trial.improved[fault], self.options.rate))
        distinct = {trial.candidate.remedies: trial for trial in (self.best[fault], *others)}
        return tuple(self._advice(trial, fault) for trial in distinct.values())

    def _helps(self, row: Row) -> bool:
        return is_better(row, self.rows[row.fault], self.options.rate)

    def _wins(self, candidate: Candidate, row: Row) -> bool:
        """Between similar results, the smaller change wins."""
        rival = self.best.get(row.fault)
        if rival is None or not self._helps(row):
            return self._helps(row)
        theirs = rival.improved[row.fault]
        if set(candidate.remedies) < set(rival.candidate.remedies):
            return not has_gain(theirs, row, self.options.rate)
        return is_better(row, theirs, self.options.rate)

    def _copy_with(self, candidate: Candidate) -> Baseline | None:
        """Return None unless the changed application serves the same users on the same nodes."""
        try:
            if self.manifests:
                copy = deploy(with_changes(self.manifests, candidate.changes), self.options)
            else:
                changes = [change.partial_object() for change in candidate.changes]
                copy = from_checkpoint(self.baseline.checkpoint, self.options, changes)
        except BadInput:
            return None
        scopes = {(each.nodes, frozenset(each.services), frozenset(each.workloads)) for each in (copy, self.baseline)}
        has_same_load = copy.rates.items() <= self.baseline.rates.items()  # a live copy keeps the users that it has
        return copy if len(scopes) == 1 and has_same_load and not copy.start_incident else None

    def _run(
        self, copy: Baseline, faults: list[str], progress: Progress
    ) -> Generator[Progress, None, list[Row] | None]:
        """Return the rows of `faults`, or None as soon as one is worse than without the remedy."""
        found: list[Row] = []
        if not faults:
            return found
        with closing(table.rows(copy, replace(self.options, faults=tuple(faults)), self.workers)) as items:
            for item in items:
                if isinstance(item, Progress):
                    yield progress
                elif is_worse(item, self.rows[item.fault], self.options.rate):
                    return None
                else:
                    found.append(item)
        return found if {row.fault for row in found}.issuperset(faults) else None

    def _advice(self, trial: Trial, fault: str) -> Advice:
        remedies = [REMEDIES[key] for key in trial.candidate.remedies]
        patch = patch_of(trial.candidate.changes, self.manifests, self.baseline.redact)
        notes = (*(remedy.caveat for remedy in remedies), patch.note)
        return Advice(
            remedy="+".join(trial.candidate.remedies),
            title=remedies[0].title,
            file=patch.file,
            line=patch.line,
            diff=patch.text,
            before=self.rows[fault].figures,
            after=trial.improved[fault].figures,
            form=patch.form,
            also=tuple(remedy.title for remedy in remedies[1:]),
            notes=tuple(filter(None, notes)),
        )
