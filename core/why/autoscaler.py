"""Autoscaler idle: it measures nothing, may go no farther, or waits before it takes pods away."""

import re

from core.client.agenda import next_multiple
from core.controllers.workloads.autoscaler.controller import PERIOD
from core.controllers.workloads.autoscaler.speed import HELD_DOWN, HELD_UP, TOO_MANY, WINDOW_DOWN
from core.kube.objects import condition
from core.language import marked, tr
from core.why.answer import Answer, Next, answer, fails, waits
from core.why.silence import silence_of
from core.why.spoken import capitalized, quoted, span
from core.why.subjects import Thing
from core.why.symptoms import Symptom
from core.why.view import View

IDLE = Symptom(marked("Why does it not scale?"), marked("{subject} does not scale"))
AT_ITS_MOST = Symptom(marked("Why does it not scale up?"), marked("{subject} does not scale up"))
HELD = Symptom(marked("Why does it not scale yet?"), marked("{subject} does not scale yet"))
UNMEASURED = {
    r"missing request for (?P<resource>\S+) in container (?P<container>\S+) of Pod (?P<pod>\S+)": marked(
        "Container {container} of {pod} requests no {resource}, so nobody can say how much of its request it uses"
    ),
    r"did not receive metrics": marked("Its pods have not been measured yet: they are too young, or not ready"),
    r'(?P<kind>\S+) "(?P<name>\S+)" not found': marked("What it is to scale does not exist: {kind} {name}"),
}
"""What the message of a condition contains → the same for who does not know the code."""


def why(view: View, scaler: Thing) -> Answer | None:
    """What its conditions say is in the way."""
    if silence := silence_of(view, "controller-manager"):
        nobody = fails(tr("Nobody reckons how many pods there should be: {silence}", silence=silence), silence.subject)
        return answer(IDLE, nobody, because=silence.subject)
    look = Next(
        tr("it measures again"), next_multiple(view.now, PERIOD) - view.now, "controller/horizontalpodautoscaler"
    )
    found = {kind: condition(scaler.obj, kind) or {} for kind in ("AbleToScale", "ScalingActive", "ScalingLimited")}
    for kind in ("AbleToScale", "ScalingActive"):
        if found[kind].get("status") == "False":
            told = fails(unmeasured(found[kind].get("message", "")), scaler.address, f"status.conditions[{kind}]")
            return answer(IDLE, told, then=look)
    status = scaler.obj.get("status") or {}
    if not status.get("currentMetrics"):
        return answer(
            IDLE, waits(tr("It has not measured anything yet"), scaler.address, "status.currentMetrics"), then=look
        )
    if found["ScalingLimited"].get("reason") == TOO_MANY[0]:
        most = tr("More pods are needed than its maxReplicas allows, {most}", most=scaler.obj["spec"]["maxReplicas"])
        return answer(AT_ITS_MOST, fails(most, scaler.address, "spec.maxReplicas"), then=look)
    held = found["AbleToScale"].get("reason")
    if held == HELD_UP[0]:
        text = tr("More pods would do; it goes up only to the least that was recommended lately, as its behaviour says")
        return answer(HELD, waits(text, scaler.address, "spec.behavior.scaleUp"), then=look)
    if held == HELD_DOWN[0]:
        text = tr(
            "Fewer pods would do; it goes down only to the most that was recommended in the last {span}",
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
