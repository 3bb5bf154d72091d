"""Finds the changes that no entry allows. Pure."""

import re
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from core.lib.kube.objects import Obj, key_of
from core.lib.language import noted
from core.teaching.drills.changes import rules, wording
from core.teaching.drills.changes.entries import Entry
from core.teaching.drills.changes.fields import NAME, FieldValues, field_values, match_end, readable_path
from core.teaching.drills.changes.snapshot import BUILT_IN_KINDS, Snapshot, Versions
from core.teaching.drills.guard_rails import SENTENCES

# Stored verdicts have these two sentences, and `fails` in an exercise's shortcuts can quote them.
ADDED = noted("The ticket does not need the new {kind} {name}.")
CHANGED = noted("The ticket does not need your change to the field {field} of the {kind} {name}.")
CONTAINER = re.compile(rf"\.containers{NAME}[^.]+\.")


class Change(NamedTuple):
    """`reference` is like `deployment/web`, `sentence` is a `noted` one, and `key` is that of a snapshot.

    `detail` names the field for the exercise's author.
    """

    reference: str
    sentence: str
    key: str = ""
    paths: tuple[str, ...] = ()
    detail: str = ""

    def about(self, path: str) -> Change:
        """Return the change with a sentence about one of its fields."""
        kind, _, name = self.key.split("/", 2)
        return self._replace(sentence=wording.UNNEEDED.format(kind=kind, name=name, word=wording.part_at(path)))


def disallowed_changes(
    initial: Versions, current: Snapshot, entries: Sequence[Entry], autoscalers: Sequence[Obj] = ()
) -> Iterator[Change]:
    """Yield at most one change for each object."""
    autoscaled = {key for each in autoscalers for key in _target_keys(each)}
    for key in sorted(initial.keys() | current.keys()):
        versions, fields = initial.get(key, [None]), current.get(key)
        if fields in versions:
            continue
        kind, _, name = key.split("/", 2)
        reference = f"{kind.lower()}/{name}"
        own = [each for each in entries if each.selects(reference)]
        earlier = [each for each in versions if each is not None]
        paths: tuple[str, ...] = ()
        if fields is None:
            if not _may_delete(earlier[0], own):
                yield Change(reference, SENTENCES["exists"].format(kind=kind, name=name), key)
        elif earlier:
            paths = tuple(disallowed_fields(earlier, fields, own, is_autoscaled=key in autoscaled))
        elif any(each.is_whole or each.target == reference for each in own):
            paths = tuple(disallowed_fields([{}], fields, [Entry(reference, (), is_whole=True), *own]))
        elif not _is_free(kind, fields):
            yield _new_object(reference, key, name)
        if paths:
            detail = CHANGED.format(kind=kind, name=name, field=readable_path(paths[0]))
            yield Change(reference, "", key, paths, detail).about(paths[0])


def misplaced_objects(
    initial: Versions, current: Snapshot, namespace: str, definitions: Iterable[Obj]
) -> Iterator[Change]:
    """Yield the new objects that affect a namespace which the exercise does not use. They belong to no goal.

    An object of a kind that the learner has defined affects nothing.
    """
    added = (each for each in definitions if f"CustomResourceDefinition//{key_of(each).name}" not in initial)
    own_kinds = {(each["spec"]["names"]["kind"], each["spec"]["group"]) for each in added}
    own_kinds |= {(kind, "") for kind, _ in own_kinds if kind not in BUILT_IN_KINDS}  # as format 1 has them
    for key in sorted(current.keys() - initial.keys()):
        kind, scope, name = key.split("/", 2)
        found_in, _, group = scope.partition(".")
        if found_in == namespace and (kind, group) not in own_kinds and not _is_free(kind, current[key]):
            yield _new_object("", key, f"{namespace}/{name}")


def _new_object(reference: str, key: str, name: str) -> Change:
    names = {"kind": key.partition("/")[0], "name": name}
    return Change(reference, wording.INTERFERES.format_map(names), key, detail=ADDED.format_map(names))


def _target_keys(autoscaler: Obj) -> list[str]:
    """Return the target's key without and with its group."""
    target, namespace = autoscaler["spec"]["scaleTargetRef"], key_of(autoscaler).namespace
    group = (target.get("apiVersion") or "").partition("/")[0]
    return [f"{target['kind']}/{scope}/{target['name']}" for scope in (namespace, f"{namespace}.{group}")]


