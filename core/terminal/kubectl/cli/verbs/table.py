"""The built-in commands and the flags that each supports. An unsupported flag is an error and is never ignored."""

from contextlib import closing
from dataclasses import replace
from functools import partial
from typing import NamedTuple

from core.lib.apimachinery.templates.budget import TemplateError
from core.lib.kube.errors import ApiError
from core.lib.language import marked, tr
from core.terminal.kubectl.cli.grammar import Command
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Notice, Output, TemplateFailed, Verb
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.cli.verbs import (
    applying,
    auth,
    certificate,
    copying,
    creating,
    debugging,
    deleting,
    describe,
    diff,
    discovery,
    draining,
    editing,
    environment,
    events,
    executing,
    explain,
    forwarding,
    get,
    labeling,
    logs,
    patching,
    proxy,
    rollout,
    running,
    scaling,
    setting,
    tainting,
    tokens,
    top,
    wait,
)
from core.terminal.kubectl.cli.verbs.generators import GENERATORS
from core.terminal.kubectl.cli.verbs.usage import help_for
from core.terminal.kubectl.client import Client


class Row(NamedTuple):
    """A command: its implementation, and the names of the flags that it reads."""

    verb: Verb
    flags: str = ""


EVERYWHERE = ("namespace", "as", "as-group", "context", "kubeconfig", "request-timeout", "help")
SELECTS = "selector field-selector all-namespaces"
FILES = "filename kustomize recursive"
PRINTS = "output template show-managed-fields"
WRITES = f"{PRINTS} dry-run field-manager"
CREATES = f"{WRITES} save-config"
EDITS = f"{WRITES} {FILES} selector all"
ATTACHES = "stdin tty quiet"
ROLLOUT = f"{FILES} selector"
BUILT_IN: dict[str, Row] = {
    "annotate": Row(
        partial(labeling.update_metadata, "annotations"), f"{EDITS} {SELECTS} overwrite list resource-version"
    ),
    "api-resources": Row(discovery.api_resources, "api-group namespaced verbs categories output sort-by no-headers"),
    "api-versions": Row(discovery.api_versions),
    "apply": Row(applying.apply, f"{WRITES} {FILES} server-side force force-conflicts validate"),
    "attach": Row(executing.attach, f"{ATTACHES} container pod-running-timeout"),
    "auth can-i": Row(auth.can_i, "all-namespaces list quiet subresource no-headers"),
    "auth whoami": Row(auth.whoami, PRINTS),
    "autoscale": Row(scaling.autoscale, f"{CREATES} {FILES} min max cpu-percent cpu memory name"),
    "certificate approve": Row(partial(certificate.decide, "approve", "Approved"), f"{PRINTS} {FILES}"),
    "certificate deny": Row(partial(certificate.decide, "deny", "Denied"), f"{PRINTS} {FILES}"),
    "cluster-info": Row(discovery.cluster_info),
    "cordon": Row(draining.cordon, "selector dry-run"),
    "cp": Row(copying.copy, "container"),
    "create": Row(applying.create, f"{CREATES} {FILES} validate"),
    **{
        f"create {kind}": Row(partial(creating.create, kind), f"{CREATES} {row.flags}")
        for kind, row in GENERATORS.items()
    },
    "create token": Row(
        tokens.create_token, f"{PRINTS} audience duration bound-object-kind bound-object-name bound-object-uid"
    ),
    "debug": Row(
        debugging.debug,
        f"{ATTACHES} attach container image image-pull-policy env target profile arguments-only copy-to set-image "
        "same-node share-processes",
    ),
    "delete": Row(
        deleting.delete,
        f"{SELECTS} {FILES} all cascade force grace-period now wait timeout ignore-not-found dry-run output",
    ),
    "describe": Row(describe.describe, f"{SELECTS} {FILES} show-events"),
    "diff": Row(diff.diff, f"{FILES} server-side force-conflicts field-manager show-managed-fields"),
    "drain": Row(
        draining.drain,
        "selector dry-run force ignore-daemonsets delete-emptydir-data disable-eviction grace-period timeout pod-selector",
    ),
    "edit": Row(editing.edit, f"{FILES} output field-manager save-config subresource validate"),
    "events": Row(events.events, f"{PRINTS} all-namespaces for types watch no-headers"),
    "exec": Row(executing.execute, f"{ATTACHES} container pod-running-timeout"),
    "explain": Row(explain.explain, "recursive"),
    "expose": Row(
        creating.expose,
        f"{CREATES} {FILES} port target-port protocol name type selector labels cluster-ip external-ip session-affinity",
    ),
    "get": Row(
        get.get,
        f"{SELECTS} {FILES} {PRINTS} watch watch-only output-watch-events show-labels label-columns no-headers sort-by "
        "show-kind ignore-not-found subresource raw",
    ),
    "label": Row(partial(labeling.update_metadata, "labels"), f"{EDITS} {SELECTS} overwrite list resource-version"),
    "logs": Row(
        logs.logs,
        "follow previous container selector tail since since-time timestamps limit-bytes all-containers all-pods prefix "
        "max-log-requests pod-running-timeout",
    ),
    "patch": Row(patching.patch, f"{WRITES} {FILES} patch patch-file type subresource"),
    "port-forward": Row(forwarding.port_forward, "address pod-running-timeout"),
    "proxy": Row(proxy.proxy, "port address"),
    "replace": Row(applying.replace, f"{WRITES} {FILES} force validate subresource"),
    **{
        f"rollout {name}": Row(partial(rollout.for_workloads, action), f"{ROLLOUT} {flags}")
        for name, action, flags in (
            ("history", rollout.history, "revision"),
            ("pause", partial(rollout.set_paused, True), f"{PRINTS} field-manager"),
            ("restart", rollout.restart, f"{PRINTS} field-manager"),
            ("resume", partial(rollout.set_paused, False), f"{PRINTS} field-manager"),
            ("status", rollout.status, "watch timeout"),
            ("undo", rollout.undo, f"{PRINTS} to-revision dry-run"),
        )
    },
    "run": Row(
        running.run,
        f"{CREATES} {ATTACHES} image port env labels annotations restart command image-pull-policy privileged expose "
        "overrides override-type rm attach leave-stdin-open pod-running-timeout",
    ),
    "scale": Row(scaling.scale, f"{PRINTS} {FILES} selector all replicas current-replicas timeout dry-run"),
    "set env": Row(environment.set_env, f"{EDITS} containers env from keys prefix list overwrite"),
    "set image": Row(setting.set_image, EDITS),
    "set resources": Row(setting.set_resources, f"{EDITS} containers limits requests"),
    "set selector": Row(setting.set_selector, f"{WRITES} {FILES} all"),
    "set serviceaccount": Row(setting.set_service_account, f"{WRITES} {FILES} all"),
    "taint": Row(tainting.taint, f"{WRITES} selector all overwrite"),
    "top node": Row(top.top_nodes, "selector sort-by no-headers"),
    "top pod": Row(top.top_pods, f"{SELECTS} containers sort-by sum no-headers"),
    "uncordon": Row(draining.cordon, "selector dry-run"),
    "version": Row(discovery.version, "client output"),
    "wait": Row(wait.wait, f"{SELECTS} {PRINTS} filename recursive all for timeout"),
}
ALIASES = {
    # the short forms of subcommands
    "cj": "cronjob",
    "cm": "configmap",
    "deploy": "deployment",
    "ing": "ingress",
    "ns": "namespace",
    "pc": "priorityclass",
    "pdb": "poddisruptionbudget",
    "resourcequota": "quota",
    "sa": "serviceaccount",
    "svc": "service",
    "no": "node",
    "nodes": "node",
    "po": "pod",
    "pods": "pod",
}
NO_ARGUMENTS = (
    "api-resources",
    "api-versions",
    "apply",
    "auth whoami",
    "cluster-info",
    "create",
    "diff",
    "events",
    "proxy",
    "replace",
    "version",
)

