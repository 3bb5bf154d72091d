"""Chooses what to try on copies of a cluster, and returns the smallest change that repairs it."""

import re
from collections.abc import Callable, Generator, Iterator, Sequence
from dataclasses import replace
from itertools import combinations, takewhile
from time import process_time
from typing import NamedTuple, TypeVar

from core.analysis.incidents.changes import Action, Change
from core.analysis.incidents.detection import detect
from core.analysis.incidents.explanations import steps_of
from core.analysis.incidents.fixes.applying import perform
from core.analysis.incidents.fixes.calls import Call
from core.analysis.incidents.fixes.description import (
    PARTIAL,
    UNREPEATABLE,
    callers_of,
    failure_text,
    first_step_of,
    fix_of,
    incomplete_text,
    name_of,
    reasons_in,
    result_text,
    success_text,
    untried_text,
    with_assumptions,
)
from core.analysis.incidents.fixes.first_steps import failures_on, is_progress
from core.analysis.incidents.fixes.goals import CallGoal, call_clauses
from core.analysis.incidents.fixes.model import (
    SECONDS_MAX,
    TRIES_MAX,
    Edit,
    Fix,
    ObjectDiff,
    Operation,
    Progress,
    SearchResult,
    Topic,
)
from core.analysis.incidents.fixes.operations import operation_for, pod_replacements
from core.analysis.incidents.fixes.proposals.containers import ROLLOUT_REMEDIES
from core.analysis.incidents.fixes.proposals.namespaces import removal_of_original
from core.analysis.incidents.fixes.proposals.table import propose_edit
from core.analysis.incidents.fixes.reproduction import Reproduction, reproduce
from core.analysis.incidents.fixes.restores import merged, restoring_edits, with_later_edit
from core.analysis.incidents.fixes.typed_calls import outweighs_repair, propose_for_call
from core.analysis.incidents.fixes.verification import AHEAD, STEP, Goal, Outcome, Result, Verifier, view_of
from core.analysis.incidents.repairs import WITH_PODS, mounted_claims, stops_workload
from core.analysis.incidents.undo import verify_undo
from core.analysis.references.model import Field
from core.analysis.why.chains import chain_of
from core.analysis.why.corrections.fields import value_at
from core.analysis.why.formatting import short_list
from core.analysis.why.similarity import is_near
from core.analysis.why.stand_in_causes import has_nothing_to_correct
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
    goal      what a copy must achieve besides; for an incident, the typed call that concerns it
    needs_goal  whether the user has asked about the goal, so that nothing else is a fix
    has_lost_call  whether a typed call concerns the incident, but cannot be repeated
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
    topic: Topic = Topic.INCIDENT
    goal: Goal | None = None
    needs_goal: bool = False
    has_lost_call: bool = False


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
        result = yield from _Search(inputs).run_with_assumptions()
    yield result


