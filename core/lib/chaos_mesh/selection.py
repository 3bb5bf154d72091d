"""Chooses the Pods and containers of an experiment. Reference: Chaos Mesh `pkg/selector`."""

import re
from collections.abc import Iterable, Iterator, Sequence
from math import ceil
from random import Random
from typing import NamedTuple

from core.lib.apimachinery.fieldselectors import ObjectTest, field_selector
from core.lib.chaos_mesh.experiment import Experiment
from core.lib.kube.objects import Key, Obj, annotations_of, key_of, labels_of
from core.lib.kube.pods import node_of, phase_of
from core.lib.kube.selectors import object_selector
from core.lib.language import noted

SOURCE, TARGET = ".", ".Target"
TARGETS_MAX = 100  # of one selector
NOT_RUNNING = noted("the selected Pods are not running")


class CannotSelect(ValueError):
    """The experiment selects nothing, or too much."""


class Selected(NamedTuple):
    """`id` is `NAMESPACE/POD` or `NAMESPACE/POD/CONTAINER`, and `selector_key` is SOURCE or TARGET."""

    id: str
    selector_key: str

    @property
    def pod(self) -> Key:
        """The namespace and name of the Pod."""
        namespace, _, rest = self.id.partition("/")
        return Key(namespace, rest.partition("/")[0])

    @property
    def container(self) -> str:
        """The name of the container, or an empty string."""
        return "".join(self.id.split("/")[2:])


def select(experiment: Experiment, pods: Sequence[Obj], nodes: Sequence[Obj], random: Random) -> list[Selected]:
    """Return the targets of one run. Raises CannotSelect."""
    found = []
    for key, selection in selections(experiment).items():
        matching = matching_pods(experiment, selection["selector"], pods, nodes)
        if not matching:
            namespaces = namespaces_of(selection["selector"], experiment.namespace)
            raise CannotSelect(noted("no pod is selected in the namespace {names}", names=", ".join(namespaces)))
        chosen = random.sample(matching, _count(selection, len(matching), random))
        ids = sorted(name for pod in chosen for name in _ids(experiment, pod))
        if not ids:
            raise CannotSelect(noted("the selected Pods have none of the containers in containerNames"))
        if len(ids) > TARGETS_MAX:
            raise CannotSelect(noted("an experiment can select at most {most} Pods or containers", most=TARGETS_MAX))
        found += [Selected(name, key) for name in ids]
    return found


def check_targets(experiment: Experiment, pods: Sequence[Obj], nodes: Sequence[Obj]) -> None:
    """Raise CannotSelect if an experiment would have no effect now."""
    select(experiment, pods, nodes, Random(0))
    matching = matching_pods(experiment, experiment.spec["selector"], pods, nodes)
    if experiment.action != "pod-kill" and all(phase_of(pod) != "Running" for pod in matching):
        raise CannotSelect(NOT_RUNNING)
    if experiment.kind in ("NetworkChaos", "DNSChaos") and all(pod["spec"].get("hostNetwork") for pod in matching):
        raise CannotSelect(noted("the selected Pods use hostNetwork"))


def selections(experiment: Experiment) -> dict[str, Obj]:
    """Return the parts of the spec that have a `selector` and a `mode`, by selector key."""
    spec = experiment.spec
    return {SOURCE: spec, TARGET: spec["target"]} if "target" in spec else {SOURCE: spec}


def namespaces_of(selector: Obj, own: str) -> list[str]:
    """Return the namespaces in which a selector looks. `own` is that of the experiment."""
    return list(selector.get("pods") or selector.get("namespaces") or [own])


def field_test(fields: dict[str, str]) -> ObjectTest:
    """Return the test for `fieldSelectors`. Raises BadRequest."""
    terms = (name + "=" + re.sub(r"[\\,=]", r"\\\g<0>", value) for name, value in fields.items())
    return field_selector(",".join(terms), "pods")


def matching_pods(experiment: Experiment, selector: Obj, pods: Iterable[Obj], nodes: Iterable[Obj]) -> list[Obj]:
    """Return the Pods among which the mode chooses, by name."""
    namespaces = namespaces_of(selector, experiment.namespace)
    pods = sorted((pod for pod in pods if key_of(pod).namespace in namespaces), key=key_of)
    if named := selector.get("pods"):  # overrides every other field
        return [pod for pod in pods if key_of(pod).name in named[key_of(pod).namespace]]
    tests = list(_tests(selector, nodes))
    return [pod for pod in pods if all(test(pod) for test in tests)]


def _tests(selector: Obj, nodes: Iterable[Obj]) -> Iterator[ObjectTest]:
    has_labels = object_selector(
        {"matchLabels": selector.get("labelSelectors"), "matchExpressions": selector.get("expressionSelectors")}
    )
    yield lambda pod: has_labels(labels_of(pod))
    yield lambda pod: selector.get("annotationSelectors", {}).items() <= annotations_of(pod).items()
    yield lambda pod: _has_phase(pod, selector.get("podPhaseSelectors", ()))
    yield field_test(selector.get("fieldSelectors", {}))
    names, node_labels = set(selector.get("nodes", ())), selector.get("nodeSelectors")
    if node_labels:
        names.update(key_of(node).name for node in nodes if node_labels.items() <= labels_of(node).items())
    if names or node_labels:
        yield lambda pod: node_of(pod) in names


def _has_phase(pod: Obj, phases: Sequence[str]) -> bool:
    phase = phase_of(pod)
    included = [name for name in phases if not name.startswith("!")]
    return f"!{phase}" not in phases and (phase in included or not included)


def _count(selection: Obj, matching: int, random: Random) -> int:
    match selection["mode"]:
        case "one":
            return 1
        case "fixed":
            return min(int(selection["value"]), matching)
        case "fixed-percent":
            return ceil(matching * int(selection["value"]) / 100)
        case "random-max-percent":
            return ceil(matching * random.randint(1, int(selection["value"])) / 100)
    return matching


def _ids(experiment: Experiment, pod: Obj) -> list[str]:
    if not experiment.selects_containers:
        return [str(key_of(pod))]
    names = [container["name"] for container in pod["spec"]["containers"]]
    wanted = experiment.spec.get("containerNames") or names[:1]
    return [f"{key_of(pod)}/{name}" for name in names if name in wanted]
