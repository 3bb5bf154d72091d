"""Names the parts of a valid experiment that do less than its author may expect."""

from collections.abc import Iterator

from core.lib.chaos_mesh import stress_options
from core.lib.chaos_mesh.effects import NETEM, effects_of, sections_of
from core.lib.chaos_mesh.experiment import Experiment
from core.lib.kube.objects import Obj
from core.lib.language import noted

NOT_SIMULATED = ("bandwidth.limit", "bandwidth.buffer")
"""Chaos Mesh requires these fields, so they cannot be refused."""
OMITTED = ("bandwidth.peakrate", "bandwidth.minburst", "stressors.memory.oomScoreAdj")

NO_EFFECT = noted("the fault is injected, but these settings are not simulated: {fields}")
BAD_SUFFIX = noted("the size {size} works here, but Chaos Mesh refuses its suffix; use a size such as 256MB")
NO_SIZE = noted("a memory stressor without a size uses no memory here")
UNUSED = noted("the action {action} does not use {field}")
OLD_FIELD = noted("{field} works here, but Chaos Mesh 2 has replaced it with {replacement}")
POD_ADDRESSES = noted(
    "as in Chaos Mesh, a target matches only Pod IP addresses. "
    "To affect requests through a Service, use the direction both, or add the Service to externalTargets"
)
FULL_NAMES = noted(
    "as in Chaos Mesh, a pattern must match the full DNS name, so {pattern} matches no Service. "
    "Use a form such as web.* or web.default.svc.cluster.local"
)
NO_INTERNET = noted("the cluster has no internet access, so externalTargets affects only addresses and Services in it")


def warnings_for(obj: Obj) -> Iterator[str]:
    """Yield the warnings for a valid object."""
    experiment = Experiment.of(obj)
    if fields := list(_not_simulated(experiment)):
        yield NO_EFFECT.format(fields=", ".join(fields))
    for name in _unused(experiment):
        if experiment.field(name):
            yield UNUSED.format(action=experiment.action, field=f"{experiment.path}.{name}")
    for name, replacement in (("scheduler", "Schedule"), ("containerName", "containerNames")):
        if obj["spec"].get(name):
            yield OLD_FIELD.format(field=f"spec.{name}", replacement=replacement)
    size = experiment.field("stressors.memory.size") or ""
    if size.lower().endswith("i"):
        yield BAD_SUFFIX.format(size=size)
    if lacks_size(experiment):
        yield NO_SIZE
    if why := unaffected_traffic(experiment):
        yield why


def lacks_size(experiment: Experiment) -> bool:
    """Return whether an experiment has a memory stressor without a size."""
    return bool(experiment.field("stressors.memory")) and not experiment.field("stressors.memory.size")


def omitted_settings(experiment: Experiment) -> list[str]:
    """Return the settings that are not simulated, although they could change the result."""
    options = stress_options.options_of(experiment.field("stressors.cpu") or {})
    fields = [f"{experiment.path}.{path}" for path in OMITTED if experiment.field(path)]
    return fields + [name for name in options if name in stress_options.DISK]


def unaffected_traffic(experiment: Experiment) -> str:
    """Return why an experiment may miss the traffic that it is meant for, or an empty string."""
    spec = experiment.spec
    for pattern in spec.get("patterns", ()):
        if not pattern.lower().removesuffix(".").endswith(("*", ".local")):
            return FULL_NAMES.format(pattern=pattern)
    if external := spec.get("externalTargets"):
        return "" if all(".svc" in name for name in external) else NO_INTERNET
    is_one_way_netem = experiment.action != "partition" and spec.get("direction") != "both"
    return POD_ADDRESSES if "target" in spec and is_one_way_netem else ""


def _not_simulated(experiment: Experiment) -> Iterator[str]:
    yield from (f"{experiment.path}.{path}" for path in NOT_SIMULATED if experiment.field(path))
    yield from omitted_settings(experiment)
    if any(effect.jitter and effect.correlation for effect in effects_of(experiment)):
        yield f"{experiment.path}.delay.correlation"
    options = stress_options.options_of(experiment.field("stressors.cpu") or {})
    yield from (name for name in options if name in stress_options.WITHOUT_EFFECT)


def _unused(experiment: Experiment) -> Iterator[str]:
    yield from (name for name in (*NETEM, "bandwidth") if name not in sections_of(experiment))
    if experiment.is_one_shot:
        yield "duration"
    if experiment.action != "pod-kill":
        yield "gracePeriod"
    if not experiment.selects_containers:
        yield "containerNames"
