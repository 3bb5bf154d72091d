"""Chooses what to try on copies of a cluster, and returns the smallest change that ends an incident."""

import re
from collections.abc import Callable, Generator, Iterator, Sequence
from dataclasses import replace
from itertools import combinations
from time import process_time
from typing import NamedTuple, TypeVar

from core.analysis.incidents.changes import Action, Change
from core.analysis.incidents.detection import detect
from core.analysis.incidents.fixes.applying import perform
from core.analysis.incidents.fixes.calls import Call
from core.analysis.incidents.fixes.description import callers_of, fix_of, name_of, result_text
from core.analysis.incidents.fixes.model import (
    SECONDS_MAX,
    TRIES_MAX,
    Edit,
    Fix,
    ObjectDiff,
    Operation,
    Progress,
    SearchResult,
)
from core.analysis.incidents.fixes.operations import operation_for, pod_replacements
from core.analysis.incidents.fixes.proposals.containers import ROLLOUT_REMEDIES
from core.analysis.incidents.fixes.proposals.model import value_at
from core.analysis.incidents.fixes.proposals.table import propose_edit
from core.analysis.incidents.fixes.restores import merged, restoring_edits
from core.analysis.incidents.fixes.verification import AHEAD, STEP, Outcome, Result, Verifier, view_of
from core.analysis.incidents.repairs import WITH_PODS, mounted_claims, stops_workload
from core.analysis.incidents.undo import verify_undo
from core.analysis.references.model import Field
from core.analysis.why.formatting import short_list
from core.analysis.why.similarity import is_near
from core.lib.kube.errors import ApiError
from core.lib.kube.grouping import group_by
from core.lib.kube.objects import Obj
from core.lib.language import speaking, tr
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.simulator.jobs.runner import Runner

PATIENCE = 90  # virtual seconds after which a try fails, unless something is still progressing
RESTART_HOLD = 270  # virtual seconds for which new Pods must stay healthy, if nothing else has changed
PROPOSALS_MAX = 3
SELDOM_HARMFUL = re.compile(r"^metadata\.|\.annotations\.|\.env\[")
AMOUNT = re.compile(r"\.requests\.|\.replicas$")
T = TypeVar("T")


class Inputs(NamedTuple):
    """What the search needs from the history of a cluster, which a copy lacks.

    is_typed  whether all failed calls came from `kubectl exec`
    fault     the cause, if it is an injected fault or the edit of a node's file
    changes   the writes that can be reverted, likeliest first
    recent    those since the application was healthy
    cited     the fields that the explanations name
    outdated  the Pods that are older than the configuration that they read
    callers   the Pods that name a Service that was deleted after they had started
    """

    state: Checkpoint
    subjects: frozenset[str]
    calls: frozenset[Call]
    is_typed: bool
    fault: Change | None
    changes: list[Change]
    recent: list[Change]
    cited: list[Field]
    proposal: Edit | None
    outdated: list[Obj]
    callers: list[Obj]
    language: str


class Attempt(NamedTuple):
    """One try, and the copy on which it ran."""

    edits: Sequence[Edit]
    restarted: list[Obj]
    operations: Sequence[Operation]
    result: Result
    copy: Runner


Steps = Generator[Progress, None, Attempt | None]
"""Yields the progress, and returns the try that has ended the incident."""


def search(inputs: Inputs) -> Iterator[Progress | SearchResult]:
    """Yield the progress, and then the result."""
    with speaking(inputs.language):
        result = yield from _Search(inputs).run()
    yield result


