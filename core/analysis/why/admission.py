"""Explains why the API server rejects the Pods of a workload, by running the plugins' checks on its template.

A webhook can change a Pod first, and a plugin can be disabled, so a result counts only if the reported error has it.
"""

from collections.abc import Iterator
from itertools import product

from core.analysis.references.inputs import Inputs, PodSource, template_of
from core.analysis.references.model import Field, Kind
from core.analysis.references.quotas import has_refused
from core.analysis.why.answer import Clause, fails
from core.analysis.why.mismatches import (
    broken_references,
    path_text,
    reference_clause,
    replica_fields,
    with_field,
)
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.view import View
from core.analysis.why.webhooks import REJECTED, all_webhooks, failing_webhook
from core.kubernetes.apiserver.admission import limitranger, priority, runtimeclass, serviceaccount
from core.kubernetes.apiserver.admission.validatingpolicy import BINDINGS, ValidatingAdmissionPolicy
from core.lib.apimachinery.podsecurity.labels import LEVELS, PREFIX, Level
from core.lib.apimachinery.podsecurity.standards import describe, violations
from core.lib.kube.objects import Key, key_of
from core.lib.kube.quantities import compare
from core.lib.kube.resources import home_of
from core.lib.language import tr

NAMED = {
    "serviceAccountName": (Kind.SERVICE_ACCOUNT, "serviceaccounts", serviceaccount.NOT_FOUND),
    "priorityClassName": (Kind.CLASS, priority.CLASSES, priority.NO_CLASS),
    "runtimeClassName": (Kind.CLASS, runtimeclass.CLASSES, runtimeclass.NO_CLASS),
}
POD_COUNTS = ("pods", "count/pods")  # the quotas for which the size of a Pod makes no difference


def rejection(view: View, workload: Subject, message: str, what: str) -> tuple[tuple[Clause, ...], str]:
    """Return the clauses for a rejection, and the Service of a webhook that fails. `what` is where the message is."""
    webhook, service = failing_webhook(view, message)
    rejected = fails(tr(REJECTED, message=message), workload.address, what, message=message)
    template, plugins = template_of(workload.kind, workload.obj), (_missing, _limit_ranges, _pod_security, _quotas)
    clauses = [clause for plugin in plugins for clause in plugin(view, template, message)]
    if not clauses and (rules := list(named_rules(view, workload, message))):
        advice = tr("Change the template as the error says, or change the rule that refuses it.")
        rejected = with_field(view, rejected._replace(fields=(*rules, template.root)), rules[0], "", "", advice)
    return (rejected, *webhook, *clauses), service


def _clause(text: str, rule: Field, *fields: Field) -> Clause:
    address = address_of(rule.resource, Key(rule.namespace, rule.name))
    return fails(text, address, path_text(rule.path), fields=(rule, *fields))


def _missing(view: View, template: PodSource, message: str) -> Iterator[Clause]:
    inputs, namespace = Inputs(view, None, reads_nodes=False), template.root.namespace
    for key, (kind, resource, error) in NAMED.items():
        name = template.pod["spec"].get(key, "")
        reference = inputs.by_name(kind, template.field(("spec", key)), (resource, home_of(resource, namespace), name))
        if reference.missing and error.format(namespace=namespace, name=name) in message:
            yield reference_clause(view, reference)


def _limit_ranges(view: View, template: PodSource, message: str) -> Iterator[Clause]:
    ranges = view.objects.all("limitranges", template.root.namespace)
    pod = limitranger.with_defaults(template.pod, ranges)
    advice = tr("Set both the request and the limit, within the bounds of the LimitRange, or change it.")
    for check in (check for each in ranges for check in limitranger.violations(pod["spec"], each)):
        if check.rule in message:
            (bound,), request = check.found, template.field((*check.path[:-2], "requests", check.path[-1]))
            setting = f"{path_text(bound.path[-2:])}={bound.value}"
            clause = _clause(tr("The LimitRange {name} sets {bound}", name=bound.name, bound=setting), bound, request)
            yield with_field(view, clause, template.field(check.path), setting, "", advice)


def _pod_security(view: View, template: PodSource, message: str) -> Iterator[Clause]:
    found = (each for name in LEVELS for each in violations(Level(name), template.pod) if describe([each]) in message)
    fields: list[Field] = []
    for each in found:
        paths = [path for path, container in template.containers() if f'"{container["name"]}"' in each.detail]
        paths = [("spec",)] if each.key == "volumes" else [*paths, ("spec",)]
        fields += (template.field((*path, each.key) if each.key else path) for path in paths)
    if fields:
        label = Field("namespaces", "", template.root.namespace, ("metadata", "labels", f"{PREFIX}enforce"))
        text = tr("The namespace {name} enforces this Pod Security level", name=label.name)
        advice = tr("Change the listed settings, or decide whether the namespace should enforce this level.")
        yield with_field(view, _clause(text, label, *fields), fields[0], "", "", advice)


def _quotas(view: View, template: PodSource, message: str) -> Iterator[Clause]:
    for reference in broken_references(view, template.root.address, Kind.QUOTA)[:1]:
        (limit,), field, owner = reference.found, reference.source, view.find(*template.root.address)
        advice = tr("Set the listed requests and limits, or add a LimitRange that provides defaults.")
        fields = [template.field((*path, "resources")) for path, _ in template.containers()]
        if "=" in reference.desired:
            field, advice = limit, tr("Run fewer or smaller Pods, or raise the quota.")
            if limit.path[-1] in POD_COUNTS:
                advice = tr("Run fewer Pods in the namespace, or raise the quota.")
            fields += replica_fields(view, fields)
            if compare(*limit.value.split("/")) > 0:  # a quota below the usage refuses any Pod
                fields = []
            elif owner["kind"] == "Deployment" and owner["status"].get("replicas", 0) >= owner["spec"]["replicas"]:
                advice += " " + tr("A rollout needs quota for an extra Pod, unless maxUnavailable is at least 1.")
                fields.append(template.root._replace(path=("spec", "strategy")))
        clause = _clause(reference.message.removesuffix("."), limit, *fields)
        yield with_field(view, clause, field, reference.desired, limit.value, advice, reference)


def named_rules(view: View, workload: Subject, message: str) -> Iterator[Field]:
    """Policies and webhooks cannot run without a request, but their errors name them. A claim can be refused too."""
    for binding in view.objects.all(BINDINGS):
        if f"binding '{key_of(binding).name}' denied" in message:
            policy = ValidatingAdmissionPolicy.configured_by, "", binding["spec"]["policyName"]
            yield from (Field(*policy, ("spec", "validations")), Field.of(BINDINGS, binding))
    for resource, configuration, webhook in all_webhooks(view):
        if f'webhook "{webhook["name"]}" denied' in message:
            yield Field.of(resource, configuration, ("webhooks",))
    quotas, ranges = (view.objects.all(each, workload.key.namespace) for each in ("resourcequotas", "limitranges"))
    yield from (Field.of("resourcequotas", each, ("spec", "hard")) for each in quotas if has_refused(each, message))
    for claim, each in product(workload.obj["spec"].get("volumeClaimTemplates") or (), ranges):
        yield from (check.found[0] for check in limitranger.violations(claim["spec"], each) if check.rule in message)
