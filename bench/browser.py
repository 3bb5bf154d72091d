"""What a person at the stage waits for, measured in headless Chromium: from a write to its picture, and frames a second.

Both clocks are this machine's: the writer notes when its answer came, the page when the element was in its document.
Without a GPU the browser composites in software, so the frames are a lower bound.
"""

import statistics
import string
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import Any

from playwright.sync_api import Page, expect

from bench.manifests import deployment
from tests.support.chromium import BROWSER, chromium
from tests.support.machine import ClusterClient, Machine, eventually, is_ready

CHANGES = 120  # pods made and taken away again
ROLLING_PODS = 500
CROWDS = {
    # the ending of a figure's name → nodes, pods that rest while others roll, and the diagram's level
    "": (100, 500, "internals"),
    "_20_nodes": (20, 0, "internals"),
    "_20_nodes_overview": (20, 0, "overview"),
}
TYPED = string.ascii_lowercase * 3
VAST_NODES, VAST_PODS = 1000, 10_000
DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"

WATCH = """() => {
  window.seen = {};
  const stamp = (nodes, kind) => {
    for (const node of nodes) {
      const subject = node.dataset?.inspect;
      if (subject) window.seen[`${kind} ${subject}`] ??= performance.timeOrigin + performance.now();
    }
  };
  new MutationObserver((records) => {
    for (const record of records) { stamp(record.addedNodes, 'came'); stamp(record.removedNodes, 'went'); }
  }).observe(document.getElementById('picture'), { childList: true, subtree: true });
}"""

COUNT_FRAMES = """() => {
  const start = performance.now();
  let frames = 0;
  const tick = () => { frames += 1; requestAnimationFrame(tick); };
  requestAnimationFrame(tick);
  window.framesSoFar = () => [frames, (performance.now() - start) / 1000];
}"""

# For each key, the number of frames that began until the terminal's rows showed its letter. 1 is the next frame.
COUNT_ECHOES = """() => {
  const rows = document.querySelector('#shell .xterm-rows');
  const letters = () => rows.textContent.replace(/\\s/g, '').length;
  let [frames, pressed] = [0, null];
  const tick = () => { frames += 1; requestAnimationFrame(tick); };
  requestAnimationFrame(tick);
  window.echoes = [];
  addEventListener('keydown', () => { pressed = { frames, letters: letters() }; }, true);
  new MutationObserver(() => {
    if (!pressed || letters() <= pressed.letters) return;
    window.echoes.push(frames - pressed.frames);
    pressed = null;
  }).observe(rows, { childList: true, subtree: true, characterData: true });
}"""

# The picture is there when it was drawn and the browser had a frame to show it.
NOTE_PAINT = """() => {
  const paint = () => requestAnimationFrame(() => requestAnimationFrame(() => { window.painted = performance.now(); }));
  new MutationObserver((_, observer) => {
    if (document.querySelector('#picture .hit')) { observer.disconnect(); paint(); }
  }).observe(document, { childList: true, subtree: true });
}"""


def figures(machine: Machine, wanted: set[str]) -> Iterator[tuple[str, float]]:
    """The page's size and its latencies on the demo cluster; frames while 500 pods are replaced, on 100 nodes among 500
    others and alone on 20; and how long one waits for the picture of 1,000 nodes."""
    eventually(lambda: "demo" in machine.manage("cluster", "list"), 60, 0.5)
    demo = machine.cluster("demo")
    eventually(lambda: len(demo.ready_pods()) == 4, 60)
    yield "page_kib", page_kib(demo)
    if not wanted or "event_to_pixel_p99_ms" in wanted:
        yield "event_to_pixel_p99_ms", p99(event_to_pixel_ms(demo))
    if not wanted or "key_echo_p95_frames" in wanted:
        yield "key_echo_p95_frames", statistics.quantiles(key_echo_frames(demo), n=20, method="inclusive")[-1]
    for ending, (nodes, resting, level) in CROWDS.items():
        if wanted and not wanted & {f"fps{ending}", f"cpu_ms_per_frame{ending}"}:
            continue
        sizes = {"rolling": ROLLING_PODS} | ({"resting": resting} if resting else {})
        cluster = crowd(machine, f"crowd-{nodes}", nodes, sizes)
        frames, cpu = frames_and_cpu(cluster, level)
        yield f"fps{ending}", frames
        yield f"cpu_ms_per_frame{ending}", cpu
        machine.manage("cluster", "delete", cluster.name)
    if not wanted or "first_paint_1000_nodes_s" in wanted:
        yield "first_paint_1000_nodes_s", first_paint_seconds(crowd(machine, "vast", VAST_NODES, {"many": VAST_PODS}))


@contextmanager
def opened(
    cluster: ClusterClient,
    prepare: Callable[[Page], None] = lambda page: None,
    *,
    still: bool = False,
    level: str = "internals",
) -> Iterator[Page]:
    """The stage of a cluster in a browser that was never there, `prepare`d before it asks. Where it is to be `still` nothing
    flies, so the picture waits for no dot."""
    with chromium(BROWSER, full_frame_rate=True, level=level) as browser:
        page = browser.new_page(
            viewport={"width": 1440, "height": 900}, reduced_motion="reduce" if still else "no-preference"
        )
        page.add_init_script(f"({NOTE_PAINT})()")
        prepare(page)
        page.goto(f"http://127.0.0.1:{cluster.machine.port}/clusters/{cluster.name}/")
        yield page


@contextmanager
def stage(cluster: ClusterClient, *, still: bool = False, level: str = "internals") -> Iterator[Page]:
    """The open stage of a cluster, live and at rest."""
    with opened(cluster, still=still, level=level) as page:
        page.wait_for_selector('body[data-link="live"]')
        page.wait_for_timeout(1500)
        yield page


