"""References between objects and what manages them: owners, autoscalers, Helm releases and definitions."""

from collections.abc import Iterator

from core.analysis.references.inputs import PODS, Inputs, workload_selector
from core.analysis.references.model import Field, Kind, Reference, State
from core.analysis.references.names import SECRETS
from core.kubernetes.controllers.workloads.autoscaler.calculator import CalculationError, calculate_requests
from core.kubernetes.controllers.workloads.autoscaler.controller import AUTOSCALERS
from core.lib.kube.objects import Obj, annotations_of, controller_of, key_of, labels_of
from core.lib.kube.resources import CRDS, WORKLOADS, Resource
from core.lib.language import Phrase, phrase

RELEASE_NAME, RELEASE_NAMESPACE = "meta.helm.sh/release-name", "meta.helm.sh/release-namespace"
NO_GROUP = phrase("scaleTargetRef has no apiVersion, so it lacks the API group “{group}” of the {kind} {name}.")
OTHER_GROUP = phrase(
    "scaleTargetRef has the apiVersion {version}, but the {kind} {name} is in the API group “{group}”."
)
MISSPELLED_KIND = phrase("scaleTargetRef has the kind {written}, but the kind of {name} is spelled {kind}.")


def owners(inputs: Inputs) -> Iterator[Reference]:
    """Yield each owner reference, with the owner's kind as the source's value. Only the controller's is required."""
    for resource, obj in inputs.objects:
        for index, entry in enumerate(obj["metadata"].get("ownerReferences") or ()):
            source = Field.of(resource, obj, ("metadata", "ownerReferences", index), entry["kind"])
            target = inputs.address_of(entry, source.namespace)
            reference = inputs.by_name(Kind.OWNER, source, target, is_optional=entry is not controller_of(obj))
            owner = inputs.get(*target)
            if owner is None or owner["metadata"].get("uid") != entry.get("uid"):
                reason = phrase("The owner {name} no longer exists.", name=entry["name"])
                reference = reference._replace(found=(), missing=Field(*target)).unmet(reason, State.STALE)
            yield reference


def scale_targets(inputs: Inputs) -> Iterator[Reference]:
    """Yield the workload of each autoscaler. A broken reference finds the one that its `apiVersion` or case excludes."""
    for autoscaler in inputs.sources(AUTOSCALERS):
        entry = autoscaler["spec"]["scaleTargetRef"]
        source = Field.of(AUTOSCALERS, autoscaler, ("spec", "scaleTargetRef"), f"{entry['kind']} {entry['name']}")
        reference = inputs.by_name(Kind.SCALE_TARGET, source, inputs.address_of(entry, source.namespace))
        if reference.missing and (meant := _meant_target(inputs, entry, source.namespace)):
            reason = _why_passed_over(entry, meant)
            reference = reference._replace(missing=None, found=(Field(meant.name, source.namespace, entry["name"]),))
            reference = reference.unmet(reason)
        yield reference


def _meant_target(inputs: Inputs, entry: Obj, namespace: str) -> Resource | None:
    """Return the scalable resource that `kind` stands for in any API group or spelling, if it has the named object."""
    for row in inputs.view.registry.by_name.values():
        is_named = entry["kind"].lower() in (row.singular, row.plural, *row.short_names)
        if is_named and "scale" in row.subresources and inputs.get(row.name, namespace, entry["name"]):
            return row
    return None


def _why_passed_over(entry: Obj, meant: Resource) -> Phrase:
    version, names = entry.get("apiVersion", ""), {"kind": meant.kind, "name": entry["name"], "group": meant.group}
    if version.rpartition("/")[0] == meant.group:
        return MISSPELLED_KIND.format(written=entry["kind"], **names)
    return OTHER_GROUP.format(version=version, **names) if version else NO_GROUP.format(**names)


def metrics(inputs: Inputs) -> Iterator[Reference]:
    """Yield the utilization targets of autoscalers, which need a request in each Pod."""
    for autoscaler in inputs.sources(AUTOSCALERS):
        resource, namespace, name = inputs.address_of(
            autoscaler["spec"]["scaleTargetRef"], key_of(autoscaler).namespace
        )
        if resource not in WORKLOADS or not (workload := inputs.get(resource, namespace, name)):
            continue
        pods = inputs.selected(namespace, workload_selector(resource, workload))
        for index, entry in enumerate(autoscaler["spec"].get("metrics") or ()):
            metric = entry.get("resource") or entry.get("containerResource")
            if metric and "averageUtilization" in metric["target"]:
                text = f"{metric['name']} {metric['target']['averageUtilization']}%"
                yield _metric(Field.of(AUTOSCALERS, autoscaler, ("spec", "metrics", index), text), metric, pods)


def releases(inputs: Inputs) -> Iterator[Reference]:
    """Yield the Helm release of each object. It is optional, because Helm can keep an object when it uninstalls."""
    for resource, obj in inputs.objects:
        if (name := annotations_of(obj).get(RELEASE_NAME)) and not controller_of(obj):
            source = Field.of(resource, obj, ("metadata", "annotations", RELEASE_NAME), name)
            namespace = annotations_of(obj).get(RELEASE_NAMESPACE, source.namespace)
            names = [key_of(each).name for each in inputs.index.find(SECRETS, _by_release, f"{namespace}/{name}")]
            newest = max(names, key=lambda each: (len(each), each), default=f"sh.helm.release.v1.{name}.v1")
            reference = inputs.by_name(Kind.RELEASE, source, (SECRETS, namespace, newest), is_optional=True)
            yield reference._replace(desired=name)


def definitions(inputs: Inputs) -> Iterator[Reference]:
    """Yield the definition of each custom resource."""
    for resource in (key_of(each).name for each in inputs.all(CRDS)):
        for obj in inputs.sources(resource):
            yield inputs.by_name(Kind.DEFINITION, Field.of(resource, obj, ("kind",), obj["kind"]), (CRDS, "", resource))


def _metric(source: Field, metric: Obj, pods: list[Obj]) -> Reference:
    name, lacking = metric["name"], []
    for pod in pods:
        try:
            list(calculate_requests([pod], name, metric.get("container", "")))
        except CalculationError as error:
            lacking.append(Field.of(PODS, pod, error.path))
    reference = Reference(Kind.METRIC, source, f"requests.{name}", tuple(lacking), State.MET)
    return reference.unmet(phrase("A container has no request for {name}.", name=name)) if lacking else reference


def _by_release(secret: Obj) -> list[str]:
    labels = labels_of(secret)
    return [f"{key_of(secret).namespace}/{labels.get('name')}"] if labels.get("owner") == "helm" else []
