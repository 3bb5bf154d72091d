"""Adds to the reason for an open goal what the cluster did with the student's changes.

A step that hides its cause gets only the direct effects of the student's own writes, and no explanation of a failure.
"""

import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field

from core.analysis.references.model import Address
from core.lib.kube.objects import controller_of, key_of
from core.lib.kube.resources import WORKLOADS
from core.lib.language import noted
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.compiling import Expression, stored_name
from core.teaching.goals.advice import misplaced
from core.teaching.goals.advice.changes import Write, last_change, last_write
from core.teaching.goals.advice.effects import BUDGETS, effect_of
from core.teaching.goals.advice.meanings import meaning_of_change
from core.teaching.goals.advice.near_misses import Advice, find
from core.teaching.goals.advice.obstacles import is_stuck, obstacle, without_effect
from core.teaching.goals.advice.reactions import DEPENDENTS, reaction
from core.teaching.goals.advice.targets import Target, depends_on, is_about_settings, operands, resource_of, targets_of
from core.teaching.goals.advice.unused import unused
from core.teaching.goals.observations import status_of

OBJECTS_MAX = 3  # that are examined for one goal
ACCEPTED = noted("The API server accepted your write to the {kind} {name}, which you sent as the user {target}.")
OTHER_KIND = noted("You changed the {kind} {name}, but this goal is about another kind of object.")
NO_SUCH_KIND = noted("You changed the {kind} {name}, but no {target} exists.")
HELM_RECORD = "sh.helm.release."  # Helm writes these Secrets as the student
ON_REJECTION = re.compile(r"(?s)(?<!!)journal\.exists\(.*== .request.*\.(code (==|>=|in) \[?4|(user|by|actor) ==)")
ON_FAILURE = re.compile(r"restartCount >|(?<!!)has\(\w+\.lastState|== .Failed")
ON_OUTCOME = re.compile(r"\bstatus\b|\bpods\b|connect\(|traffic|endpoints")


