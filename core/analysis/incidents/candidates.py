"""Finds the changes that touched the inputs of a symptom, and chooses among them."""

import re
from collections.abc import Iterable, Iterator
from functools import partial
from math import inf
from typing import Any, NamedTuple

from core.analysis.incidents.changes import SLACK, Action, Change, ChangeLog
from core.analysis.incidents.inputs import ANY_NAMESPACE, Faults, Fields, Input, Weight, Write
from core.analysis.incidents.node_changes import behind_restore, file_changes, unit_stops
from core.analysis.incidents.onsets import QUIET_SECONDS, Onset, was_rolled_out
from core.journal.fault_verbs import KILLED, STOPPED
from core.lib.kube.quantities import compare
from core.lib.kube.resources import REGISTRY, WORKLOADS, home_of
from core.models import LOAD

INDIRECT_SECONDS = 90.0  # before the symptom, in which an indirect input must have changed
COMMAND_SECONDS = 2.0  # between the writes of one command, at most


class Candidate(NamedTuple):
    """A change to an input. `undone` is the time at which a later change reversed it.

    `trigger` is the later change that set off its effect.
    """

    change: Change
    weight: Weight
    undone: float = inf
    trigger: Change | None = None


def best(log: ChangeLog, inputs: Iterable[Input], onset: Onset | None) -> Candidate | None:
    """Return the change to the weightiest input that was in effect when the symptom began, and of several the last.

    A later change counts only if no such earlier change is still in effect.
    """
    onset = onset or Onset(log.view.now, has_worked=False)
    found = [candidate for each in inputs for candidate in _candidates(log, each, onset)]
    found = [each for each in found if not _is_recent_undo(each.change, found, onset, log.view.now)]
    chosen = _choose([each for each in found if each.weight < Weight.LATENT], onset)
    chosen = chosen and chosen._replace(change=behind_restore(log, chosen.change))
    if latent := next((each for each in found if each.weight == Weight.LATENT and each.undone == inf), None):
        return joined(latent, [chosen.change])._replace(trigger=chosen.change) if chosen else latent
    return chosen and joined(chosen, (each.change for each in found if _is_same_command(chosen, each)))


def joined(candidate: Candidate, others: Iterable[Change]) -> Candidate:
    """Return a candidate whose change has caused the symptom together with others."""
    return candidate._replace(change=candidate.change.together_with(others))


def _is_recent_undo(change: Change, found: list[Candidate], onset: Onset, now: float) -> bool:
    """Return whether a write has just reversed a possible cause, whose failed requests the figures still include."""
    if not change.resource or change.time < now - QUIET_SECONDS:
        return False
    return any(
        each.undone == change.time and _precedes(each, onset) and _reverses(change, each.change) for each in found
    )


def _reverses(later: Change, earlier: Change) -> bool:
    if later.address != earlier.address:
        return False
    if later.action == earlier.action == Action.UPDATE:
        return all(earlier.fields.get(path) == (new, old) for path, (old, new) in later.fields.items())
    if later.replaced and later.as_update.fields:
        return False
    return {later.action, earlier.action} == {Action.CREATE, Action.DELETE}


def _is_same_command(chosen: Candidate, other: Candidate) -> bool:
    """A command such as `kubectl taint nodes --all` makes the same change to several objects, one after another."""
    one, two = chosen.change, other.change
    if not one.resource or (one.resource, one.action, one.actor) != (two.resource, two.action, two.actor):
        return False
    if one.action == Action.CREATE and one.resource in (*WORKLOADS, "pods"):  # they use up a node together
        return abs(one.time - two.time) <= QUIET_SECONDS and other.undone == inf
    is_close = abs(one.time - two.time) <= COMMAND_SECONDS and other.undone == inf and other.weight == chosen.weight
    return is_close and one.name != two.name and (one.action == Action.DELETE or _written(one) == _written(two))


def _written(change: Change) -> set[tuple[str, str]]:
    """Return the values that a write added or removed. An item of a list has another index in each object."""
    fields = [
        (re.sub(r"\[\d+\]", "", path), values) for path, values in change.fields.items() if "timeAdded" not in path
    ]
    old, new = ({(path, str(values[side])) for path, values in fields if values[side] is not None} for side in (0, 1))
    return (new - old) or (old - new)


def _choose(found: list[Candidate], onset: Onset) -> Candidate | None:
    rank = partial(_rank, onset)
    earlier = max((each for each in found if _precedes(each, onset)), key=rank, default=None)
    if earlier and earlier.change.action == Action.DELETE:  # its successor can be faulty too
        successors = (each for each in found if each.change.replaced == earlier.change.before)
        earlier = next((each for each in successors if each.change.as_update.fields), earlier)
    if earlier and earlier.undone == inf and earlier.weight > Weight.INDIRECT:
        return earlier
    is_uncertain = onset.reach < inf and (earlier is None or earlier.weight == Weight.INDIRECT)
    return max((each for each in found if _follows(each, onset, is_uncertain)), key=rank, default=earlier)


def _follows(candidate: Candidate, onset: Onset, is_uncertain: bool) -> bool:
    """The requests that an ordinary rollout drops can make an outage seem to begin a little before its cause."""
    reach = {Weight.CITED: inf, Weight.USED: QUIET_SECONDS if is_uncertain else 0.0, Weight.INDIRECT: 0.0}
    return candidate.undone == inf and onset.time < candidate.change.time <= onset.time + reach[candidate.weight]


