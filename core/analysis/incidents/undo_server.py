"""The `fork_server` that tests causes. Each child has its own database in memory."""

from collections.abc import Iterator
from typing import Any

from core.simulator.processes.fork_server import serve


def prepare() -> None:
    """Load what every child needs."""
    import core.analysis.incidents.undo  # noqa: F401


def handle(*request: Any) -> Iterator[Any]:
    """Yield the result of one test."""
    from core.analysis.incidents.undo import try_undo

    yield try_undo(*request)


if __name__ == "__main__":
    serve(prepare, handle)
