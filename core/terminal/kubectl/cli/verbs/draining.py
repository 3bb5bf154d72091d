"""`kubectl cordon`, `uncordon` and `drain`. Reference: kubectl `pkg/drain`."""

from collections.abc import Callable

from core.kubernetes.client.calls import eviction
from core.lib.kube.errors import NotFound, TooManyRequests
from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.pods import is_finished
from core.lib.kube.requests import DRY_RUN, PatchType
from core.lib.kube.resources import resource
from core.simulator.engine.injection.node_drain import is_evictable, is_not_replaced, loses_data
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Notice, Output
from core.terminal.kubectl.cli.output import SUFFIXES, dry_run, report, send_patch
from core.terminal.kubectl.cli.verbs.wait import WEEK, find
from core.terminal.kubectl.target import Target

PODS = resource("pods")
RETRY_SECONDS = 5
USAGE = "error: USAGE: {verb} NODE [flags]"
REFUSED = 'error when evicting pods/"{name}" -n "{namespace}" (will retry after 5s): {message}\n'
BLOCKED = 'error: unable to drain node "{node}" due to error: {reasons}, continuing command...\n{pending}\n{lines}'
PENDING = "There are pending nodes to be drained:\n {node}"
LATE = 'error when waiting for pod "{name}" in namespace "{namespace}" to terminate: global timeout reached: {limit}'
NOT_EVICTED = 'error when evicting pods/"{name}" -n "{namespace}": global timeout reached: {limit}'
OBSTACLES: dict[str, tuple[Callable[[Obj], bool], str, str]] = {
    # flag → the Pods that need it, the error without it, and the warning with it
    "ignore-daemonsets": (
        lambda pod: (controller_of(pod) or {}).get("kind") == "DaemonSet",
        "cannot delete DaemonSet-managed Pods (use --ignore-daemonsets to ignore)",
        "ignoring DaemonSet-managed Pods",
    ),
    "delete-emptydir-data": (
        loses_data,
        "cannot delete Pods with local storage (use --delete-emptydir-data to override)",
        "",
    ),
    "force": (
        is_not_replaced,
        "cannot delete Pods that declare no controller (use --force to override)",
        "deleting Pods that declare no controller",
    ),
}


def cordon(call: Invocation) -> Output:
    """Mark nodes as unschedulable, or for `uncordon` as schedulable."""
    yield from for_nodes(call).for_each(cordon_one)


def for_nodes(call: Invocation) -> Invocation:
    """Return the invocation with its arguments read as names of nodes. Raises Failed."""
    if not call.command.names and not call.selection:
        raise Failed(USAGE.format(verb=call.command.verb))
    return call.with_names([name if "/" in name else f"nodes/{name}" for name in call.command.names] or ["nodes"])


def cordon_one(call: Invocation, target: Target) -> Output:
    """Change one node."""
    node, is_cordoned = call.get(target), call.command.verb != "uncordon"
    operation = "cordoned" if is_cordoned else "uncordoned"
    if bool(node["spec"].get("unschedulable")) == is_cordoned:
        yield report(call, node, f"already {operation}")
    else:
        send_patch(call, target, node, {"spec": {"unschedulable": is_cordoned or None}}, PatchType.STRATEGIC)
        yield report(call, node, operation)


def drain(call: Invocation) -> Output:
    """Cordon the nodes, evict their Pods, and wait until those are gone."""
    yield from cordon(call)
    yield from for_nodes(call).for_each(drain_one)


def drain_one(call: Invocation, target: Target) -> Output:
    """Evict the Pods of one node, unless one of them needs a flag that is missing."""
    options = {"fieldSelector": f"spec.nodeName={target.name}", "labelSelector": call.command.value("pod-selector")}
    pods = call.client.ask("list", PODS.name, options=options)["items"]
    errors, warnings, candidates = [], [], [pod for pod in pods if not is_finished(pod)]
    for flag, (needs, error, warning) in OBSTACLES.items():
        names = ", ".join(str(key_of(pod)) for pod in candidates if needs(pod))
        if names and not call.command.has(flag):
            errors.append(f"{error}: {names}")
            candidates = [pod for pod in candidates if not needs(pod)]
        elif names and warning:
            warnings.append(f"{warning}: {names}")
    if errors:
        raise _drain_failure(target.name, errors)
    if warnings:
        yield Notice(f"Warning: {'; '.join(warnings)}\n")
    yield from evict_all(call, [pod for pod in pods if is_evictable(pod)])
    yield report(call, call.get(target), "drained")


def _drain_failure(node: str, errors: list[str]) -> Failed:
    reasons = f"[{', '.join(errors)}]" if errors[1:] else errors[0]
    pending = PENDING.format(node=node)
    return Failed(BLOCKED.format(node=node, reasons=reasons, pending=pending, lines="\n".join(errors)))


def evict_all(call: Invocation, pods: list[Obj]) -> Output:
    """Evict Pods and wait for them. An eviction that a disruption budget refuses is tried again."""
    mode, is_late = dry_run(call), call.timer(call.seconds("timeout") or WEEK)
    operation = "deleted" if call.command.has("disable-eviction") else "evicted"
    refused, is_due = pods, call.timer(0)
    while pods:
        if refused and is_due():
            waiting, refused, is_due = refused, [], call.timer(RETRY_SECONDS)
            for pod in waiting:
                if operation == "evicted":
                    yield f"evicting pod {key_of(pod)}{SUFFIXES[mode]}\n"
                if message := evict(call, pod):
                    refused.append(pod)
                    yield Notice(REFUSED.format(**key_of(pod)._asdict(), message=message))
        if mode:
            return
        for pod in list(pods):
            current = find(call, Target.of(PODS, pod))
            if current is None or current["metadata"]["uid"] != pod["metadata"]["uid"]:
                pods = [each for each in pods if each is not pod]
                yield f"pod/{key_of(pod).name} {operation}\n"
        if pods and is_late():
            limit = call.command.value("timeout")
            errors = [
                (NOT_EVICTED if pod in refused else LATE).format(**key_of(pod)._asdict(), limit=limit) for pod in pods
            ]
            raise _drain_failure(pods[0]["spec"]["nodeName"], errors)
        if pods:
            yield None


def evict(call: Invocation, pod: Obj) -> str:
    """Send one eviction or deletion, and return the reason if a disruption budget refuses it. Raises ApiError."""
    if dry_run(call) == "client":
        return ""
    grace, request = call.integer("grace-period", -1), eviction(pod)
    options = ({"gracePeriodSeconds": grace} if grace >= 0 else {}) | (DRY_RUN if dry_run(call) else {})
    try:
        if call.command.has("disable-eviction"):
            call.client.ask("delete", PODS.name, *key_of(pod), options=options)
        else:
            request.body = request.body | {"deleteOptions": request.body.get("deleteOptions", {}) | options}
            call.client.send(request)
    except TooManyRequests as error:
        return error.message
    except NotFound:
        pass
    return ""