def _precedes(candidate: Candidate, onset: Onset) -> bool:
    """Load can grow for a long time, and a Pod reads its configuration only when it starts."""
    change = candidate.change
    if candidate.weight == Weight.INDIRECT:
        reach = INDIRECT_SECONDS
    elif candidate.weight == Weight.CITED or not onset.has_worked or change.resource in ("", "configmaps", "secrets"):
        reach = inf
    else:
        reach = onset.reach
    return onset.time - reach <= change.time <= onset.time + SLACK < candidate.undone


def _rank(onset: Onset, candidate: Candidate) -> tuple[float, ...]:
    """Of several rollouts that have failed in a row, the first counts."""
    change = candidate.change
    order = -1 if change.time >= onset.first else 1
    return candidate.weight, -order, order * change.time, order * change.number


def _candidates(log: ChangeLog, source: Input, onset: Onset) -> Iterable[Candidate]:
    if isinstance(source, Fields):
        return _writes(log, source, onset)
    if isinstance(source, Faults):
        return _faults(log, source)
    if isinstance(source, Write):
        writes = log.writes(source.resource, source.namespace)
        return (Candidate(each, Weight.CITED) for each in writes if each.number == source.revision)
    return (Candidate(*each) for each in file_changes(log, source))


def _faults(log: ChangeLog, source: Faults) -> Iterator[Candidate]:
    active = ((each.kind, each.target) for change, ended in log.faults if ended is None for each in change.effects)
    if STOPPED in source.kinds and (STOPPED, source.target) not in active:  # a fault stops the unit too
        yield from (Candidate(each, min(source.weight, Weight.USED)) for each in unit_stops(log.view, source.target))
    for change, ended in log.faults:
        for effect in change.effects:
            is_of_kind = effect.kind in source.kinds if source.kinds else effect.kind != LOAD
            if is_of_kind and source.target in (effect.target, effect.peer):
                weight = Weight.INDIRECT if effect.kind == KILLED else source.weight  # the kubelet restarts it
                yield Candidate(change, weight, inf if ended is None else ended)


def _writes(log: ChangeLog, source: Fields, onset: Onset) -> Iterator[Candidate]:
    if source.namespace == ANY_NAMESPACE:
        for namespace in log.namespaces(source.resource):
            yield from _writes(log, source._replace(namespace=namespace), onset)
        return
    namespace = home_of(source.resource, source.namespace) if source.resource in REGISTRY else source.namespace
    later: dict[str, list[Change]] = {}
    for change in log.writes(source.resource, namespace):
        successors = later.setdefault(change.name, [])
        if _touches(change, source, onset.has_worked) and not _is_ruled_out(log, change, source, onset):
            yield Candidate(change, source.weight, _undone_at(change, source, successors))
        successors.append(change)


def _is_ruled_out(log: ChangeLog, change: Change, source: Fields, onset: Onset) -> bool:
    if not source.is_immediate or not onset.has_worked or change.action != Action.UPDATE:
        return False
    is_recent = change.time >= onset.time - INDIRECT_SECONDS
    return not is_recent or was_rolled_out(log.view, change.resource, change.after, min(onset.time, onset.first))


def _touches(change: Change, source: Fields, has_worked: bool) -> bool:
    if change.action == Action.CREATE and change.replaced and _touches(change.as_update, source, has_worked):
        return True
    if not any(map(source.applies, filter(None, (change.before, change.after)))):
        return False
    if change.action == Action.UPDATE:
        return bool(_harmful_fields(change, source))
    if change.action == Action.DELETE:
        return source.direction <= 0
    if change.replaced and change.as_update.fields and "clusterIP" in source.pattern:
        return True  # a recreated Service gets a new address, which its diff leaves out
    return source.is_obstacle or (source.is_faulty and not has_worked)


def _undone_at(change: Change, source: Fields, successors: list[Change]) -> float:
    """Return when the object was deleted or created again, or when the fields in question were overwritten."""
    times = [each.time for each in successors if each.action != Action.UPDATE]
    if change.action == Action.UPDATE:
        writes = ([each.time for each in successors if path in each.fields] for path in _harmful_fields(change, source))
        times.append(max(min(each, default=inf) for each in writes))
    elif change.action == Action.CREATE and source.weight == Weight.CITED:
        times += (each.time for each in successors if _harmful_fields(each, source))
    return min(times, default=inf)


def _harmful_fields(change: Change, source: Fields) -> list[str]:
    changed = (path for path, (old, _) in change.fields.items() if old is not None or not source.needs_value)
    paths = (path for path in changed if re.search(source.pattern, path))
    return [path for path in paths if source.direction in (0, _direction(path, *change.fields[path]))]


def _direction(path: str, old: Any, new: Any) -> int:
    """Return 1 if a quantity grew, and -1 if it shrank. An absent limit is infinite, and any other quantity zero."""
    if not old or not new:
        sign = 1 if new else -1
        return -sign if ".limits" in path else sign
    try:
        return compare(new, old)
    except ValueError, TypeError:
        return 0
