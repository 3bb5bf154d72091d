"""`make bench NAME=week`: runs a cluster inline for a virtual week, and prints its rows, disk space and memory daily."""

import argparse
import sys
import time

from bench.inline import database_mib, resident_mib, temporary_database

DAY = 86_400  # seconds
TABLES = ("ClusterObject", "Revision", "JournalEntry", "SavedCheckpoint", "Container", "LogChunk")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--days", type=float, default=7, help="how long the cluster runs")
    parser.add_argument("--reports", type=int, default=7, help="how many lines to print")
    parser.add_argument("--request-every", type=int, default=5, help="seconds; requests take most of the CPU time")
    options = parser.parse_args()
    with temporary_database():
        from tests.support.long_running import long_running_world, row_counts

        world, step = long_running_world(request_every=options.request_every), options.days / options.reports
        _print("day", *TABLES, "other rows", "database MiB", "memory MiB", "CPU seconds", "Python objects")
        for number in range(1, options.reports + 1):
            began = time.process_time()
            world.run(step * DAY)
            seconds, rows = time.process_time() - began, row_counts()
            counts = [rows.pop(table, 0) for table in TABLES]
            sizes = (f"{value:.1f}" for value in (database_mib(), resident_mib(), seconds))
            _print(f"{number * step:.3g}", *counts, sum(rows.values()), *sizes, sys.getallocatedblocks())


def _print(day: str, *cells: object) -> None:
    print(f"{day:>6}", *(f"{cell!s:>15}" for cell in cells), flush=True)


if __name__ == "__main__":
    main()
