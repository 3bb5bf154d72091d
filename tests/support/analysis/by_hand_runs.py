"""Plays a role on a generated cluster, well or badly, and checks what follows the hand-back."""

from collections.abc import Sequence
from math import inf

from core.analysis.by_hand import perform, preview, work_of
from core.analysis.by_hand.advice import advise
from core.analysis.by_hand.model import Action, Verb
from core.analysis.gaps import gaps_of
from core.journal import reading
from core.journal.events import RequestAnswered
from core.kubernetes.controllers import REGISTRY
from core.kubernetes.scheduler.scheduler import Scheduler
from core.lib.kube.manual_roles import ManualRole
from core.lib.kube.objects import Key, key_of
from core.lib.kube.pods import phase_of
from core.lib.kube.requests import READING
from core.lib.kube.resources import LEASES
from core.models import Cluster
from core.terminal.kubectl.client import Client
from tests.support.analysis.convergence import differences
from tests.support.analysis.generated_cluster import GeneratedCluster
from tests.support.kubernetes.controllers.stage import replica_set, service
from tests.support.traffic.clusters import view_of
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World

CHANGES = 12
ACTIONS_MAX = 200  # without time passing
QUIET = 60  # seconds without advice; longer than a grace period or a probe's delay
EVICTED_AFTER = 400  # seconds; longer than a grace period and the default toleration
LOOPS = {loop.name: loop for loop in (Scheduler, *REGISTRY.values())}


def follow_advice_and_hand_back(seed: int, layout: str, role: ManualRole) -> list[Action]:
    """Assert that the real loop finds nothing left to do. Return the actions that were needed."""
    cluster = GeneratedCluster(seed, layout)
    world, done = cluster.world, []
    cluster.fault("take-over", role.target)
    for _ in range(CHANGES):
        cluster.change()
        world.run(cluster.random.choice([0, 1, 5, 30, 60]))
        if cluster.random.random() < 0.7:
            done += _follow_advice(cluster, role)
    done += _follow_until_quiet(cluster, role)
    if role is not ManualRole.SCHEDULER:  # a Pod that fits nowhere stays a gap
        assert [gap for gap in gaps_of(view_of(world)) if gap.loop == role] == []
    start = _record_requests(world)
    cluster.fault("hand-back", role.target)
    world.run(QUIET + 30)
    assert _writes(world, role, start) == []
    _give_every_loop_work(cluster)
    assert _writes(world, role, start), "the journal would not have shown a write"
    return done


def _follow_advice(cluster: GeneratedCluster, role: ManualRole) -> list[Action]:
    """Perform any one of the suggested actions, and ask again until there is none."""
    world, done = cluster.world, []
    while len(done) < ACTIONS_MAX:
        actions = [each.action for each in advise(view_of(world), role).suggestions if each.action]
        if not actions:
            return done
        done.append(cluster.random.choice(actions))
        _perform(world, done[-1])
        world.run(0)
    raise AssertionError(f"the advice does not end: {[str(action) for action in done[-5:]]}")


def _follow_until_quiet(cluster: GeneratedCluster, role: ManualRole) -> list[Action]:
    world, done = cluster.world, []
    patience = EVICTED_AFTER if cluster.stopped else QUIET
    began = last_action = world.now
    while world.now < last_action + patience:
        assert world.now < began + 3000, "the work does not end"
        if actions := _follow_advice(cluster, role):
            done += actions
            last_action = world.now
        world.run(2 if actions else 15)
    return done


def _perform(world: World, action: Action) -> None:
    with in_virtual_time(world):
        perform(view_of(world), action, Client.of(world.cluster))


def _record_requests(world: World) -> int:
    """Journal every request from now on, as for an open dashboard. Return the last entry."""
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=inf)
    return Cluster.read(world.cluster.pk).journal_seq


def _writes(world: World, role: ManualRole, start: int) -> list[str]:
    """For the node lifecycle controller, a status update counts too: that is its job."""
    entries = reading.of_kinds(world.cluster.pk, start, [RequestAnswered.kind])
    requests = [entry.event for entry in entries if entry.event.actor == LOOPS[role].user.name]
    return [
        f"{each.verb} {each.resource}/{each.subresource} {each.name}"
        for each in requests
        if each.verb not in READING and each.resource not in ("events", LEASES)
        if each.subresource != "status" or role is ManualRole.NODE_LIFECYCLE
    ]


def _give_every_loop_work(cluster: GeneratedCluster) -> None:
    cluster.heal()
    cluster.world.run(1)
    cluster.toggle_cordon()
    cluster.world.create("replicasets.apps", replica_set("last", labels={"app": "last"}))
    cluster.world.create("services", service("last", {"app": "last"}))
    cluster.world.run(30)


def decide_badly_and_hand_back(seed: int, layout: str, roles: Sequence[ManualRole]) -> list[Action]:
    """Assert that the cluster converges. Return the actions that were performed."""
    cluster = GeneratedCluster(seed, layout)
    world, done, warned = cluster.world, [], set()
    for role in roles:
        cluster.fault("take-over", role.target)
    for _ in range(CHANGES):
        cluster.change()
        world.run(cluster.random.choice([0, 1, 5, 30]))
        for _ in range(cluster.random.randint(1, 4)):
            done += _decide_at_random(cluster, cluster.random.choice(roles), warned)
    for role in roles:
        cluster.fault("hand-back", role.target)
    cluster.heal()
    world.run(QUIET)
    _delete_stranded_pods(world, warned)
    for _ in range(20):
        world.run(QUIET)
        if not (found := list(differences(cluster))):
            return done
    raise AssertionError("\n".join(found))


def _decide_at_random(
    cluster: GeneratedCluster,
    role: ManualRole,
    warned: set[Key],
) -> list[Action]:
    """Add a Pod to `warned` if the preview of its Binding says that its volume is elsewhere."""
    world, draw = cluster.world, cluster.random
    view = view_of(world)
    work = work_of(view, role)
    groups = [group for group in (work.items, work.others) if group]
    choices = draw.choice(draw.choice(groups)).choices if groups else ()
    if not choices:
        return []
    action = draw.choice(choices).action
    expected = preview(view, action)
    if action.verb is Verb.BIND and "volume" in expected.consequence:
        warned.add(Key.parse(action.subject))
    _perform(world, action)
    world.run(draw.choice([0, 0, 3]))
    return [action]


def _delete_stranded_pods(world: World, warned: set[Key]) -> None:
    """A Binding is final, so no controller ever moves a Pod to the node that has its volume."""
    for pod in world.all("pods", "default"):
        if key_of(pod) in warned and phase_of(pod) == "Pending":
            world.api("delete", "pods", *key_of(pod))