HELP_ONLY = ("completion", "config", "kustomize")
"""Commands that are implemented outside this table."""

NOT_BUILT_IN = marked(
    "the built-in kubectl does not support {verb}; choose from: {verbs}. For more commands, "
    "you need an installation with the real kubectl"
)
NO_SUCH_FLAG = marked(
    "the built-in kubectl {verb} does not support --{flag}; you need an installation with the real kubectl"
)
NOT_WATCHED = marked(
    "the built-in kubectl get does not support --watch with --{flag}; you need an installation with the real kubectl"
)
NO_STREAM_FLAG = marked(
    "kubectl {verb} does not support --{flag} in this terminal; use kubectl on your own computer for it"
)


def perform(client: Client, command: Command) -> Output:
    """Return the output of a command. Raises Refused, and while it runs Failed or ApiError."""
    if command.has("help"):
        return print_help(command)
    check_supported(command)
    name, arguments = find_command(command)
    client = replace(client, acting=command.value("as"), groups=command.flags.get("as-group", ()), warnings=[])
    return with_warnings(client, BUILT_IN[name].verb(Invocation(client, replace(command, names=arguments))))


def check_supported(command: Command) -> None:
    """Raise Refused if a command or one of its flags is not built in."""
    name, arguments = find_command(command)
    if name not in BUILT_IN or (arguments and name in NO_ARGUMENTS):
        choices = subcommands(name) or verbs()
        raise Refused(tr(NOT_BUILT_IN, verb=" ".join((name, *arguments[:1])), verbs=", ".join(choices)))
    for flag in command.flags:
        if flag not in (*BUILT_IN[name].flags.split(), *EVERYWHERE):
            raise Refused(tr(NO_STREAM_FLAG if uses_streams(command) else NO_SUCH_FLAG, flag=flag, verb=name))
        if name == "get" and flag in ("filename", "subresource") and any(map(command.has, ("watch", "watch-only"))):
            raise Refused(tr(NOT_WATCHED, flag=flag))


