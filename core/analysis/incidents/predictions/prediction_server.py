"""The `fork_server` that computes predictions. A child runs a copy of the cluster through minutes of virtual time."""

import socket
from collections.abc import Iterator
from typing import Any

from core.simulator.processes.fork_server import serve


def main(control: socket.socket | None = None) -> None:
    """Serve the requests of `prediction_client`."""
    serve(prepare, predict, control)


def prepare() -> None:
    """Load what every child needs."""
    import core.analysis.incidents.predictions.forecast  # noqa: F401
    from core.lib.kube.definitions import definitions

    definitions()


def predict(*request: Any) -> Iterator[Any]:
    """Yield the impact report of each estimate, or a message that says why the fault cannot be injected."""
    from core.analysis.incidents.impact.serialization import report_of
    from core.analysis.incidents.predictions.forecast import estimates
    from core.simulator.faults import NothingToDo, UnknownTarget

    state, fault, ahead, budget = request
    try:
        yield from map(report_of, estimates(state, fault, ahead=ahead, budget=budget))
    except (NothingToDo, UnknownTarget) as error:
        yield str(error)


if __name__ == "__main__":
    main()
