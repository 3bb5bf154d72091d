"""One further row for each Chaos Mesh object in the input. A Schedule runs once, without waiting for its time."""

import json
from collections import Counter
from collections.abc import Iterable, Iterator
from functools import partial
from math import ceil, inf

from core.analysis.resilience import results
from core.analysis.resilience.faults.dependency import AFTERWARD, SECONDS
from core.analysis.resilience.faults.fault import Fault, distinct, pod_signature, unknown_calls, unknown_cpu
from core.analysis.resilience.manifests.model import Document
from core.analysis.resilience.measuring.application import Application, Doubt, Target, name_of
from core.lib.chaos_mesh.effects import effects_of
from core.lib.chaos_mesh.experiment import Experiment
from core.lib.chaos_mesh.kinds import API_VERSION
from core.lib.chaos_mesh.selection import CannotSelect, check_targets, matching_pods
from core.lib.chaos_mesh.warnings import (
    NO_EFFECT,
    NO_SIZE,
    lacks_size,
    omitted_settings,
    unaffected_traffic,
    warnings_for,
)
from core.lib.impairments import Settings
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.lib.language import noted
from core.linux.network.dns import DOMAIN
from core.simulator.faults.experiments.chaos_mesh import problems_of
from core.simulator.faults.pods import SERVICE_HOST

SECONDS_MAX = 300
RECOVERY_MAX = 360  # seconds; longer than the kubelet's longest back-off

NOT_RUN = noted("The experiment cannot run: {why}.")
NOT_RUN_AT = noted("The experiment at {place} cannot run: {why}.")
MISSES_TRAFFIC = noted("The fault may not have reached any request: {why}.")
WARNING = noted("The experiment has a warning: {why}.")
NO_SERVICE = noted("{name} matches no Service of the application")
NO_SIZES = noted("The sizes of the responses are unknown, so a bandwidth limit cannot be judged.")
RANDOM_PODS = noted("The experiment chooses among different Pods at random, and only one choice was tried.")
REPEATS = noted("The schedule repeats the fault within a minute, and only one run was tried.")


def faults_of(documents: Iterable[Document]) -> Iterator[Fault]:
    """Yield a fault for each document, with a key such as `podchaos/kill-web`."""
    seen: Counter[str] = Counter()
    for document in documents:
        key = f"{document.kind.lower()}/{document.name}"
        seen[key] += 1
        suffix = f"/{seen[key]}" if seen[key] > 1 else ""
        yield Fault(key + suffix, f"{document.kind} {document.name}", partial(targets, document))


def warnings_of(documents: Iterable[Document]) -> Iterator[results.Assumption]:
    """Yield the warnings that kubectl would print for the valid documents."""
    for document in documents:
        if not any(problems_of(document.obj)):
            yield from (document.note(WARNING.format(why=why)) for why in warnings_for(document.obj))


def targets(document: Document, application: Application) -> Iterator[Target]:
    """Yield the runs of a document. With the mode `one`, each set of interchangeable Pods gets its own."""
    if why := "; ".join(_problems(document.obj, application)):
        message = NOT_RUN_AT if document.file else NOT_RUN
        yield Target("", "", doubt=Doubt(message.format(place=f"{document.file}:{document.line}", why=why)))
        return
    experiment = Experiment.of(document.obj)
    matching = matching_pods(experiment, experiment.spec["selector"], application.pods, application.nodes)
    different = distinct(matching, partial(pod_signature, application))
    doubt = next(filter(None, _doubts(experiment, application, len(different))), None)
    if experiment.spec["mode"] != "one":
        yield _target(document.name, experiment, matching, doubt)
        return
    for pod in different:
        yield _target(document.name, experiment, [pod], doubt)


def _problems(obj: Obj, application: Application) -> list[str]:
    if problems := list(problems_of(obj)):
        return problems
    try:
        check_targets(Experiment.of(obj), application.pods, application.nodes)
    except CannotSelect as error:
        return [str(error)]
    return []


def _target(name: str, experiment: Experiment, pods: list[Obj], doubt: Doubt | None) -> Target:
    pod = pods[0] if len(pods) == 1 else None
    seconds = SECONDS if experiment.duration == inf else ceil(min(experiment.duration, SECONDS_MAX))
    spec, title = dict(experiment.spec), experiment.title
    if pod is not None:
        spec["selector"] = {"pods": {key_of(pod).namespace: [key_of(pod).name]}}
        title = noted("{experiment} in Pod {pod}", experiment=title, pod=key_of(pod).name)
    if seconds:
        spec["duration"] = f"{seconds}s"
        title = noted("{experiment}, lasting {seconds} s", experiment=title, seconds=seconds)
    metadata = {"namespace": experiment.namespace, "name": name}
    run = {"apiVersion": API_VERSION, "kind": experiment.kind, "metadata": metadata, "spec": spec}
    can_crash = experiment.action == "container-kill" or experiment.field("stressors.memory")
    nodes = sorted(set(map(node_of, pods))) if can_crash else ()
    return Target(
        f"pod/{name_of(pod)}" if pod else experiment.title,
        title,
        results.Experiment(json.dumps(run, ensure_ascii=False), crash_nodes=tuple(nodes)),
        min_s=seconds + AFTERWARD,
        max_s=seconds + RECOVERY_MAX,
        doubt=doubt,
        delay_s=seconds if any(effect.kind == "delay" for effect in effects_of(experiment)) else 0,
        stops_pods=experiment.kind == "PodChaos",
    )


def _doubts(experiment: Experiment, application: Application, different_pods: int) -> Iterator[Doubt | None]:
    if any(effect.kind == "bandwidth" for effect in effects_of(experiment)):
        yield Doubt(NO_SIZES)
    if omitted := omitted_settings(experiment):
        yield Doubt(WARNING.format(why=NO_EFFECT.format(fields=", ".join(omitted))))
    if lacks_size(experiment):
        yield Doubt(WARNING.format(why=NO_SIZE))
    if why := unaffected_traffic(experiment):
        yield Doubt(MISSES_TRAFFIC.format(why=why))
    for name in _unmatched_names(experiment, application):
        yield Doubt(MISSES_TRAFFIC.format(why=NO_SERVICE.format(name=name)))
    if experiment.kind in ("NetworkChaos", "DNSChaos"):
        yield unknown_calls(application)
    if experiment.kind == "StressChaos":
        yield unknown_cpu(application)
    if different_pods > 1 and experiment.spec["mode"] not in ("one", "all"):
        yield Doubt(RANDOM_PODS)
    if schedule := experiment.schedule:
        first = schedule.next_start(0, 0)
        if first < inf and schedule.next_start(first, first) - first < SECONDS:
            yield Doubt(REPEATS)


def _unmatched_names(experiment: Experiment, application: Application) -> Iterator[str]:
    """Yield the DNS patterns and external targets that match no Service."""
    hosts = [f"{key.name}.{key.namespace}.svc.{DOMAIN}" for key in map(key_of, application.services.values())]
    for pattern in experiment.spec.get("patterns", ()):
        if not any(map(Settings(patterns=(pattern,)).matches_name, hosts)):
            yield pattern
    for target in experiment.spec.get("externalTargets", ()):
        found = SERVICE_HOST.fullmatch(target.partition(":")[0])
        if found is None or f"{found['namespace']}/{found['name']}" not in application.services:
            yield target
