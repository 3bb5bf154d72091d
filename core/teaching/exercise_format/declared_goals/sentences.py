"""Describes a goal that has no `say`.

With `hides_values`, a sentence names only the object. The feedback treats every word of a goal's sentence as known to the
student, so a value in it would also appear there.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Any

from core.lib.kube.objects import Obj
from core.lib.language import Phrase, phrase, phrase_n
from core.teaching.exercise_format.declared_goals.kinds import UnknownKind, find_kind
from core.teaching.exercise_format.declared_goals.reading import (
    EVERY_NAMESPACE,
    ON_COMPONENTS,
    DeclaredGoal,
    Subject,
    fields_of,
    is_declared,
    read_declared,
)
from core.teaching.exercise_format.declared_goals.values import ANY, unescaped
from core.teaching.parsing.problems import BadLab

WRAPPERS = ("spec", "metadata", "template", "jobTemplate", "containers")  # a field's name is clear without them
VALUE_MAX = 80  # characters
STATEMENTS = {
    "ready": phrase("The {kind} {name} is ready"),
    "exists": phrase("The {kind} {name} exists"),
    "absent": phrase("The {kind} {name} does not exist"),
    "endpoints": phrase("The {kind} {name} has a ready endpoint"),
    "completed": phrase("The {kind} {name} has completed"),
    "failed": phrase("The {kind} {name} has failed"),
    "replaced": phrase("A Pod of the {kind} {name} has been replaced"),
    "running": phrase("The component {name} is running"),
    "stopped": phrase("The component {name} is stopped"),
}
SPECIAL_STATEMENTS = {
    ("completed", "CronJob"): phrase("A Job of the CronJob {name} has completed"),
    ("failed", "CronJob"): phrase("A Job of the CronJob {name} has failed"),
    ("replaced", "Pod"): phrase("The Pod {name} has been replaced"),
}
ABOUT_ANY_NAME = {"exists": phrase("At least one {kind} exists"), "absent": phrase("There is no {kind}")}
BOUNDS = {
    ">=": phrase("at least {number}"),
    "<=": phrase("at most {number}"),
    ">": phrase("greater than {number}"),
    "<": phrase("less than {number}"),
    "!=": phrase("other than {number}"),
}
AS_REQUIRED = phrase("The {kind} {name} is as the task requires")
OBJECTS_AS_REQUIRED = phrase("The cluster's objects are as the task requires")
COMPONENTS_AS_REQUIRED = phrase("The cluster's components are in the required state")
DELETED = phrase("The {kind} {name} was deleted")
ONE_DELETED = phrase("An object of the kind {kind} was deleted")
INVALID = phrase("This goal is invalid")


def describe(goal: Mapping[str, Any], *, hides_values: bool = False) -> str:
    """Return the `say` of any goal, or else a sentence in the current language."""
    if goal.get("say"):
        return str(goal["say"])
    fields = fields_of(goal)
    try:
        if is_declared(fields):
            return sentence_of(read_declared(fields), hides_values=hides_values).translated()
    except BadLab:
        return INVALID.translated()
    return other_sentence(goal, hides_values=hides_values).translated()


def sentence_of(
    goal: DeclaredGoal, *, hides_values: bool, hides_cause: bool = False, manifests: Sequence[Obj] = ()
) -> Phrase:
    """Return what a declared goal requires. With `hides_cause`, the object that must change is an answer too."""
    if hides_cause and goal.verb in ("exists", "absent"):
        return OBJECTS_AS_REQUIRED
    if hides_values and goal.verb in ON_COMPONENTS:
        return COMPONENTS_AS_REQUIRED  # the component is the cause that such a step hides
    words = _words(goal.by or goal.subject, manifests)
    if hides_values and (goal.has or goal.by or goal.replicas or goal.count or goal.of or goal.port):
        return AS_REQUIRED.format(**words)
    sentence = _statement(goal, words, manifests)
    if goal.of:
        sentence = phrase("{goal}, only from the {kind} {name}", goal=sentence, **_words(goal.of, manifests))
    if goal.port is not None:
        sentence = phrase("{goal}, on the target port {number}", goal=sentence, number=goal.port)
    if goal.has and (present := ", ".join(_settings(goal.has))):
        sentence = phrase("{goal}, with {fields}", goal=sentence, fields=present)
    if missing := ", ".join(_missing(goal.has)):
        sentence = phrase("{goal}, without {fields}", goal=sentence, fields=missing)
    if goal.namespace not in ("", EVERY_NAMESPACE) and not hides_values:
        sentence = phrase("{goal} (namespace {name})", goal=sentence, name=goal.namespace)
    return phrase("At some time in this step: {goal}", goal=sentence) if goal.once else sentence


def other_sentence(goal: Mapping[str, Any], *, hides_values: bool) -> Phrase:
    """Return what a goal requires that is not declared. An expression has no sentence."""
    shown = "" if hides_values else _text(goal.get("shows") or goal.get("contains") or "")
    if "request" in goal:
        url = _text(goal["request"])
        if shown:
            return phrase("Requests to {url} return “{text}”", url=url, text=shown)
        if goal.get("shows"):
            return phrase("Requests to {url} get the required response", url=url)
        return phrase("Requests to {url} succeed", url=url)
    if "run" in goal:
        command = _text(goal["run"])
        if hides_values:
            return phrase("A command confirms your work")
        if shown:
            return phrase("The command “{command}” prints “{text}”", command=command, text=shown)
        return phrase("The command “{command}” succeeds", command=command)
    if "file" in goal:
        path = _text(goal["file"])
        if shown:
            return phrase("The file {path} contains “{text}”", path=path, text=shown)
        if goal.get("contains"):
            return phrase("The file {path} has the required content", path=path)
        return phrase("The file {path} exists", path=path)
    if "connections" in goal:
        return phrase("The NetworkPolicies allow the required connections, and block the forbidden ones")
    if "routes" in goal:
        return phrase("Each request is routed to the required backend")
    if isinstance(permissions := goal.get("permissions"), dict):
        return _permissions(permissions, hides_values)
    return INVALID


def _statement(goal: DeclaredGoal, words: Mapping[str, str], manifests: Sequence[Obj]) -> Phrase:
    if goal.by:
        used = _words(goal.subject, manifests)
        return phrase("The {kind} {name} uses the {used} {target}", **words, used=used["kind"], target=used["name"])
    if goal.replicas.isdecimal():
        return phrase_n(
            "The {kind} {name} has {count} ready Pod",
            "The {kind} {name} has {count} ready Pods",
            int(goal.replicas),
            **words,
        )
    if goal.replicas:
        return phrase(
            "The {kind} {name} is ready, and its number of Pods is {bound}", **words, bound=_bound(goal.replicas)
        )
    if goal.count.isdecimal():
        return phrase_n(
            "The {kind} {name} has {count} ready endpoint",
            "The {kind} {name} has {count} ready endpoints",
            int(goal.count),
            **words,
        )
    if goal.count not in ("", ">=1", ">0"):
        return phrase(
            "The number of ready endpoints of the {kind} {name} is {bound}", **words, bound=_bound(goal.count)
        )
    if goal.verb == "absent" and goal.once:  # one deletion meets it, although other objects can match
        is_named = goal.subject.name != ANY
        return DELETED.format(**words) if is_named else ONE_DELETED.format(kind=words["kind"])
    if goal.subject.name == ANY and goal.verb in ABOUT_ANY_NAME:
        return ABOUT_ANY_NAME[goal.verb].format(kind=words["kind"])
    if goal.verb == "absent" and (goal.has or ANY in goal.subject.name):
        return phrase("There is no {kind} {name}", **words)
    return SPECIAL_STATEMENTS.get((goal.verb, words["kind"]), STATEMENTS[goal.verb]).format(**words)


def _permissions(permissions: Mapping[str, Any], hides_values: bool) -> Phrase:
    names = (permissions.get(key) for key in ("service_account", "workload", "user", "groups"))
    subject = next(filter(None, names), "")
    name = _text(", ".join(map(str, subject)) if isinstance(subject, list) else subject)
    if permissions.get("exact", True) and not hides_values:
        return phrase("{name} has the required permissions, and no others", name=name)
    return phrase("{name} has the required permissions", name=name)


def _words(subject: Subject, manifests: Sequence[Obj]) -> dict[str, str]:
    try:
        kind = find_kind(subject.kind, manifests).name if subject.kind else ""
    except UnknownKind:
        kind = subject.kind
    return {"kind": kind, "name": subject.name}


def _bound(comparison: str) -> Phrase:
    sign = comparison.rstrip("0123456789")
    return BOUNDS[sign].format(number=comparison.removeprefix(sign))


def _settings(value: Any, path: tuple[str, ...] = ()) -> Iterator[str]:
    """Yield each field that must be set, such as `image: nginx` or `ports (port: 80, targetPort: 8080)`."""
    label = ".".join(path)
    if isinstance(value, dict) and value:
        for key, child in value.items():
            yield from _settings(child, _longer(path, key, child))
    elif isinstance(value, list):
        for entry in value:
            parts = list(_settings(entry))
            is_grouped = label and len(parts) > 1
            yield from [f"{label} ({', '.join(parts)})"] if is_grouped else _settings(entry, path)
    elif value in (ANY, {}):
        yield label or ANY
    elif value is not None:
        text = unescaped(_text(value)) or '""'
        yield f"{label}: {text}" if label else text


def _missing(value: Any, path: tuple[str, ...] = ()) -> Iterator[str]:
    """Yield each field that must not be set."""
    if value in (None, []):
        yield ".".join(path)
    elif isinstance(value, dict):
        for key, child in value.items():
            yield from _missing(child, _longer(path, key, child))
    elif isinstance(value, list):
        for entry in value:
            yield from _missing(entry, path)


def _longer(path: tuple[str, ...], key: object, value: Any) -> tuple[str, ...]:
    is_wrapper = key in WRAPPERS and isinstance(value, dict | list) and value
    return path if is_wrapper else (*path, str(key))


def _text(value: object) -> str:
    text = str(value).lower() if isinstance(value, bool) else " ".join(str(value).split())
    return text if len(text) <= VALUE_MAX else f"{text[:VALUE_MAX]}…"