def event_to_pixel_ms(cluster: ClusterClient) -> list[float]:
    """Milliseconds from the answer of each write to its element in the picture, for pods that come and pods that go."""
    path = "/api/v1/namespaces/default/pods"
    waits = []
    with stage(cluster, still=True) as page:
        page.evaluate(WATCH)
        for number in range(CHANGES):
            name = f"seen-{number}"
            cluster.post(path, unplaced(name)).raise_for_status()
            waits.append(wait_for(page, f"came pod/default/{name}", time.time()))
            cluster.session.delete(f"{cluster.url}{path}/{name}", timeout=30).raise_for_status()
            waits.append(wait_for(page, f"went pod/default/{name}", time.time()))
    return waits


def wait_for(page: Page, mark: str, answered: float) -> float:
    seen: float = page.wait_for_function("mark => window.seen[mark]", arg=mark, polling=20).json_value()
    return seen - answered * 1000


def p99(waits: list[float]) -> float:
    return statistics.quantiles(waits, n=100)[98]


def key_echo_frames(cluster: ClusterClient) -> list[int]:
    """The frames from each key press in the terminal to its letter, beside a running diagram."""
    with stage(cluster) as page:
        page.locator(".top > [data-pane-toggle=terminal]").click()
        expect(page.locator("#shell .xterm-rows")).to_contain_text("$", timeout=30_000)
        page.wait_for_timeout(1000)
        page.evaluate(COUNT_ECHOES)
        for count, letter in enumerate(TYPED, 1):
            page.keyboard.press(letter)
            page.wait_for_function("count => window.echoes.length === count", arg=count, polling=23)
        echoes: list[int] = page.evaluate("() => window.echoes")
    return echoes


def frames_and_cpu(cluster: ClusterClient, level: str) -> tuple[float, float]:
    """Frames a second of the stage while a Deployment of ROLLING_PODS replaces all its pods, and the milliseconds of a
    processor that the browser takes for each."""
    with stage(cluster, level=level) as page:
        page.evaluate(COUNT_FRAMES)
        before = browser_cpu_seconds(page)
        annotation = {"spec": {"template": {"metadata": {"annotations": {"rolled": "once"}}}}}
        headers = {"Content-Type": "application/merge-patch+json"}
        cluster.session.patch(
            f"{cluster.url}{DEPLOYMENTS}/rolling", json=annotation, headers=headers, timeout=30
        ).raise_for_status()
        eventually(lambda: is_rolled_out(cluster, "rolling", ROLLING_PODS), 240, 0.25)
        frames, seconds = page.evaluate("() => window.framesSoFar()")
        cpu = browser_cpu_seconds(page) - before
    return frames / seconds, 1000 * cpu / frames


def browser_cpu_seconds(page: Page) -> float:
    """What the processes that draw (the page's and the compositor's) have taken so far."""
    browser = page.context.browser
    assert browser is not None
    processes = browser.new_browser_cdp_session().send("SystemInfo.getProcessInfo")["processInfo"]
    return sum(process["cpuTime"] for process in processes if process["type"] in ("renderer", "GPU"))


def first_paint_seconds(cluster: ClusterClient) -> float:
    """From asking for the page until its picture is seen, at best of three: the first one fills caches."""
    waits = []
    for _ in range(3):
        with opened(cluster) as page:
            page.wait_for_function("() => window.painted", timeout=120_000)
            waits.append(page.evaluate("() => window.painted"))
    return min(waits) / 1000


def page_kib(cluster: ClusterClient) -> float:
    """All that travels until the stage of the demo is live, as it travels."""
    sizes: list[float] = []
    with opened(cluster, lambda page: watch_traffic(page, sizes)) as page:
        page.wait_for_selector('body[data-link="live"]')
        page.wait_for_load_state("networkidle")
    return sum(sizes) / 1024


def watch_traffic(page: Page, sizes: list[float]) -> None:
    session = page.context.new_cdp_session(page)
    session.send("Network.enable")
    session.on("Network.loadingFinished", lambda event: sizes.append(event["encodedDataLength"]))


def is_rolled_out(cluster: ClusterClient, name: str, replicas: int) -> bool:
    found = cluster.get(f"{DEPLOYMENTS}/{name}")
    status = found.get("status", {})
    is_seen = status.get("observedGeneration") == found["metadata"]["generation"]
    return is_seen and all(
        status.get(count) == replicas for count in ("replicas", "updatedReplicas", "availableReplicas")
    )


def crowd(machine: Machine, name: str, nodes: int, sizes: dict[str, int]) -> ClusterClient:
    """A cluster of many nodes, full of the running pods of Deployments of these `sizes`."""
    machine.manage("cluster", "create", name, "--workers", str(nodes), "--profile", "instant")
    cluster = machine.cluster(name)
    eventually(lambda: sum(map(is_ready, cluster.get("/api/v1/nodes")["items"])) == nodes, 240, 1)
    for workload, replicas in sizes.items():
        cluster.post(DEPLOYMENTS, deployment(replicas, workload)).raise_for_status()
        eventually(
            lambda workload=workload, replicas=replicas: is_rolled_out(cluster, workload, replicas),
            120 + replicas / 20,
            1,
        )
    return cluster


def unplaced(name: str) -> dict[str, Any]:
    """A pod that no scheduler takes: the picture shows it at once, and nothing else changes it."""
    container = {"name": "c", "image": "registry.k8s.io/pause:3.10"}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": "default"},
        "spec": {"schedulerName": "nobody", "containers": [container]},
    }
