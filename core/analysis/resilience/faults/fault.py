"""What every fault of the table has, and the helpers that they share."""

from collections.abc import Callable, Hashable, Iterable
from typing import NamedTuple

from core.analysis.resilience.measuring.application import Application, Doubt, Target, name_of
from core.analysis.resilience.results import Experiment
from core.lib.kube.objects import Obj
from core.lib.kube.pods import workload_of
from core.lib.kube.services import selects
from core.lib.language import noted

NAMES_MAX = 3
NO_PODS = noted("The application has no Pods that keep running.")


class Fault(NamedTuple):
    """One row of the report. `without_targets` explains why the fault does not apply if it has no target."""

    key: str
    title: str
    targets: Callable[[Application], Iterable[Target]]
    without_targets: str = NO_PODS


def experiment(*actions: str) -> Experiment:
    """Return a chaos experiment that starts all actions at once."""
    lines = [f"title {noted('Resilience report')}", *(f"at 0s {action}" for action in actions)]
    return Experiment("\n".join(lines) + "\n")


def distinct[T](items: Iterable[T], signature: Callable[[T], Hashable]) -> list[T]:
    """Return the first item with each signature."""
    first: dict[Hashable, T] = {}
    for item in items:
        first.setdefault(signature(item), item)
    return list(first.values())


def pod_signature(application: Application, pod: Obj) -> tuple[str, ...]:
    """Pods with the same signature are interchangeable. Each Pod of a StatefulSet has its own identity."""
    workload = workload_of(pod)
    identity = name_of(pod) if workload.startswith("StatefulSet/") else ""
    services = (name for name, service in application.services.items() if selects(service, pod))
    images = (container["image"] for container in pod["spec"]["containers"])
    return workload, identity, str(name_of(pod) in application.busy_pods), *services, *images


def listed(names: Iterable[str]) -> str:
    """Return the first few names."""
    found = list(names)
    return ", ".join(found[:NAMES_MAX]) + ", …" * (len(found) > NAMES_MAX)


def about_images(message: str, images: Iterable[str]) -> Doubt | None:
    """Return a doubt whose message names `{images}`, or None if there are none."""
    found = tuple(sorted(set(images)))
    return Doubt(message.format(images=listed(found)), found) if found else None


def unknown_calls(application: Application) -> Doubt | None:
    """Return the doubt about a fault whose effect depends on the calls between Services."""
    return about_images(noted("The calls of {images} are unknown."), application.unknown_callers)


def unknown_cpu(application: Application) -> Doubt | None:
    """Return the doubt about a fault whose effect depends on the CPU time of requests."""
    images = (image for each in application.stand_ins.values() for image in each)
    return about_images(noted("The CPU cost of {images} is unknown."), images)
