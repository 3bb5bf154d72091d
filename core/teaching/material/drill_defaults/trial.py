"""The job that compares a drill's healthy, broken and repaired cluster."""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from difflib import SequenceMatcher

from core.lib.kube.objects import Obj, key_of
from core.lib.kube.page_addresses import PageAddress
from core.teaching.drills.changes.snapshot import Snapshot, snapshot_of
from core.teaching.drills.guard_rails import WORKLOADS, GuardRails, is_rolled_out, reference
from core.teaching.drills.script import SCRIPTS, Script, read_script
from core.teaching.drills.setup import AFTER, BrokenCluster, set_up
from core.teaching.drills.verdict import FIRST_WAIT
from core.teaching.drills.workarounds import find_workarounds
from core.teaching.exercise_format.clauses import CommandGoal
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.goals.command_tester import CommandTester
from core.teaching.material import general_causes
from core.teaching.material.drill_defaults.addresses import OFFERED_MAX, Address, address_of, likely_pages
from core.teaching.material.drill_defaults.symptoms import Output, find_evidence, find_symptom
from core.teaching.material.general_causes import GeneralCause
from core.teaching.scripts.virtual_cluster import START, VirtualCluster

SETTLE = read_script(SCRIPTS, "> settle\n")
RESTART = "restartedAt"  # the annotation of `kubectl rollout restart`


@dataclass(frozen=True, slots=True)
class Scripts:
    """The set-up without and with the fault, and the repairs, of which there is at least one."""

    healthy: Script
    broken: Script
    repairs: tuple[Script, ...]


@dataclass(slots=True)
class Observations:
    """What a trial has found.

    addresses   those that answer after the first repair; `failing` are those among them that fail without it
    entered     the address of each page that the author has entered, by its URL, if it answers
    unready     the workloads that only the repair makes ready, as in `deployment/web`
    suspects    the objects that a learner can select, and `faulty` the likeliest one
    causes      the likeliest first
    allow       the guard rails that the repairs break
    """

    addresses: list[Address] = field(default_factory=list)
    failing: list[Address] = field(default_factory=list)
    entered: dict[str, Address] = field(default_factory=dict)
    unready: list[str] = field(default_factory=list)
    suspects: list[str] = field(default_factory=list)
    faulty: str = ""
    causes: list[GeneralCause] = field(default_factory=list)
    allow: list[str] = field(default_factory=list)
    symptom: Output | None = None
    evidence: Output | None = None


def observe(beginning: Beginning, scripts: Scripts, seed: int, pages: Sequence[PageAddress]) -> Observations:
    """Try the drill. `pages` are the addresses that the author has entered. Raises ScriptFailed."""
    opened = set_up(beginning, scripts.broken, seed, START)
    found = Observations(suspects=opened.suspects)
    with opened.restore() as broken, opened.restore() as repaired:
        repaired.play(scripts.repairs[0])
        _let_recover(repaired)
        found.allow = _needed_exceptions(repaired, beginning.objects, opened)
        unready = [each for each in _unready(broken, beginning.objects) if _is_ready(repaired, each)]
        found.unready = [reference(each) for each in unready]
        _add_cause(found, broken, repaired, _healthy(beginning, scripts, seed))
        _add_addresses(found, broken, repaired, pages)
        stopped = [each for each in beginning.objects if _is_scaled_to_zero(broken, each)]
        found.symptom = find_symptom(broken, repaired, found.failing, [*unready, *stopped])
    for script in scripts.repairs[1:]:
        with opened.restore() as cluster:
            cluster.play(script)
            _let_recover(cluster)
            found.allow += _needed_exceptions(cluster, beginning.objects, opened)
    return found


def _healthy(beginning: Beginning, scripts: Scripts, seed: int) -> BrokenCluster | None:
    """Return None if the cluster was broken from the start."""
    has_fault = len(scripts.broken.commands) > len(scripts.healthy.commands)
    return set_up(beginning, scripts.healthy, seed, START) if has_fault else None


def _let_recover(cluster: VirtualCluster) -> None:
    """A check replaces the Pods, and so does not wait for a back-off or for a mounted ConfigMap to change."""
    cluster.play(SETTLE)
    cluster.shell("kubectl delete pods --all-namespaces --wait=false --grace-period=1 -l pod-template-hash")
    cluster.shell("kubectl delete pods --all-namespaces --wait=false --grace-period=1 -l controller-revision-hash")
    cluster.run(AFTER)
    cluster.play(SETTLE)


def _is_ready(cluster: VirtualCluster, original: Obj) -> bool:
    current = cluster.find(original)
    return current is not None and is_rolled_out(current, cluster.all("pods", key_of(current).namespace))


def _is_scaled_to_zero(cluster: VirtualCluster, original: Obj) -> bool:
    current = cluster.find(original) if original["kind"] in WORKLOADS else None
    return current is not None and current["spec"].get("replicas") == 0