def find_command(command: Command) -> tuple[str, tuple[str, ...]]:
    """Return the longest known name at the start of a command, such as `create secret`, and the arguments after it."""
    name, arguments = command.verb, command.names
    while arguments and (word := ALIASES.get(arguments[0], arguments[0])) in subcommands(name):
        name, arguments = f"{name} {word}", arguments[1:]
    return name, arguments


def subcommands(name: str) -> list[str]:
    """Return the words that can follow the name of a command."""
    return sorted({each.removeprefix(name).split()[0] for each in BUILT_IN if each.startswith(f"{name} ")})


def verbs() -> list[str]:
    """Return the first words of all commands."""
    return sorted({name.split()[0] for name in BUILT_IN})


def uses_streams(command: Command) -> bool:
    """Report whether a command connects to a container, which only the built-in kubectl can do here."""
    if command.verb == "run":
        return running.attaches(command)
    return command.verb in ("attach", "cp", "debug", "exec", "port-forward")


def print_help(command: Command) -> Output:
    """Describe a command, with the subcommands and flags that are built in."""
    name, _ = find_command(command)
    if name not in BUILT_IN and not subcommands(name) and name not in HELP_ONLY:
        raise Refused(tr(NOT_BUILT_IN, verb=name, verbs=", ".join(verbs())))
    yield help_for(name, subcommands(name), BUILT_IN[name].flags.split() if name in BUILT_IN else [])


def with_warnings(client: Client, output: Output) -> Output:
    """Yield the pieces of a verb, each after the warnings that the API server sent before it."""
    printed = 0

    def warnings() -> Output:
        nonlocal printed
        new, printed = (client.warnings or [])[printed:], len(client.warnings or [])
        yield from (Notice(f"Warning: {warning}\n") for warning in new)

    with closing(output):
        try:
            piece = next(output)
            while True:
                yield from warnings()
                try:
                    yield piece
                except (Failed, ApiError) as error:
                    piece = output.throw(error)
                else:
                    piece = next(output)
        except StopIteration:
            yield from warnings()
        except (Failed, ApiError, TemplateError) as error:
            yield from warnings()
            raise TemplateFailed(f"error: {error}") if isinstance(error, TemplateError) else error from None
