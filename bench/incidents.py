"""The CPU time of finding the shop's incidents, while it is healthy and after a bad release, and of finding a fix."""

import time
from statistics import median

from bench.inline import temporary_database

SAMPLES, INTERVAL = 20, 3  # a page asks every three seconds
WRONG_TARGET_PORT = (
    "create deploy web --image=nginx:1.27",
    "expose deploy web --port=80 --target-port=81",
    "run client --image=curlimages/curl --command -- sleep 1d",
    30,
)


def main() -> None:
    from core.analysis.incidents.detection import with_cached_reads
    from core.analysis.incidents.fixes.client import find_fix_for_inline, find_fix_inline
    from core.analysis.incidents.grouping import incidents
    from core.analysis.incidents.typed_call import CALL
    from tests.support.analysis.incidents.fix_cases import NGINX, TWO_FAULTS, base, play
    from tests.support.linux.kernel.load.shop import change, shop
    from tests.support.linux.programs.node.shell import on_workstation
    from tests.support.traffic.clusters import view_of
    from tests.support.world import World

    def millis(expected: int) -> float:
        world.run(INTERVAL)
        began = time.process_time()
        assert len(incidents(with_cached_reads(view_of(world)))) == expected
        return 1000 * (time.process_time() - began)

    def fix_seconds(broken: World) -> float:
        view, began = view_of(broken), time.process_time()
        fix = find_fix_inline(view, incidents(view)[0]).fix
        assert fix is not None
        assert len(fix.edits) == 2
        return time.process_time() - began

    def call_fix_seconds() -> float:
        broken = play(World(members=1, workers=1), *WRONG_TARGET_PORT)
        on_workstation(broken, "kubectl exec client -- curl web")
        view, began = view_of(play(broken, 1)), time.process_time()
        assert find_fix_for_inline(view, CALL).fix is not None
        seconds = time.process_time() - began
        broken.cluster.delete()
        return seconds

    print("fix_call_s", call_fix_seconds())
    world = shop()
    print("incidents_healthy_ms", median(millis(0) for _ in range(SAMPLES)))
    change(world, "storefront", image="cluster-viz.dev/shop/storefront:1.1")
    world.run(20)
    print("incidents_shop_ms", median(millis(1) for _ in range(SAMPLES)))
    print("fix_shop_s", fix_seconds(play(world, "label service cart a=b", "scale deploy catalog --replicas=0", 30)))
    world.cluster.delete()
    print("fix_small_s", fix_seconds(play(base(), f"create deploy other {NGINX}", *TWO_FAULTS, 120)))


if __name__ == "__main__":
    with temporary_database():
        main()
