"""Explains a failed probe by a start that takes long, or costs more CPU time than the container gets."""

from collections.abc import Iterator

from core.analysis.why.answer import Clause, Verdict, clause
from core.analysis.why.containers import reported
from core.analysis.why.subjects import Subject
from core.kubernetes.runtime.built.images import container_image
from core.kubernetes.runtime.records import Container
from core.lib.language import tr, trc
from core.lib.language.durations import span
from core.linux.kernel.clock import SECOND
from core.linux.kernel.usage import ONE_CORE


def clauses(pod: Subject, record: Container | None, at: float, verdict: Verdict) -> Iterator[Clause]:
    """Report how long a container's start takes and why, if it was still starting at the time `at`."""
    seconds = container_image(record.config).application.get("start_seconds", 0) if record else 0
    if record and record.started_at and verdict == Verdict.FAILS and 0 <= (age := at - record.started_at) < seconds:
        text = tr("Its server needs {span} to start, but the probe allowed {age}", span=span(seconds), age=span(age))
        yield clause(verdict, text, f"container/{pod.key}/{record.name}", trc("a proof", "its process"))
    if record is None or record.task is None or (startup := record.task.startup) is None:
        return
    if startup.ended and startup.ended <= at * SECOND:
        return
    text = tr(
        "Its start needs an estimated {seconds} s of CPU time before it opens a port, which takes {span} at {cpu}m",
        seconds=f"{startup.cpu:g}",
        span=span(startup.cpu * ONE_CORE / startup.millis),
        cpu=round(startup.millis),
    )
    yield clause(verdict, text, f"container/{pod.key}/{record.name}", trc("a proof", "its process"))
    if startup.millis >= ONE_CORE:
        return
    path = next(each.path for each in reported(pod.obj) if each.name == record.name)
    if round(startup.millis) == record.config.cpu_limit:
        text = tr("The CPU limit of container {name} throttles its start", name=record.name)
        setting = "resources", "limits", "cpu"
    else:
        text = tr(
            "Container {name} shares the CPU with other busy processes, and requests {request}m",
            name=record.name,
            request=record.config.cpu_request,
        )
        setting = "resources", "requests", "cpu"
    yield clause(verdict, text, pod.address, ".".join(setting), fields=[pod.field_at(*path, *setting)])
