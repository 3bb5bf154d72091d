"""Explains the goals `endpoints` and `uses`, whose expressions do not fail at a single field."""

from core.lib.language import noted, noted_n
from core.teaching.exercise_format.clauses import Must
from core.teaching.exercise_format.declared_goals.compiling import endpoint_slices
from core.teaching.exercise_format.declared_goals.kinds import find_kind
from core.teaching.exercise_format.declared_goals.reading import DeclaredGoal
from core.teaching.expressions.cel_context import CelContext
from core.teaching.goals.advice.differences import as_text
from core.teaching.goals.advice.near_misses import Advice

NOT_USED = noted("The {kind} {name} does not use the {found} {target} in an environment variable or a mounted volume.")
OTHER_PORT = noted("The Service {name} sends its traffic to the target port {verbatim}, which does not meet this goal.")


def missing_use(goal: DeclaredGoal, advice: Advice) -> Advice:
    """Replace advice about the workload that quotes no value. `uses` accepts several fields, so none of them is missing."""
    if goal.by is None or advice.subject is None or advice.expected:
        return advice
    user, used = find_kind(goal.by.kind), find_kind(goal.subject.kind)
    if advice.subject[0] != user.resource:
        return advice
    name = goal.subject.name
    text = NOT_USED.format(kind=user.name, name=advice.subject[2], found=used.name, target=name)
    return advice._replace(text=text, reveals=(name,), expected=name, fallback=advice.text)


def actual_endpoints(context: CelContext, goal: Must) -> list[Advice]:
    """Report the target port of a Service if it differs, or else its number of ready endpoints if the goal has one."""
    declared = goal.declared
    if declared is None or declared.verb != "endpoints" or declared.once:
        return []
    name, slices = declared.subject.name, context.ask(endpoint_slices(declared, goal.namespace))
    ports = sorted({port["port"] for each in slices for port in each.get("ports") or () if "port" in port})
    if ports and declared.port not in (None, *ports):
        return [Advice(OTHER_PORT.format(name=name, verbatim=as_text(ports)), ("targetPort",))]
    endpoints = [endpoint for each in slices for endpoint in each.get("endpoints") or ()]
    count = sum(each.get("conditions", {}).get("ready", True) for each in endpoints)
    text = noted_n(
        "The Service {name} has {count} ready endpoint.",
        "The Service {name} has {count} ready endpoints.",
        count,
        name=name,
    )
    return [Advice(text, (), False)] if slices and declared.count else []
