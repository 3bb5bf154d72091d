"""What may change of a Job that exists: little of its spec, since its pods run by it, and its status only forwards.

Reference: kubernetes `pkg/apis/batch/validation`, ValidateJobUpdate and ValidateJobUpdateStatus.
"""

from collections.abc import Iterator

from core.lib.apimachinery.causes import OMITTED, Cause, invalid_value, required
from core.lib.apimachinery.validation.common import at_least_zero, immutable
from core.lib.apimachinery.validation.golang import selector as shown_selector
from core.lib.apimachinery.validation.golang import struct
from core.lib.kube.objects import Obj, condition, is_true, take_over
from core.lib.kube.pods import with_current_account
from core.lib.kube.times import parse_timestamp

IN_TANDEM = "can only be modified in tandem with spec.parallelism"
BOTH = "cannot set {one}=True and {other}=true conditions"
NO_REASON = "cannot set {one}=True condition without the {other}=true condition"
TERMINAL = "cannot disable the terminal {kind}=True condition"
NO_COMPLETION = "cannot set completionTime when there is no Complete=True condition"
TIME_NEEDED = "completionTime is required for Complete jobs"
TIME_BEFORE = "completionTime cannot be set before startTime"
TIME_FIXED = "completionTime cannot be mutated"
START_NEEDED = "startTime is required for finished job"
FEWER = "cannot decrease the {name} counter"
MORE_READY = "cannot set more ready pods than active"
STILL = "{name}>0 is invalid for finished job"


def update(new: Obj, old: Obj) -> Iterator[Cause]:
    """A Job that waits suspended may still be sent elsewhere; otherwise its template is fixed."""
    after, before = new["spec"], old["spec"]
    yield from _completions(after, before)
    yield from immutable("spec.selector", after.get("selector"), before.get("selector"), show=shown_selector)
    was = with_current_account(before.get("template") or {})
    if _may_be_rescheduled(old):
        was = _rescheduled(was, after.get("template") or {})
    yield from immutable("spec.template", after.get("template"), was or None)
    for name, shape in (
        ("completionMode", ""),
        ("podFailurePolicy", "FailurePolicy"),
        ("backoffLimitPerIndex", ""),
        ("managedBy", ""),
        ("successPolicy", "SuccessPolicy"),
    ):
        show = (lambda value, shape=shape: struct(shape, value)) if shape else None
        yield from immutable(f"spec.{name}", after.get(name), before.get(name), show=show)


def _completions(after: Obj, before: Obj) -> Iterator[Cause]:
    """Of an indexed Job they may change together with the parallelism: it is elastic then."""
    wanted, had = after.get("completions"), before.get("completions")
    if after.get("completionMode") != "Indexed":
        yield from immutable("spec.completions", wanted, had)
    elif wanted not in (None, had) and wanted != after.get("parallelism"):
        yield invalid_value("spec.completions", wanted, IN_TANDEM)


def _may_be_rescheduled(job: Obj) -> bool:
    """A Job that was suspended and has no pods may be sent elsewhere: so queueing systems work."""
    status = job.get("status") or {}
    has_begun = "startTime" in status and not is_true(job, "Suspended")
    return bool(job["spec"].get("suspend")) and not has_begun and not status.get("active")


def _rescheduled(was: Obj, wanted: Obj) -> Obj:
    """The old template with all the new one may say otherwise: where the pods go, and how much they ask."""
    spec, desired_spec = dict(was.get("spec") or {}), wanted.get("spec") or {}
    take_over(spec, desired_spec, ("nodeSelector", "tolerations", "schedulingGates"))
    affinity = dict(spec.get("affinity") or {})
    take_over(affinity, desired_spec.get("affinity") or {}, ("nodeAffinity",))
    if affinity or "affinity" in desired_spec:
        spec["affinity"] = affinity
    else:
        spec.pop("affinity", None)
    for kind in ("containers", "initContainers"):
        if len(spec.get(kind) or ()) == len(desired_spec.get(kind) or ()) and kind in spec:
            pairs = zip(spec[kind], desired_spec[kind], strict=True)
            spec[kind] = [had | {"resources": want.get("resources") or {}} for had, want in pairs]
    meta = dict(was.get("metadata") or {})
    take_over(meta, wanted.get("metadata") or {}, ("labels", "annotations"))
    return was | {"spec": spec, "metadata": meta}


def status_update(new: Obj, old: Obj) -> Iterator[Cause]:
    """A Job ends once, for one reason, and what it has counted stays counted."""
    status, before = new.get("status") or {}, old.get("status") or {}
    for name in ("active", "succeeded", "failed", "ready", "terminating"):
        yield from at_least_zero(f"status.{name}", status.get(name))
    yield from _ends(new, status)
    if (status.get("ready") or 0) > (status.get("active") or 0):
        yield invalid_value("status.ready", status.get("ready") or 0, MORE_READY)
    for kind in ("Failed", "Complete", "FailureTarget", "SuccessCriteriaMet"):
        if is_true(old, kind) and not is_true(new, kind):
            yield invalid_value("status.conditions", OMITTED, TERMINAL.format(kind=kind))
    for name in ("failed", "succeeded"):
        if status.get(name, 0) < before.get(name, 0):
            yield invalid_value(f"status.{name}", status.get(name, 0), FEWER.format(name=name))
    end, was = status.get("completionTime"), before.get("completionTime")
    if end and was and end != was:
        yield invalid_value("status.completionTime", end, TIME_FIXED)


def _ends(job: Obj, status: Obj) -> Iterator[Cause]:
    is_complete, is_failed = is_true(job, "Complete"), is_true(job, "Failed")
    for one, other in (("Complete", "Failed"), ("Complete", "FailureTarget"), ("SuccessCriteriaMet", "Failed")):
        if is_true(job, one) and is_true(job, other):
            yield invalid_value("status.conditions", OMITTED, BOTH.format(one=one, other=other))
    end, start = status.get("completionTime"), status.get("startTime")
    if end and not is_complete:
        yield invalid_value("status.completionTime", end, NO_COMPLETION)
    if is_complete and not end:
        yield required("status.completionTime", TIME_NEEDED)
    if end and start and parse_timestamp(end) < parse_timestamp(start):
        yield invalid_value("status.completionTime", end, TIME_BEFORE)
    for one, other in (("Failed", "FailureTarget"), ("Complete", "SuccessCriteriaMet")):
        if is_true(job, one) and condition(job, other) is None:
            yield invalid_value("status.conditions", OMITTED, NO_REASON.format(one=one, other=other))
    if is_complete or is_failed:
        if not start:
            yield required("status.startTime", START_NEEDED)
        for name in ("active", "terminating"):
            if status.get(name, 0) > 0:
                yield invalid_value(f"status.{name}", status[name], STILL.format(name=name))
