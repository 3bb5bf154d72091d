"""Every verb on every kind of target: its recorded effects agree with the cluster, the timeline, the undo and grading."""

from dataclasses import replace

import pytest

from core.journal.actors import TEACHER
from core.journal.effects import Decoder, key_of, undo_of
from core.journal.events import Intervened
from core.journal.fault_verbs import FAULT_VERBS
from core.journal.reading import of_kinds
from core.lib.kube.cluster_options import ClusterOptions
from core.lib.kube.manual_roles import ManualRole
from core.models import JournalEntry
from core.simulator.engine.lifecycle.status import cluster_status
from core.simulator.faults import act
from core.simulator.faults.verbs import TABLE
from core.teaching.attribution.teacher_faults import TeacherFaults
from core.web.dashboard.feed.timeline import timeline
from tests.support.soak import in_soak
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db

TARGETS = {
    "member": "{follower}",
    "component": "kubelet/worker-1",
    "kube-proxy": "kube-proxy/worker-1",
    "elected component": "scheduler",
    "controller": "controller/replicaset",
    "node": "node/worker-1",
    "machine": "node/worker-9",
    "pod": "pod/default/web",
    "service": "service/default/kubernetes",
    "etcd": "etcd",
    "nodes": "nodes",
    "nodepool": "nodepool/worker",
}
ARGUMENTS = {
    **dict.fromkeys(("delay", "jitter", "slow"), "20ms"),
    **dict.fromkeys(("lose", "fail-dns", "fail-http"), "10%"),
    "fail-join": "node-image-2",
}
FIRST = {
    "restart": "kill",
    "enable": "disable",
    "hand-back": "take-over",
    "wipe": "kill",
    "resume": "pause",
    "relist": "drop",
    "relieve": "exhaust",
    "unload": "load",
    "heal": "delay",
    "clear": "delay",
    "disarm": "fill",
    "reclaim": "fill",
    **dict.fromkeys(("release", "deliver", "discard"), "hold"),
}
"""The verb without which a verb has nothing to do."""


def state(world):
    """What the dashboard shows as broken."""
    world.cluster.refresh_from_db()
    status = cluster_status(world.cluster)
    processes = [*status["components"], *status["etcd"]["members"]]
    roles = {ManualRole(name).target for name in status.get("manual_roles", ())}
    halted = {
        (row["state"], row["name"], "") for row in processes if row["state"] != "running" and row["name"] not in roles
    }
    return (
        halted
        | {("taken-over", target, "") for target in roles}
        | {
            (
                row["kind"],
                *(sorted((row["target"], row["peer"])) if row["kind"] == "partition" else (row["target"], row["peer"])),
            )
            for row in status["faults"]
            if row["kind"] not in ("kill", "relist")
        }
    )


@played_once
def cluster_for(kind):
    world = World(members=3, workers=1, options=ClusterOptions(autoscale=(1, 2) if kind == "nodepool" else None))
    world.run(2)
    if kind == "pod":
        spec = {"containers": [{"name": "web", "image": "nginx"}]}
        world.create("pods", {"metadata": {"name": "web", "namespace": "default"}, "spec": spec})
        world.run(20)
    return world


def kinds_and_verbs():
    """`make check` runs each verb on the first kind of target that has it, and the first verb of each kind."""
    seen = set()
    for kind, verbs in TABLE.items():
        for index, verb in enumerate(verbs):
            is_checked = index == 0 or verb not in seen
            yield (kind, verb) if is_checked else in_soak(kind, verb)
            seen.add(verb)


@pytest.mark.parametrize(("kind", "verb"), list(kinds_and_verbs()))
def test_effects(kind, verb):
    world = cluster_for(kind)
    leader = cluster_status(world.cluster)["etcd"]["leader"]
    target = TARGETS[kind].format(follower="etcd-1" if leader == "etcd-0" else "etcd-0")
    peer = leader if kind in ("member", "etcd") else "apiserver"

    def do(verb, target, argument=None):
        argument = ARGUMENTS.get(verb, FAULT_VERBS[verb].samples[0]).format(peer=peer) if argument is None else argument
        act(world.cluster, verb, target, argument, by=TEACHER, now=lambda _: world.now)

    if verb == "promote":
        do("add", target := "etcd-3")
    elif verb == "propose":
        target = leader
    elif verb in ("heal", "clear") and kind == "nodepool":
        do("fail-join", target)
    elif verb in ("heal", "clear") and kind == "nodes":
        do("delay", "node/worker-1")
    elif verb in FIRST:
        do(FIRST[verb], target)
    if verb in ("deliver", "discard"):
        do("campaign", leader)
    before = state(world)
    do(verb, target)
    after = state(world)
    if kind == "pod":
        world.run(1)

    entries = of_kinds(world.cluster.pk, 0, [Intervened.kind])
    effects = entries[-1].event.effects
    lasting = [effect for effect in effects if undo_of(effect)]
    assert entries[-1].event.verb == verb
    assert {key_of(effect) for effect in lasting if effect.is_active} == after - before
    assert {key_of(effect) for effect in lasting if not effect.is_active} == before - after
    assert any(effect.is_active for effect in effects) == bool(FAULT_VERBS[verb].starts)

    faults = TeacherFaults.of(entries)
    assert {key for key, override in faults.active.items() if undo_of(override.effect)} == after
    assert faults.explains_event(entries[-1], is_invariant=False)
    assert faults.cuts(f"{one} {other}" for name, one, other in after if name == "partition") == []
    assert set(faults.states({name: how for how, name, _ in after if how in ("stopped", "paused")}).values()) <= {
        "running"
    }

    def shown():
        world.cluster.refresh_from_db()
        return [entry["effects"] for entry in timeline(world.cluster)["journal"] if entry["k"] == "fault"][-1]

    assert shown() == [list(effect) for effect in effects]
    if verb != "split":  # its links depend on the cluster
        decoder = Decoder()
        assert [decoder.effects(replace(entry.event, effects=None)) for entry in entries][-1] == effects
        for row in JournalEntry.objects.filter(kind=Intervened.kind):
            del row.data["effects"]
            row.save()
        assert shown() == [list(effect) for effect in effects]

    for effect in lasting:
        if effect.is_active:
            do(*undo_of(effect))
    assert state(world) == before & after


@pytest.mark.parametrize("target", ["node/control-plane-1", in_soak("etcd-0")])
def test_static_pods_end_as_the_student_left_them(target):
    world = World(members=3, workers=1, layout="kubeadm")
    world.run(30)

    def overridden(verb):
        act(world.cluster, verb, target, by=TEACHER, now=lambda _: world.now)
        world.run(40)
        faults = TeacherFaults.of(of_kinds(world.cluster.pk, 0, [Intervened.kind, "component"]))
        return {name for _, name, _ in faults.active}

    assert {target, "etcd-0"} <= overridden("kill")
    assert overridden("restart") == set()
