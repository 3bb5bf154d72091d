"""The users send three times as many requests, and keep doing so."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.resilience.faults.fault import Fault, experiment, unknown_cpu
from core.analysis.resilience.injection import scaled_rate
from core.analysis.resilience.measuring.application import Application, Target
from core.analysis.resilience.results import Experiment
from core.lib.kube.rates import parse_rate
from core.lib.language import noted

FACTOR = 3
SECONDS_MIN = 120  # for queues to fill, and for an autoscaler to act
TITLE = noted("Traffic triples")


def targets(application: Application) -> Iterator[Target]:
    """Yield all users at once. With an unknown CPU cost, even a failure would be invented."""
    if not application.rates:
        return
    if doubt := unknown_cpu(application):
        yield Target("", "", doubt=doubt)
        return
    actions = [
        f"load service/{name} {scaled_rate(parse_rate(rate), FACTOR)}" for name, rate in application.loads.items()
    ]
    loads = experiment(*actions) if actions else Experiment()
    yield Target("users", TITLE, replace(loads, users_factor=FACTOR), SECONDS_MIN)


FAULT = Fault("spike", TITLE, targets, noted("No Service gets requests from users."))
