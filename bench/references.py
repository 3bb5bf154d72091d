"""The CPU time of computing all the shop's references after a change."""

import time
from statistics import median

from bench.inline import temporary_database

SAMPLES = 20


def main() -> None:
    from core.analysis.references.table import references_of
    from tests.support.linux.kernel.load.shop import shop
    from tests.support.traffic.clusters import view_of

    def millis(sample: int) -> float:
        world.patch("services", "default", "storefront", {"metadata": {"labels": {"sample": str(sample)}}})
        world.run(1)
        view = view_of(world)
        began = time.process_time()
        assert references_of(view)
        return 1000 * (time.process_time() - began)

    world = shop()
    print("references_shop_ms", median(map(millis, range(SAMPLES))))


if __name__ == "__main__":
    with temporary_database():
        main()
