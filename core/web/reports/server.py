"""The `fork_server` whose children run the functions of `work.py`. `client.py` starts it."""

import gc
import os
import signal
from collections.abc import Iterator
from typing import Any

import django
from django.utils.module_loading import import_string

from core.simulator.processes.fork_server import serve

CPU_MAX = 900  # seconds of one child


def prepare() -> None:
    """Load what every child needs."""
    import core.web.reports.work  # noqa: F401
    from core.lib.kube.definitions import definitions
    from core.web.dashboard.preloading import preload

    definitions()
    preload()


def handle(name: str, *arguments: Any) -> Iterator[tuple[Any, float]]:
    """Yield each result of a job, with the CPU time that it took. `name` is a key of `JOBS`, or a dotted path."""
    from core.web.reports.work import JOBS

    signal.signal(signal.SIGCHLD, signal.SIG_DFL)  # otherwise the CPU time of its own children is not counted
    gc.freeze()
    gc.enable()  # this child creates many clusters
    used = _cpu_time()
    job = JOBS.get(name) or import_string(name)
    for result in job(*arguments):
        before, used = used, _cpu_time()
        yield result, used - before


def _cpu_time() -> float:
    times = os.times()
    return times.user + times.system + times.children_user + times.children_system


if __name__ == "__main__":
    django.setup()  # with all apps, because a replay renders the dashboard's templates
    serve(prepare, handle, cpu_max=CPU_MAX)
