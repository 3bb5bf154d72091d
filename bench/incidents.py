"""The CPU time of finding the shop's incidents: while it is healthy, and during the minute after a bad release."""

import time
from statistics import median

from bench.inline import temporary_database

SAMPLES, INTERVAL = 20, 3  # a page asks every three seconds


def main() -> None:
    from core.analysis.incidents.detection import with_cached_reads
    from core.analysis.incidents.grouping import incidents
    from tests.support.linux.kernel.load.shop import change, shop
    from tests.support.traffic.clusters import view_of

    def millis(expected: int) -> float:
        world.run(INTERVAL)
        began = time.process_time()
        assert len(incidents(with_cached_reads(view_of(world)))) == expected
        return 1000 * (time.process_time() - began)

    world = shop()
    print("incidents_healthy_ms", median(millis(0) for _ in range(SAMPLES)))
    change(world, "storefront", image="cluster-viz.dev/shop/storefront:1.1")
    world.run(20)
    print("incidents_shop_ms", median(millis(1) for _ in range(SAMPLES)))


if __name__ == "__main__":
    with temporary_database():
        main()
