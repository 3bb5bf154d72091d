"""Proposes goals about what is no write: faults, requests, and files in the home directory. Pure."""

import re
from collections.abc import Iterator, Mapping
from typing import Any

from core.journal.actors import COMPONENTS
from core.journal.events import ComponentChanged, Intervened, RequestAnswered
from core.journal.fault_verbs import fault_verb
from core.lib.kube.objects import key_of
from core.lib.kube.pods import workload_of
from core.lib.kube.resources import REGISTRY
from core.lib.language import tr
from core.teaching.exercise_format.declared_goals.cel_text import all_of, literal
from core.teaching.material.proposals.goal_fields import Goal
from core.teaching.material.proposals.recorded_step import Candidate, RecordedStep, Weight, candidates

Event = Mapping[str, Any]

TRAFFIC = "traffic"
EVENT_KINDS = (ComponentChanged.kind, Intervened.kind, RequestAnswered.kind, TRAFFIC)
STATES = {"kill": "stopped", "restart": "running", "resume": "running"}
WRITES = ("drain", "cordon", "uncordon")  # their goals come from the objects
READING_VERBS = ("get", "list")
READING_COMMAND = re.compile(r"kubectl\b.*\b(?:get|describe) (.*)")
CLIENTS = ("curl", "wget")


def fault_candidates(step: RecordedStep) -> Iterator[Candidate]:
    """Yield the final state of each component, a stop that the author has undone, and every other fault."""
    faults = [each for each in step.events if each["kind"] == Intervened.kind and each.get("by") != Intervened.BY_POOL]
    components = {each["target"] for each in step.events if each["kind"] == ComponentChanged.kind}
    for index, fault in enumerate(faults):
        verb, target = fault["verb"], fault["target"]
        if verb in STATES and target in components:
            is_last = all(later["target"] != target or later["verb"] not in STATES for later in faults[index + 1 :])
            if is_last:
                yield from candidates({STATES[verb]: target}, Weight.EFFECT)
            if verb == "kill":  # a kubelet restarts a static Pod, and then only this holds
                weight = Weight.INCIDENTAL if is_last else Weight.EFFECT
                yield from candidates({"stopped": target, "once": True}, weight)
        elif verb not in WRITES:
            yield from candidates(_fault_goal(step, fault), Weight.CHOSEN)


def _fault_goal(step: RecordedStep, fault: Event) -> Goal:
    """A Pod's name is generated, so any Pod of its workload counts. A link is the same from both ends."""
    verb, target, peer = fault["verb"], fault["target"], fault.get("peer", "")
    test = f"e.target == {literal(target)}"
    for pod in (*step.before("pods"), *step.after("pods")):
        kind, namespace, name = workload_of(pod).split("/")
        if fault["target"].startswith(f"pod/{key_of(pod)}") and kind not in ("Pod", "StatefulSet"):
            target = f"pod/{namespace}/{name}-*"
            test = f"e.target.startsWith({literal(target.removesuffix('*'))})"
    if peer and verb in ("partition", "heal"):
        ends = f"[{literal(target)}, {literal(peer)}]"
        test, target = f"e.target in {ends} && e.peer in {ends}", f"{target}, {peer}"
    say = tr("Required action: {action}", action=tr(fault_verb(verb).to_do, target=target).rstrip(":"))
    return _event_goal(Intervened.kind, say, f"e.verb == {literal(verb)}", test)


def reading_candidates(step: RecordedStep) -> Iterator[Candidate]:
    """Yield the files that the author has written, the Services that they have called, and what they have read.

    Use them only for a step without other goals. Of the reads, only the last counts, because the others led up to it.
    """
    files = [{"file": path} for path in step.files]
    calls = list(_calls(step))
    reads = [goal for event in step.events if (goal := _read(step, event))]
    for goal in (*files, *calls, *(() if files or calls else reads[-1:])):
        yield from candidates(goal, Weight.CHOSEN)
    for goal in reads:
        yield from candidates(goal, Weight.INCIDENTAL)


def _calls(step: RecordedStep) -> Iterator[Goal]:
    lines = [line for line in step.script.splitlines() if any(client in line for client in CLIENTS)]
    counts = (row for event in step.events if event["kind"] == TRAFFIC for row in event.get("counts", ()))
    for service in dict.fromkeys(row[1] for row in counts if row[2] == "success"):
        name = service.rpartition("/")[2]
        if any(name in line for line in lines):
            say = tr("A request has reached a Pod through the Service {name}", name=name)
            yield _event_goal(TRAFFIC, say, f"e.counts.exists(c, c[1] == {literal(service)} && c[2] == 'success')")


def _read(step: RecordedStep, event: Event) -> Goal | None:
    """A goal has no name of an object, because listing the objects shows it too."""
    if event["kind"] != RequestAnswered.kind or event["actor"].startswith(COMPONENTS) or event["code"] >= 400:
        return None
    resource, subresource = event["resource"], event.get("subresource", "")
    is_read = event["verb"] in READING_VERBS and not subresource and _is_named(resource, step.script)
    if not is_read and subresource not in ("log", "exec"):
        return None
    tests = [f"e.resource == {literal(resource)}", f"!e.actor.startsWith({literal(COMPONENTS)})"]
    if subresource:
        tests.append(f"e.?subresource.orValue('') == {literal(subresource)}")
    if (namespace := event.get("namespace", "")) not in ("", "default"):
        tests.append(f"e.?namespace.orValue('') in ['', {literal(namespace)}]")
    says = {"log": tr("You have read the log of a Pod"), "exec": tr("You have run a command in a container")}
    say = says.get(subresource) or tr("You have looked at the {resource} with kubectl", resource=resource.split(".")[0])
    return _event_goal(RequestAnswered.kind, say, *tests)


def _is_named(resource: str, script: str) -> bool:
    """Return whether a command asks for a resource. kubectl also reads others, such as Events for `describe`."""
    row = REGISTRY.get(resource)
    names = {row.plural, row.singular, *row.short_names} if row else {resource.partition(".")[0]}
    words = {word for line in READING_COMMAND.findall(script) for word in re.findall(r"[a-z]+", line)}
    return any(word in names or f"{word}s" in names for word in words)


def _event_goal(kind: str, say: str, *tests: str) -> Goal:
    return {"that": f"journal.exists(e, {all_of(f'e.kind == {literal(kind)}', *tests)})", "say": say}
