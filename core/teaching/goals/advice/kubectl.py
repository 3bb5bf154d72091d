"""Says why a kubectl command has changed nothing: it was a dry run, its file is invalid, or it matched no object."""

import re
from collections.abc import Sequence
from contextlib import suppress

from core.analysis.references.model import Address
from core.lib.apimachinery.labelselectors import label_selector
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import key_of, labels_of
from core.lib.kube.resources import WORKLOADS, Resource
from core.lib.language import noted
from core.linux.kernel.encoding import to_text
from core.linux.kernel.inodes import FILE
from core.teaching.expressions.cel_context import CelContext
from core.teaching.expressions.last_command import TypedCommand
from core.teaching.expressions.mismatch import excerpt
from core.teaching.goals.advice.effects import evictable_workloads
from core.teaching.goals.advice.manifests import invalid_file, other_edited_file, unchanged_file
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.grammar import parse_command
from core.terminal.kubectl.cli.invocation import Failed, kind_of
from core.terminal.kubectl.cli.kubeconfig import parse_kubeconfig
from core.terminal.kubectl.cli.line import Refused
from core.terminal.workstation.home import kubeconfig_path

DRY_RUN = noted("Your command had --dry-run, so it only printed its result, and stored nothing.")
NOT_IN_CONTAINER = noted("Everything after -- runs in the container, which has no kubectl.")
NO_MATCH = noted("Your command matched nothing: no {kind} in the namespace {target} has the labels “{verbatim}”.")
OTHER_NAMESPACE = noted("Your command looked only in the namespace {target}, but the {kind} {name} is in another one.")
BY_CONTEXT = noted("{reason} Your current context selects that namespace.")
NOT_A_POD = noted("Your command named the Pod {name}, but that is a {kind}. Its Pods have longer names.")
NOT_DRAINED = noted("Your drain has not emptied the node {name}, which still runs {found}. The terminal shows why.")
ONE_CONTAINER = noted("Your command read the log of only one container, but the Pod {name} has these: {found}.")
CURRENT_RUN = noted("The container {name} has restarted, and your command read only the log of its current run.")
EXISTS = noted("The {kind} {name} already existed, so your command did not create or change it.")

BY_NAME = ("delete", "label", "annotate", "scale", "patch", "edit", "expose", "autoscale", "set", "rollout")
BY_POD_NAME = ("exec", "debug", "attach", "logs", "port-forward", "run")
SENDS_FILE = ("apply", "create", "replace")
SWITCHES_CONTEXT = re.compile(r"set-context|use-context|kubens|kubectx")


def kubectl_reason(
    context: CelContext, typed: TypedCommand, history: str, changed: Sequence[Address], since: float
) -> str:
    """Return a `noted` sentence, or "". `changed` has the objects that the student has written from the time `since`."""
    if re.search(r"[$`(]", typed.text.partition(" -- ")[0]):  # only the shell knows the words
        return ""
    with suppress(Failed, Refused, ApiError):  # kubectl has reported these
        command = parse_command(typed.words[1:])
        if command.has("dry-run"):
            return "" if typed.output else DRY_RUN
        if command.verb == "exec" and command.rest[:1] == ("kubectl",):
            return NOT_IN_CONTAINER
        if command.verb == "drain" and command.names:
            remaining = evictable_workloads(context, command.names[0])
            return NOT_DRAINED.format(name=command.names[0], found=remaining) if remaining else ""
        if command.verb in SENDS_FILE and (error := invalid_file(context, command.value("filename"))):
            return error
        if command.verb == "apply":
            name = command.value("filename") or command.value("kustomize")
            return "" if changed else other_edited_file(context, name, since) or unchanged_file(context, name)
        if command.flags.keys().isdisjoint(("filename", "kubeconfig", "context", "all-namespaces")):
            return _unmatched(context, command, history, changed) or _partial_log(context, command, typed, history)
    return ""


def _partial_log(context: CelContext, command: Command, typed: TypedCommand, history: str) -> str:
    """Say which container and which of its runs a saved log is from, if there are several. Raises Failed."""
    if command.verb != "logs" or not typed.output or not command.names or command.has("all-containers"):
        return ""
    namespace = command.value("namespace") or _context_namespace(context, history)
    context.inputs.resources.add("pods")
    if (pod := context.view.objects.get("pods", namespace, command.names[0].removeprefix("pod/"))) is None:
        return ""
    statuses = {each["name"]: each for each in pod.get("status", {}).get("containerStatuses", ())}
    name = command.value("container") or "".join(command.names[1:2])
    if not name and len(statuses) > 1:
        return ONE_CONTAINER.format(name=key_of(pod).name, found=", ".join(statuses))
    status = statuses.get(name) if name else next(iter(statuses.values()), None)
    has_restarted = status and status.get("restartCount") and "running" in status.get("state", {})
    return CURRENT_RUN.format(name=status["name"]) if status and has_restarted and not command.has("previous") else ""


def _unmatched(context: CelContext, command: Command, history: str, changed: Sequence[Address]) -> str:
    """Raises Failed, ApiError."""
    row, name = _subject(context, command)
    written = {each[2] for each in changed if row and each[0] == row.name}
    if row is None or not row.namespaced or name in written:
        return ""
    namespace = command.value("namespace") or _context_namespace(context, history)
    objects, words = context.list_objects(row.name), {"kind": row.kind, "name": name, "target": namespace}
    nearby = {key_of(each).name: each for each in objects if key_of(each).namespace == namespace}
    if selector := "" if name else command.value("selector"):
        is_match = written or any(map(label_selector(selector), map(labels_of, nearby.values())))
        text = "" if is_match else NO_MATCH.format(verbatim=excerpt(selector), **words)
    elif command.verb in ("run", "create"):
        return EXISTS.format(**words) if name in nearby else ""
    elif name not in nearby and any(key_of(each).name == name for each in objects):
        text = OTHER_NAMESPACE.format(**words)
    else:
        return _workload_instead(context, namespace, name) if row.name == "pods" and name not in nearby else ""
    is_by_context = text and namespace != "default" and not command.value("namespace")
    return BY_CONTEXT.format(reason=text) if is_by_context else text


def _subject(context: CelContext, command: Command) -> tuple[Resource | None, str]:
    """Return the resource and the first name that a command addresses. Raises Failed."""
    names = command.names[1:] if command.verb in ("set", "rollout") else command.names
    names = tuple(each for each in names if "=" not in each)
    if not names or command.verb not in (*BY_NAME, *BY_POD_NAME, "create"):
        return None, ""
    if "/" in names[0]:
        kind, _, name = names[0].partition("/")
    elif command.verb in BY_POD_NAME:
        kind, name = "pods", names[0]
    else:
        has_type = command.verb == "create" and names[0] in ("secret", "service", "svc")
        kind, name = names[0], "".join(names[1 + has_type : 2 + has_type])
    return kind_of(kind, context.view.registry), name


def _workload_instead(context: CelContext, namespace: str, name: str) -> str:
    workload = next(filter(None, (context.view.objects.get(each, namespace, name) for each in WORKLOADS)), None)
    return NOT_A_POD.format(name=name, kind=workload["kind"]) if workload else ""


def _context_namespace(context: CelContext, history: str) -> str:
    """The home directory is read only if a command may have changed the kubeconfig. Raises Failed."""
    files = context.home_files() if SWITCHES_CONTEXT.search(history) else {}
    for path in ("/.kube/config", kubeconfig_path(context.view.cluster)):
        if path in files and files[path].kind == FILE:
            return str(parse_kubeconfig(path, to_text(files[path].data)).context().get("namespace") or "default")
    return "default"
