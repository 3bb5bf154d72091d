"""The `fork_server` whose children set up, judge and prove drills. `jobs.py` is its client."""

import gc
from collections.abc import Callable, Iterator
from typing import Any

from core.processes.fork_server import serve


def prepare() -> None:
    """Set up and judge a small drill, so that no child has to import a module or fill a cache."""
    from core.labs.drills.warm_up import warm_up

    warm_up()
    gc.collect()


def run_job(function: Callable[..., Any], *arguments: Any) -> Iterator[Any]:
    """Yield the function's results, or the error that says why the drill cannot be run."""
    from core.labs.expressions import BadExpression
    from core.labs.runner.virtual_cluster import ScriptFailed

    try:
        result = function(*arguments)
        yield from result if isinstance(result, Iterator) else [result]
    except (ScriptFailed, BadExpression) as error:
        yield error


if __name__ == "__main__":
    serve(prepare, run_job)
