"""The inputs that a step implies if it cites a Pod's program or its permissions, and the faults of a Pod."""

import re
from collections.abc import Iterator

from core.analysis.incidents.component_inputs import node_faults, of_static_pod
from core.analysis.incidents.inputs import (
    ANY_NAMESPACE,
    DATA,
    Faults,
    Fields,
    Input,
    Weight,
    Write,
    fields,
    is_quoted,
    named,
)
from core.analysis.incidents.objects import JOBS, workload_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.hosts import settings_of
from core.analysis.references.inputs import PodSource
from core.analysis.references.model import Field, Kind
from core.analysis.references.table import references_of
from core.analysis.why.containers import reported
from core.analysis.why.manual_writes import binding_by_hand, is_rejected
from core.analysis.why.rollout import SETS
from core.kubernetes.apiserver.access.authorization import BINDINGS, CLUSTER_BINDINGS
from core.kubernetes.runtime.descriptions.parser import PREFIX
from core.kubernetes.runtime.images import description_for
from core.lib.kube import pods, stand_ins
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import containers_of, is_mirror, node_of
from core.lib.kube.requests import AUTHENTICATED, SERVICE_ACCOUNTS
from core.lib.kube.unknown_images import unknown_containers
from core.linux.kernel.processes import OOM_KILLED
from core.models import SHORTAGE

PROGRAM = (
    r"\]\.(image$|command|args|envFrom|workingDir|volumeMounts|lifecycle)|securityContext"
    r"|spec\.(volumes|dns|host|serviceAccount|automount)"
)
VARIABLE = re.compile(r"\b[A-Z][A-Z0-9_]+\b|(?<=\$)\w+|(?<=\$[({])\w+")
REPLICAS = r"^spec\.(replicas|parallelism)$"


def source_of(view: ClusterView, pod: Obj) -> tuple[str, Obj]:
    """Return the object that a user edits to change a Pod."""
    return workload_of(view.objects, "pods", pod, ("pods", SETS, JOBS))


def of_pod(view: ClusterView, pod: Obj) -> Iterator[Input]:
    """Yield the faults, the files and the Binding by hand that can keep a Pod from running."""
    if is_mirror(pod):
        yield from of_static_pod(view, pod)
    elif is_rejected(pod) and (binding := binding_by_hand(view, pod)):
        yield Write("pods", key_of(pod).namespace, binding.revision)
    elif pod["status"].get("reason") or any(each.last_end.get("reason") == OOM_KILLED for each in reported(pod)):
        yield Faults(f"node/{node_of(pod)}", (SHORTAGE,))
    elif all(each.waiting and not each.last_end for each in reported(pod)):
        yield from node_faults(node_of(pod), Weight.USED)
    yield Faults(f"pod/{key_of(pod)}", weight=Weight.USED)


def has_exited(pod: Obj) -> bool:
    """Return whether one of a Pod's containers has failed or has been restarted."""
    return any(
        each.ended.get("exitCode") or each.restarts or (each.last_end and not each.ended) for each in reported(pod)
    )


def of_program(view: ClusterView, pod: Obj, output: str = "", *, is_immediate: bool = False) -> Iterator[Fields]:
    """Yield what decides how a Pod's programs behave. A variable or a new file counts only if they are known to use it."""
    resource, owner = source_of(view, pod)
    variables = "|".join(map(re.escape, sorted(_used_variables(view, pod, output))))
    yield fields(resource, owner, rf"{PROGRAM}|\]\.env\[({variables})\]")._replace(is_immediate=is_immediate)
    yield fields(resource, owner, r"annotations\.cluster-viz\.dev/")
    yield of_descriptions(pod)
    if unknown_containers(pod) or _call_variables(view, pod):
        key = re.escape(stand_ins.key_for(pods.workload_of(pod)))
        yield Fields("configmaps", stand_ins.NAMESPACE, named(stand_ins.CONFIGMAP), rf"^data\.{key}$")
    for reference in references_of(
        view, Kind.MOUNT, Kind.VARIABLE, sources=[("pods", *key_of(pod))], reads_nodes=False
    ):
        for target in [reference.missing] if reference.missing else reference.found[:1]:
            source = Fields(target.resource, target.namespace, named(target.name), rf"^data\.({variables})$")
            if reference.kind == Kind.MOUNT:
                yield source._replace(pattern=DATA, needs_value=True)
            elif re.fullmatch(variables, reference.source.value):
                yield source._replace(pattern=rf"^data\.{re.escape(reference.desired)}$")
            yield source


def of_descriptions(pod: Obj) -> Fields:
    """Return the ConfigMaps that can describe a Pod's images."""
    images = (container.get("image", "") for container in containers_of(pod["spec"]))
    names = (PREFIX + re.split("[:@]", each.rpartition("/")[2])[0] for each in images)
    return Fields("configmaps", key_of(pod).namespace, named(*names), DATA)


def _used_variables(view: ClusterView, pod: Obj, output: str) -> set[str]:
    """Return those that the images, commands, probes, files or `output` name, and those whose values `output` quotes."""
    texts = [output, *(text for _, text, _ in settings_of(view, PodSource(Field.of("pods", pod), pod)))]
    for container in containers_of(pod["spec"]):
        texts.append(description_for(container.get("image", ""), key_of(pod).namespace, view.objects.get))
        values = {each["name"]: each.get("value") or "" for each in container.get("env") or ()}
        texts += (f"${name}" for name, value in values.items() if len(value) > 2 and is_quoted(value, output))
    return set(VARIABLE.findall(" ".join(texts))) | _call_variables(view, pod)


def _call_variables(view: ClusterView, pod: Obj) -> set[str]:
    """Return the variables that the calls of a Pod's stand-ins use."""
    configmap = view.objects.get("configmaps", stand_ins.NAMESPACE, stand_ins.CONFIGMAP)
    names = (each["name"] for each in pod["spec"]["containers"])
    found = (stand_ins.stand_in_of(configmap, pods.workload_of(pod), name) for name in names)
    return {name for each in found if each for call in each.calls for name in call.variables}


def of_permissions(view: ClusterView, pod: Obj) -> Iterator[Fields]:
    """Yield the bindings of a Pod's ServiceAccount. A step cannot cite one that no longer names it."""
    namespace, account = key_of(pod).namespace, pod["spec"].get("serviceAccountName", "default")
    groups = (AUTHENTICATED, SERVICE_ACCOUNTS, f"{SERVICE_ACCOUNTS}:{namespace}")
    names = (account, f"system:serviceaccount:{namespace}:{account}", *groups)

    def binds(binding: Obj) -> bool:
        subjects = binding.get("subjects") or ()
        return any(each.get("namespace", namespace) == namespace and each.get("name") in names for each in subjects)

    return (Fields(resource, ANY_NAMESPACE, binds, "^(subjects|roleRef)") for resource in (BINDINGS, CLUSTER_BINDINGS))