class _Search:
    def __init__(self, inputs: Inputs) -> None:
        self.deadline = process_time() + SECONDS_MAX
        self.inputs = inputs
        self.verifier = Verifier(inputs.state, inputs.subjects, inputs.calls)
        self.view = self.verifier.view
        self.attempts: list[Attempt] = []
        self.gave_up = False

    def run(self) -> Generator[Progress, None, SearchResult]:
        fault, rollback = self.inputs.fault, None
        if fault:
            found = (yield from self._propose()) if fault.action == Action.LOAD else None
            if not found:
                yield Progress(len(self.attempts) + 1, tr("Undo: {change}", change=fault.summary))
                return self._undo(fault)._replace(tries=len(self.attempts) + 1)
        elif not (found := (yield from self._restart()) or (yield from self._propose(self._is_correction))):
            rollback = yield from self._restore()
            found = rollback or (yield from self._propose())
        unaided = None if found and found.edits else self.verifier.unaided_recovery(AHEAD if found else PATIENCE)
        if found and not unaided:
            fix = fix_of(found.edits, found.operations, found.result, self.verifier.calls)
            return SearchResult(replace(fix, is_rollback=bool(rollback)), tries=len(self.attempts))
        results = [each.result for each in self.attempts if each.edits]
        if not (unaided or results or self.gave_up):
            reason = tr("No fix found: no change can be reverted, and no edit is clearly right.")
            return SearchResult(None, reason, tries=len(self.attempts))
        results = results or [Result(Outcome.CONTINUES)]
        best = unaided or min(results, key=lambda each: (each.outcome == Outcome.REFUSED, len(each.problems)))
        return self._without_fix(best)

    def _is_correction(self, edit: Edit) -> bool:
        """Return whether an edit completes the user's change. Any other adapts what worked, or guesses a known amount."""
        changes = [each for each in self.inputs.changes if each.address == edit[:3]]
        earlier = {path: old for each in reversed(changes) for path, (old, _) in each.fields.items()}
        is_new = any(each.action == Action.CREATE for each in changes)
        for path, (written, new) in edit.fields.items():
            if AMOUNT.search(path) and earlier.get(path):
                return str(written).rstrip("mMGi") == str(new).rstrip("mMGi")  # only the unit was wrong
            if path.startswith("spec.selector") and not is_new and not is_near(str(written), str(new)):
                return False  # it would select another workload
        return is_new or edit.remedy in ROLLOUT_REMEDIES or any(path in earlier for path in edit.fields)

    def _without_fix(self, result: Result) -> SearchResult:
        reason = result_text(result)
        has_recurred = result.seconds > STEP or any(each.subject in self.inputs.subjects for each in detect(self.view))
        if result.outcome == Outcome.ENDS_ANYWAY and (
            self.inputs.is_typed or not (has_recurred or self.verifier.calls)
        ):
            reason = tr(
                "No fix found: the failure did not recur on a copy, which does not repeat commands that you typed."
            )
        elif self.gave_up:
            reason = tr(
                "The search gave up at its limit of {tries} tries or {seconds} seconds of CPU time.",
                tries=TRIES_MAX,
                seconds=SECONDS_MAX,
            )
        failing = [each.text for each in result.problems]
        if result.outcome == Outcome.CONTINUES and not failing:
            failing = [tr("{caller}: calls do not succeed", caller=each) for each in callers_of(self.verifier.calls)]
        return SearchResult(None, reason, tuple(failing), len(self.attempts), self.gave_up)

    def _undo(self, fault: Change) -> SearchResult:
        result = verify_undo(self.verifier, Runner.restore(self.inputs.state), fault)
        if result.outcome != Outcome.ENDS:
            return self._without_fix(result)
        diff = tuple(ObjectDiff(tr("Undo: {change}", change=each.summary)) for each in (fault, *fault.related))
        note = tr("Restore the file in a shell on the node.") if fault.edit else tr("kubectl cannot end this fault.")
        is_rollback = fault.action != Action.FAULT
        return SearchResult(Fix(result_text(result), diff, note=note, undo=fault, is_rollback=is_rollback))

    def _restart(self) -> Steps:
        """The user may have corrected the mistake already. Any edit would then seem to help, if it replaces Pods."""
        outdated = self.inputs.outdated + self.inputs.callers
        if not any(pod_replacements(self.view, (), self.inputs.subjects, outdated)):
            return None
        return (yield from self._try([], outdated))

    def _restore(self) -> Steps:
        """Find the writes to revert, and then their fields. A set that may revert harmless ones is no fix."""
        fields = self._suspects(self.inputs.changes[:1])
        if not (yield from self._revert(fields)):
            for changes in self._change_sets():
                if self.gave_up or (yield from self._revert_writes(changes)):
                    break
            else:
                return None
            changes = yield from self._minimize(changes, self._revert_writes)
            if not (yield from self._revert(fields := self._suspects(changes))):
                fields = restoring_edits(self.view.objects, changes)
        fields = yield from self._minimize(fields, self._revert)
        return None if self.gave_up else (yield from self._revert(fields))

    def _suspects(self, changes: Sequence[Change]) -> list[Edit]:
        """Return the likeliest fields of each object."""
        groups = group_by(restoring_edits(self.view.objects, changes), lambda each: each[:3]).values()
        ranked = (group_by(edits, self._likelihood) for edits in groups)
        return [edit for each in ranked for edit in each[max(each)]]

    def _likelihood(self, edit: Edit) -> tuple[bool, ...]:
        """A failed probe is cited even if another field made it fail. Removing the probe would hide that."""
        paths = (each.path for each in self.inputs.cited if each.address == edit[:3])
        is_cited = any(value_at(edit.before, path) != value_at(edit.after, path) for path in paths if path)
        removes_probe = all("Probe." in path and new is None for path, (_, new) in edit.fields.items())
        return not removes_probe, is_cited, not all(map(SELDOM_HARMFUL.search, edit.fields))

    def _change_sets(self) -> Iterator[Sequence[Change]]:
        """Reverting everything can fail, because an earlier change may have been a repair."""
        changes = self.inputs.changes
        yield from (changes[:1], self.inputs.recent, changes[1:2], changes[2:3], changes)
        yield from combinations(changes, 1)
        yield from combinations(changes, 2)

    def _minimize(self, items: Sequence[T], revert: Callable[[list[T]], Steps]) -> Generator[Progress, None, list[T]]:
        """Leave out ever smaller groups, the last first."""
        size = len(items)
        while size > 1 and not self.gave_up:
            size = (size + 1) // 2
            for start in reversed(range(0, len(items), size)):
                rest = [*items[:start], *items[start + size :]]
                if (yield from revert(rest)):
                    items = rest
        return list(items)

    def _revert_writes(self, changes: Sequence[Change]) -> Steps:
        return self._revert(restoring_edits(self.view.objects, changes))

    def _revert(self, fields: Sequence[Edit]) -> Steps:
        edits, objects = merged(fields), self.view.objects
        if not edits or any(stops_workload(each.resource, each.before, each.after) for each in edits):
            return None
        for before, after in ((each.before, each.after) for each in edits if each.resource in WITH_PODS):
            if before and after and mounted_claims(objects, after) < mounted_claims(objects, before):
                return None
        return (yield from self._try(edits, [])) or (yield from self._try(edits, self.inputs.callers))

    def _propose(self, accepts: Callable[[Edit], bool] = bool) -> Steps:
        """An edit can reveal the next mistake. Each try starts from the original state, with all edits so far."""
        edits: list[Edit] = []
        proposal = self.inputs.proposal
        for _ in range(max(PROPOSALS_MAX, len(self.inputs.subjects))):  # several workloads can share a mistake
            original = self.view.objects.get(*proposal[:3]) if proposal else None  # only the copy may have it
            if not (proposal and original and accepts(proposal)):
                break
            edits = merged([*edits, Edit(*proposal[:3], original, original), proposal])
            found = yield from self._try(edits, [])
            if found or not (attempt := self._attempt_with(edits, [])):
                return found
            subjects = self.inputs.subjects | {each.subject for each in attempt.result.problems}
            proposal = propose_edit(view_of(attempt.copy), sorted(subjects))
        return None

    def _attempt_with(self, edits: list[Edit], restarted: list[Obj]) -> Attempt | None:
        return next((each for each in self.attempts if each.edits == edits and each.restarted == restarted), None)

    def _try(self, edits: list[Edit], restarted: list[Obj]) -> Steps:
        if (attempt := self._attempt_with(edits, restarted)) is None:
            self.gave_up = len(self.attempts) >= TRIES_MAX or process_time() > self.deadline
            if self.gave_up:
                return None
            names = short_list(list(map(name_of, edits)))
            text = tr("Change {object}", object=names) if edits else tr("Replace the Pods")
            yield Progress(len(self.attempts) + 1, text)
            self.attempts.append(attempt := self._run_copy(edits, restarted))
        return attempt if attempt.result.outcome == Outcome.ENDS else None

    def _run_copy(self, edits: list[Edit], restarted: list[Obj]) -> Attempt:
        copy = Runner.restore(self.inputs.state)
        try:
            operations = [operation_for(edit, copy.execute) for edit in edits]
            operations += list(pod_replacements(self.view, operations, self.inputs.subjects, restarted))
            for operation in operations:
                perform(operation, copy.execute)
                copy.run(0)
        except ApiError as error:
            message = error.reason if any(edit.resource == "secrets" for edit in edits) else str(error)
            return Attempt(edits, restarted, (), Result(Outcome.REFUSED, message=message), copy)
        result = self.verifier.verify(copy, patience=PATIENCE, hold=0 if edits else RESTART_HOLD)
        return Attempt(edits, restarted, operations, result, copy)
