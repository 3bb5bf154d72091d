"""The `fork_server` whose children run clusters in virtual time. `jobs.py` is its client."""

import gc
import resource
from collections.abc import Callable, Iterator
from typing import Any

from django.utils.module_loading import import_string

from core.simulator.processes.fork_server import CPU_MAX, serve
from core.simulator.processes.limits import limit_self
from core.teaching.labs.kinds import paths_of

PROOFS_CPU_MAX = 120  # seconds; the proofs of a drill run one check for each repair and shortcut


def prepare() -> None:
    """Run the warm-up of each kind of exercise, so that no child has to import a module or fill a cache."""
    for path in paths_of("warm_up").values():
        import_string(path)()
    gc.collect()


def run_job(function: Callable[..., Any], *arguments: Any) -> Iterator[Any]:
    """Yield the function's results, or the error that says why the exercise cannot be run."""
    from core.teaching.labs.expressions import BadExpression
    from core.teaching.labs.runner.virtual_cluster import ScriptFailed

    try:
        result = function(*arguments)
        yield from result if isinstance(result, Iterator) else [result]
    except (ScriptFailed, BadExpression) as error:
        yield error


def run_proofs(function: Callable[..., Any], *arguments: Any) -> Any:
    """Return the function's result. As the function of a request, this selects the higher limit on CPU time."""
    return function(*arguments)


def handle(function: Callable[..., Any], *arguments: Any) -> Iterator[Any]:
    """In a child: run a job within its limit on CPU time."""
    if getattr(function, "__name__", "") != run_proofs.__name__:  # by name, because this module runs as __main__
        limit_self({resource.RLIMIT_CPU: CPU_MAX})
    return run_job(function, *arguments)


if __name__ == "__main__":
    serve(prepare, handle, cpu_max=PROOFS_CPU_MAX)
