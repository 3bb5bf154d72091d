"""Proposes the goal `permissions` for changed roles and bindings. Pure."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator
from itertools import islice
from typing import Any

from core.kubernetes.apiserver.access.authorization import CLUSTER_ROLES, ROLES, Subject
from core.kubernetes.apiserver.access.permissions import Permission, Permissions, account_of, user_of
from core.lib.kube.objects import Obj
from core.teaching.exercise_format.access.permission_rules import PERMISSIONS_MAX
from core.teaching.exercise_format.declared_goals.values import escaped
from core.teaching.material.proposals.goal_fields import ANY, Goal
from core.teaching.material.proposals.object_goals import name_pattern
from core.teaching.material.proposals.recorded_step import Candidate, RecordedStep, Weight, candidates, goal_about
from core.teaching.material.proposals.stated_values import is_stated

SUBJECTS_MAX = 5
WRITING_VERBS = ("create", "update", "patch", "delete")


def permission_goals(step: RecordedStep, holds: Callable[[Goal], bool]) -> Iterator[Goal]:
    """Yield a goal for each subject that has gained or lost a permission. It forbids everything else."""
    before, after = Permissions(step.before), Permissions(step.after)
    subjects = sorted({*before.by_subject, *after.by_subject})
    changed = [each for each in subjects if before.by_subject.get(each) != after.by_subject.get(each)]
    for subject in changed[:SUBJECTS_MAX]:
        held = (each for binding in after.by_subject.get(subject, ()) for each in binding.permissions())
        granted = {each for each in islice(held, 4 * PERMISSIONS_MAX) if each.has_effect}
        required, optional = _split(granted, step.text)
        fields = _subject_fields(subject) | _present(required=_entries(required), optional=_entries(optional))
        others = [user_of(each).name for each in changed if each != subject and each[0] == "User"]
        choices = (fields | _present(also=others), _subject_fields(subject) | _inexact(required))
        yield from islice(filter(holds, ({"permissions": each} for each in choices)), 1)


def role_candidates(step: RecordedStep) -> Iterator[Candidate]:
    """Yield what a role must and must not have. A role without a binding gives nobody a permission yet."""
    for change in step.changes_of(ROLES, CLUSTER_ROLES):
        if (role := change.new) is None:
            continue
        name, rules = name_pattern(step, change), role.get("rules") or []
        name = role["metadata"]["name"] if name == ANY else name  # a later binding needs the name
        entries = [entry for rule in rules for entry in _rule_entries(rule)]
        if entries:
            yield from candidates(
                goal_about("exists", change.resource, role, name, has={"rules": entries}), Weight.CHOSEN
            )
        for forbidden in _forbidden(rules):
            goal = goal_about("absent", change.resource, role, name, has={"rules": [forbidden]})
            yield from candidates(goal, Weight.CHOSEN)


def _rule_entries(rule: Obj) -> Iterator[Obj]:
    """A student can split a rule, so each resource is an entry of its own."""
    for resource in rule.get("resources", ()):
        yield {"resources": [escaped(resource)], "verbs": list(map(escaped, rule["verbs"]))}


def _forbidden(rules: list[Obj]) -> Iterator[Obj]:
    for field, values in (("verbs", (ANY, *WRITING_VERBS)), ("resources", (ANY, "secrets"))):
        used = {value for rule in rules for value in rule.get(field, ())}
        yield from ({field: [escaped(value)]} for value in values if not used & {value, ANY})


def _split(granted: set[Permission], text: str) -> tuple[set[Permission], set[Permission]]:
    """A user who can list objects can see all that `get` and `watch` show, so honest solutions differ in these."""
    lists = [each for each in granted if each.verb == "list"]
    implied = {each._replace(verb=verb) for each in lists for verb in ("get", "watch")}
    names_verbs = is_stated("get", text) and is_stated("list", text)
    if names_verbs:
        implied &= granted
    spare = {verb for verb in ("get", "watch") if not is_stated(verb, text)}
    if not is_stated("list", text):  # "read" needs both `get` and `list`
        spare.discard("get")
    required = {each for each in granted if each.verb not in spare or each not in implied}
    return required, implied - required


def _subject_fields(subject: Subject) -> dict[str, Any]:
    kind, name = subject
    if account := account_of(subject):
        return {"service_account": account.name, "namespace": account.namespace}
    return {"user": name} if kind == "User" else {"groups": [name]}


def _inexact(required: set[Permission]) -> dict[str, Any]:
    return {"required": _entries(sorted(required)[:PERMISSIONS_MAX]), "exact": False}


def _entries(permissions: Iterable[Permission]) -> list[dict[str, Any]]:
    """Return one entry for all the resources that have the same verbs, namespace and name."""
    verbs: dict[Permission, list[str]] = defaultdict(list)
    for permission in sorted(permissions):
        verbs[permission._replace(verb="")].append(permission.verb)
    targets: dict[tuple[tuple[str, ...], str, str, bool], list[str]] = defaultdict(list)
    for target, own in verbs.items():
        targets[tuple(own), target.namespace, target.name, bool(target.url)].append(target.target)
    return [
        {"verbs": list(own), "urls": names}
        if is_url
        else {"verbs": list(own), "resources": names, "namespace": namespace or ANY}
        | _present(names=[name] * bool(name))
        for (own, namespace, name, is_url), names in targets.items()
    ]


def _present(**fields: Any) -> dict[str, Any]:
    return {name: value for name, value in fields.items() if value}
