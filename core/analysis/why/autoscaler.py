"""Autoscaler not scaling: the autoscaler has no metrics, has reached `maxReplicas`, or is within a stabilization
window."""

import re
from dataclasses import replace
from itertools import pairwise

from core.analysis.why.answer import Answer, Clause, Next, answer, fails, waits
from core.analysis.why.rollout import LOOPS
from core.analysis.why.silence import silence_of
from core.analysis.why.spoken import ago, capitalized, quoted
from core.analysis.why.subjects import Thing, address_of
from core.analysis.why.symptoms import Symptom
from core.analysis.why.view import View
from core.journal.actors import is_person
from core.kubernetes.client.agenda import next_multiple
from core.kubernetes.controllers.workloads.autoscaler.behavior import HELD_DOWN, HELD_UP, TOO_MANY, WINDOW_DOWN
from core.kubernetes.controllers.workloads.autoscaler.controller import PERIOD
from core.lib.kube.objects import Key, condition
from core.lib.kube.resources import REGISTRY
from core.lib.language import marked, tr
from core.lib.language.durations import span

IDLE = Symptom(marked("Why is it not scaling?"), marked("{subject} is not scaling"))
AT_ITS_MOST = Symptom(marked("Why is it not scaling up?"), marked("{subject} is not scaling up"))
HELD = Symptom(marked("Why has it not scaled yet?"), marked("{subject} has not scaled yet"))
OVERRIDDEN = Symptom(marked("Why did the number of Pods change?"), marked("{subject} was overridden"))
UNMEASURED = {
    r"missing request for (?P<resource>\S+) in container (?P<container>\S+) of Pod (?P<pod>\S+)": marked(
        "Container {container} of {pod} has no {resource} request, so the autoscaler cannot calculate its utilization"
    ),
    r"did not receive metrics": marked("Its Pods have no metrics yet: they have just started or are not ready"),
    r'(?P<kind>\S+) "(?P<name>\S+)" not found': marked("Its scale target, {kind} {name}, does not exist"),
}
"""What the message of a condition contains → the same for who does not know the code."""


def why(view: View, scaler: Thing) -> Answer | None:
    """Name a recent write that overrode the autoscaler, and what its conditions report."""
    found, override = _from_conditions(view, scaler), _override(view, scaler)
    if override is None:
        return found
    return replace(found, clauses=(override, *found.clauses)) if found else answer(OVERRIDDEN, override)


def next_check(view: View) -> Next:
    """Return when the autoscalers decide again."""
    return Next(
        tr("the autoscaler checks the metrics again"),
        next_multiple(view.now, PERIOD) - view.now,
        "controller/horizontalpodautoscaler",
    )


def _override(view: View, scaler: Thing) -> Clause | None:
    """`kubectl apply` resets `replicas` if the manifest has that field."""
    target = scaler.obj["spec"]["scaleTargetRef"]
    key = Key(scaler.key.namespace, target["name"])
    resource = next((each for each in LOOPS if REGISTRY[each].kind == target["kind"]), "")
    age_max = min(WINDOW_DOWN, (view.age(scaler.obj["metadata"].get("creationTimestamp")) or 0.0) - 1)
    for version, previous in pairwise(view.versions(resource, *key) if resource else ()):
        if version.age < age_max and is_person(version.actor):
            old, new = ((each.obj or {}).get("spec", {}).get("replicas") for each in (previous, version))
            if old and new and old != new:
                text = tr(
                    "{actor} overrode the autoscaler {ago}, and set replicas from {old} to {new}; "
                    "leave that field out of the manifest",
                    actor=version.actor,
                    ago=ago(version.age),
                    old=old,
                    new=new,
                )
                return waits(text, address_of(resource, key), "spec.replicas", view.now - version.age)
    return None


def _from_conditions(view: View, scaler: Thing) -> Answer | None:
    """What its conditions say is in the way."""
    if silence := silence_of(view, "controller-manager"):
        nobody = fails(
            tr("The desired number of replicas is not being calculated: {silence}", silence=silence), silence.subject
        )
        return answer(IDLE, nobody, because=silence.subject)
    look = next_check(view)
    found = {kind: condition(scaler.obj, kind) or {} for kind in ("AbleToScale", "ScalingActive", "ScalingLimited")}
    for kind in ("AbleToScale", "ScalingActive"):
        if found[kind].get("status") == "False":
            told = fails(unmeasured(found[kind].get("message", "")), scaler.address, f"status.conditions[{kind}]")
            return answer(IDLE, told, then=look)
    status = scaler.obj.get("status") or {}
    if not status.get("currentMetrics"):
        return answer(
            IDLE, waits(tr("It has not collected any metrics yet"), scaler.address, "status.currentMetrics"), then=look
        )
    if found["ScalingLimited"].get("reason") == TOO_MANY[0]:
        most = tr(
            "The metrics call for more Pods than maxReplicas ({most}) allows", most=scaler.obj["spec"]["maxReplicas"]
        )
        return answer(AT_ITS_MOST, fails(most, scaler.address, "spec.maxReplicas"), then=look)
    held = found["AbleToScale"].get("reason")
    if held == HELD_UP[0]:
        text = tr("The metrics call for more Pods, but the stabilization window keeps the lowest recent recommendation")
        return answer(HELD, waits(text, scaler.address, "spec.behavior.scaleUp"), then=look)
    if held == HELD_DOWN[0]:
        text = tr(
            "The metrics call for fewer Pods, but the stabilization window keeps the highest recommendation of "
            "the last {span}",
            span=span(WINDOW_DOWN),
        )
        return answer(HELD, waits(text, scaler.address, "status.conditions[AbleToScale]"), then=look)
    return None


def unmeasured(message: str) -> str:
    """What its controller says in other words, where a learner needs some."""
    for pattern, words in UNMEASURED.items():
        if found := re.search(pattern, message):
            return tr(words, **found.groupdict())
    return quoted(capitalized(message.rstrip(".")))
