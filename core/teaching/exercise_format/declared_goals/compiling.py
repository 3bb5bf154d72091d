"""Compiles a declared goal to a CEL expression.

The expression always names its namespace. `CelContext` would limit a `that` goal to the step's namespace, but not if a
name or a value has the word "namespace".
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import NamedTuple

from core.lib.kube.objects import Obj
from core.teaching.exercise_format.declared_goals import states
from core.teaching.exercise_format.declared_goals.cel_text import Access, all_of, any_of, literal
from core.teaching.exercise_format.declared_goals.has import BadField, conditions_of
from core.teaching.exercise_format.declared_goals.kinds import ObjectKind, UnknownKind, find_kind
from core.teaching.exercise_format.declared_goals.reading import (
    EVERY_NAMESPACE,
    ON_COMPONENTS,
    DeclaredGoal,
    Subject,
)
from core.teaching.exercise_format.declared_goals.values import (
    ANY,
    has_wildcard,
    number_condition,
    text_condition,
)
from core.teaching.expressions.compiling import BadExpression, Expression
from core.teaching.parsing.problems import BadLab

NAME = re.compile(r"[a-z0-9*]([a-z0-9.*-]*[a-z0-9*])?")
FREE_NAMES = ("Role", "ClusterRole", "RoleBinding", "ClusterRoleBinding", "CertificateSigningRequest", "IPAddress")
POD_PREFIX_MAX = 58  # characters of a workload's name that the names of its Pods keep

Condition = Callable[[Access], str]
"""Returns a condition on an object."""


class UndefinedKind(BadLab):
    """A goal names a kind that its scope does not have."""


class GoalScope(NamedTuple):
    """What a goal takes from its exercise: the default namespace, and the manifests that can define custom kinds."""

    namespace: str = "default"
    manifests: Sequence[Obj] = ()


DEFAULT_SCOPE = GoalScope()


def compile_goal(goal: DeclaredGoal, scope: GoalScope) -> Expression:
    """Raises BadLab."""
    text = _component_state(goal) if goal.verb in ON_COMPONENTS else _Compiler(goal, scope).text()
    try:
        return Expression(text, f"{goal.place}:{goal.lines[goal.verb]}", is_generated=True)
    except BadExpression as error:
        raise goal.wrong(f"this goal is too large; split it into several goals ({error})") from None


def endpoint_slices(goal: DeclaredGoal, namespace: str) -> Expression:
    """Return the expression for the EndpointSlices that an `endpoints` goal is about."""
    return Expression(_Compiler(goal, GoalScope(namespace)).slices(), is_generated=True)


def _component_state(goal: DeclaredGoal) -> str:
    name, state = literal(goal.subject.name), literal(goal.verb)
    if goal.once:
        return f"journal.exists(e, e.kind == 'component' && e.target == {name} && e.state == {state})"
    return f"parts[{name}] == {state}"


@dataclass(frozen=True, slots=True)
class _Compiler:
    """Writes the expression of a goal about an object. Its methods raise BadLab."""

    goal: DeclaredGoal
    scope: GoalScope

    def text(self) -> str:
        goal, kind = self.goal, self._kind(self.goal.subject, self.goal.verb)
        if goal.namespace and kind.is_namespaced is False:
            raise goal.wrong(f"a {kind.name} has no namespace; remove the field", "namespace")
        writers = {
            "exists": self._exists,
            "absent": self._absent,
            "ready": self._ready,
            "endpoints": self._endpoints,
            "completed": self._outcome,
            "failed": self._outcome,
            "replaced": self._replaced,
            "uses": self._uses,
        }
        return writers[goal.verb](kind)

    def _exists(self, kind: ObjectKind) -> str:
        return self._some(kind, self.goal.subject.name, lambda obj: self._has(kind, obj))

    def _absent(self, kind: ObjectKind) -> str:
        name = self.goal.subject.name
        if self.goal.once:
            return self._written(kind, name, lambda obj: self._has(kind, obj), did="deleted")
        return "!" + self._some(kind, name, lambda obj: self._has(kind, obj, is_guarded=True))

    def _ready(self, kind: ObjectKind) -> str:
        goal = self.goal
        self._require(kind, states.READY_KINDS)
        if goal.replicas and kind.name not in states.WORKLOADS:
            raise goal.wrong(f"a {kind.name} has no replicas; remove the field", "replicas")
        return self._some(
            kind,
            goal.subject.name,
            lambda obj: all_of(self._has(kind, obj), states.ready(kind.name, obj, goal.replicas)),
        )

    def _endpoints(self, kind: ObjectKind) -> str:
        self._require(kind, ("Service",))
        goal, name, count = self.goal, self._whole_name(), self.goal.count or ">=1"

        def has_count(obj: Access) -> str:
            return all_of(states.is_slice_of(obj, name), number_condition(states.ready_endpoints(obj), count))

        if goal.once and (goal.of or goal.port is not None):
            raise goal.wrong("'of' and 'port' test only the present; remove them or this field", "once")
        if goal.once:
            return self._written(find_kind("endpointslices"), ANY, has_count)
        slices, each = self.slices(), Access("s")
        total = f"{slices}.map(s, {states.ready_endpoints(each)}).sum()"
        tests = [self._some(kind, name), number_condition(total, count)]
        if goal.port is not None:
            tests.append(f"{slices}.exists(s, s.ports.exists(p, p.port == {goal.port}))")
        if goal.of:
            workload = self._kind(goal.of, "of")
            self._require(workload, (*states.WORKLOADS, "Pod"), "of")
            tests.append(f"{slices}.all(s, {states.has_only_pods_of(each, workload.name, goal.of.name)})")
        return all_of(*tests)

    def slices(self) -> str:
        each = Access("s")
        in_namespace = self._in_namespace(find_kind("endpointslices"), each)
        return f"objects.endpointslices.filter(s, {all_of(in_namespace, states.is_slice_of(each, self.goal.subject.name))})"

    def _outcome(self, kind: ObjectKind) -> str:
        self._require(kind, ("Job", "CronJob", "Pod"))
        verb, name = self.goal.verb, self.goal.subject.name
        if kind.name != "CronJob":
            return self._some(kind, name, lambda obj: all_of(self._has(kind, obj), states.ended(kind.name, obj, verb)))
        if self.goal.has:
            raise self.goal.wrong("test the fields of a CronJob in a goal with 'exists'", "has")
        return self._some(
            find_kind("jobs"),
            ANY,
            lambda obj: all_of(states.owned(obj, kind.name, name), states.ended("Job", obj, verb)),
        )

    def _replaced(self, kind: ObjectKind) -> str:
        """A Pod that is still terminating counts, so that the student need not wait for its grace period."""
        self._require(kind, (*states.WORKLOADS, "Pod"))
        name, pods = self._whole_name(), find_kind("pods")
        names = name if kind.name == "Pod" else f"{name}-"[:POD_PREFIX_MAX] + ANY

        def is_own(obj: Access) -> str:
            return "" if kind.name == "Pod" else states.owned(obj, kind.name, name)

        is_deleted = any_of("h.did == 'deleted'", "has(h.object.metadata.deletionTimestamp)")
        deletion = self._written(pods, names, lambda obj: all_of(is_deleted, is_own(obj)))
        return all_of(deletion, self._written(pods, names, is_own, did="created"))

    def _uses(self, kind: ObjectKind) -> str:
        assert self.goal.by is not None, "`uses` requires it"
        self._require(kind, states.USED_KINDS)
        name, user = self.goal.subject.name, self._kind(self.goal.by, "by")
        self._require(user, tuple(states.POD_SPECS), "by")
        use = self._some(user, self.goal.by.name, lambda obj: states.uses(user.name, obj, kind.name, name))
        return use if self.goal.once else all_of(self._some(kind, name), use)

    def _some(self, kind: ObjectKind, name: str, condition: Condition = lambda _: "") -> str:
        """Require an object that meets the condition: now, or with `once` after a write in this step."""
        if self.goal.once:
            return self._written(kind, name, condition)
        obj = Access("o")
        identity = _named(obj.child("metadata", "name"), name), self._in_namespace(kind, obj)
        return f"{_objects(kind)}.exists(o, {all_of(*identity, condition(obj))})"

    def _written(self, kind: ObjectKind, name: str, condition: Condition, did: str = "") -> str:
        """Require a write in this step, whose object meets the condition."""
        write = Access("h")
        tests = (
            f"h.resource == {literal(kind.resource)}",
            _named(write.child("name"), name),
            self._in_namespace(kind, write.child("object")),
            f"h.did == {literal(did)}" if did else "",
        )
        return f"history.exists(h, {all_of(*tests, condition(write.child('object')))})"

    @property
    def _namespace(self) -> str:
        return self.goal.namespace or self.scope.namespace or EVERY_NAMESPACE

    def _in_namespace(self, kind: ObjectKind, obj: Access) -> str:
        field, namespace = obj.child("metadata", "namespace"), literal(self._namespace)
        if kind.is_namespaced is False:
            return ""
        if self._namespace == EVERY_NAMESPACE:  # always true, but it keeps the step's namespace from applying
            return f"{field.optional}.orValue('') != {namespace}"
        return (
            f"{field} == {namespace}" if kind.is_namespaced else f"{field.optional}.orValue({namespace}) == {namespace}"
        )

    def _has(self, kind: ObjectKind, obj: Access, *, is_guarded: bool = False) -> str:
        metadata = self.goal.has.get("metadata")
        if isinstance(metadata, dict) and "namespace" in metadata:
            raise self.goal.wrong("put 'namespace' beside 'has', and not into it", "has")
        try:
            return " && ".join(filter(None, conditions_of(self.goal.has, kind, obj, is_guarded=is_guarded)))
        except BadField as error:
            raise self.goal.wrong(f"in a {kind.name}, {error}", "has") from None

    def _kind(self, subject: Subject, field: str) -> ObjectKind:
        try:
            kind = find_kind(subject.kind, self.scope.manifests)
        except UnknownKind as error:
            raise UndefinedKind(self.goal.place, self.goal.lines[field], f"{field!r}: {error}") from None
        if kind.name not in FREE_NAMES and not NAME.fullmatch(subject.name):
            problem = f"no {kind.name} can have the name {subject.name!r}; use lowercase letters, digits, '-' and '.'"
            raise self.goal.wrong(problem, field)
        return kind

    def _require(self, kind: ObjectKind, kinds: Sequence[str], field: str = "") -> None:
        if kind.name not in kinds or kind.custom_schema is not None:
            advice = "; for other kinds, use 'exists' with 'has'" * (self.goal.verb in ("ready", "completed", "failed"))
            raise self.goal.wrong(f"name one of these kinds: {', '.join(kinds).lower()}{advice}", field)

    def _whole_name(self) -> str:
        if has_wildcard(self.goal.subject.name):
            raise self.goal.wrong("this goal needs a whole name, without `*`")
        return self.goal.subject.name


def _named(field: Access, name: str) -> str:
    return "" if name == ANY else text_condition(str(field), name)


def _objects(kind: ObjectKind) -> str:
    """A built-in resource goes by its plural alone, as in the expressions that authors write."""
    is_built_in = kind.custom_schema is None
    return str(Access("objects", (kind.resource.partition(".")[0] if is_built_in else kind.resource,)))
