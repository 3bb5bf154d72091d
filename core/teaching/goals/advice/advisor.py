"""Chooses the reason for each open goal: a missing object, a wrong field, a stopped component or a status."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cached_property

from core.analysis.references.model import Address, Kind
from core.journal.events import RequestAnswered
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj, controller_of, is_deleting, key_of
from core.lib.kube.pods import is_ready
from core.lib.kube.podsummary import summary
from core.lib.kube.resources import WORKLOADS
from core.lib.language import noted, phrase
from core.models import LabRun
from core.teaching.attribution.authors import changed_by_student
from core.teaching.exercise_format.clauses import AccessClause, CheckedGoal, Clause, FileGoal, Must, Never
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.step import Finding, StepStatus
from core.teaching.exercise_format.steps import ActStep, Step
from core.teaching.exercise_format.steps.observe import Observe
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression, stored_name
from core.teaching.expressions.variables import VARIABLES
from core.teaching.goals.advice import differences
from core.teaching.goals.advice.behavior import HELM_RECORD, ON_REJECTION, Behavior
from core.teaching.goals.advice.changes import outdated
from core.teaching.goals.advice.commands import Commands
from core.teaching.goals.advice.components import is_about_waiting, stopped_component, unaffected_component
from core.teaching.goals.advice.declared_goals import actual_endpoints, missing_use
from core.teaching.goals.advice.files import file_advice
from core.teaching.goals.advice.near_misses import (
    OTHER_OBJECT,
    Advice,
    created_instead,
    created_other_kind,
    deletion,
    find,
    is_stated,
    joined,
    mistaken_object,
    other_object,
)
from core.teaching.goals.advice.obstacles import has_new_container
from core.teaching.goals.advice.refusals import failure_advice, is_reported_in, open_refusal, refusal_advice
from core.teaching.goals.advice.statuses import reported_status, wrong_replicas
from core.teaching.goals.advice.targets import Target, is_about_settings, mentions, subject_targets, targets_of
from core.teaching.goals.advice.violations import violation
from core.teaching.goals.advice.wrong_fields import describe, unselected_pod
from core.teaching.goals.observations import is_about_status, pending_deletion
from core.web.dashboard.application.objects import path_of

DELETED = noted("The {kind} {name} was deleted. Create it again, or select Start over.")
FROM_EARLIER = noted("The {kind} {name} from an earlier step is missing. Create it, or use Start over to get it back.")
NO_RESTART = noted("The Pod {name} is ready, and none of its containers has restarted yet.")
UNOBSERVABLE = phrase("This question is about an object that is not in your cluster.")
GENERATED = ("EndpointSlice", "Endpoints", "Event")


class Advisor:
    """Advises on the step with the index `place`. Set `commands` to include the student's terminal."""

    def __init__(self, lab: Lab, run: LabRun, place: int, context: CelContext, *, is_visitor: bool) -> None:
        self.steps, self.step = lab.steps[: place + 1], lab.steps[place]
        self.opened, self.is_visitor = run.moved or 0, is_visitor
        self.context = replace(context, namespace=getattr(self.step, "namespace", ""))
        self.is_fogged, self.is_puzzle = bool(run.fog), bool(run.fog) or self.step.is_puzzle
        self.targets, self.has_mistake = _targets(self.step), False
        self.shown_texts: set[str] = set()
        self.commands: Commands | None = None
        hints = self.step.hints[: run.steps.get(self.step.id, {}).get("hints", 0)]
        self.lesson = "\n".join((self.step.text, *hints, *(goal.say for goal in getattr(self.step, "wants", ()))))

    @cached_property
    def changed(self) -> list[Address]:
        """The objects that the student has written in this step. A role's card comments on its own writes."""
        self.context.inputs.has_actions = True
        if any(part.startswith("by-hand/") for part in self.step.presentation.parts):
            return []
        return changed_by_student(self.context.view.cluster, self.context.since.revision)

    @cached_property
    def behavior(self) -> Behavior:
        """What the cluster did with them."""
        own = [each for each in self.changed if not each[2].startswith(HELM_RECORD)]
        return Behavior(self.context, own, self.is_puzzle, self.is_visitor, has_release=own != self.changed)

    @cached_property
    def quotes_errors(self) -> bool:
        """False if the step asks for a rejection. An error can quote a Secret, so only the student gets it."""
        is_expected = any(ON_REJECTION.search(goal.text) for goal in _expressions(self.step))
        return isinstance(self.step, ActStep) and not is_expected and not self.is_visitor

    @property
    def command_error(self) -> str:
        """The error with which the student's last command has failed."""
        return self.commands.error if self.commands and self.quotes_errors else ""

    @cached_property
    def refusal(self) -> RequestAnswered | None:
        """The student's rejected write, unless a later command has failed with another error."""
        request = open_refusal(self.context, _expressions(self.step)) if self.quotes_errors else None
        is_outdated = request and self.command_error and not is_reported_in(request, self.command_error)
        return None if is_outdated else request

    @cached_property
    def strays(self) -> list[Address]:
        """Those of them that no goal names."""
        own = self.behavior.changed
        return [address for address in own if not any(each.names(address) for each in self.targets)]

    @cached_property
    def unasked(self) -> list[Address]:
        """Those of the strays that neither a goal nor a command of the step mentions."""
        goals = _expressions(self.step)
        unnamed = (each for each in self.strays if not any(mentions(goal, each) for goal in goals))
        return [each for each in unnamed if not (self.commands and self.commands.is_requested(each[2]))]

    @cached_property
    def missing_subject(self) -> Advice | None:
        """What became of a subject, unless the step's instructions can have removed it."""
        if any(each.is_to_delete for each in self.targets) or re.search("(?i)delete|drain|uninstall", self.step.text):
            return None
        return self._missing(subject_targets(self.step.subjects, self.context.namespace), [])

    def with_reasons(self, findings: Sequence[Finding]) -> list[Finding]:
        """Add reasons to the findings of a task or an observation. Each appears once."""
        result = list(findings)
        if isinstance(self.step, Observe):
            advice = self._missing(self.targets, []) or self.missing_subject
            if advice is None or (advice.reveals and self.is_puzzle):
                return result
            shown = "" if advice.reveals else advice.text
            return [Finding(UNOBSERVABLE, StepStatus.OPEN, reason=advice.text, public_reason=shown)]
        goals = list(zip(getattr(self.step, "wants", ()), findings, strict=False))
        met = [each.standing == StepStatus.PASSED for goal, each in goals if isinstance(goal, Must | AccessClause)]
        broken: list[Finding] = []
        for index, (goal, finding) in enumerate(goals):
            if finding.standing == StepStatus.PASSED or finding.reason:
                continue
            try:
                parts, references = self._reasons(goal, finding, is_last=all(met))
            except Exception as error:  # an unreadable object must not hide the other goals
                unreadable.report(error, f"the feedback for the step {self.step.id}")
                continue
            broken, parts = broken or references, self._not_yet_shown(parts)
            if advice := joined(parts):
                public = joined([each for each in parts if each.is_stated_in(goal.say)])
                result[index] = replace(finding, reason=advice.text, public_reason=public.text if public else "")
                self.has_mistake |= advice.is_mistake
        return result if all(met) else result + (broken or self._references())

    def _reasons(self, goal: Clause, finding: Finding, *, is_last: bool) -> tuple[list[Advice], list[Finding]]:
        """Return the sentences for one goal, and a broken reference of an object that it depends on."""
        if isinstance(goal, Never):
            return violation(self.behavior, goal) if finding.standing == StepStatus.WRONG else [], []
        cause = self._cause(goal, is_last) if isinstance(goal, Must | FileGoal) else None
        if finding.standing != StepStatus.OPEN:
            return [cause] if cause and not is_about_waiting(cause) else [], []
        references = self._own_references(goal.that) if isinstance(goal, Must) and not cause else []
        parts = [cause] if cause else []
        if cause and isinstance(goal, Must):
            parts = self.behavior.around(goal.that, cause)
        elif isinstance(goal, Must | CheckedGoal) and not references:
            parts = self._outcome(goal, finding)
        if isinstance(goal, Must | CheckedGoal):
            parts += self.behavior.meaning(goal.that if isinstance(goal, Must) else None, _requested(self.step), parts)
        of_command = self.commands.reasons(goal, self.changed) if self.commands else []
        is_command_explained = self.commands is not None and self.commands.is_reported
        if self.refusal:
            parts = [refusal_advice(self.refusal), *parts]
        elif self.command_error and not is_command_explained:
            parts = [failure_advice(self.command_error), *parts]
        return of_command + parts, references

    def _not_yet_shown(self, parts: Sequence[Advice]) -> list[Advice]:
        new = list({each.text: each for each in parts if each.text not in self.shown_texts}.values())
        self.shown_texts.update(each.text for each in new)
        return new

    def _cause(self, goal: Must | FileGoal, is_last: bool) -> Advice | None:
        if isinstance(goal, Must):
            advice = self._condition(goal.that)
            advice = missing_use(goal.declared, advice) if advice and goal.declared else advice
        else:
            since = None if is_last and self.changed else self.opened
            advice = file_advice(goal, self.context.home_files(), self.lesson, since=since, is_visitor=self.is_visitor)
        if advice and self.is_puzzle and not advice.is_stated_in(goal.say):
            return None
        return advice and advice.limited_to(self.lesson)

    def _own_references(self, goal: Expression) -> list[Finding]:
        related = self.behavior.related(goal)
        return self._references(f"object/{path_of(related[0])}") if related else []

    def _outcome(self, goal: Must | CheckedGoal, finding: Finding) -> list[Advice]:
        """Say what the cluster did, or else what the student did."""
        expression = goal.that if isinstance(goal, Must) else None
        found = self.behavior.of_changes(expression) if self.changed or self.commands else []
        if found and isinstance(goal, Must) and not self.is_puzzle:
            return actual_endpoints(self.context, goal) + found
        if found or finding.output:
            return found
        advice = self.behavior.last_change(expression, self.lesson) or (expression and self._other_subject(expression))
        return [advice] if advice else []

    def _other_subject(self, goal: Expression) -> Advice | None:
        """The student has acted, but on nothing that the goal depends on."""
        goals = _expressions(self.step)
        is_astray = is_about_settings(goal) and not any(map(self.behavior.related, goals))
        has_tried = bool(self.changed or self.commands)
        advice = None if self.is_fogged else unaffected_component(self.context, goal, goals, has_tried=has_tried)
        targets = targets_of(goal, self.context.namespace)
        advice = advice or other_object(self.context, targets, self.unasked, of_any_kind=is_astray)
        advice = advice or self.behavior.misplaced_change(goal)
        advice = advice or (self.behavior.unrelated_change(goal, self.unasked) if is_astray else None)
        return advice and (None if self.is_puzzle and advice.expected else advice.limited_to(self.lesson))

    def _references(self, subject: str = "") -> list[Finding]:
        if self.is_puzzle or self.has_mistake or not self.changed or not isinstance(self.step, ActStep):
            return []
        if (reference := self.step.broken_reference(self.context, subject)) is None:
            return []
        if reference.kind in (Kind.TARGET_PORT, Kind.PROBE) and has_new_container(self.context):
            return []
        fields = filter(None, (reference.source, reference.missing, *reference.found))
        self.context.inputs.resources.update({"pods", *(each.resource for each in fields)})
        return [self.step.reference_finding(reference, self.context)]

    def _condition(self, goal: Expression) -> Advice | None:
        targets = targets_of(goal, self.context.namespace)
        missing = self._missing(targets, self.strays)
        if missing or self.is_puzzle:
            return missing or self.missing_subject
        found = None
        if self.changed:
            found = unselected_pod(self.context, goal, self.strays, self._is_changed) or self._difference(goal)
        if found and found.is_mistake:
            return found
        if misplaced := self._missing(self._misplaced(goal, targets), self.strays):
            return misplaced
        sources = [" ".join(each.text for each in _expressions(step)) for step in self.steps]
        found = self._terminating(targets) or found
        return self.missing_subject or stopped_component(self.context, goal, sources) or found

    def _terminating(self, targets: Sequence[Target]) -> Advice | None:
        for target in (each for each in targets if each.resource in self.context.view.registry.by_name):
            if not target.is_owner and (obj := find(self.context, target)) and is_deleting(obj):
                text = pending_deletion(obj, self.context.list_objects)
                subject = None if obj["kind"] == "PersistentVolumeClaim" else self._address_of(obj)  # it has its reason
                return Advice(text, (target.name,), False, subject=subject, is_status=True)
        return None

    def _misplaced(self, goal: Expression, named: Sequence[Target]) -> list[Target]:
        """For a goal that accepts any name, return the student's objects as targets in its namespace."""
        namespace, resources = self.context.namespace, set(map(stored_name, goal.resources))
        resources -= {each.resource for each in named}
        own = [each for each in self.strays if each[0] in resources and each[1]]
        if not (namespace and goal.takes_namespace):
            return []
        return [Target(each[0], namespace, each[2]) for each in own if self.context.view.objects.get(*each)]

    def _missing(self, targets: Iterable[Target], strays: Sequence[Address]) -> Advice | None:
        to_delete = {(each.resource, each.name) for each in self.targets if each.is_to_delete}
        for target in targets:
            is_needed = (target.resource, target.name) not in to_delete
            if is_needed and target.resource in self.context.view.registry.by_name and not find(self.context, target):
                advice = mistaken_object(self.context, target, strays) or self._absence(target, strays)
                if advice:
                    return advice
        return None

    def _absence(self, target: Target, strays: Sequence[Address]) -> Advice | None:
        resource, revision = deletion(self.context, target)
        words = {"kind": self.context.view.registry.by_name[resource].kind, "name": target.name}
        if self.refusal and (self.refusal.verb, self.refusal.resource) == ("create", resource):
            return refusal_advice(self.refusal)  # the student has just tried to create it
        if self.command_error and not self.refusal and self.commands and self.commands.creates_object:
            return failure_advice(self.command_error)
        if revision > self.context.since.revision:
            return Advice(DELETED.format(**words))
        if self.step.setup or (target.is_owner and not revision):  # a set-up can delete it on purpose
            return None
        earlier = [each for step in self.steps[:-1] for each in _targets(step) if not each.is_owner]
        earlier = [each for each in earlier if each.names((resource, target.namespace, target.name))]
        if (not earlier[-1].is_to_delete) if earlier else revision:
            return Advice(FROM_EARLIER.format(**words), (target.name,))
        unasked = [each for each in strays if not is_stated(each[2], self.lesson)]
        same_kind = created_instead(self.context, target._replace(resource=resource), strays)
        return same_kind or created_other_kind(self.context, target, unasked)

    def _is_changed(self, obj: Obj) -> bool:
        """Whether the student has written the object, or the workload that it is named after."""
        key, rows = key_of(obj), self.context.view.registry.by_name
        for resource, namespace, name in self.changed:
            is_same = name == key.name and resource in rows and rows[resource].kind == obj.get("kind")
            is_owner = resource in WORKLOADS and controller_of(obj) and key.name.startswith(f"{name}-")
            if namespace == key.namespace and (is_same or is_owner):
                return True
        return False

    def _difference(self, goal: Expression) -> Advice | None:
        variables = {name: VARIABLES[name].read(self.context, goal) for name in goal.names & {"objects", "history"}}
        found = differences.difference(goal.program.tree, variables, self._is_changed, is_generated=goal.is_generated)
        if (obj := found.obj) is None:
            return self._describe(found, {}) if found.sentence == differences.COUNT else None
        if found.path[:1] == ("spec",) and "nodeName" not in found.path and (owner := self._deployment_of(obj)):
            obj, status = owner, owner.get("status", {})  # the student edits its template, not the Pod
            if status.get("observedGeneration") != owner["metadata"]["generation"] or not status.get("updatedReplicas"):
                found = found._replace(path=("status",))
        for address in self.changed if found.path[:1] == ("spec",) else ():
            is_owner = address[0] in WORKLOADS and address[1:] == (
                key_of(obj).namespace,
                (controller_of(obj) or {}).get("name"),
            )
            owner = self.context.view.objects.get(*address) if is_owner else None
            if owner and (advice := outdated(obj, owner, found.path)):
                return advice
        awaits_restart = obj["kind"] == "Pod" and not {"restartCount", "lastState"}.isdisjoint(found.path)
        if awaits_restart and is_ready(obj) and not summary(obj).restarts:
            return Advice(
                NO_RESTART.format(name=key_of(obj).name), (), False, subject=self._address_of(obj), is_status=True
            )
        if found.is_status:
            if (replicas := wrong_replicas(found, obj, goal.text)) is None:
                text = reported_status(found, obj, self.context.list_objects)
                reveals = () if is_about_status(text) else (text,)
                return Advice(text, reveals, False, subject=self._address_of(obj), is_status=True) if text else None
            found = replicas
        rows = self.context.view.registry.by_name
        others = [name for resource, _, name in self.unasked if resource in rows and rows[resource].kind == obj["kind"]]
        is_begun = found.sentence != differences.REMAINS if self._is_changed(obj) else bool(others)
        is_for_other_goal = not found.is_named and any(
            f"'{found.found}'" in each.text for each in _expressions(self.step) if each != goal
        )
        is_useful = found.sentence and is_begun and not is_for_other_goal and obj["kind"] not in GENERATED
        if is_useful and not self._is_changed(obj):
            name = key_of(obj).name
            return Advice(OTHER_OBJECT.format(kind=obj["kind"], found=others[0], name=name), (name,), False, name)
        return self._describe(found, obj) if is_useful else None

    def _address_of(self, obj: Obj) -> Address | None:
        row = self.context.view.registry.find_by_kind(obj.get("apiVersion", ""), obj.get("kind", ""))
        return (row.name, *key_of(obj)) if row else None

    def _deployment_of(self, obj: Obj) -> Obj | None:
        owner = controller_of(obj)
        if not owner or owner["kind"] != "ReplicaSet":
            return None
        return find(self.context, Target("deployments.apps", key_of(obj).namespace, owner["name"].rpartition("-")[0]))

    def _describe(self, found: differences.Difference, obj: Obj) -> Advice:
        advice = describe(found, obj, self.lesson, is_visitor=self.is_visitor, hides_goals=self.is_puzzle)
        return advice._replace(subject=self._address_of(obj))


def _expressions(step: Step) -> list[Expression]:
    if isinstance(step, Observe):
        return [each for each in (step.question.when, step.question.truth) if each]
    return [goal.that for goal in step.wants if isinstance(goal, Must)] if isinstance(step, ActStep) else []


def _requested(step: Step) -> str:
    """Return the expressions of a step's goals, and the code blocks of its text and of all its hints."""
    blocks = re.findall(r"(?s)```.*?```", "\n".join((step.text, *step.hints)))
    return "\n".join((*blocks, *(each.text for each in _expressions(step))))


def _targets(step: Step) -> list[Target]:
    return [target for each in _expressions(step) for target in targets_of(each, getattr(step, "namespace", ""))]
