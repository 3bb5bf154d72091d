"""Compares what RBAC allows with a goal: for its subject, and for every other subject of any binding."""

from collections.abc import Iterable, Iterator, Sequence

from core.kubernetes.apiserver.access.authorization import Subject, compiled
from core.kubernetes.apiserver.access.permissions import EVERYTHING, Binding, Permission, Permissions, title_of, user_of
from core.lib.kube.objects import Key, key_of
from core.lib.kube.pods import workload_of
from core.lib.kube.requests import User, service_account
from core.lib.kube.steps import StepLimit
from core.lib.language import noted
from core.linux.network.reachability import is_active
from core.teaching.exercise_format.access.permission_rules import PermissionGoal, in_namespace
from core.teaching.exercise_format.access.snapshot import AccessState
from core.teaching.exercise_format.access.workloads import NO_PODS, workload_key

STEPS_MAX = 500_000  # comparisons of a permission with a rule
NAME_MAX = 120  # characters of a permission or a subject in a sentence
MISSING = noted("Missing: no binding gives {subject} the permission “{verbatim}” {scope}.")
EXTRA = noted("Extra: the {kind} {name} gives {subject} the permission “{verbatim}” {scope}.")
FULL_ACCESS = noted("Extra: the {kind} {name} gives {subject} full access {scope}.")
LOST = noted("Missing: the {kind} {name} no longer gives {subject} the permission “{verbatim}” {scope}.")
SHARED = noted("Extra: other Pods also run as the ServiceAccount {name}, and get its permissions.")
SUBJECTS = {
    "User": noted("the user {name}"),
    "Group": noted("the group {name}"),
    "ServiceAccount": noted("the ServiceAccount {name}"),
}


def permission_difference(goal: PermissionGoal, state: AccessState) -> str:
    """Return a sentence about the first difference, or an empty string. Raises TooComplex."""
    return next(Comparison(goal, state).differences(), "")


class Comparison:
    """One test of a goal."""

    def __init__(self, goal: PermissionGoal, state: AccessState) -> None:
        self.goal, self.state = goal, state
        self.namespace = goal.namespace or state.namespace
        self.current, self.initial = Permissions(state.current), Permissions(state.initial)
        self.required = [in_namespace(each, self.namespace) for each in goal.required]
        self.listed = [_as_binding(in_namespace(each, self.namespace)) for each in (*goal.required, *goal.optional)]
        self.steps = StepLimit(STEPS_MAX)

    def differences(self) -> Iterator[str]:
        """Yield a sentence for each difference."""
        goal = self.goal
        if goal.workload:
            yield from self._of_workload()
        elif goal.account:
            yield from self._of_account(goal.account)
        else:
            users = [("User", goal.user)] if goal.user else []
            yield from self._of_subjects([*users, *(("Group", group) for group in goal.groups)])

    def _of_workload(self) -> Iterator[str]:
        key = workload_key(self.goal.workload, self.namespace)
        pods = [pod for pod in self.state.current("pods") if is_active(pod) and key_of(pod).namespace == self.namespace]
        accounts = {(workload_of(pod), pod["spec"].get("serviceAccountName", "default")) for pod in pods}
        own = sorted(account for workload, account in accounts if workload == key)
        others = self.state.workloads - {key}
        shared = {"default", *(account for workload, account in accounts if workload in others)}
        if not own:
            yield NO_PODS.format(name=self.goal.workload)
        for account in own:
            yield from self._of_account(account)
            if self.goal.is_exact and account in shared and self._has_gained(account):
                yield SHARED.format(name=Key(self.namespace, account))

    def _has_gained(self, account: str) -> bool:
        user = service_account(self.namespace, account)
        held, before = self.current.bindings_of(user), self.initial.bindings_of(user)
        return any(self._uncovered(EXTRA, ("User", user.name), held, before))

    def _of_account(self, name: str) -> Iterator[str]:
        return self._of_subjects([("User", service_account(self.namespace, name).name)])

    def _of_subjects(self, subjects: Sequence[Subject]) -> Iterator[str]:
        """`subjects` are the user and the groups that the goal names."""
        first = user_of(subjects[0])
        held = self.current.bindings_of(User(first.name, (*first.groups, *self.goal.groups)))
        for permission in self.required:
            if not self._is_covered(permission, held):
                yield MISSING.format(**_describe(subjects[0], permission))
        if not self.goal.is_exact:
            return
        implied = tuple(group for group in first.groups if group not in self.goal.groups)
        yield from self._uncovered(
            EXTRA, subjects[0], held, [*self.listed, *self.initial.bindings_of(User("", implied))]
        )
        for other in sorted({*self.current.by_subject, *self.initial.by_subject}.difference(subjects)):
            yield from self._changes(other)

    def _changes(self, subject: Subject) -> Iterator[str]:
        user = user_of(subject)
        free = self.listed if user.name in self.goal.also else []
        for message, one, other in ((EXTRA, self.current, self.initial), (LOST, self.initial, self.current)):
            own = one.by_subject.get(subject, ())
            yield from self._uncovered(message, subject, own, [*other.bindings_of(user), *free])

    def _uncovered(
        self, message: str, subject: Subject, bindings: Iterable[Binding], limit: Sequence[Binding]
    ) -> Iterator[str]:
        """Yield the message for each permission of `bindings` that `limit` lacks."""
        for binding in bindings:
            for permission in () if binding in limit else binding.permissions():
                if not self._is_covered(permission, limit) and permission.has_effect:
                    is_everything = permission._replace(namespace="") == EVERYTHING
                    text = FULL_ACCESS if is_everything and message == EXTRA else message
                    yield text.format(kind=binding.kind, name=binding.key, **_describe(subject, permission))

    def _is_covered(self, permission: Permission, bindings: Sequence[Binding]) -> bool:
        self.steps.count(1 + sum(1 + len(each.rules) for each in bindings))
        return any(each.allows(permission) for each in bindings)


def _as_binding(permission: Permission) -> Binding:
    verb, group, resource, namespace, name, url = permission
    objects = {"apiGroups": [group], "resources": [resource], "resourceNames": [name] if name else []}
    rule = {"verbs": [verb]} | ({"nonResourceURLs": [url]} if url else objects)
    return Binding(Key(namespace, ""), ("", "", ""), compiled([rule]))


def _describe(subject: Subject, permission: Permission) -> dict[str, str]:
    kind, name = title_of(subject)
    namespace = permission.namespace
    target = f"{permission.target}/{permission.name}" if permission.name else permission.target
    return {
        "subject": SUBJECTS[kind].format(name=name[:NAME_MAX]),
        "verbatim": f"{permission.verb} {target}"[:NAME_MAX],
        "scope": noted("in the namespace {name}", name=namespace) if namespace else noted("in the whole cluster"),
    }
