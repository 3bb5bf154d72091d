"""The list of scenes, and how a browser shows one."""

from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass

from playwright.sync_api import Browser, Page, ViewportSize

from tests.support.web.dashboard.geometry import VIEWPORTS
from tests.support.web.dashboard.recorded_site import Feed, Responses, recorded_site, responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.world import World

WINDOWS: dict[str, ViewportSize] = {
    "low": {"width": 1366, "height": 650},
    "laptop": VIEWPORTS["laptop"],
    "desktop": VIEWPORTS["desktop"],
}
FROZEN_TIME = "performance.now = () => 1000"  # on a slow machine, the page would report a silent server
REDRAWN = """async () => {
  await document.fonts.ready;
  for (let frame = 0; frame < 5; frame += 1) await new Promise(requestAnimationFrame);
}"""


@dataclass(frozen=True, slots=True)
class Scene:
    """`shows` maps the start of a subject to text that the diagram must have on it: what is broken, and who suffers."""

    cluster: Callable[[], World]
    shows: dict[str, str]
    path: str = ""
    selected: str = ""
    language: str = "en"
    has_terminal: bool = False
    is_dark: bool = False
    part: str = ""


POWERED_OFF = {"node/worker-2": "powered off", "service/default/web": "% fail"}
POOLS = "object/nodepools.cloud.cluster-viz.dev"
SCENES = {
    "lost-quorum": Scene(clusters.lost_quorum, {"etcd/": "1 of 3", "apiserver/": "no quorum"}),
    "lost-node": Scene(clusters.lost_node, POWERED_OFF | {"node/": "API: Ready"}),
    "lost-zone": Scene(
        clusters.lost_zone, {"node/worker-4": "powered off", "service/default/front": "% fail"}, has_terminal=True
    ),
    "bad-rollout": Scene(clusters.bad_rollout, {"pod/default/api": "CrashLoopBackOff"}),
    "overload": Scene(
        clusters.overload, {"service/default/storefront": "% fail", "pod/default/storefront": "requests fail"}
    ),
    "slow-release": Scene(clusters.slow_release, {"service/default/storefront": "% fail"}),
    "partition": Scene(clusters.partition, {"node/worker-3": "cut off", "node/": "NotReady"}, is_dark=True),
    "stopped-components": Scene(clusters.stopped_components, {"scheduler/": "stopped", "pod/default/web": "Pending"}),
    "stopped-controllers": Scene(
        clusters.stopped_controllers,
        {"object/deployments.apps/default/web": "wants 7", "service/default/web": "1 stale", "controllers/": "stopped"},
    ),
    "stopped-controllers-and-terminal": Scene(
        clusters.stopped_controllers,
        {"object/deployments.apps/default/web": "wants 7", "service/default/web": "1 stale"},
        has_terminal=True,
        is_dark=True,
    ),
    "stopped-node-components": Scene(
        clusters.stopped_node_components,
        {"object/deployments.apps/default/web": "wants 7, has 7", "node/worker-1": "kube-proxy stopped"},
    ),
    "kubeadm-worker": Scene(clusters.kubeadm_lost_worker, {"node/worker-1": "NotReady"}, has_terminal=True),
    "kubeadm-control-plane": Scene(
        clusters.kubeadm_lost_control_plane_node, {"node/control-plane-2": "powered off", "apiserver/": "2 of 3"}
    ),
    "lesson-and-terminal": Scene(clusters.game_day, POWERED_OFF, "lab/"),
    "presentation": Scene(clusters.lost_node, POWERED_OFF, "?big=yes"),
    "selected-service": Scene(clusters.lost_node, POWERED_OFF, selected="service/default/api"),
    "german": Scene(clusters.lost_zone, {"node/worker-3": "ausgeschaltet"}, language="de"),
    "many-objects": Scene(
        clusters.many_objects, {"pod/default/a-very": "CrashLoopBackOff", "service/default/warehouse": "no endpoints"}
    ),
    "node-pools": Scene(
        clusters.failing_pools,
        {f"{POOLS}/worker": "1 is starting", f"{POOLS}/batch": "1 cannot join", "node/worker-1": "pool worker"},
        selected=f"{POOLS}/batch",
    ),
    "autoscaler-german": Scene(
        clusters.failing_pools, {f"{POOLS}/worker": "1 startet"}, selected="component/cluster-autoscaler", language="de"
    ),
    "addresses": Scene(clusters.exhausted_addresses, {"node/worker-1": "5/5 IPs", "node/worker-3": "no Pod range"}),
    "starved-node": Scene(clusters.starved_node, {"node/worker-1": "starved of memory (model)"}),
    "election": Scene(clusters.election, {"etcd/": "2 of 3"}),
    "internals": Scene(clusters.lost_node, POWERED_OFF, "?level=internals"),
    "open-apiserver": Scene(clusters.lost_quorum, {"etcd/": "1 of 3"}, "?parts=apiserver", is_dark=True),
    "open-workload": Scene(
        clusters.autoscaled_overload,
        {"pod/": "Queue: full", "autoscaler/": "range 1 to 3"},
        part="workload/default/storefront",
    ),
    "open-rollout": Scene(
        clusters.bad_rollout,
        {"pod/": "CrashLoopBackOff", "object/": "max."},
        part="workload/default/api",
        language="de",
        is_dark=True,
    ),
    "open-node": Scene(clusters.failing_pods, {"pod/": "restart", "object/leases": "heartbeat"}, part="node/worker-1"),
    "open-crowded-node": Scene(
        clusters.many_objects, {"pod/": "CrashLoopBackOff", "service/": "rejects"}, part="node/worker-1", is_dark=True
    ),
    "open-workload-and-lost-node": Scene(clusters.lost_node, {"object/": "desired"}, part="workload/default/api"),
    "open-etcd-and-lost-zone": Scene(clusters.lost_zone, {"service/default/front": "% fail"}, "?parts=etcd"),
    "open-apiserver-and-terminal": Scene(clusters.lost_node, POWERED_OFF, "?parts=apiserver", has_terminal=True),
    "open-controllers-and-queues": Scene(
        clusters.many_objects, {"service/default/warehouse": "no endpoints"}, "?parts=scheduler,controllers"
    ),
    "internals-kubeadm": Scene(
        clusters.kubeadm_lost_worker, {"node/worker-1": "NotReady"}, "?level=internals", language="de"
    ),
    "open-scheduler": Scene(clusters.many_objects, {"node/": "Insufficient cpu"}, part="scheduler/default/warehouse-*"),
}


