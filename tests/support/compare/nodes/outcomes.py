"""Turns an observation into lines of text, without the values that no two runs share, and compares two such outcomes."""

import json
import re
from collections.abc import Iterator
from difflib import unified_diff
from functools import cache
from pathlib import Path
from typing import Any, NamedTuple

import yaml

from core.lib.kube.objects import Obj
from tests.support.compare.nodes import timelines
from tests.support.compare.nodes.runner import STATUSES, statuses

MASKS = {
    r"[0-9a-f]{64}": "ID",
    r"[0-9a-f]{8}([-_][0-9a-f]{4}){3}[-_][0-9a-f]{12}": "UID",
    r"\b(?!127\.)\d+\.\d+\.\d+\.\d+\b": "IP",
    r"kube-api-access-\w{5}": "kube-api-access",
    r"\.\.\d{4}(_\d\d){5}\.\d+": "..TIME",
    r"TIME/\S+: no space": "TIME/FILE: no space",
    r"(sed: can't (move|create temp file) '\S+)\w{6}'": r"\1XXXXXX'",
    r"back-off \w+ restarting": "back-off DELAY restarting",
    r'Chose "\S+" arbitrarily': "Chose BUDGET arbitrarily",
    r"used: \d+, capacity: \d+": "used: N, capacity: N",
    r"(, )?\d+ node\(s\) had untolerated taint(\(s\)| \{.*?\})": "",
    r"0/\d+ nodes are available: [\d, ]*(.*?)\. .*": r"no node is available: \1",
    r"(?<=, )\d+ (?=Insufficient|node\(s\))": "",
}
PRESENCE = ("hostIP", "podIP", "startTime", "containerID", "imageID")
OMITTED = frozenset(
    {"name", "type", "conditions", "hostIPs", "podIPs", "observedGeneration", "volumeMounts", *STATUSES}
    | {"lastProbeTime", "lastTransitionTime", "startedAt", "finishedAt"}
)


class Comparison(NamedTuple):
    """`topics` are those of `known.yaml` that explain a difference, and `lines` show the others."""

    topics: list[str]
    lines: list[str]


def outcome_of(observation: Obj) -> str:
    lines = [f"error: {error}" for error in observation["errors"]]
    pod = observation.get("pod")
    if "history" in observation:
        lines += timelines.lines_of(observation["history"])
    elif pod:
        lines += [*_status(pod), *_events(observation["events"]), *sorted(_endpoints(observation["slices"]))]
        for container, log in sorted(observation["logs"].items()):
            lines += [f"log {container}: {_escape(line)}" for line in re.findall(r".*\n|.+", log)]
    text = "".join(f"{line.rstrip()}\n" for line in lines).replace(observation["namespace"], "NAMESPACE")
    if pod and (node := pod["spec"].get("nodeName")):
        text = text.replace(node, "NODE")
    for pattern, mask in MASKS.items():
        text = re.sub(pattern, mask, text)
    return text


def _status(pod: Obj) -> Iterator[str]:
    yield f"pod: {_fields(pod['status'])}"
    conditions = (
        f"{each['type']}={_fields(each).replace('status=', '')}" for each in pod["status"].get("conditions", ())
    )
    yield f"conditions: {', '.join(conditions)}"
    for status in statuses(pod):
        fields, name = dict(status), status["name"]
        states = {key: fields.pop(key, {}) for key in ("state", "lastState")}
        if fields["restartCount"] and ("waiting" in states["state"] or "deletionTimestamp" in pod["metadata"]):
            fields["restartCount"] = "some"
        yield f"container {name}: {_fields(fields)}"
        for key, state in states.items():
            yield from (f"{key} {name}: {kind} {_fields(details)}" for kind, details in state.items())


def _fields(values: Obj) -> str:
    keys = sorted(values.keys() - OMITTED, key=lambda key: (key != "status", key == "message", key))
    return " ".join(key if key in PRESENCE else f"{key}={_escape(values[key])}" for key in keys if values[key] != "")


def _escape(value: Any) -> str:
    text = json.dumps(value, sort_keys=True, separators=(",", ":"))
    return text[1:-1].replace('\\"', '"') if isinstance(value, str) else text


def _events(events: list[Obj]) -> list[str]:
    """Return the Events in the order of their first occurrence. An image may or may not be on the node already."""
    lines = []
    was_pulled = {event["involvedObject"].get("fieldPath") for event in events if event["reason"] == "Pulled"}
    for event in sorted(events, key=lambda event: (event["reason"] != "Scheduled", event["metadata"]["name"])):
        path, reason = event["involvedObject"].get("fieldPath", ""), event["reason"]
        if reason != "Pulling" or path not in was_pulled:
            subject = path.partition("{")[2].rstrip("}") or "pod"
            message = "" if reason in ("Pulled", "Scheduled") else _escape(event["message"].strip())
            lines.append(f"event {subject}: {event['type']} {reason} {message}")
    return lines


def _endpoints(slices: list[Obj]) -> Iterator[str]:
    for each in slices:
        service = each["metadata"]["labels"]["kubernetes.io/service-name"]
        ports = sorted(port["port"] for port in each.get("ports") or ())
        for endpoint in each.get("endpoints") or ():
            yield f"endpoint {service}: {ports} {_fields(endpoint['conditions'])} {endpoint.get('hostname', '')}"


@cache
def known() -> dict[str, list[list[str]]]:
    """Return the substitutions of `known.yaml`, by their topic in the manual."""
    return yaml.safe_load((Path(__file__).parent / "known.yaml").read_text())


def compare(real: str, simulated: str) -> Comparison:
    if timelines.is_timeline(real):
        return Comparison([], timelines.differences(real, simulated))

    def differences(without: str = "") -> list[str]:
        lines = unified_diff(_comparable(real, without), _comparable(simulated, without), n=0)
        sides = {"-": "real     ", "+": "simulated"}
        return [f"{sides[line[0]]} {line[1:]}" for line in list(lines)[2:] if line[0] in sides]

    unexplained = differences()
    return Comparison([topic for topic in known() if len(differences(topic)) > len(unexplained)], unexplained)


def _comparable(text: str, without: str) -> list[str]:
    """Apply the substitutions of all topics but one, drop repeated Events, and sort those that are sent in parallel."""
    for topic, substitutions in known().items():
        for pattern, replacement in substitutions if topic != without else ():
            text = re.sub(pattern, replacement, text, flags=re.MULTILINE)
    text = re.sub(
        r"(event \S+: \w+ (Killing|FailedMount) .*\n)+", lambda run: "".join(sorted(run[0].splitlines(True))), text
    )
    lines = text.splitlines()
    return [line for index, line in enumerate(lines) if not line.startswith("event ") or line not in lines[:index]]
