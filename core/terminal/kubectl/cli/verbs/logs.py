"""`kubectl logs`: reads the logs of containers, which the API server fetches from the kubelets."""

import math
import re
from collections.abc import Generator
from typing import Any

from core.kubernetes.apiserver.http.podlogs import Log
from core.kubernetes.apiserver.tables.columns import at
from core.lib.apimachinery.logoptions import container_meant, log_options
from core.lib.kube.errors import NotFound
from core.lib.kube.objects import Obj, condition, is_deleting, key_of
from core.lib.kube.podlogs import LogCursor
from core.lib.kube.pods import is_ready, node_of, phase_of
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Notice, Output, UsageError
from core.terminal.kubectl.cli.verbs.pods import (
    PODS,
    admit,
    all_containers,
    choose_container,
    find_pods,
    rank,
    target_named,
)
from core.terminal.kubectl.printers.sorting import STABLE_SORT_MAX

SELECTOR_TAIL = 10
LINE = re.compile(r".*\n|.+")
USAGE = (
    "error: expected 'logs [-f] [-p] (POD | TYPE/NAME) [-c CONTAINER]'.\nPOD or TYPE/NAME is a required argument for the "
    "logs command"
)
POD_AND_SELECTOR = "error: only a selector (-l) or a POD name is allowed"
TWO_CONTAINERS = "error: only one of -c or an inline [CONTAINER] arg is allowed"
ALL_AND_ONE = "error: --all-containers=true should not be specified with container name {name}"
NO_CONTAINER = "error: container {name} is not valid for pod {pod}"
NOT_FOUND = 'error: error from server (NotFound): {message} in namespace "{namespace}"'
TOO_MANY = (
    "error: you are attempting to follow {count} log streams, but maximum allowed concurrency is {most}, use "
    "--max-log-requests to increase the limit"
)


def logs(call: Invocation) -> Output:
    """Print the logs of the selected containers. With `-f`, continue until they end."""
    names = call.command.names
    if names[2:] or bool(names) == bool(call.selection):
        raise UsageError("logs", POD_AND_SELECTOR if names and call.selection else USAGE)
    if names[1:]:
        if call.command.value("container"):
            raise UsageError("logs", TWO_CONTAINERS)
        call = call.with_flag("container", names[1])
    if call.command.has("all-containers") and call.command.value("container"):
        raise Failed(ALL_AND_ONE.format(name=call.command.value("container")))
    sources = []
    for pod in (yield from selected_pods(call)):
        if call.command.has("all-containers"):
            containers = [*(pod["spec"].get("initContainers") or ()), *all_containers(pod)]
            sources += [(pod, name) for name in dict.fromkeys(each["name"] for each in containers)]
        else:
            sources.append((pod, (yield from choose_container(call, pod))))
    if call.command.has("follow") and len(sources) > (most := call.integer("max-log-requests", 5)):
        raise Failed(TOO_MANY.format(count=len(sources), most=most))
    call.client.unverified_if(sources[1:])  # kubectl reads several logs in a random order
    yield from print_logs(call, sources)


def selected_pods(call: Invocation) -> Generator[str | None, None, list[Obj]]:
    """Return the Pods that match `-l`, the named Pod, or one Pod of a workload."""
    if call.selection:
        if not (pods := call.listed(PODS)):
            yield call.nothing_found
        return pods
    try:
        pods = yield from find_pods(call, target_named(call, call.command.names[0]), "20s")
    except NotFound as error:
        raise Failed(NOT_FOUND.format(message=error.message, namespace=call.namespace)) from None
    if call.command.has("all-pods"):
        return pods
    pods = sorted(pods, key=lambda pod: (rank(pod), pod["metadata"]["creationTimestamp"]))
    call.client.unverified_if(not _is_clear_choice(pods))
    if pods[1:]:
        yield Notice(f"Found {len(pods)} pods, using pod/{key_of(pods[0]).name}\n")
    return pods[:1]


def _is_clear_choice(pods: list[Obj]) -> bool:
    """Return whether kubectl also chooses the first of these Pods."""
    first = pods[0]
    rivals = [pod for pod in pods if not is_ready(first) or is_deleting(pod) or rank(pod) == rank(first)]
    return len(pods) <= STABLE_SORT_MAX and len(set(map(_tie_breakers, rivals))) == 1


def _tie_breakers(pod: Obj) -> tuple[object, ...]:
    """Return what kubectl weighs differently from `rank` when it chooses the Pod of a workload."""
    restarts = [each.get("restartCount") for each in at(pod, "status", "containerStatuses", default=())]
    unready_since = None if is_ready(pod) else at(condition(pod, "Ready"), "lastTransitionTime")
    return is_deleting(pod), phase_of(pod), unready_since, *restarts


def print_logs(call: Invocation, sources: list[tuple[Obj, str]]) -> Output:
    """Print the log of each Pod and container. Raises Failed, ApiError."""
    command, client = call.command, call.client
    reading: list[tuple[str, Log, LogCursor | None]] = []
    for pod, container in sources:
        name = key_of(pod).name
        if all(each["name"] != container for each in all_containers(pod)):
            raise Failed(NO_CONTAINER.format(name=container, pod=name))
        admit(call, "get", pod, "log")
        options = log_options(name, query_of(call), *client.clock)
        prefix = f"[pod/{name}/{container}] " if command.has("prefix") or command.has("all-pods") else ""
        if node_of(pod):
            reading.append((prefix, Log(client.entry.server, pod, container_meant(pod, container), options), None))
    while reading:
        unfinished: list[tuple[str, Log, LogCursor | None]] = []
        for prefix, log, cursor in reading:
            piece = log.read(cursor)
            client.unverified_if(piece.text.encode(errors="replace") != piece.data)
            yield "".join(prefix + line for line in LINE.findall(piece.text))
            if command.has("follow") and not piece.ended:
                unfinished.append((prefix, log, piece.cursor))
        if reading := unfinished:
            yield None


def query_of(call: Invocation) -> dict[str, Any]:
    """Convert the flags to the API's log options. Raises Failed."""
    command = call.command
    query: dict[str, Any] = {name: command.has(name) for name in ("previous", "timestamps")}
    if (tail := call.integer("tail", SELECTOR_TAIL if call.selection else -1)) != -1:
        query["tailLines"] = tail
    if limit := call.integer("limit-bytes", 0):
        query["limitBytes"] = limit
    if since := call.seconds("since"):
        query["sinceSeconds"] = math.ceil(since)
    if since_time := command.value("since-time"):
        query["sinceTime"] = since_time
    return query
