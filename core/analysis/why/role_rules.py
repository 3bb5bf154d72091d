"""The entries of a role that grant nothing, because the API has no such resource in their groups."""

from collections.abc import Iterator
from itertools import product
from typing import NamedTuple

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import field_text, with_correction, wrong_field
from core.analysis.why.similarity import is_typo
from core.analysis.why.view import View
from core.kubernetes.apiserver.access.authorization import compiled
from core.lib.kube.objects import Obj
from core.lib.kube.registry import BUILT_IN
from core.lib.kube.resources import Resource
from core.lib.language import marked, tr

OTHER_GROUP = marked(
    "In the {role}, rules[{number}] has the apiGroups {groups}, but {resource} is in the API group {group}"
)
OTHER_NAME = marked("In the {role}, rules[{number}] names “{written}”, but the API calls that resource “{resource}”")

KUBELET_STATS = "nodes/stats"  # the kubelet checks this permission, although the API has only `nodes/status`


class RuleMistake(NamedTuple):
    """The rule `number` has the entry `written` in `resources`, and means `resource` in the API `group`."""

    number: int
    written: str
    resource: str
    group: str
    has_group: bool

    @property
    def target(self) -> str:
        """The resource as a failed call names it, such as `deployments.apps/scale`."""
        name, slash, subresource = self.resource.partition("/")
        return f"{name}.{self.group}".rstrip(".") + slash + subresource


def rule_mistakes(view: View, role: Obj) -> Iterator[RuleMistake]:
    """Yield each entry that stands for a resource which no rule of the role covers.

    A rule for an API group that a CustomResourceDefinition may add later has no mistakes.
    """
    rules = compiled(role.get("rules"))
    for number, rule in enumerate(rules):
        groups = rule.source.get("apiGroups") or []
        is_open = any("." in each and "/" not in each and each not in BUILT_IN.by_group for each in groups)
        for written in rule.source.get("resources") or ():
            mistake = _mistake(view, number, written, groups)
            if mistake is None or (is_open and not mistake.has_group):
                continue
            name, _, subresource = mistake.resource.partition("/")
            checks = product(rules, rule.verbs)
            if not any(each.allows_resource(verb, mistake.group, name, subresource) for each, verb in checks):
                yield mistake


def _mistake(view: View, number: int, written: str, groups: list[str]) -> RuleMistake | None:
    if written == KUBELET_STATS and "" in groups:
        return None
    name, _, subresource = written.partition("/")
    rows = [row for row in view.registry.by_name.values() if name.lower() in _names_of(row)]
    rows = rows or [row for group in groups for row in _misspelled_in(group, name)]
    listed = [row for row in rows if row.group in groups or "*" in groups]
    stored = [row for row in rows if row.is_stored and not row.stored_as]
    meant = listed or stored
    if not meant or (not listed and len(stored) > 1):
        return None
    row = next((each for each in meant if each.plural == name), meant[0])
    if subresource not in row.subresources:
        subresource = next((each for each in row.subresources if is_typo(subresource, each)), subresource)
    resource = f"{row.plural}/{subresource}".rstrip("/")
    return None if listed and resource == written else RuleMistake(number, written, resource, row.group, bool(listed))


def _misspelled_in(group: str, name: str) -> list[Resource]:
    """Only a built-in group cannot get more resources later."""
    return [row for row in BUILT_IN.by_name.values() if row.group == group and is_typo(name, row.plural)]


def _names_of(row: Resource) -> tuple[str, ...]:
    return row.plural, row.singular, row.title, *row.short_names


def mistake_clause(view: View, role: Field, mistake: RuleMistake) -> Clause:
    """Return the clause for one mistake of a role. Its correction covers all of them."""
    obj, group = view.find(*role.address), f'"{mistake.group}"'
    rule = obj["rules"][mistake.number]
    values = {"role": field_text(view, role), "number": mistake.number, "resource": mistake.resource}
    if mistake.has_group:
        field = role._replace(path=("rules", mistake.number, "resources"), value=mistake.written)
        text, found = tr(OTHER_NAME, written=mistake.written, **values), mistake.resource
        advice = tr("Write “{resource}” in resources.", resource=mistake.resource)
    else:
        groups = short_list([f'"{each}"' for each in rule["apiGroups"]])
        field = role._replace(path=("rules", mistake.number, "apiGroups"), value=groups)
        text, found = tr(OTHER_GROUP, groups=groups, group=group, **values), group
        advice = tr("List {resource} in a rule with apiGroups: [{group}].", resource=mistake.resource, group=group)
    rules = role._replace(path=("rules",))
    clause = wrong_field(view, text, advice, field, rules, found=found)
    return with_correction(clause, rules, list(_corrected(obj["rules"], list(rule_mistakes(view, obj)))))


def _corrected(rules: list[Obj], mistakes: list[RuleMistake]) -> Iterator[Obj]:
    """Split a rule whose resources are in different groups, so that it grants nothing else."""
    for number, rule in enumerate(rules):
        own = {each.written: each for each in mistakes if each.number == number}
        if not own:
            yield rule
            continue
        by_groups: dict[tuple[str, ...], list[str]] = {}
        for written in rule["resources"]:
            mistake = own.get(written)
            groups = (mistake.group,) if mistake and not mistake.has_group else tuple(rule["apiGroups"])
            by_groups.setdefault(groups, []).append(mistake.resource if mistake else written)
        yield from (rule | {"apiGroups": list(groups), "resources": names} for groups, names in by_groups.items())
