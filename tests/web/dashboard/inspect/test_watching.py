"""Who watches, how far behind, and what woke each last: as a real cluster tells it."""

import html

import pytest
from django.test import Client

from core.analysis.readmodel.cluster_view import ClusterView
from core.kubernetes.apiserver.store.watch import Watch
from core.lib.kube.requests import ADMIN, Request
from core.models import Cluster
from core.simulator.engine.analysis.watches import watches_of
from core.simulator.engine.components import CONTROL_LOOPS
from core.simulator.engine.lifecycle import servers
from core.simulator.engine.lifecycle.servers import server_of
from core.simulator.faults import act
from core.web.dashboard.inspect.watching import SHOWN, Watcher, watcher, watchers
from tests.support.builders import make_service
from tests.support.kubernetes.apiserver.objects import pod
from tests.support.kubernetes.controllers.stage import deployment
from tests.support.markup import compact
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def world() -> World:
    world = World(workers=2)
    Cluster.objects.filter(pk=world.cluster.pk).update(watched_until=1e12)
    world.run(2)
    server_of(world.cluster.pk)  # a web process remembers what changes while it runs
    return world


def moment(world: World) -> ClusterView:
    """The cluster as it is now in its own time."""
    Cluster.objects.filter(pk=world.cluster.pk).update(paused=True, clock_base=world.now)
    return ClusterView.of(Cluster.objects.get(pk=world.cluster.pk))


def look(world: World, target: str) -> Watcher:
    found = watcher(moment(world), target)
    assert found is not None
    return found


@pytest.mark.parametrize("kind", CONTROL_LOOPS)
def test_each_component_declares_what_it_watches(kind: str) -> None:
    assert watches_of(kind, "worker-1").watched()


def test_a_kubelet_watches_the_pods_of_its_node_alone(world: World) -> None:
    world.create("pods", pod("web", nodeName="worker-1"))
    world.run(1)
    here, there = look(world, "kubelet/worker-1"), look(world, "kubelet/worker-2")
    assert here.watches == ("nodes, metadata.name=worker-1", "pods, spec.nodeName=worker-1")
    assert here.woken is not None
    assert (here.woken.resource, here.woken.key) == ("pods", "default/web")
    assert there.woken is None or there.woken.resource == "nodes"
    assert (here.behind, there.behind) == (0, 0)


def test_who_is_paused_falls_behind_by_what_it_watches(world: World) -> None:
    act(world.cluster, "pause", "kubelet/worker-1", now=world.clock.now)
    act(world.cluster, "partition", "node/worker-2", "apiserver", now=world.clock.now)
    world.run(1)
    for name, node in (("a", "worker-1"), ("b", "worker-2"), ("c", "worker-2")):
        world.create("pods", pod(name, nodeName=node))
    world.create("services", make_service("web").port(80).obj())
    world.run(1)
    behind = {
        name: look(world, name).behind for name in ("kubelet/worker-1", "kubelet/worker-2", "kube-proxy/worker-2")
    }
    assert behind == {"kubelet/worker-1": 1, "kubelet/worker-2": 2, "kube-proxy/worker-2": 1}
    act(world.cluster, "resume", "kubelet/worker-1", now=world.clock.now)
    world.run(1)
    assert look(world, "kubelet/worker-1").behind == 0


def test_what_a_web_process_does_not_remember_is_not_called_up_to_date(world: World) -> None:
    act(world.cluster, "pause", "scheduler", now=world.clock.now)
    world.run(1)
    world.create("pods", pod("web"))
    world.run(1)
    servers._servers.clear()  # it starts again
    assert look(world, "scheduler").behind is None
    assert look(world, "controller-manager").behind == 0


def test_a_watch_begins_anew_with_each_list(world: World) -> None:
    before = look(world, "scheduler").since
    world.run(600)
    assert look(world, "scheduler").since > before


def test_what_does_not_run_does_not_watch(world: World) -> None:
    act(world.cluster, "kill", "node/worker-1", now=world.clock.now)
    now = moment(world)
    assert watcher(now, "kubelet/worker-1") is None
    assert watcher(now, "runtime/worker-2") is None
    assert [one.name for one in watchers(now).shown] == [
        "controller-manager",
        "scheduler",
        "cloud-controller-manager",
        "kubelet/worker-2",
        "kube-proxy/worker-2",
    ]


def test_of_many_watchers_those_that_hear_nothing_come_first_and_the_rest_is_a_number() -> None:
    world = World(workers=20)
    act(world.cluster, "pause", "kube-proxy/worker-17", now=world.clock.now)
    found = watchers(moment(world))
    assert found.shown[3].name == "kube-proxy/worker-17"
    assert (len(found.shown), found.more) == (SHOWN, 3 + 40 - SHOWN)


def test_panel_shows_what_a_component_believes_beside_what_is_true(world: World, client: Client) -> None:
    def panel() -> str:
        moment(world)
        return html.unescape(compact(client.get("/clusters/test/inspect/controllers/").content)).replace("<wbr>", "")

    world.create("deployments.apps", deployment(replicas=1))
    world.run(10)
    assert 'data-verb="drop" data-target="controller-manager"' in panel()
    act(world.cluster, "drop", "controller-manager", "deployments.apps", now=world.clock.now)
    world.run(1)
    assert "will drop its next event" in panel()
    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": 3}})
    world.run(10)
    page = panel()
    assert (
        "Its watch dropped an event, so its informer cache has an outdated view of deployments.apps default/web."
        in page
    )
    assert '<td class="mono">spec.replicas</td><td class="tone-bad">1</td><td>3</td>' in page
    assert "next relist in 9 min" in page
    assert 'data-verb="relist"' in page
    world.run(600)
    assert "<th>cached</th>" not in panel()


def test_panels_tell_who_watches(world: World, client: Client) -> None:
    server = server_of(world.cluster.pk)
    asked = Request(
        "watch", "pods", "default", options={"labelSelector": "app=web"}, user=ADMIN, user_agent="kubectl/v1 x"
    )
    watch: Watch = server.watch(asked)
    server.watches.add(watch)
    world.create("pods", pod("web", nodeName="worker-1"))
    moment(world)

    def panel(subject: str) -> str:
        return html.unescape(client.get(f"/clusters/test/inspect/{subject}").content.decode()).replace("<wbr>", "")

    assert "pods in default, app=web" in panel("apiserver/")
    assert 'data-inspect="component/kubelet/worker-1"' in panel("apiserver/")
    assert "pods, spec.nodeName=worker-2" in panel("component/kubelet/worker-2")
    assert "deployments.apps" in panel("controllers/")
    assert "Watches (next relist in" in panel("scheduler/")