def _may_delete(fields: FieldValues, entries: Sequence[Entry]) -> bool:
    return any(each.is_whole for each in entries) or _has_any([rules.PROVISIONED, *rules.OF_NODES], fields)


def _is_free(kind: str, fields: FieldValues) -> bool:
    if kind in rules.FREE_KINDS:
        return not _has_any(rules.NEVER_FREE, fields)
    return _has_any([rules.PROVISIONED, *rules.OF_NODES], fields)


def _has_any(patterns: Sequence[str], fields: FieldValues) -> bool:
    return any(_deepest(patterns, path) for path in fields)


def _deepest(patterns: Iterable[str], path: str) -> int:
    return max(match_end(pattern, path) for pattern in patterns)


def disallowed_fields(
    earlier: list[FieldValues], fields: FieldValues, entries: Sequence[Entry], *, is_autoscaled: bool = False
) -> Iterator[str]:
    """Yield the paths of the changed fields that the entries of one object do not allow."""
    fields = _with_container_name_of(earlier[0], fields)
    for path in sorted(set(fields).union(*earlier)):
        if any(each.get(path) == fields.get(path) for each in earlier):
            continue
        if _is_default_annotation(path, earlier, fields):
            continue
        is_allowed = _decision(path, entries)
        if is_allowed is None:
            is_allowed = _is_harmless(path, earlier, fields.get(path)) or _is_scaling(
                path, earlier, fields, is_autoscaled=is_autoscaled
            )
        if not is_allowed:
            yield path


def _is_default_annotation(path: str, earlier: list[FieldValues], fields: FieldValues) -> bool:
    """Return whether a class only states that it is not the default, or no longer states that."""
    values = (None, *field_values({"kind": "", "value": "false"}).values())
    is_unset = fields.get(path) in values and any(each.get(path) in values for each in earlier)
    return is_unset and path.endswith("/is-default-class")


def _with_container_name_of(original: FieldValues, fields: FieldValues) -> FieldValues:
    """A learner who creates a workload again may give its only container another name."""
    before, now = (sorted(set(CONTAINER.findall(" ".join(each)))) for each in (original, fields))
    if len(before) != 1 or len(now) != 1:
        return fields
    renamed = {path.replace(now[0], before[0]): value for path, value in fields.items()}
    return renamed | {path: value for path, value in original.items() if path.endswith(f"{before[0]}name")}


def _decision(path: str, entries: Sequence[Entry]) -> bool | None:
    """Return whether a field may change, or None if that depends on the change. The last pattern that matches wins."""
    restricted = _deepest(rules.RESTRICTED, path)
    for pattern, allows in reversed([each for entry in entries for each in entry.patterns]):
        if allows and pattern == "command" and match_end(rules.START_HOOK, path):
            continue
        end = match_end(pattern, path)
        if end and (end >= restricted or not allows):
            return allows
    if _deepest(rules.ASSIGNED, path):
        return True
    if restricted:
        return False
    return any(each.is_whole for each in entries) or None


def _is_harmless(path: str, earlier: list[FieldValues], value: str | int | None) -> bool:
    if isinstance(value, int) and any(
        value < least and match_end(each, path) for each, least in rules.MINIMUMS.items()
    ):
        return False
    if _deepest(rules.HARMLESS, path):
        return True
    if path.endswith(".spec.terminationGracePeriodSeconds") and value == rules.DEFAULT_GRACE_PERIOD:
        return any(each.get(path) in rules.SHORT_GRACE_PERIODS for each in earlier)
    end = _deepest(rules.HARMLESS_IF_ADDED, path)
    if not end or match_end(rules.PROBE_COMMAND, path):
        return False
    added = f"{path if path[end:].startswith(NAME) else path[:end]}."
    return not any(f"{each}.".startswith(added) for fields in earlier for each in fields)


def _is_scaling(path: str, earlier: list[FieldValues], fields: FieldValues, *, is_autoscaled: bool) -> bool:
    """Return whether the change adds replicas, or could be that of an autoscaler."""
    replicas = fields.get(path)
    if not (path.endswith(".spec.replicas") and isinstance(replicas, int) and replicas):
        return False
    return is_autoscaled or any(isinstance(count := each.get(path), int) and replicas > count for each in earlier)
