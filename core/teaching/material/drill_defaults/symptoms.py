"""Finds a command whose output differs between the broken and the repaired cluster."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from core.lib.kube.objects import Obj, key_of
from core.teaching.drills.guard_rails import reference
from core.teaching.material.drill_defaults.addresses import Address
from core.teaching.scripts.comparison import has_words
from core.teaching.scripts.virtual_cluster import VirtualCluster

HTTP_ERROR = re.compile(r"^HTTP/\S+ ([45]\d\d[^\r\n]*)", re.MULTILINE)
CURL_ERROR = re.compile(r"curl: \(\d+\)")
NOT_READY = re.compile(r"(?<= )(\d+)/(?!\1 )\d+(?= )|(?<= )0/0(?= )")
NODE_PROBLEM = re.compile(r"NotReady|SchedulingDisabled")
API_PROBLEM = re.compile(r"was refused|Unable to connect|Error from server")
ASSIGNED = re.compile(r"(generation|resourceVersion|uid|creationTimestamp|clusterIP|[\w.]*kubernetes\.io/[\w-]+):|\{")
SHOWN_MAX = 120  # characters


class Output(NamedTuple):
    """A command, and a part of what it prints."""

    command: str
    shows: str


def find_symptom(
    broken: VirtualCluster, repaired: VirtualCluster, failing: Sequence[Address], unready: Sequence[Obj]
) -> Output | None:
    """Prefer what users see. A learner can read the command, so it never prints the faulty field."""
    for command, patterns in _candidates(failing, unready):
        output, status = broken.shell(command)
        shows = _first_match(patterns, output)
        if shows and not has_words(repaired.shell(command).output, shows):
            return Output(f"{command} || true" if status else command, shows)
    return None


def find_evidence(broken: VirtualCluster, working: VirtualCluster, faulty: str) -> Output | None:
    """Return the command that prints the faulty object, with a line that it lacks in a working cluster."""
    command = f"kubectl get {faulty} -o yaml"
    output, status = broken.shell(command)
    if status:
        return None
    expected = set(_written_lines(working.shell(command).output))
    for line in _written_lines(output):
        if line not in expected and len(line) <= SHOWN_MAX:
            return Output(command, line)
    return None


def _candidates(failing: Sequence[Address], unready: Sequence[Obj]) -> Iterator[tuple[str, list[re.Pattern[str]]]]:
    for address in failing[:2]:
        yield address.curl("-isS"), [HTTP_ERROR, CURL_ERROR]
    yield "kubectl get nodes", [NODE_PROBLEM, API_PROBLEM]
    for workload in unready[:2]:
        namespace = key_of(workload).namespace
        yield f"kubectl get pods -n {namespace}", [NOT_READY]
        yield f"kubectl get {reference(workload)} -n {namespace}", [NOT_READY]


def _first_match(patterns: Iterable[re.Pattern[str]], output: str) -> str:
    for pattern in patterns:
        if found := pattern.search(output):
            return (found[1] if pattern is HTTP_ERROR else found[0]).strip()
    return ""


def _written_lines(manifest: str) -> list[str]:
    """Return the lines of an object in YAML, without its status and what the cluster assigns."""
    lines = (line.strip() for line in manifest.partition("\nstatus:")[0].splitlines())
    return [line for line in lines if not ASSIGNED.match(line)]
