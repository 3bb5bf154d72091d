"""What `kubectl logs` asks for: PodLogOptions, and which container of a pod is meant.

Reference: kubernetes `pkg/registry/core/pod/strategy.go` (LogLocation), `pkg/apis/core/validation` (ValidatePodLogOptions).
"""

from typing import Any

from core.lib.apimachinery.causes import Cause, forbidden, invalid, invalid_value
from core.lib.apimachinery.validation.common import NOT_NEGATIVE, POSITIVE
from core.lib.kube.errors import BadRequest
from core.lib.kube.objects import Obj
from core.lib.kube.podlogs import LogOptions
from core.lib.kube.pods import containers_of
from core.lib.kube.times import parse_timestamp

AT_LEAST = {
    "limitBytes": (1, POSITIVE),
    "sinceSeconds": (1, POSITIVE),
    "tailLines": (0, NOT_NEGATIVE),
}
ONE_SINCE = "at most one of `sinceTime` or `sinceSeconds` may be specified"
NOT_NAMED = "a container name must be specified for pod {pod}, choose one of: [{names}]"
NOT_VALID = "container {name} is not valid for pod {pod}"


def log_options(pod: str, options: dict[str, Any], now: float, clock_offset: int = 0) -> LogOptions:
    """Return the checked options. `now` is in cluster time, `sinceTime` in client time. Raises Invalid, BadRequest."""
    causes: list[Cause] = []
    for name, (least, why) in AT_LEAST.items():
        if name in options and options[name] < least:
            causes.append(invalid_value(name, options[name], why))
    if "sinceSeconds" in options and "sinceTime" in options:
        causes.append(forbidden("", ONE_SINCE))
    if causes:
        raise invalid("PodLogOptions", pod, causes)
    since = now - options["sinceSeconds"] if "sinceSeconds" in options else 0.0
    if "sinceTime" in options:
        try:
            since = parse_timestamp(options["sinceTime"]) - clock_offset
        except (ValueError, IndexError) as error:
            raise BadRequest(str(error)) from None
    return LogOptions(
        bool(options.get("previous")),
        bool(options.get("timestamps")),
        options.get("tailLines"),
        options.get("limitBytes"),
        since,
        clock_offset,
    )


def container_meant(pod: Obj, requested: str) -> str:
    """The container of `pod` that is called `requested`, or the only one if that is empty. Raises BadRequest."""
    spec, name = pod["spec"], pod["metadata"]["name"]
    names = [each["name"] for each in (*containers_of(spec), *(spec.get("ephemeralContainers") or ()))]
    if requested:
        if requested not in names:
            raise BadRequest(NOT_VALID.format(name=requested, pod=name))
        return requested
    if len(spec["containers"]) == 1:
        return str(spec["containers"][0]["name"])
    raise BadRequest(NOT_NAMED.format(pod=name, names=" ".join(names)))
