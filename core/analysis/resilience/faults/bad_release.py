"""A workload rolls out a release that starts but refuses all connections. Nobody rolls it back."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.references.workloads import is_auxiliary
from core.analysis.resilience.faults.fault import Fault, about_images
from core.analysis.resilience.faults.rollout import release
from core.analysis.resilience.measuring.application import Application, Target, label_of
from core.analysis.resilience.measuring.safeguards import always_passes
from core.kubernetes.runtime.annotations import ANNOTATION
from core.lib.kube.objects import Obj
from core.lib.kube.pods import template_of
from core.lib.kube.services import selects
from core.lib.language import noted

SETTING, NEVER = "start-seconds", "1000000000"
NAME_MAX = 63  # characters of an annotation's name
SECONDS_MIN = 30
UNKNOWN_PROBE = noted("The probe of {images} runs a command whose result is unknown.")


def targets(application: Application) -> Iterator[Target]:
    """Yield each container of each workload in turn, because the probe of one does not protect another."""
    for name, workload in application.workloads.items():
        title = noted("A release of {workload} never serves", workload=label_of(name))
        containers = _serving_containers(application, workload)
        for container in containers:
            setting = f"{container['name']}.{SETTING}"
            annotation = ANNOTATION + (setting if len(setting) <= NAME_MAX else SETTING)
            probes = [container[each] for each in ("startupProbe", "readinessProbe") if each in container]
            probes = [each for each in probes if not always_passes(each)]
            is_opaque = bool(probes) and all("exec" in probe for probe in probes) and _keeps_old_pods(workload)
            yield replace(
                release(name, workload, title, {annotation: NEVER}),
                name=name if len(containers) == 1 else f"{name}/{container['name']}",
                defect=(annotation, NEVER),
                min_s=SECONDS_MIN + _seconds_until_available(workload),
                doubt_if_failed=about_images(UNKNOWN_PROBE, application.stand_ins[name] if is_opaque else ()),
            )


def _keeps_old_pods(workload: Obj) -> bool:
    """Otherwise, no probe could prevent the outage."""
    spec = workload["spec"]
    return bool(spec["strategy"]["type"] != "Recreate" if "strategy" in spec else spec.get("replicas") != 1)


def _containers(workload: Obj) -> list[Obj]:
    return list(template_of(workload)["spec"]["containers"])


def _serving_containers(application: Application, workload: Obj) -> list[Obj]:
    """Return the first container, which a proxy may hide, and any other that declares the target port of a Service."""
    services = (each for each in application.services.values() if selects(each, workload))
    ports = {port["targetPort"] for each in services for port in each["spec"].get("ports") or ()}
    first, *others = _containers(workload)
    others = [each for each in others if ports and not is_auxiliary(each)]

    def is_target(container: Obj) -> bool:
        return any(ports & {port["containerPort"], port.get("name")} for port in container.get("ports") or ())

    declared = list(filter(is_target, others))
    return [first, *(declared if declared or is_target(first) else others)]


def _seconds_until_available(workload: Obj) -> int:
    """Until then, a probe that misses the defect has not yet let the new Pod in."""
    probes = (each.get(name) for each in _containers(workload) for name in ("startupProbe", "readinessProbe"))
    delays = sum(probe.get("initialDelaySeconds", 0) + probe["periodSeconds"] for probe in probes if probe)
    return int(delays + workload["spec"].get("minReadySeconds", 0))


FAULT = Fault("bad-release", noted("A release never serves"), targets)
