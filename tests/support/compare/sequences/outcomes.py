"""Compares the outcomes of one sequence on two sides, without generated names and what depends on timing."""

import re
from collections import defaultdict
from collections.abc import Iterator, Sequence
from typing import Any

import orjson

from core.lib.kube.objects import Obj
from tests.support.compare.differences import ABSENT, Difference, compare_fields, normalize
from tests.support.compare.sequences.sides import Outcome

RANDOM = "[bcdfghjklmnpqrstvwxz2456789]"
NAMES = {
    r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}": "UID",
    r"compare-[0-9a-f]{6}-node-\d": "NODE",
    r"compare-[0-9a-f]{6}-\d+": "NAMESPACE",
    rf"\b{RANDOM}{{7,10}}\b": "HASH",
    rf"(?<=-){RANDOM}{{5}}\b": "XXXXX",
}
OUTPUT = {
    r"^(Please review the fields above|Other managers own)(?s:.*)#conflicts$": "ADVICE",
    r"^Warning: .*(cluster-viz|this simulator).*\n": "",
    r"^(diff -u|---|\+\+\+|@@) .*\n": "",
    r"\b3[0-2]\d{3}\b": "PORT",
    r"(?<=  )(\d+[dhms])+\b": "AGE",
    r"(?<=\S)  +": "  ",
}
ROLLED_OUT = ("Deployment", "DaemonSet", "StatefulSet")
REVISIONS = re.compile(r"ReplicaSet/|ControllerRevision/\S+ count")
EVENTS = {r"^\(combined from similar events\): ": "", r"from \d+ to \d+$": "from N to N"}


def masked(text: str, masks: dict[str, str]) -> str:
    for pattern, mask in masks.items():
        text = re.sub(pattern, mask, text, flags=re.MULTILINE)
    return text


def output_of(text: str) -> str:
    """Return kubectl's output without the simulator's own warnings. Of a diff, only the changed lines remain."""
    if text.startswith("diff -u"):
        text = "".join(sorted(line for line in text.splitlines(keepends=True) if not line.startswith(" ")))
    return normalize(masked(text, NAMES | OUTPUT))


def compare(peer: Sequence[Outcome], ours: Sequence[Outcome]) -> Iterator[tuple[int, Difference]]:
    """Yield each difference with the index of its step. A lasting difference counts only where it begins.

    A command that fails on only one side, or that races with a controller, ends the comparison.
    """
    before: list[Difference] = []
    for index, (theirs, mine) in enumerate(zip(peer, ours, strict=True)):
        results = [
            f"exit {one.status} {output_of(one.stdout)}{output_of(one.stderr)}".strip() for one in (theirs, mine)
        ]
        if sorted(results[0].split()) != sorted(results[1].split()):  # generated names and Go's maps decide the order
            yield index, Difference("output", *results)
            if bool(theirs.status) != bool(mine.status):
                peer, ours = peer[:index], ours[:index]
                break
        found = list(dict.fromkeys(_compare_objects(_state(theirs.objects), _state(mine.objects))))
        new = [difference for difference in found if difference not in before]
        if any(REVISIONS.match(each.aspect) for each in new) and index and _applied_twice(peer[index - 1], theirs):
            yield index, Difference("intermediate revision", "seen by the controller", ABSENT)
            peer, ours = peer[:index], ours[:index]
            break
        yield from ((index, difference) for difference in new)
        before = found
    yield from _compare_events(_events(peer), _events(ours))


def _applied_twice(before: Outcome, after: Outcome) -> bool:
    """Return whether kubectl changed a workload twice, as it does when it moves one to server-side apply."""
    old, new = (
        {obj["metadata"]["uid"]: obj["metadata"]["generation"] for obj in one.objects if obj["kind"] in ROLLED_OUT}
        for one in (before, after)
    )
    return "serverside-applied" in after.stdout and any(new[uid] > old[uid] + 1 for uid in old.keys() & new.keys())


def _compare_objects(peer: dict[str, list[Obj]], ours: dict[str, list[Obj]]) -> Iterator[Difference]:
    for name in peer | ours:
        theirs, mine = peer.get(name, []), ours.get(name, [])
        if len(theirs) != len(mine):
            yield Difference(f"{name} count", str(len(theirs)), str(len(mine)))
        else:
            for pair in zip(theirs, mine, strict=True):
                yield from compare_fields(f"{name} ", *pair)


def _state(objects: list[Obj]) -> dict[str, list[Obj]]:
    """Group the objects by kind and name. Several can have the same masked name."""
    kept = [obj for obj in objects if obj["kind"] != "Event" and obj["metadata"]["name"] != "kube-root-ca.crt"]
    groups = defaultdict(list)
    for obj in normalize(orjson.loads(masked(orjson.dumps(kept).decode(), NAMES))):
        obj.pop("apiVersion", None)
        obj["metadata"].pop("selfLink", None)  # the stored time record, which no client sees
        groups[f"{obj['kind']}/{obj['metadata']['name']}"].append(_ordered(obj))
    return {name: sorted(group, key=_rank) for name, group in groups.items()}


def _rank(obj: Obj) -> bytes:
    return _json([obj.get("revision"), obj.get("spec"), obj.get("ports"), obj])


def _json(value: Any) -> bytes:
    return orjson.dumps(value, option=orjson.OPT_SORT_KEYS)


def _ordered(value: Any, field: str = "") -> Any:
    """Remove nulls and empty lists, and the order of the lists in which it has no meaning."""
    if isinstance(value, dict):
        return {key: _ordered(child, key) for key, child in value.items() if child not in (None, [])}
    if not isinstance(value, list):
        return value
    items = [_ordered(item) for item in value]
    if field == "conditions":
        return {item["type"]: item for item in items}
    return sorted(items, key=_json) if field in ("addresses", "endpoints", "subsets") else items


def _events(outcomes: Sequence[Outcome]) -> dict[tuple[str, str], int]:
    """Return the step in which each Event first appears. Counts depend on timing."""
    first: dict[tuple[str, str], int] = {}
    for index, outcome in enumerate(outcomes):
        for event in (obj for obj in outcome.objects if obj["kind"] == "Event"):
            subject = "Event {involvedObject[kind]}/{involvedObject[name]} {type} {reason}".format_map(event)
            first.setdefault((masked(subject, NAMES), normalize(masked(event["message"], NAMES | EVENTS))), index)
    return first


def _compare_events(
    peer: dict[tuple[str, str], int], ours: dict[tuple[str, str], int]
) -> Iterator[tuple[int, Difference]]:
    for subject, message in sorted(peer.keys() - ours.keys()):
        yield peer[subject, message], Difference(subject, message, ABSENT)
    for subject, message in sorted(ours.keys() - peer.keys()):
        yield ours[subject, message], Difference(subject, ABSENT, message)