def record(names: list[str]) -> dict[str, Responses]:
    """Return the responses for each scene. Scenes that have the same cluster share one run of it."""
    recorded = {}
    for create in dict.fromkeys(SCENES[name].cluster for name in names):
        world = create()
        for name in names:
            scene = SCENES[name]
            if scene.cluster is create:
                panels = [f"inspect/{scene.selected}"] if scene.selected else []
                panels += [f"part?name={scene.part}"] if scene.part else []
                recorded[name] = responses_of(world, scene.path, *panels, language=scene.language)
        world.cluster.delete()
    return recorded


@contextmanager
def opened(browser: Browser, scene: Scene, responses: Responses) -> Iterator[Page]:
    with (
        recorded_site(responses) as origin,
        browser.new_page(viewport=VIEWPORTS["laptop"], reduced_motion="reduce") as page,
    ):
        page.emulate_media(color_scheme="dark" if scene.is_dark else "light")
        page.add_init_script(FROZEN_TIME)
        feed = Feed(page)
        query = f"?parts={scene.part}" if scene.part else "" if scene.path else "?level=components"
        page.goto(f"{origin}/clusters/test/{scene.path}{query}#{scene.selected}")
        feed.wait_for_connection()
        if scene.part:
            page.wait_for_selector(".part-detail")
        page.wait_for_selector("#incidents:not([data-pending])", state="attached")
        if scene.has_terminal:
            page.keyboard.press("`")
        page.evaluate(REDRAWN)
        yield page


def resize(page: Page, size: str) -> None:
    page.set_viewport_size(WINDOWS[size])
    page.evaluate(REDRAWN)