def _unready(cluster: VirtualCluster, originals: Sequence[Obj]) -> list[Obj]:
    return [each for each in originals if each["kind"] in WORKLOADS and not _is_ready(cluster, each)]


def _needed_exceptions(repaired: VirtualCluster, originals: Sequence[Obj], opened: BrokenCluster) -> list[str]:
    """Return entries for `allow`, each for one guard rail of one object.

    An unready workload gets none: that would let a drill pass whose repair does not work.
    """
    time = opened.state.time
    broken_rails = GuardRails(originals, ()).broken(repaired.find, time)
    entries = [f"{rail} {reference(obj)}" for rail, obj in broken_rails]
    own = set(map(reference, originals))
    for each in sorted(find_workarounds(repaired.all, originals, time)):
        entries.append(f"{each.rail} {each.reference}" if each.reference in own else each.rail)
    return entries


def _add_addresses(
    found: Observations, broken: VirtualCluster, repaired: VirtualCluster, pages: Sequence[PageAddress]
) -> None:
    view = repaired.look()
    entered = {page.url: address_of(page, view) for page in pages}
    likely = list(dict.fromkeys(address_of(page, view) for page in likely_pages(view)))
    candidates = dict.fromkeys([*likely[:OFFERED_MAX], *entered.values()])
    found.addresses = _answering(repaired, [each for each in candidates if each])
    found.entered = {url: each for url, each in entered.items() if each and each in found.addresses}
    answering = _answering(broken, found.addresses)
    found.failing = [each for each in found.addresses if each not in answering]


def _answering(cluster: VirtualCluster, addresses: list[Address]) -> list[Address]:
    """Test the addresses as a check does, on a copy."""
    with VirtualCluster.restore(cluster.state()) as copy:
        tester = CommandTester(copy, "default", "")
        tester.start_client()
        copy.run(FIRST_WAIT)
        return [each for each in addresses if tester.wrong_result(CommandGoal("", **each.condition)) is None]


def _add_cause(
    found: Observations, broken: VirtualCluster, repaired: VirtualCluster, healthy: BrokenCluster | None
) -> None:
    """What the fault has changed says more than what the repair has, which can adapt another object instead."""
    now = snapshot_of(broken)
    changes = dict(_changes(now, snapshot_of(repaired)))
    if healthy:
        with healthy.restore() as cluster:
            by_fault = dict(_changes(now, snapshot_of(cluster)))
        changes = {name: by_fault[name] for name in by_fault if name in changes} or by_fault or changes
    stopped = _stopped_components(broken, repaired)
    selectable = [name for name in (*stopped, *changes) if name in found.suspects]
    found.faulty = next(iter(selectable), "")
    likeliest = general_causes.matching_causes(changes.get(found.faulty, ()))
    if found.faulty in stopped:
        likeliest = [general_causes.UNAVAILABLE]
    elif changes and not found.faulty:
        likeliest = [general_causes.MISSING]
        found.faulty = _nearest(next(iter(changes)), found.suspects)
    possible = general_causes.matching_causes([path for paths in changes.values() for path in paths])
    found.causes = [*(likeliest or [general_causes.OTHER]), *possible]
    if found.faulty and found.faulty not in stopped:
        found.evidence = find_evidence(broken, repaired, found.faulty)


def _nearest(missing: str, suspects: list[str]) -> str:
    """A learner cannot select a deleted object. Return the one with the most similar name and namespace."""
    name = missing.partition("/")[2]
    return max(suspects, key=lambda each: SequenceMatcher(None, name, each.partition("/")[2]).ratio())


def _changes(before: Snapshot, after: Snapshot) -> Iterator[tuple[str, list[str]]]:
    """Yield each object that differs, as a learner selects it, with the paths of its different fields."""
    for key in sorted(before.keys() | after.keys()):
        old, new = before.get(key, {}), after.get(key, {})
        paths = [path for path in old.keys() | new.keys() if old.get(path) != new.get(path) and RESTART not in path]
        kind, namespace, name = key.split("/", 2)
        if paths:
            yield f"{kind.lower()}/{name} -n {namespace}" if namespace else f"{kind.lower()}/{name}", paths


def _stopped_components(broken: VirtualCluster, repaired: VirtualCluster) -> list[str]:
    """Return the machines and then the components that the repair starts, as a learner selects them."""
    before, after = _states(broken), _states(repaired)
    names = [name for name, state in before.items() if after.get(name, state) != state]
    machines = [name for name in names if name.startswith("node/")]
    others = ["etcd" if name.startswith("etcd") else name for name in names if name not in machines]
    return [*machines, *(f"component/{name}" for name in others)]


def _states(cluster: VirtualCluster) -> dict[str, str]:
    row = cluster.cluster
    return dict([*row.members.values_list("name", "state"), *row.components.values_list("target", "state")])
