"""References from Pods and bindings to ServiceAccounts, and from bindings to roles and admission policies."""

from collections.abc import Iterator

from core.analysis.references.inputs import Inputs, template_of
from core.analysis.references.model import Field, Kind, Reference
from core.kubernetes.apiserver.access.authorization import BINDINGS, CLUSTER_BINDINGS, role_key
from core.kubernetes.apiserver.access.bootstrap.objects import BOOTSTRAPPING
from core.lib.kube.objects import Obj, labels_of
from core.lib.kube.wellknown import AUTH_DELEGATOR, NODE_PROXIER

ACCOUNTS = "serviceaccounts"
OMITTED_ROLES = frozenset(
    {AUTH_DELEGATOR, "extension-apiserver-authentication-reader", "system:kube-aggregator"}
    | {"system:kube-dns", "system:kubelet-api-admin", "system:node-problem-detector", NODE_PROXIER}
    | {"system:heapster", "system:persistent-volume-provisioner", "system:volume-scheduler"}
)
"""Default roles of Kubernetes that a simulated cluster can lack. A binding to one is no mistake."""


def service_accounts(inputs: Inputs) -> Iterator[Reference]:
    """Yield the ServiceAccounts of Pods, and the missing ones of templates, for which admission refuses every Pod."""
    for pod in (*inputs.pods, *(template_of(*each) for each in inputs.workloads)):
        if name := pod.pod["spec"].get("serviceAccountName"):
            source = pod.field(("spec", "serviceAccountName"), name)
            reference = inputs.by_name(Kind.SERVICE_ACCOUNT, source, (ACCOUNTS, source.namespace, name))
            if reference.missing or not pod.root.path:
                yield reference


def subjects(inputs: Inputs) -> Iterator[Reference]:
    """Yield the ServiceAccounts of bindings. Users and groups are not objects."""
    for resource, binding in _bindings(inputs):
        for index, subject in enumerate(binding.get("subjects") or ()):
            if subject["kind"] == "ServiceAccount":
                source = Field.of(resource, binding, ("subjects", index), subject["name"])
                namespace = subject.get("namespace") or source.namespace
                yield inputs.by_name(Kind.SUBJECT, source, (ACCOUNTS, namespace, subject["name"]))


def roles(inputs: Inputs) -> Iterator[Reference]:
    """Yield the role of each binding, with its rules."""
    for resource, binding in _bindings(inputs):
        source = Field.of(resource, binding, ("roleRef",), binding["roleRef"]["name"])
        target = role_key(binding["roleRef"], source.namespace)
        reference = inputs.by_name(Kind.ROLE, source, target)
        if reference.missing and source.value in OMITTED_ROLES:
            continue
        rules = (inputs.get(*target) or {}).get("rules") or ()
        found = tuple(Field(*target, ("rules", index), _rule_text(rule)) for index, rule in enumerate(rules))
        yield reference._replace(found=found or reference.found)


def admission_policies(inputs: Inputs) -> Iterator[Reference]:
    """Yield the policy of each admission policy binding."""
    for phase in ("mutating", "validating"):
        policies = f"{phase}admissionpolicies.admissionregistration.k8s.io"
        bindings = f"{phase}admissionpolicybindings.admissionregistration.k8s.io"
        for binding in inputs.sources(bindings):
            source = Field.of(bindings, binding, ("spec", "policyName"), binding["spec"]["policyName"])
            yield inputs.by_name(Kind.ADMISSION_POLICY, source, (policies, "", source.value))


def _bindings(inputs: Inputs) -> Iterator[tuple[str, Obj]]:
    """Leave out the default bindings, which name the accounts of controllers whether or not those run."""
    for resource in (BINDINGS, CLUSTER_BINDINGS):
        yield from (
            (resource, each) for each in inputs.sources(resource) if BOOTSTRAPPING.keys().isdisjoint(labels_of(each))
        )


def _rule_text(rule: Obj) -> str:
    fields = ("verbs", "resources", "resourceNames", "nonResourceURLs")
    return " ".join(",".join(rule[field]) for field in fields if rule.get(field))
