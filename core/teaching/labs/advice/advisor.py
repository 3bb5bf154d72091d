"""Chooses the reason for each open goal: a missing object, a wrong field, a stopped component or a status."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from functools import cached_property

from core.analysis.references.model import Address
from core.lib.kube.objects import Obj, controller_of, is_deleting, key_of, labels_of
from core.lib.kube.pods import is_ready
from core.lib.kube.podsummary import summary
from core.lib.kube.resources import WORKLOADS
from core.lib.language import noted, phrase
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.inodes import FILE
from core.models import LabRun
from core.teaching.labs.advice import differences
from core.teaching.labs.advice.changes import last_change, outdated, with_remedy
from core.teaching.labs.advice.components import stopped_component
from core.teaching.labs.advice.near_misses import (
    OTHER_NAME,
    Advice,
    deletion,
    find,
    is_stated,
    mistaken_object,
    similar_file,
)
from core.teaching.labs.advice.spelling import similar_line
from core.teaching.labs.advice.targets import Target, depends_on, subject_targets, targets_of
from core.teaching.labs.attribution import changed_by_student, has_acted
from core.teaching.labs.cel_context import CelContext
from core.teaching.labs.clauses import OLD_FILE, CheckedGoal, FileGoal, Must
from core.teaching.labs.expressions import Expression, stored_name
from core.teaching.labs.model.lab import Lab
from core.teaching.labs.model.step import Finding, StepStatus
from core.teaching.labs.observations import is_about_status, observation, pending_deletion, quote, status_of
from core.teaching.labs.steps import ActStep, Step
from core.teaching.labs.steps.observe import Observe
from core.teaching.labs.variables import VARIABLES
from core.web.dashboard.application.objects import path_of

DELETED = noted("The {kind} {name} was deleted. Create it again, or select Start over.")
FROM_EARLIER = noted("The {kind} {name} from an earlier step is missing. Create it, or use Start over to get it back.")
NOT_SELECTED = noted("The Service {target} selects “{verbatim}”, but the Pod {name} has the labels “{found}”.")
NO_FILE = noted("The file {verbatim} does not exist.")
OTHER_FILE = noted("The file {name} does not exist, but {verbatim} does. Check the name and the directory.")
NO_TEXT = noted("The file {name} does not contain “{verbatim}”.")
OTHER_TEXT = noted("The file {name} exists, but lacks the text that this goal needs.")
EMPTY_FILE = noted("The file {name} is empty. Check what your command prints without the redirection.")
FILE_START = noted("{reason} The file begins with: {verbatim}")
SIMILAR_LINE = noted("{reason} The most similar line is: {verbatim}")
OTHER_OBJECT = noted("You changed the {kind} {found}, but this goal is about {name}.")
NO_RESTART = noted("The Pod {name} is ready, and none of its containers has restarted yet.")
UNOBSERVABLE = phrase("This question is about an object that is not in your cluster.")
GENERATED = ("EndpointSlice", "Endpoints", "Event")
FREE_TEXT = {"data", "binaryData", "env", "value", "args", "command", "annotations"}  # can hold a password


class Advisor:
    """Advises on the step with the index `place`."""

    def __init__(self, lab: Lab, run: LabRun, place: int, context: CelContext, *, is_visitor: bool) -> None:
        self.steps, self.step = lab.steps[: place + 1], lab.steps[place]
        self.opened, self.is_visitor = run.moved or 0, is_visitor
        self.context = replace(context, namespace=getattr(self.step, "namespace", ""))
        self.is_puzzle = bool(run.fog) or self.step.is_puzzle
        self.hides_goals = self.is_puzzle or lab.has_legacy_lesson
        self.targets, self.has_mistake = _targets(self.step), False
        hints = self.step.hints[: run.steps.get(self.step.id, {}).get("hints", 0)]
        self.lesson = "\n".join((self.step.text, *hints, *(goal.say for goal in getattr(self.step, "wants", ()))))

    @cached_property
    def changed(self) -> list[Address]:
        """The objects that the student has written in this step."""
        self.context.inputs.has_actions = True
        return changed_by_student(self.context.view.cluster, self.context.since.revision)

    @cached_property
    def strays(self) -> list[Address]:
        """Those of them that no goal names."""
        return [address for address in self.changed if not any(each.names(address) for each in self.targets)]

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
            if advice is None or (advice.reveals and self.hides_goals):
                return result
            return [Finding(UNOBSERVABLE, StepStatus.OPEN, reason=advice.text, is_public=not advice.reveals)]
        goals = list(zip(getattr(self.step, "wants", ()), findings, strict=False))
        met = [each.standing == StepStatus.PASSED for goal, each in goals if isinstance(goal, Must)]
        broken: list[Finding] = []
        for index, (goal, finding) in enumerate(goals):
            if finding.standing == StepStatus.PASSED or finding.reason == OLD_FILE or finding.output:
                continue
            advice = self._cause(goal, all(met)) if isinstance(goal, Must | FileGoal) else None
            if not advice and finding.standing == StepStatus.OPEN and isinstance(goal, Must | CheckedGoal):
                own = self._own_references(goal) if isinstance(goal, Must) else []
                advice, broken = None if own else self._last_change(goal), broken or own
            if advice and all(advice.text != each.reason for each in result):
                result[index] = replace(finding, reason=advice.text, is_public=advice.is_stated_in(goal.say))
                self.has_mistake |= advice.is_mistake
        return result if all(met) else result + (broken or self._references())

    def _cause(self, goal: Must | FileGoal, is_last: bool) -> Advice | None:
        advice = self._condition(goal.that) if isinstance(goal, Must) else self._file(goal, is_last)
        if advice and self.hides_goals and not advice.is_stated_in(goal.say):
            if self.is_puzzle:
                return None
            advice = self._observation(goal.that) if isinstance(goal, Must) else advice
        elif not advice and self.hides_goals and not self.is_puzzle and isinstance(goal, Must):
            advice = self._observation(goal.that)
        return advice and advice.limited_to(self.lesson)

    def _last_changed(self, goal: Must | CheckedGoal) -> Address | None:
        for address in (each for each in self.changed if each[0] in self.context.view.registry.by_name):
            if isinstance(goal, CheckedGoal) or depends_on(goal.that, self.context.namespace, address):
                return address
        return None

    def _own_references(self, goal: Must) -> list[Finding]:
        address = self._last_changed(goal)
        return self._references(f"object/{path_of(address)}") if address else []

    def _last_change(self, goal: Must | CheckedGoal) -> Advice | None:
        address, text = self._last_changed(goal), goal.that.text if isinstance(goal, Must) else ""
        return last_change(self.context, address, text, is_visitor=self.is_visitor) if address else None

    def _observation(self, goal: Expression) -> Advice | None:
        """Describe the object without the value that the goal expects."""
        since = self.context.since
        has_begun = self.changed or has_acted(self.context.view.cluster, since.revision, since.seq)
        found = self.context.explain(goal) if has_begun and "traffic" not in goal.names else None
        text = observation(found, self.context.list_objects) if found and not found.is_absent else ""
        return Advice(text, () if is_about_status(text) else (text,)) if text else None

    def _references(self, subject: str = "") -> list[Finding]:
        if self.is_puzzle or self.has_mistake or not self.changed or not isinstance(self.step, ActStep):
            return []
        if (reference := self.step.broken_reference(self.context, subject)) is None:
            return []
        fields = filter(None, (reference.source, reference.missing, *reference.found))
        self.context.inputs.resources.update({"pods", *(each.resource for each in fields)})
        return [self.step.reference_finding(reference, self.context)]

    def _condition(self, goal: Expression) -> Advice | None:
        targets = targets_of(goal, self.context.namespace)
        missing = self._missing(targets, self.strays)
        if missing or self.is_puzzle:
            return missing or self.missing_subject
        found = (self._labels(goal, targets) or self._difference(goal)) if self.changed else None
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
                return Advice(pending_deletion(obj, self.context.list_objects), (target.name,), False)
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
        if revision > self.context.since.revision:
            return Advice(DELETED.format(**words))
        if self.step.setup or (target.is_owner and not revision):  # a set-up can delete it on purpose
            return None
        earlier = [each for step in self.steps[:-1] for each in _targets(step) if not each.is_owner]
        earlier = [each for each in earlier if each.names((resource, target.namespace, target.name))]
        if (not earlier[-1].is_to_delete) if earlier else revision:
            return Advice(FROM_EARLIER.format(**words), (target.name,))
        other = next((each[2] for each in strays if each[0] == resource and self.context.view.objects.get(*each)), "")
        return (
            Advice(OTHER_NAME.format(found=other, **words), tuple(words.values()), False, target.name)
            if other
            else None
        )

    def _is_changed(self, obj: Obj) -> bool:
        """Whether the student has written the object, or the workload that it is named after."""
        key, rows = key_of(obj), self.context.view.registry.by_name
        for resource, namespace, name in self.changed:
            is_same = name == key.name and resource in rows and rows[resource].kind == obj.get("kind")
            is_owner = resource in WORKLOADS and controller_of(obj) and key.name.startswith(f"{name}-")
            if namespace == key.namespace and (is_same or is_owner):
                return True
        return False

    def _labels(self, goal: Expression, targets: Sequence[Target]) -> Advice | None:
        """Compare a Pod that the goal expects among the endpoints of a Service with that Service's selector."""
        name = re.search(r"targetRef\.name == .([\w.-]+)", goal.text)
        service = next((find(self.context, each) for each in targets if each.resource == "services"), None)
        if not name or not service or re.search(r"!(?!=|has)", goal.text):
            return None
        target, selector = Target("pods", key_of(service).namespace, name[1]), service["spec"].get("selector", {})
        if (pod := find(self.context, target)) is None:
            return mistaken_object(self.context, target, self.strays)
        if selector.items() <= labels_of(pod).items() or not self._is_changed(pod):
            return None
        expected, found = differences.as_text(selector), differences.as_text(labels_of(pod))
        text = NOT_SELECTED.format(target=key_of(service).name, verbatim=expected, name=name[1], found=found)
        fallback = differences.UNMET.format(kind="Pod", name=name[1], target="labels", found=found)
        return Advice(text, (expected,), expected=expected, fallback=fallback)

    def _difference(self, goal: Expression) -> Advice | None:
        variables = {name: VARIABLES[name].read(self.context, goal) for name in goal.names & {"objects", "history"}}
        found = differences.difference(goal.program.tree, variables, self._is_changed)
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
            return Advice(NO_RESTART.format(name=key_of(obj).name), (), False)
        if found.is_status:
            counts_pods = obj["apiVersion"] == "apps/v1" and found.path[-1] == "readyReplicas"
            replicas = obj["spec"].get("replicas") if counts_pods else None
            if replicas is None or not found.expected.isdecimal() or found.expected == str(replicas):
                text = status_of(obj, self.context.list_objects)
                return Advice(text, (), False) if text else None
            found = found._replace(sentence=differences.VALUE, path=("replicas",), found=str(replicas))
        rows = self.context.view.registry.by_name
        others = [name for resource, _, name in self.strays if resource in rows and rows[resource].kind == obj["kind"]]
        is_begun = found.sentence != differences.REMAINS if self._is_changed(obj) else bool(others)
        is_for_other_goal = not found.is_named and any(
            f"'{found.found}'" in each.text for each in _expressions(self.step) if each != goal
        )
        is_useful = found.sentence and is_begun and not is_for_other_goal and obj["kind"] not in GENERATED
        if is_useful and not self._is_changed(obj):
            name = key_of(obj).name
            return Advice(OTHER_OBJECT.format(kind=obj["kind"], found=others[0], name=name), (name,), False, name)
        return self._describe(found, obj) if is_useful else None

    def _deployment_of(self, obj: Obj) -> Obj | None:
        owner = controller_of(obj)
        if not owner or owner["kind"] != "ReplicaSet":
            return None
        return find(self.context, Target("deployments.apps", key_of(obj).namespace, owner["name"].rpartition("-")[0]))

    def _describe(self, found: differences.Difference, obj: Obj) -> Advice:
        sentence, kind = found.sentence, obj.get("kind", "")
        is_private = (kind == "Secret" or self.is_visitor) and not FREE_TEXT.isdisjoint(found.path)
        if is_private and sentence in (differences.VALUE, differences.UNMET, differences.NO_ENTRY):
            sentence = differences.OTHER_VALUE
        if sentence == differences.NO_FIELD and found.path[-1].lower() not in "".join(self.lesson.lower().split()):
            sentence = differences.NO_SETTING  # "a readiness probe" states `readinessProbe`
        parents = [each for each in found.path[-2:-1] if each not in ("spec", "metadata", "containers")]
        field, name = ".".join([*parents, *found.path[-1:]]), key_of(obj).name if obj else ""
        words = {"kind": kind, "name": name, "target": field, "found": found.found, "verbatim": found.expected}
        text, fallback = sentence.format(**words), differences.WITHOUT_EXPECTED.get(sentence, sentence).format(**words)
        if not self.hides_goals:
            text, fallback = (with_remedy(each, obj, found.path) for each in (text, fallback))
        key = "" if sentence in (differences.NO_KEY, differences.SUBJECT) else "".join(found.path[-1:]) or name
        reveals = tuple(filter(None, (key, found.expected.strip("…"))))
        return Advice(text, reveals, bool(obj) and not controller_of(obj), found.expected, fallback)

    def _file(self, goal: FileGoal, is_last: bool) -> Advice | None:
        """The home directory also has the files of other labs, so an old file counts only once the rest is done."""
        files, name, is_due = self.context.home_files(), f"~{goal.path}", is_last and bool(self.changed)
        recent = {path: each for path, each in files.items() if is_due or each.mtime >= self.opened}
        if from_text(goal.path) in files and goal.contains:
            sentence = NO_TEXT if is_stated(goal.contains, self.lesson) else OTHER_TEXT
            text = sentence.format(name=name, verbatim=goal.contains)
            if not self.is_visitor and (file := files[from_text(goal.path)]).kind == FILE:
                start = differences.as_text(to_text(file.data.strip()[:80]))
                if line := similar_line(to_text(file.data), goal.contains):
                    text = SIMILAR_LINE.format(reason=text, verbatim=differences.as_text(line))
                else:
                    text = FILE_START.format(reason=text, verbatim=start) if start else EMPTY_FILE.format(name=name)
            return Advice(text, (goal.path[1:],)) if from_text(goal.path) in recent else None
        if other := similar_file(recent, goal.path):
            return Advice(OTHER_FILE.format(name=name, verbatim=quote(f"~{other}")), (goal.path[1:],))
        return Advice(NO_FILE.format(verbatim=name), (goal.path[1:],)) if is_due else None


def _expressions(step: Step) -> list[Expression]:
    if isinstance(step, Observe):
        return [each for each in (step.question.when, step.question.truth) if each]
    return [goal.that for goal in step.wants if isinstance(goal, Must)] if isinstance(step, ActStep) else []


def _targets(step: Step) -> list[Target]:
    return [target for each in _expressions(step) for target in targets_of(each, getattr(step, "namespace", ""))]
