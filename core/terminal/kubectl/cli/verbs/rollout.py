"""`kubectl rollout`: status, history, undo, restart, pause and resume.

Reference: kubectl `pkg/polymorphichelpers/{rollout_status,history,rollback}.go`.
"""

from collections.abc import Callable

from core.lib.kube.errors import NotFound
from core.lib.kube.go.tabwriter import align
from core.lib.kube.objects import Obj, condition
from core.lib.kube.requests import PatchType
from core.lib.kube.times import timestamp
from core.lib.kube.wellknown import RESTARTED
from core.terminal.kubectl import object_actions
from core.terminal.kubectl.cli.invocation import TIMED_OUT, Failed, Invocation, Output
from core.terminal.kubectl.cli.output import dry_run, report, send_patch
from core.terminal.kubectl.cli.verbs.wait import WEEK
from core.terminal.kubectl.describers.pods import describe_template
from core.terminal.kubectl.object_actions import CHANGE_CAUSE, DEPLOYMENTS, revisions
from core.terminal.kubectl.target import Target

NO_RESOURCE = "error: required resource not specified"
LATE = 'error: deployment "{name}" exceeded its progress deadline'
ONLY_ROLLING = "error: rollout status is only available for RollingUpdate strategy type"
NO_REVISION = "error: unable to find the specified revision"
NOT_PAUSABLE = 'error: {resource} "{name}" {verb} is not supported'
IS_PAUSED = 'error: deployments.apps "{name}" can\'t restart paused deployment (run rollout resume first)'
NO_UNDO_PAUSED = (
    "error: you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again"
)
NO_VIEWER = "error: no status viewer has been implemented for {kind}"
NO_HISTORY = 'error: error retrieving history for "{kind}", no visitor method exists for {{{row.group} {row.kind}}}'
NO_ROLLBACK = 'error: error retrieving rollbacker for "{kind}", no visitor method exists for {{{row.group} {row.kind}}}'
WITH_PODS = ("CronJob", "Job", "Pod", "ReplicaSet", "ReplicationController")
MESSAGES_WITH_PODS = {
    NO_HISTORY: 'error: no history viewer has been implemented for "{kind}"',
    NO_ROLLBACK: 'error: no rollbacker has been implemented for "{kind}"',
}
NO_RESTART = 'error: {row.title} "{name}" restarting is not supported'

Progress = tuple[str, bool]


def for_workloads(action: Callable[[Invocation, Target], Output], call: Invocation) -> Output:
    """Run an action on the named workloads, or on all of a kind."""
    if not call.command.names and "filename" not in call.command.flags:
        raise Failed(NO_RESOURCE)
    is_all = bool(call.command.names) and not call.rows()[0][1]
    yield from (call.with_flag("all", "true") if is_all else call).for_each(action)


def workload(call: Invocation, target: Target, message: str) -> Obj:
    """Return the object. Raises Failed with `message` if its kind has no rollouts."""
    obj, row = call.get(target), target.row
    if row.kind in WITH_PODS:
        message = MESSAGES_WITH_PODS.get(message, message)
    if row.name not in object_actions.ROLLED_OUT:
        raise Failed(message.format(kind=f"{row.kind}.{row.group}".rstrip("."), row=row, name=target.name))
    return obj


def status(call: Invocation, target: Target) -> Output:
    """Print each new state until the rollout is complete."""
    printed, is_late = "", call.timer(call.seconds("timeout") or WEEK)
    while True:
        obj = workload(call, target, NO_VIEWER)
        line, is_done = STATUS[target.row.name](target.name, obj, obj.get("status") or {})
        if line != printed:
            yield f"{line}\n"
        if is_done or ("watch" in call.command.flags and not call.command.has("watch")):
            return
        if is_late():
            raise Failed(TIMED_OUT)
        printed = line
        yield None


def is_unobserved(obj: Obj, state: Obj) -> bool:
    """Report whether the controller has not seen the newest spec yet."""
    return bool(state.get("observedGeneration", 0) < obj["metadata"].get("generation", 0))


def deployment_status(name: str, obj: Obj, state: Obj) -> Progress:
    """Return the line to print, and whether the rollout is complete. Raises Failed after the progress deadline."""
    if is_unobserved(obj, state):
        return "Waiting for deployment spec update to be observed...", False
    if (condition(obj, "Progressing") or {}).get("reason") == "ProgressDeadlineExceeded":
        raise Failed(LATE.format(name=name))
    desired, waiting = obj["spec"].get("replicas", 1), f'Waiting for deployment "{name}" rollout to finish:'
    total, updated, available = (state.get(key, 0) for key in ("replicas", "updatedReplicas", "availableReplicas"))
    if updated < desired:
        return f"{waiting} {updated} out of {desired} new replicas have been updated...", False
    if total > updated:
        return f"{waiting} {total - updated} old replicas are pending termination...", False
    if available < updated:
        return f"{waiting} {available} of {updated} updated replicas are available...", False
    return f'deployment "{name}" successfully rolled out', True


