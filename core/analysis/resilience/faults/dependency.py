"""For a minute, a Service that the application calls is slow or unreachable. Only its callers are judged."""

from collections.abc import Iterator
from dataclasses import replace
from functools import partial

from core.analysis.resilience.faults.fault import Fault, experiment, unknown_calls
from core.analysis.resilience.measuring.application import Application, Doubt, Target, label_of
from core.lib.language import noted

SECONDS = 60
AFTERWARD = 15  # seconds in which a late effect has to begin
DELAY = "100ms"  # for each packet, which adds 0.4 s to a request on a new connection
NO_CALLS = noted("No Pod of the application calls one of its Services.")


def targets(action: str, title: str, application: Application, lost_s: int = 0) -> Iterator[Target]:
    """Yield each Service that gets calls, and what else might be a dependency."""
    assumed = set(filter(application.entries_to, application.assumed))
    if not assumed and (doubt := unknown_calls(application)):
        yield Target("", "", doubt=doubt)
    for service in application.services:
        name, label = f"service/{service}", label_of(f"Service/{service}")
        unreached = Doubt(noted("Too few of the users' requests reach {service}.", service=label))
        doubt = unreached if f"Service/{service}" in application.watched else None
        target = Target(name, title.format(service=label), doubt=doubt, ignored=service)
        if service in assumed:
            target = replace(target, lost_s=lost_s, doubt=None if lost_s else unknown_calls(application) or unreached)
        if service in application.called:
            fault = experiment(f"{action.format(name)} for {SECONDS}s")
            yield replace(target, experiment=fault, min_s=SECONDS + AFTERWARD)
        elif service in assumed or (doubt and not assumed and len(application.workloads) > 1):
            yield target


_slow = partial(targets, "delay {} " + DELAY, noted("{service} responds slowly for a minute"))
_lost = partial(targets, "lose {} 100%", noted("{service} is unreachable for a minute"), lost_s=SECONDS)

SLOW = Fault("slow-dependency", noted("A dependency is slow"), _slow, NO_CALLS)
LOST = Fault("lost-dependency", noted("A dependency is lost"), _lost, NO_CALLS)