@dataclass
class Behavior:
    """`changed` has the objects that the student has written in this step, newest first.

    `has_release` means that Helm has recorded a revision in this step.
    """

    context: CelContext
    changed: Sequence[Address]
    hides_cause: bool
    is_visitor: bool
    has_release: bool = False
    _writes: dict[Address, Write | None] = field(default_factory=dict)

    def last_write(self, address: Address) -> Write | None:
        """Return the student's last write to an object in this step."""
        if address not in self._writes:
            self._writes[address] = last_write(self.context, address) if address in self.changed else None
        return self._writes[address]

    def related(self, goal: Expression | None) -> list[Address]:
        """Return the newest changed objects that can affect a goal. Any can affect one that has no expression."""
        known = (each for each in self.changed if each[0] in self.context.view.registry.by_name)
        return [each for each in known if not goal or depends_on(goal, self.context.namespace, each)][:OBJECTS_MAX]

    def around(self, goal: Expression, advice: Advice) -> list[Advice]:
        """Return the advice together with what its subject does."""
        if (subject := advice.subject) is None:
            return [advice, *([] if advice.is_mistake else self._outcome(goal, []))]
        if advice.is_status and subject[0] == BUDGETS and (effect := self._effect([subject], goal)):
            return effect
        if advice.is_status:
            stuck = [] if ON_FAILURE.search(goal.text) else [subject]
            return [*self._reaction(self.changed[:1], is_related=False), advice, *self._obstacle(stuck)]
        is_other_field = subject[0] == "services" and "selector" not in advice.text
        if found := self._reaction([subject]) or self._effect([] if is_other_field else [subject], goal):
            return [*found, advice] if subject[0] == "pods" else [advice, *found]  # its advice can end with a command
        has_pods = subject[0] in ("pods", *WORKLOADS) and "status" in goal.text and not advice.expected
        return [*self._obstacle([subject] if has_pods else []), advice]

    def of_changes(self, goal: Expression | None) -> list[Advice]:
        """Return what has come of the student's changes, for a goal that has no other reason."""
        related, newest = self.related(goal), self.changed[:1]
        names = tuple(each.name for each in targets_of(goal, self.context.namespace)) if goal else ()
        owned = [each for each in newest if not names or each[2].startswith(names)]
        if found := self._reaction(related[:1]) or self._reaction(owned, is_related=False):
            return found + self._outcome(goal, [])
        near = [each for each in newest if _is_near(goal, each)]
        found = self._effect([*related, *near], goal) + self._outcome(goal, related)
        return found or self._notice(related) or self._acceptance(goal, newest)

    def _outcome(self, goal: Expression | None, related: Sequence[Address]) -> list[Advice]:
        """Explain a failure only to a goal that needs something to work."""
        targets = targets_of(goal, self.context.namespace) if goal else ()
        if (goal and not ON_OUTCOME.search(goal.text)) or any(each.is_to_delete for each in targets):
            return []
        if goal and ON_FAILURE.search(goal.text):
            return []
        return self._obstacle([*related, *self._addresses(targets)][:OBJECTS_MAX])

    def _acceptance(self, goal: Expression | None, newest: Sequence[Address]) -> list[Advice]:
        """Tell a goal that needs a rejected request that the student's request has succeeded."""
        write = next(map(self.last_write, newest), None) if goal and ON_REJECTION.search(goal.text) else None
        if (
            write is None
            or write.new is None
            or not (goal and re.search(rf"resource == .{write.address[0]}", goal.text))
        ):
            return []
        text = ACCEPTED.format(kind=write.new["kind"], name=write.address[2], target=write.actor)
        return [Advice(text, (text,), False)]

    def meaning(self, goal: Expression | None, requested: str, parts: Sequence[Advice]) -> list[Advice]:
        """Explain what the student's last writes do. `requested` has the step's goals and commands."""
        source, related = goal.text if goal else "", self.related(goal)
        for write in filter(None, map(self.last_write, dict.fromkeys([*related, *self.changed[:1]]))):
            text = "" if self.has_release else misplaced.without_helm(write, source)
            if text := text or self._meaning(write, source, requested, parts):
                return [Advice(text, (text,), False)]
        return []

    def _meaning(self, write: Write, goal: str, requested: str, parts: Sequence[Advice]) -> str:
        if write.new is None or write.is_deletion or not self.context.view.objects.get(*write.address):
            return ""
        mistakes = [each for each in parts if each.is_mistake and each.subject]
        lacks_field = any(each.subject == write.address and not each.expected for each in mistakes)
        is_chosen = not self.has_release and (write.old or lacks_field)  # a new object can come from a given file
        reason = " ".join(each.text for each in parts)
        text = misplaced.in_other_metadata(write, goal)
        text = text or meaning_of_change(write.old, write.new, requested if is_chosen else None, reason)
        if write.old:
            return text or misplaced.in_own_metadata(write, requested)
        return text or ("" if mistakes else unused(self.context, write.new, goal))

    def misplaced_change(self, goal: Expression) -> Advice | None:
        """Report an update of another object that has a value of the goal, or replaces a kind that does not exist."""
        write = next(map(self.last_write, self.changed[:1]), None)
        if not (write and write.old and is_about_settings(goal)) or write.is_deletion or self.related(goal):
            return None
        if text := misplaced.in_other_object(write, goal.text, is_visitor=self.is_visitor):
            return Advice(text, (text,), False)
        first = operands(goal.program.tree)[0]
        row = self.context.view.registry.by_name.get(resource_of(first.children[0]) if first.value == "exists" else "")
        if row is None or self.context.list_objects(row.name):
            return None
        words = {"kind": write.old["kind"], "name": write.address[2], "target": row.kind}
        return Advice(NO_SUCH_KIND.format(**words), (row.kind,), False, row.kind, OTHER_KIND.format(**words))

    def last_change(self, goal: Expression | None, lesson: str) -> Advice | None:
        """Repeat what the student has last set in an object that can affect a goal."""
        write = next(map(self.last_write, self.related(goal)), None)
        return write and last_change(self.context, write, goal.text if goal else "", lesson, is_visitor=self.is_visitor)

    def unrelated_change(self, goal: Expression, unasked: Sequence[Address]) -> Advice | None:
        """Report an update of another kind of object. A new object does not count, because it can be a prerequisite."""
        write = next(map(self.last_write, unasked[:1]), None)
        if write is None or write.old is None or write.is_deletion:
            return None
        text = OTHER_KIND.format(kind=write.old["kind"], name=write.address[2])
        return None if write.address[0] in map(stored_name, goal.resources) else Advice(text, (), False)

    def _reaction(self, addresses: Sequence[Address], *, is_related: bool = True) -> list[Advice]:
        """Unless the goal depends on the object, only a change that a controller has overruled is of interest."""
        candidates = (each for each in addresses if is_related or each[0] in DEPENDENTS)
        for write in filter(None, map(self.last_write, candidates)):
            is_of_interest = is_related or controller_of(write.old or {"metadata": {}})
            if is_of_interest and (text := reaction(self.context, write, is_visitor=self.is_visitor)):
                return [Advice(text, (write.address[2],), False)]
        return []

    def _effect(self, addresses: Iterable[Address], goal: Expression | None) -> list[Advice]:
        for address in filter(self._may_describe, addresses):
            obj = self.context.view.objects.get(*address)
            texts = effect_of(self.context, address[0], obj, goal.text if goal else "") if obj else []
            if any(texts):
                return [Advice(text, (text,), False) for text in texts if text]
        return []

    def _may_describe(self, address: Address) -> bool:
        """What a Service selects can be the hidden cause, unless the student has chosen the selector."""
        if address not in self.changed or address[0] not in self.context.view.registry.by_name:
            return False
        write = self.last_write(address) if self.hides_cause and address[0] == "services" else None
        return write is None or any(".selector" in path for path in write.fields(is_visitor=False))

    @property
    def _may_explain(self) -> bool:
        """An explanation can quote a log, and can name a fault that an instructor has hidden."""
        return not (self.hides_cause or self.is_visitor or self.context.teacher.view is not None)

    def _obstacle(self, addresses: Iterable[Address]) -> list[Advice]:
        """Return the status of the first object that is stuck, and the reason."""
        for address in dict.fromkeys(addresses):
            obj = self.context.view.objects.get(*address)
            status = (
                status_of(obj, self.context.list_objects) if obj and is_stuck(self.context, address[0], obj) else ""
            )
            reasons = obstacle(self.context, address) if self._may_explain else []
            if status or reasons:
                return [
                    Advice(text, () if text == status else (text,), text != status)
                    for text in (status, *reasons)
                    if text
                ]
        return []

    def _notice(self, addresses: Sequence[Address]) -> list[Advice]:
        found = (without_effect(self.context, each) for each in addresses if self._may_explain)
        return [Advice(text, (text,), False) for text in next(filter(None, found), [])]

    def _addresses(self, targets: Iterable[Target]) -> Iterator[Address]:
        """Yield the targets that exist. The Pods of a workload are represented by the workload."""
        for target in (each for each in targets if each.resource in self.context.view.registry.by_name):
            for resource in WORKLOADS if target.is_owner else (target.resource,):
                if obj := find(self.context, Target(resource, target.namespace, target.name)):
                    yield resource, *key_of(obj)


def _is_near(goal: Expression | None, address: Address) -> bool:
    """Whether an object can bear on a goal that does not read it. A goal about settings needs the same API group."""
    if goal is None or not is_about_settings(goal):
        return True
    return address[0].partition(".")[2] in {stored_name(each).partition(".")[2] for each in goal.resources}
