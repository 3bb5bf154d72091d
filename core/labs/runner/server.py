"""The `fork_server` whose children run clusters in virtual time. `jobs.py` is its client."""

import gc
from collections.abc import Callable, Iterator
from typing import Any

from django.utils.module_loading import import_string

from core.labs.kinds import paths_of
from core.processes.fork_server import serve


def prepare() -> None:
    """Run the warm-up of each kind of exercise, so that no child has to import a module or fill a cache."""
    for path in paths_of("warm_up").values():
        import_string(path)()
    gc.collect()


def run_job(function: Callable[..., Any], *arguments: Any) -> Iterator[Any]:
    """Yield the function's results, or the error that says why the exercise cannot be run."""
    from core.labs.expressions import BadExpression
    from core.labs.runner.virtual_cluster import ScriptFailed

    try:
        result = function(*arguments)
        yield from result if isinstance(result, Iterator) else [result]
    except (ScriptFailed, BadExpression) as error:
        yield error


if __name__ == "__main__":
    serve(prepare, run_job)
