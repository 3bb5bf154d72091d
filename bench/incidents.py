"""The CPU time of finding the shop's incidents, while it is healthy and after a bad release, and of finding a fix."""

import time
from statistics import median

from bench.inline import temporary_database

SAMPLES, INTERVAL = 20, 3  # a page asks every three seconds


def main() -> None:
    from core.analysis.incidents.detection import with_cached_reads
    from core.analysis.incidents.fixes.client import find_fix_inline
    from core.analysis.incidents.grouping import incidents
    from tests.support.analysis.incidents.fix_cases import NGINX, TWO_FAULTS, base, play
    from tests.support.linux.kernel.load.shop import change, shop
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
