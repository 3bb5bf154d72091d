"""Who may do what: the verbs that RBAC allows each subject on each resource, in each namespace where it has a binding."""

from collections.abc import Iterator, Sequence
from itertools import product
from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.apiserver.access.authorization import BINDINGS, CLUSTER_BINDINGS, Rule, Subject
from core.kubernetes.apiserver.access.permissions import Binding, Permission, Permissions, account_of, title_of, user_of
from core.lib.kube.objects import Key, key_of
from core.lib.kube.requests import MASTERS, service_account
from core.lib.kube.steps import StepLimit
from core.lib.language import tr
from core.web.dashboard.matrices.model import (
    ALL,
    LISTED_MAX,
    NONE,
    SOME,
    Cell,
    Filters,
    Heading,
    Link,
    Matrix,
    Reason,
    build_matrix,
    listed,
)

STEPS_MAX = 400_000  # comparisons of a resource with a rule
COLUMN_STEPS = 10  # for each resource that a rule names
BUILT_IN = ("system:", "kubeadm:")  # prefixes of the names of bindings
COMMON = (("", "pods"), ("apps", "deployments"), ("", "services"), ("", "configmaps"), ("", "secrets"), ("", "nodes"))


class Row(NamedTuple):
    """The bindings that apply to a subject in one namespace, or in all."""

    subject: Subject
    bindings: Sequence[Binding]


def permission_matrix(view: ClusterView, filters: Filters) -> Matrix:
    """Raises TooComplex."""
    builder = MatrixBuilder(view, filters)
    rows = dict(builder.rows())
    return build_matrix(rows, dict(builder.columns(list(rows.values()))), builder.cell, filters)


class MatrixBuilder:
    """A column is a `Permission` without a verb."""

    def __init__(self, view: ClusterView, filters: Filters) -> None:
        self.view, self.filters = view, filters
        self.permissions = Permissions(view.objects.all)
        self.steps = StepLimit(STEPS_MAX)
        self.denied = Cell(NONE, tr("no access"), "", (Reason(tr("No binding allows this.")),))
        self._verbs: dict[tuple[object, ...], list[str]] = {}

    def rows(self) -> Iterator[tuple[Heading, Row]]:
        """Yield the subjects of bindings, and the ServiceAccounts that have none."""
        for subject in self._subjects():
            kind, name = title_of(subject)
            bindings = self.permissions.bindings_of(user_of(subject))
            namespaces = {each.key.namespace for each in bindings if self._is_shown(each)} or {""}
            for namespace in sorted(namespaces):
                self.steps.count(len(bindings))
                scope = tr("in {namespace}", namespace=namespace) if namespace else tr("cluster-wide")
                icon = kind if kind == "ServiceAccount" else "users"
                if (heading := Heading(name, f"{kind}, {scope}", icon)).contains(self.filters.rows):
                    yield heading, Row(subject, [each for each in bindings if each.key.namespace in ("", namespace)])

    def columns(self, rows: Sequence[Row]) -> Iterator[tuple[Heading, Permission]]:
        """Yield what the roles of the rows name, then the other common resources, then wildcards and URLs."""
        roles = {each.role: each.rules for row in rows for each in row.bindings if self._is_shown(each)}
        named = {target for rules in roles.values() for rule in rules for target in self._targets(rule)}
        common = [Permission("", *each) for each in COMMON]
        targets = [*common, *sorted(named.difference(common))]
        for target in sorted(targets, key=lambda each: (each.url, each.resource == "*", each not in named)):
            if target.has_effect:
                known = self.view.registry.find(f"{target.resource}.{target.group}".rstrip("."))
                heading = Heading(target.resource, target.group, known.kind if known else "")
                yield Heading(target.url, "URL") if target.url else heading, target

    def cell(self, row: Row, target: Permission) -> Cell:
        """Return the verbs of a subject on a resource."""
        self.steps.count(len(row.bindings))
        granted = [(each, verbs) for each in row.bindings if (verbs := self._verbs_of(each, target))]
        reasons = tuple(_reason(*each) for each in granted[:LISTED_MAX])
        allowed = [verb for _, each in granted for verb in each]
        if row.subject == ("Group", MASTERS):
            allowed = ["*"]
            reasons += (Reason(tr("The API server allows this group everything, even without a binding.")),)
        if not allowed:
            return self.denied
        cause = listed(each.key.name for each, _ in granted)
        return Cell(ALL if "*" in allowed else SOME, _text(allowed), cause, reasons)

    def _subjects(self) -> list[Subject]:
        bound = {each for each, bindings in self.permissions.by_subject.items() if any(map(self._is_shown, bindings))}
        keys = map(key_of, self.view.objects.all("serviceaccounts"))
        shown = [key for key in keys if self.filters.has_built_in or not key.namespace.startswith("kube-")]
        accounts = {("User", service_account(*key).name) for key in shown}
        return sorted(bound | accounts, key=lambda each: (_is_system(each), each not in bound, title_of(each)))

    def _is_shown(self, binding: Binding) -> bool:
        return self.filters.has_built_in or not binding.key.name.startswith(BUILT_IN)

    def _targets(self, rule: Rule) -> list[Permission]:
        self.steps.count(COLUMN_STEPS * (len(rule.groups) * len(rule.resources) + len(rule.urls)))
        resources = [Permission("", *each) for each in product(rule.groups, rule.resources)]
        return [*resources, *(Permission("", url=url) for url in rule.urls)]

    def _verbs_of(self, binding: Binding, target: Permission) -> list[str]:
        """A verb that applies only to some objects has their names, as in `get (license)`."""
        key = (binding.role, binding.kind, target)
        if key not in self._verbs:
            self.steps.count(len(binding.rules))
            found = self._verbs[key] = []
            for verb, names in binding.verbs_on(target):
                self.steps.count(1 + len(names))
                found.append(f"{verb} ({listed(sorted(names))})" if names else verb)
        self.steps.count(len(self._verbs[key]))
        return self._verbs[key]


def _is_system(subject: Subject) -> bool:
    account = account_of(subject)
    return account.namespace.startswith("kube-") if account else subject[1].startswith(BUILT_IN)


def _text(verbs: list[str]) -> str:
    return tr("all verbs") if "*" in verbs else listed(sorted(verbs))


def _reason(binding: Binding, verbs: list[str]) -> Reason:
    resource, namespace, name = binding.role
    role = Link.to("Role" if namespace else "ClusterRole", resource, Key(namespace, name))
    own = Link.to(binding.kind, BINDINGS if binding.key.namespace else CLUSTER_BINDINGS, binding.key)
    return Reason(tr("A binding allows {verbs}.", verbs=_text(verbs)), (own, role))
