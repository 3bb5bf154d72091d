"""For a minute, a Service that the application calls is slow or unreachable. Only its callers are judged."""

from collections.abc import Iterator
from functools import partial

from core.analysis.resilience.faults.fault import Fault, experiment, unknown_calls
from core.analysis.resilience.measuring.application import Application, Doubt, Target, label_of
from core.lib.language import noted

SECONDS = 60
AFTERWARD = 15  # seconds in which a late effect has to begin
DELAY = "100ms"  # for each packet, which adds 0.4 s to a request on a new connection
NO_CALLS = noted("No Pod of the application calls one of its Services.")


def targets(action: str, title: str, application: Application) -> Iterator[Target]:
    """Yield each Service that gets calls, and what else might be a dependency."""
    if doubt := unknown_calls(application):
        yield Target("", "", doubt=doubt)
    for service in application.services:
        name, label = f"service/{service}", label_of(f"Service/{service}")
        unreached = Doubt(noted("Too few of the users' requests reach {service}.", service=label))
        doubt = unreached if f"Service/{service}" in application.watched else None
        if service in application.called:
            fault = experiment(f"{action.format(name)} for {SECONDS}s")
            yield Target(name, title.format(service=label), fault, SECONDS + AFTERWARD, doubt=doubt, ignored=service)
        elif doubt and len(application.workloads) > 1:
            yield Target(name, title.format(service=label), doubt=doubt)


_slow = partial(targets, "delay {} " + DELAY, noted("{service} responds slowly for a minute"))
_lost = partial(targets, "lose {} 100%", noted("{service} is unreachable for a minute"))

SLOW = Fault("slow-dependency", noted("A dependency is slow"), _slow, NO_CALLS)
LOST = Fault("lost-dependency", noted("A dependency is lost"), _lost, NO_CALLS)