class _Search:
    """`call` is the typed call, if it fails on an unchanged copy. Otherwise, `untested` can be why it is not repeated."""

    def __init__(self, inputs: Inputs) -> None:
        self.deadline = process_time() + SECONDS_MAX
        self.inputs = inputs
        reproduction = Reproduction(untested=tr(UNREPEATABLE) if inputs.has_lost_call else "")
        if isinstance(inputs.goal, CallGoal):
            reproduction = reproduce(inputs.state, inputs.goal)
        self.call, self.untested = reproduction
        self.verifier = self._verifier(None if inputs.topic == Topic.INCIDENT else self.call or inputs.goal)
        self.view = self.verifier.view
        self.attempts: list[Attempt] = []
        self.proposed: list[Attempt] = []  # the latest series of proposals; each try adds an edit to the one before
        self.gave_up = False

    def run_with_assumptions(self) -> Generator[Progress, None, SearchResult]:
        """A copy runs the same stand-ins, so it cannot show that a field which only they refuse is wrong."""
        chains = (chain_of(steps_of(self.view, subject)) for subject in sorted(self.inputs.subjects))
        clauses = [clause for chain in chains if chain for clause in chain.clauses]
        assumed = [each for each in clauses if each.is_assumption][:1]
        if has_nothing_to_correct(clauses) and not self.inputs.fault:
            return with_assumptions(SearchResult(None, assumed[0].advice), assumed)
        return with_assumptions((yield from self.run()), assumed)

    def run(self) -> Generator[Progress, None, SearchResult]:
        if self.untested and self.inputs.topic == Topic.CALL:
            return SearchResult(None, self.untested)
        if self.call and not self.verifier.goal and self._fails_only_when_typed():
            self.verifier = self._verifier(self.call)
        fault, rollback = self.inputs.fault, None
        if fault:
            found = (yield from self._propose()) if fault.action == Action.LOAD else None
            if not found:
                yield Progress(len(self.attempts) + 1, tr("Undo: {change}", change=fault.summary))
                return self._undo(fault)._replace(tries=len(self.attempts) + 1)
        elif not (found := (yield from self._restart()) or (yield from self._propose(self._is_correction))):
            rollback = yield from self._restore()
            found = rollback or (yield from self._propose())
        unaided = self._unaided_recovery(found)
        if found and not unaided:
            return (yield from self._complete(found, is_rollback=bool(rollback)))
        results = [each.result for each in self.attempts if each.edits]
        if not (unaided or results or self.gave_up):
            return SearchResult(None, untried_text(self.inputs.topic), tries=len(self.attempts))
        results = results or [Result(Outcome.CONTINUES)]
        best = unaided or min(results, key=lambda each: (each.outcome == Outcome.REFUSED, len(each.problems)))
        return self._without_fix(best)._replace(first_step=None if unaided else self._first_step())

    def _first_step(self) -> Fix | None:
        """Return the longest series of proposals in which each has corrected a mistake, and none has done harm."""
        step = None
        before = failures_on(self.verifier.unchanged_copy, self.verifier) if self.proposed else []
        for attempt in takewhile(lambda each: each.result.outcome == Outcome.CONTINUES, self.proposed):
            after = failures_on(attempt.copy, self.verifier)
            if not is_progress(attempt.edits, before, after) or self.verifier.has_harmed(attempt.copy):
                break
            problems = [each.text for each in attempt.result.problems if each.name]
            step = first_step_of(attempt.edits, attempt.operations, [*problems, *reasons_in(after)])
            before = after
        return step

    def _fails_only_when_typed(self) -> bool:
        """The incident then ends on any copy, so only the typed call can tell whether a change helps."""
        if not self.verifier.has_recurred:
            return True
        return self.inputs.needs_goal and self.verifier.unaided_recovery(PATIENCE) is not None

    def _unaided_recovery(self, found: Attempt | None) -> Result | None:
        """A wait can end by itself much later, and so can a problem that new Pods have ended."""
        if self.inputs.topic == Topic.WAIT or (found and not found.edits):
            return self.verifier.unaided_recovery(AHEAD)
        return None if found else self.verifier.unaided_recovery(PATIENCE)

    def _verifier(self, goal: Goal | None) -> Verifier:
        return Verifier(self.inputs.state, self.inputs.subjects, self.inputs.calls, goal)

    def _complete(self, found: Attempt, *, is_rollback: bool) -> Generator[Progress, None, SearchResult]:
        """Repeat the typed call on a repaired copy. If it fails for a second reason, try to correct that one too."""
        call = self.call
        if call is None or self.verifier.goal or call.is_met(found.copy):
            return self._with_fix(found, self._success_text(), is_rollback=is_rollback)
        failure, view = call.failure(found.copy), view_of(found.copy)
        if failure and (completed := (yield from self._correct_call(found, propose_for_call(view, failure)))):
            return self._with_fix(completed, self._success_text(), is_rollback=is_rollback)
        reasons = reasons_in(call_clauses(view, failure)) if failure else []
        is_incomplete = failure is not None and not call.repeat.is_partial and outweighs_repair(view, failure)
        if is_incomplete or self.inputs.needs_goal:
            reason = incomplete_text(call.repeat, found.operations)
            is_explained = bool(reasons) and not call.repeat.is_partial and not is_rollback
            step = first_step_of(found.edits, found.operations, reasons) if is_explained else None
            return SearchResult(None, reason, tuple(reasons), len(self.attempts), self.gave_up, step)
        return self._with_fix(found, failure_text(call.repeat, reasons), is_rollback=is_rollback)

    def _with_fix(self, found: Attempt, about_call: str, *, is_rollback: bool) -> SearchResult:
        about_copy = result_text(found.result, self.inputs.topic)
        sentences = (about_call, about_copy) if self.inputs.topic == Topic.CALL else (about_copy, about_call)
        fix = fix_of(found.edits, found.operations, " ".join(sentences).strip(), self.verifier.calls)
        return SearchResult(replace(fix, is_rollback=is_rollback), tries=len(self.attempts))

    def _success_text(self) -> str:
        return success_text(self.call.repeat) if self.call else self.untested

    def _correct_call(self, found: Attempt, proposal: Edit | None) -> Steps:
        """Add corrections to a try that has ended the incident, until the typed call succeeds too."""
        if proposal is None:
            return None
        without_call, self.verifier = self.verifier, self._verifier(self.call)
        limit = PROPOSALS_MAX - len(found.edits)
        completed = yield from self._add_proposals(list(found.edits), found.restarted, proposal, limit)
        if not completed:
            self.verifier = without_call
        return completed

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
        reason = result_text(result, self.inputs.topic)
        has_recurred = result.seconds > STEP or any(each.subject in self.inputs.subjects for each in detect(self.view))
        is_only_typed = self.inputs.is_typed or not (has_recurred or self.verifier.calls)
        if result.outcome == Outcome.ENDS_ANYWAY and is_only_typed and not self.verifier.goal:
            reason = tr(
                "No fix found: the failure did not recur on a copy, which repeats only the last call that you typed."
            )
            reason = f"{reason} {self.untested}".strip()
        elif self.gave_up:
            reason = tr(
                "The search gave up at its limit of {tries} tries or {seconds} seconds of CPU time.",
                tries=TRIES_MAX,
                seconds=SECONDS_MAX,
            )
        elif result.outcome == Outcome.CONTINUES and self.verifier.goal and self.call and self.call.repeat.is_partial:
            reason += f" {tr(PARTIAL)}"
        failing = [each.text for each in result.problems if each.name]
        tried = next((each for each in self.attempts if each.result is result), None)
        if (goal := self.verifier.goal) and tried and result.outcome == Outcome.CONTINUES:
            failing += reasons_in(goal.clauses(tried.copy))
        if result.outcome == Outcome.CONTINUES and not failing:
            failing = [tr("{caller}: calls do not succeed", caller=each) for each in callers_of(self.verifier.calls)]
        return SearchResult(None, reason, tuple(failing), len(self.attempts), self.gave_up)

    def _undo(self, fault: Change) -> SearchResult:
        copy = Runner.restore(self.inputs.state)
        result = verify_undo(self.verifier, copy, fault)
        if result.outcome != Outcome.ENDS:
            return self._without_fix(result)
        diff = tuple(ObjectDiff(tr("Undo: {change}", change=each.summary)) for each in (fault, *fault.related))
        note = tr("Restore the file in a shell on the node.") if fault.edit else tr("kubectl cannot end this fault.")
        is_rollback = fault.action != Action.FAULT
        remark = self._success_text()
        if self.call and not self.call.is_met(copy):  # the fault must end in any case
            remark = failure_text(self.call.repeat, reasons_in(self.call.clauses(copy)))
        text = f"{result_text(result)} {remark}".strip()
        return SearchResult(Fix(text, diff, note=note, undo=fault, is_rollback=is_rollback))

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
        is_incident = self.inputs.topic == Topic.INCIDENT
        limit = max(PROPOSALS_MAX, len(self.inputs.subjects) * is_incident)  # several workloads can share a mistake
        return self._add_proposals([], [], self.inputs.proposal, limit, accepts)

    def _add_proposals(
        self,
        edits: list[Edit],
        restarted: list[Obj],
        proposal: Edit | None,
        limit: int,
        accepts: Callable[[Edit], bool] = bool,
    ) -> Steps:
        """An edit can reveal the next mistake. Each try starts from the original state, with all edits so far."""
        self.proposed = []
        for _ in range(limit):
            if not (proposal and accepts(proposal)):
                break
            if current := self.view.objects.get(*proposal[:3]):
                edits = merged([*edits, Edit(*proposal[:3], current, current), proposal])
            elif proposal.before is None:
                edits = [*edits, proposal, *removal_of_original(proposal)]
            elif any(each[:3] == proposal[:3] for each in edits):  # an earlier edit creates it
                edits = [with_later_edit(each, proposal) if each[:3] == proposal[:3] else each for each in edits]
            else:  # only the copy has it
                break
            found = yield from self._try(edits, restarted)
            if found or not (attempt := self._attempt_with(edits, restarted)):
                return found
            self.proposed.append(attempt)
            subjects = self.inputs.subjects | {each.subject for each in attempt.result.problems}
            clauses = self.verifier.goal.clauses(attempt.copy) if self.verifier.goal else []
            proposal = propose_edit(view_of(attempt.copy), sorted(subjects), clauses)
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
