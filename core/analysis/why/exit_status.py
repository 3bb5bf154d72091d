"""How a container's process ended, according to its status."""

from core.analysis.why import exits, mounted_files
from core.analysis.why.answer import Clause, Verdict, clause
from core.analysis.why.containers import ContainerReport
from core.analysis.why.corrections.commands import with_start
from core.analysis.why.corrections.containers import with_executable_mode, with_sub_path
from core.analysis.why.formatting import ago
from core.analysis.why.mismatches import with_field
from core.analysis.why.subjects import Subject
from core.analysis.why.view import View
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.records import Container
from core.kubernetes.runtime.tasks import START_ERROR, start_cause
from core.lib.language import marked, tr, trc
from core.linux.kernel.processes import OOM_KILLED

CODES = {
    # exit code → its meaning
    0: marked("completed successfully"),
    126: marked("command not executable"),
    127: marked("command not found"),
    137: "SIGKILL",
    143: "SIGTERM",
}


def ended(view: View, pod: Subject, container: ContainerReport, verdict: Verdict) -> Clause:
    """Return how and when a container's process ended."""
    end, name = container.last_end, container.name
    code, reason = end.get("exitCode", 0), end.get("reason", "")
    shown = f"container/{pod.key}/{name}", trc("a proof", "its process")
    age = view.age(end.get("finishedAt"))
    when = tr("at an unknown time") if age is None else ago(age)
    if reason == OOM_KILLED:
        limits = (container.spec.get("resources") or {}).get("limits", {})
        limit = limits.get("memory", trc("a limit", "not set"))
        text = tr(
            "Container {name} was OOM-killed {ago}: it used too much memory (limit: {limit})",
            name=name,
            ago=when,
            limit=limit,
        )
        field = pod.field_at(*container.path, "resources", "limits", "memory")
        advice = tr("Raise the memory limit, or make the program use less memory.")
        if "memory" not in limits:
            return with_full_node(view, pod, container, clause(verdict, text, *shown))
        return with_field(view, clause(verdict, text, *shown), field, limit, OOM_KILLED, advice)
    if reason == START_ERROR:
        cause = start_cause(end.get("message", ""))
        message = view.secrets.masked_output(pod.obj, cause)
        text = tr("Container {name} could not be started: {message}", name=name, message=message)
        return _with_start_field(view, pod, container, clause(verdict, text, *shown, message=message))
    meaning = f" ({tr(CODES[code])})" if code in CODES else ""
    text = tr(
        "Container {name} exited {ago} with code {code}{meaning}", name=name, code=code, meaning=meaning, ago=when
    )
    return clause(verdict, text, *shown)


def with_full_node(view: View, pod: Subject, container: ContainerReport, failure: Clause) -> Clause:
    """Add the node and the missing memory limit to an OOM kill or an eviction."""
    if any("memory" in (each.get("resources") or {}).get("limits", {}) for each in (container.spec, pod.obj["spec"])):
        return failure
    text = f"{failure.text} {tr('Its node {node} ran out of memory.', node=pod.obj['spec']['nodeName'])}"
    advice = tr("Set memory requests and limits for the Pods on this node. If one keeps growing, look for a leak.")
    field = pod.field_at(*container.path, "resources", "limits", "memory")
    return with_field(view, failure._replace(text=text), field, trc("a limit", "not set"), "", advice)


def _with_start_field(view: View, pod: Subject, container: ContainerReport, failure: Clause) -> Clause:
    if "exec: " in failure.message:
        if file := next(mounted_files.causes(view, pod, container, failure.message), None):
            fields = (*failure.fields, *file.fields)
            return file._replace(text=f"{failure.text} {file.text}", verdict=failure.verdict, fields=fields)
        key = "args" if container.spec.get("args") and not container.spec.get("command") else "command"
        advice = tr("Name a program that the image has, and put each argument into its own list item.")
        if key == "command" and container.command.startswith("-"):
            advice = tr("Move the options to args, because command replaces the image's entrypoint.")
        advice = tr(exits.MAKE_EXECUTABLE) if "permission denied" in failure.message else advice
        field = pod.field_at(*container.path, key)
        failure = with_field(view, failure, field, container.command, failure.message, advice)
        if "permission denied" in failure.message:
            return with_executable_mode(failure, pod, container)
        record = last_record(view, pod, container)
        return with_start(view, failure, pod, container, container_image(record.config) if record else None)
    if "mount" in failure.message:
        advice = tr("Mount the volume at a directory, or select one of its files with subPath.")
        failure = with_field(view, failure, pod.field_at(*container.path, "volumeMounts"), "", failure.message, advice)
        return with_sub_path(view, failure, pod, container)
    return exits.with_small_limit(view, pod, container, failure)


def last_record(view: View, pod: Subject, container: ContainerReport) -> Container | None:
    """Return the node's record of the run that ended last. The past has none."""
    if view.is_past:
        return None
    id = container.last_end.get("containerID", "").rpartition("/")[2]
    return view.disk(pod.obj["spec"]["nodeName"]).containers.get(id)