def daemon_set_status(name: str, obj: Obj, state: Obj) -> Progress:
    """Return the line to print, and whether the rollout is complete."""
    if obj["spec"]["updateStrategy"]["type"] != "RollingUpdate":
        raise Failed(ONLY_ROLLING)
    if is_unobserved(obj, state):
        return "Waiting for daemon set spec update to be observed...", False
    desired, waiting = state.get("desiredNumberScheduled", 0), f'Waiting for daemon set "{name}" rollout to finish:'
    if (updated := state.get("updatedNumberScheduled", 0)) < desired:
        return f"{waiting} {updated} out of {desired} new pods have been updated...", False
    if (available := state.get("numberAvailable", 0)) < desired:
        return f"{waiting} {available} of {desired} updated pods are available...", False
    return f'daemon set "{name}" successfully rolled out', True


def stateful_set_status(name: str, obj: Obj, state: Obj) -> Progress:
    """Return the line to print, and whether the rollout is complete."""
    strategy, desired = obj["spec"]["updateStrategy"], obj["spec"].get("replicas", 1)
    if strategy["type"] != "RollingUpdate":
        raise Failed(ONLY_ROLLING)
    if is_unobserved(obj, state):
        return "Waiting for statefulset spec update to be observed...", False
    ready = state.get("readyReplicas", 0)
    updated = state.get("updatedReplicas", 0)
    revision = state.get("updateRevision")
    if ready < desired:
        return f"Waiting for {desired - ready} pods to be ready...", False
    if "rollingUpdate" in strategy:
        if updated < (desired := desired - strategy["rollingUpdate"].get("partition", 0)):
            progress = f"{updated} out of {desired} new pods have been updated"
            return f"Waiting for partitioned roll out to finish: {progress}...", False
        return f"partitioned roll out complete: {updated} new pods have been updated...", True
    if revision != state.get("currentRevision"):
        return f"waiting for statefulset rolling update to complete {updated} pods at revision {revision}...", False
    return f"statefulset rolling update complete {state.get('currentReplicas', 0)} pods at revision {revision}...", True


STATUS = {
    DEPLOYMENTS: deployment_status,
    "daemonsets.apps": daemon_set_status,
    "statefulsets.apps": stateful_set_status,
}


def history(call: Invocation, target: Target) -> Output:
    """List the revisions, or with `--revision` describe the Pod template of one."""
    past, number = revisions(call.client, target, workload(call, target, NO_HISTORY)), call.integer("revision", 0)
    if not number:
        causes = (f"{each}\t{past[each].annotations.get(CHANGE_CAUSE, '<none>')}" for each in sorted(past))
        table = align(["REVISION\tCHANGE-CAUSE", *causes]) if past else "No rollout history found."
        yield f"{target} \n{table}\n"
        return
    if number not in past:
        raise Failed(NO_REVISION)
    template, annotations = past[number].stored_template, past[number].annotations
    if CHANGE_CAUSE in annotations:
        own = (template["metadata"].get("annotations") or {}) | {CHANGE_CAUSE: annotations[CHANGE_CAUSE]}
        template = template | {"metadata": template["metadata"] | {"annotations": own}}
    lines = "".join(f"{line}\n" for line in describe_template(template))
    yield f"{target} with revision #{number}\n{lines}\n"


def undo(call: Invocation, target: Target) -> Output:
    """Roll back to `--to-revision`, or to the previous revision."""
    obj = workload(call, target, NO_ROLLBACK)
    if obj["spec"].get("paused"):
        raise Failed(NO_UNDO_PAUSED)
    try:
        number, revision = object_actions.revision_to_restore(call.client, target, obj, call.integer("to-revision", 0))
    except NotFound as error:
        raise Failed(f"error: {error.message}") from None
    if dry_run(call) == "client":
        lines = "".join(f"{line}\n" for line in describe_template(revision.stored_template))
        yield report(call, obj, lines)
    elif revision.template == obj["spec"]["template"]:
        yield report(call, obj, object_actions.SKIPPED.format(revision=number))
    else:
        patch = object_actions.rollback_patch(target, obj, revision)
        yield report(call, send_patch(call, target, obj, patch, PatchType.JSON), "rolled back")


def restart(call: Invocation, target: Target) -> Output:
    """Replace all Pods, by putting the time into an annotation of the template."""
    obj = workload(call, target, NO_RESTART)
    if obj["spec"].get("paused"):
        raise Failed(IS_PAUSED.format(name=target.name))
    patch = {"spec": {"template": {"metadata": {"annotations": {RESTARTED: timestamp(call.client.now)}}}}}
    yield report(call, send_patch(call, target, obj, patch, PatchType.STRATEGIC), "restarted")


def set_paused(is_paused: bool, call: Invocation, target: Target) -> Output:
    """Pause or resume a Deployment. While it is paused, a new template starts no rollout."""
    obj = call.get(target)
    if target.row.name != DEPLOYMENTS:
        verb = "pausing" if is_paused else "resuming"
        raise Failed(NOT_PAUSABLE.format(resource=target.row.title, name=target.name, verb=verb))
    if bool(obj["spec"].get("paused")) == is_paused:
        raise Failed(f'error: {DEPLOYMENTS} "{target.name}" is {"already" if is_paused else "not"} paused')
    obj = send_patch(call, target, obj, {"spec": {"paused": is_paused or None}}, PatchType.STRATEGIC)
    yield report(call, obj, "paused" if is_paused else "resumed")
