"""Explains why the API server rejects the Pods of a workload."""

import re
from collections.abc import Iterator

from core.analysis.references.inputs import template_of
from core.analysis.references.model import Field, Kind, Reference
from core.analysis.why.answer import Clause, fails, holds
from core.analysis.why.formatting import short_list
from core.analysis.why.mismatches import CORRECT_NAME, broken_references, reference_clause, with_field
from core.analysis.why.subjects import Subject, address_of
from core.analysis.why.view import View
from core.analysis.why.webhooks import REJECTED, failing_webhook
from core.lib.kube.objects import Key, key_of
from core.lib.kube.resources import REGISTRY
from core.lib.language import tr

CLASSES = {"PriorityClass": "priorityClassName", "RuntimeClass": "runtimeClassName"}
LIMIT_RANGE = re.compile(r"(usage|ratio) per (Container|Pod)|must\sbe\sless\sthan\sor\sequal\sto\s\S+\slimit")


def rejection(view: View, workload: Subject, message: str, what: str) -> tuple[tuple[Clause, ...], str]:
    """Return the clauses for a rejection, and the Service of a webhook that fails. `what` is where the message is."""
    webhook, service = failing_webhook(view, message)
    rejected = fails(tr(REJECTED, message=message), workload.address, what, message=message)
    return ((rejected, *webhook) if webhook else tuple(_with_fields(view, workload, rejected))), service


def _with_fields(view: View, workload: Subject, rejected: Clause) -> Iterator[Clause]:
    template, message = template_of(workload.kind, workload.obj), rejected.message
    containers = list(template.containers())
    named = (path for path, each in containers if re.search(rf'(: |"){each["name"]}("|,|;|$)', message))
    path = next(named, ("spec", "containers", 0) if len(containers) == 1 else ("spec", "containers"))
    resources = template.field((*path, "resources"))
    if references := broken_references(view, workload.source, Kind.SERVICE_ACCOUNT, Kind.QUOTA):
        yield rejected
        yield (
            reference_clause(view, references[0])
            if references[0].missing
            else _quota(view, references[0], resources, message)
        )
    elif LIMIT_RANGE.search(message) and (ranges := view.objects.all("limitranges", workload.key.namespace)):
        cited = [Field.of("limitranges", each).address for each in ranges]
        text = tr(
            "The LimitRange {name} sets the bounds and defaults in this namespace",
            name=short_list([each[2] for each in cited]),
        )
        clause = holds(text, address_of("limitranges", key_of(ranges[0])), "spec.limits", cited=cited)
        advice = tr("Set requests and limits within those bounds, or change the LimitRange.")
        yield from (rejected, with_field(view, clause, resources, "", message.partition(": ")[2], advice))
    elif level := re.search(r'violates PodSecurity "([^"]+)"', message):
        field = template.field((*path, "securityContext") if "securityContext" in message else ("spec",))
        advice = tr("Change the listed settings, or decide whether the namespace should enforce this level.")
        yield with_field(view, rejected, field, level[1], message[level.end() :].lstrip(": "), advice)
    elif kind := next((each for each in CLASSES if each in message and CLASSES[each] in template.pod["spec"]), ""):
        name = template.pod["spec"][CLASSES[kind]]
        advice = tr(CORRECT_NAME, name=f"{kind} {name}")
        absent = tuple((resource, "", name) for resource, row in REGISTRY.items() if row.kind == kind)
        yield with_field(
            view, rejected._replace(cited=absent), template.field(("spec", CLASSES[kind])), name, "", advice
        )
    else:
        yield rejected


def _quota(view: View, reference: Reference, resources: Field, message: str) -> Clause:
    (limit,) = reference.found
    shown = address_of(limit.resource, Key(limit.namespace, limit.name)), "spec.hard"
    clause = fails(reference.message.removesuffix("."), *shown, cited=[limit.address])
    if "must specify" in message:
        advice = tr("Set the listed requests and limits, or add a LimitRange that provides defaults.")
        return with_field(view, clause, resources, reference.desired, "", advice, reference)
    advice = tr("Run fewer or smaller Pods, or raise the quota.")
    return with_field(view, clause, limit, reference.desired, limit.value, advice, reference)
