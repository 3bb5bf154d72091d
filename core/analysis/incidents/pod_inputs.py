"""The inputs of a Pod that cannot be created, scheduled, started or kept running."""

import re
from collections.abc import Iterator

from core.analysis.incidents.component_inputs import node_faults, of_static_pod
from core.analysis.incidents.inputs import (
    ANY_NAMESPACE,
    ANY_NODE,
    NO_CREATION,
    NO_FIELD,
    Faults,
    Fields,
    Input,
    Weight,
    fields,
    is_quoted,
    messages_of,
    missing,
    named,
)
from core.analysis.incidents.objects import JOBS, workload_of
from core.analysis.incidents.reference_inputs import DATA, of_references
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.model import Kind
from core.analysis.references.names import used_by
from core.analysis.why import image, preemption, slow_start
from core.analysis.why.answer import Answer, Verdict
from core.analysis.why.containers import reported
from core.analysis.why.preemption import PRIORITY_CLASSES
from core.analysis.why.rollout import SETS
from core.analysis.why.scheduler_reasons import TAINTED
from core.journal.fault_verbs import REMOVED
from core.kubernetes.apiserver.access.authorization import BINDINGS, CLUSTER_BINDINGS, role_key
from core.kubernetes.apiserver.admission import limitranger
from core.kubernetes.runtime.descriptions.parser import PREFIX
from core.kubernetes.runtime.images import description_for
from core.lib.kube.objects import Obj, annotations_of, is_true, key_of
from core.lib.kube.pods import containers_of, is_mirror, node_of, template_of
from core.lib.kube.quantities import compare
from core.lib.kube.requests import AUTHENTICATED, SERVICE_ACCOUNTS
from core.lib.kube.resources import WORKLOADS
from core.lib.kube.storage import CLAIMS
from core.lib.kube.webhooks import WEBHOOK_CONFIGURATIONS
from core.linux.kernel.processes import OOM_KILLED
from core.models import SHORTAGE

PROGRAM = (
    r"\]\.(image$|command|args|envFrom|workingDir|volumeMounts|lifecycle)|securityContext|spec\.volumes"
    r"|spec\.(dns|host|serviceAccount|automount)|annotations\.cluster-viz\.dev/"
)
REFERENCES = (
    r"spec\.(volumes|volumeClaimTemplates|runtimeClassName|readinessGates)|\.(envFrom|valueFrom)|securityContext"
)
PLACEMENT = r"spec\.(nodeSelector|nodeName|affinity|topologySpread|schedul|volume)|hostPort|hostNetwork"
PERMISSIONS = "^(rules|subjects|roleRef)"
REPLICAS = r"^spec\.(replicas|parallelism)$"
POLICY_BINDINGS = "validatingadmissionpolicybindings.admissionregistration.k8s.io"


def source_of(view: ClusterView, pod: Obj) -> tuple[str, Obj]:
    """Return the object that a user edits to change a Pod."""
    return workload_of(view.objects, "pods", pod, ("pods", SETS, JOBS))


def of_pod(view: ClusterView, pod: Obj, answer: Answer) -> Iterator[Input]:
    """Yield the inputs of the stage at which a Pod fails."""
    resource, owner = source_of(view, pod)
    containers, text = list(reported(pod)), messages_of(answer)
    if is_mirror(pod):
        yield from of_static_pod(view, pod)
    elif not node_of(pod):
        yield from _scheduling(view, pod, answer)
    elif any(each.waiting.get("reason") in image.REASONS for each in containers):
        yield fields(resource, owner, r"\]\.image$|imagePull", Weight.CITED)
        yield fields("pods", pod, r"\]\.image$", Weight.CITED)
        secrets = (each.get("name", "") for each in pod["spec"].get("imagePullSecrets") or ())
        yield Fields("secrets", key_of(pod).namespace, named(*secrets), DATA, actions=NO_CREATION)
        yield _descriptions(pod)
    elif has_started(pod) or pod["status"].get("reason"):
        yield from _running(view, pod, text)
        yield from _slow_start(view, pod, answer)
    else:
        yield fields(resource, owner, REFERENCES + r"|spec\.nodeName")
        yield from of_references(view, ("pods", *key_of(pod)), Kind.VARIABLE, Kind.MOUNT, Kind.CLAIM)
        yield from _defaults(pod, r"\.default\.memory", Weight.INDIRECT)  # it can be too little for the sandbox
        if answer.because:  # a rollout's new Pod waits for the volume of an old one
            yield fields(resource, owner, r"^spec\.template", Weight.INDIRECT)
        yield from node_faults(node_of(pod), Weight.USED)


def has_started(pod: Obj) -> bool:
    """Return whether a container of a Pod runs or has run."""
    return bool(node_of(pod)) and any(each.last_end or not each.waiting for each in reported(pod))


def of_program(view: ClusterView, pod: Obj, text: str) -> Iterator[Fields]:
    """Yield what decides how a Pod's programs behave. A variable that nothing is known to read counts less."""
    resource, owner = source_of(view, pod)
    yield fields(resource, owner, PROGRAM)
    yield fields(resource, owner, r"\]\.env\[", Weight.INDIRECT)._replace(is_immediate=True)
    known = " ".join([text, *(_definition(view, pod, each) for each in containers_of(pod["spec"]))])
    names = set(re.findall(r"\b[A-Z][A-Z0-9_]+\b", known))
    for variable in (each for container in containers_of(pod["spec"]) for each in container.get("env") or ()):
        if len(value := variable.get("value", "")) > 2 and is_quoted(value, text):
            names.add(re.escape(variable["name"]))
    variables = "|".join(sorted(names))
    yield fields(resource, owner, rf"\]\.env\[({variables})\]")
    yield from _configuration(pod)
    yield _descriptions(pod)


def of_workload(view: ClusterView, resource: str, workload: Obj, answer: Answer | None) -> Iterator[Input]:
    """Yield the inputs of a workload whose Pods are not being created."""
    if resource == JOBS:
        resource, workload = workload_of(view.objects, resource, workload, (JOBS,))
        yield fields(resource, workload, r"^spec\." if resource == JOBS else r"^spec\.jobTemplate\.spec\.(?!template)")
    if answer is None or not (
        is_true(workload, "ReplicaFailure")
        or any(each.evidence.what == "status" for each in answer.clauses)
        or not workload.get("status", {}).get("replicas")
    ):
        return
    if workload["spec"].get("paused"):
        yield fields(resource, workload, r"^spec\.paused", Weight.CITED)
    namespace, text = key_of(workload).namespace, messages_of(answer)
    yield fields(
        resource, workload, r"\.resources\.|securityContext|spec\.(host|serviceAccount|priorityClass|runtimeClass)"
    )
    yield (
        fields(resource, workload, REPLICAS, direction=1)
        if "quota" in text and not any(map(_is_below_usage, view.objects.all("resourcequotas", namespace)))
        else fields(resource, workload, r"^spec\.template", Weight.INDIRECT)
    )
    spec = template_of(workload)["spec"]
    yield from missing([PRIORITY_CLASSES], "", spec.get("priorityClassName", ""))
    for obstacle in ("resourcequotas", POLICY_BINDINGS):
        yield Fields(obstacle, namespace, lambda obj: is_quoted(key_of(obj).name, text), r"^spec\.", is_obstacle=True)
    for webhooks in WEBHOOK_CONFIGURATIONS:
        yield Fields(
            webhooks,
            "",
            lambda obj: any(each["name"] in text for each in obj.get("webhooks") or ()),
            "^webhooks",
            is_obstacle=True,
        )
    if "PodSecurity" in text:
        yield Fields("namespaces", "", named(namespace), r"pod-security\.kubernetes\.io/enforce", actions=NO_CREATION)


def _is_below_usage(quota: Obj) -> bool:
    """Such a quota would reject the next Pod even if no workload had grown."""
    hard, used = (quota.get("status", {}).get(name) or {} for name in ("hard", "used"))
    return any(compare(used.get(name, "0"), limit) > 0 for name, limit in hard.items())


def _scheduling(view: ClusterView, pod: Obj, answer: Answer) -> Iterator[Input]:
    resource, owner = source_of(view, pod)
    proofs, spec = {clause.evidence.what for clause in answer.clauses}, pod["spec"]
    if not proofs - {""}:  # the scheduler has not looked at it
        return
    yield fields(resource, owner, PLACEMENT)
    yield fields(resource, owner, REPLICAS, Weight.INDIRECT, 1)
    yield from of_references(view, ("pods", *key_of(pod)), Kind.CLAIM)
    yield from (each for each in _configuration(pod) if each.resource == CLAIMS)  # one can be terminating
    yield Fields("nodes", "", bool, NO_FIELD, Weight.INDIRECT, actions=NO_CREATION)
    yield Faults(ANY_NODE, (REMOVED,), Weight.USED if "spec.volumes" in proofs else Weight.INDIRECT)
    if proofs & {"spec.affinity", "hostPort"}:  # a rollout's new Pod conflicts with the old ones
        yield fields(resource, owner, r"^spec\.template", Weight.INDIRECT)
    if TAINTED in proofs:
        yield fields(resource, owner, r"spec\.tolerations")
        yield Fields("nodes", "", bool, r"^spec\.(taints|unschedulable)", actions=NO_CREATION)
    labels = [
        *(spec.get("nodeSelector") or ()),
        *re.findall(r"[kK]ey': '([^']+)", str([spec.get("affinity"), spec.get("topologySpreadConstraints")])),
    ]
    for label in labels:
        yield Fields("nodes", "", bool, rf"^metadata\.labels\.{re.escape(label)}$", actions=NO_CREATION)
    if proofs & {"status.allocatable", "pods"}:
        growth = REPLICAS + r"|\.resources\.requests"
        yield fields(resource, owner, r"\.resources\.requests" if _is_too_large(answer) else growth, direction=1)
        yield fields(resource, owner, r"\.resources\.limits", Weight.INDIRECT, 1)
        yield from (fields(resource, owner, pattern) for pattern in _limits_as_requests(owner))
        yield from _defaults(pod, r"\.defaultRequest\.", Weight.USED if _is_too_large(answer) else Weight.INDIRECT)
        for preemptor in preemption.preemptors(view, pod):
            source = fields(*source_of(view, preemptor), growth + r"|\.priorityClassName")
            yield source._replace(is_obstacle=True)
        if name := preemption.default_class(view, pod):
            yield Fields(PRIORITY_CLASSES, "", named(name), "^globalDefault", Weight.LATENT, is_obstacle=True)
        for other in (*WORKLOADS, "pods"):
            yield Fields(other, key_of(pod).namespace, _has_requests, growth, Weight.INDIRECT, 1, is_obstacle=True)


def _defaults(pod: Obj, pattern: str, weight: Weight) -> Iterator[Fields]:
    """Yield the LimitRanges of a Pod's namespace, if they have set any of its resources."""
    if limitranger.ANNOTATION in annotations_of(pod):
        yield Fields("limitranges", key_of(pod).namespace, bool, pattern, weight, is_obstacle=True)


def _is_too_large(answer: Answer) -> bool:
    """Return whether a Pod would not even fit on an empty node, so that the number of replicas does not matter."""
    return {each.verdict for each in answer.clauses if each.evidence.what == "status.allocatable"} == {Verdict.FAILS}


def _limits_as_requests(workload: Obj) -> Iterator[str]:
    """Yield a pattern for each limit without a request, because the request then defaults to the limit."""
    for container in containers_of(template_of(workload)["spec"]):
        resources = container.get("resources") or {}
        for name in resources.get("limits") or ():
            if name not in (resources.get("requests") or ()):
                yield re.escape(f"[{container['name']}].resources.limits.{name}")


def _has_requests(workload: Obj) -> bool:
    return any(container.get("resources") for container in containers_of(template_of(workload)["spec"]))


def _running(view: ClusterView, pod: Obj, text: str) -> Iterator[Input]:
    resource, owner = source_of(view, pod)
    exits = [container.last_end for container in reported(pod) if container.last_end]
    yield from of_program(view, pod, text)
    yield Faults(f"pod/{key_of(pod)}", weight=Weight.USED)
    if any(each.get("reason") == OOM_KILLED for each in exits) or pod["status"].get("reason"):
        yield fields(resource, owner, r"\.limits\.(memory|ephemeral)|activeDeadline", direction=-1)
        yield Fields(
            "limitranges", key_of(pod).namespace, bool, r"\.default\.memory", Weight.INDIRECT, is_obstacle=True
        )
        yield Faults(f"node/{node_of(pod)}", (SHORTAGE,))
        return
    probes = "liveness|startup" if exits else "readiness|startup"
    yield fields(resource, owner, rf"\.({probes})Probe\.(httpGet|tcpSocket|exec|grpc)|readinessGates")
    yield fields(resource, owner, r"Probe\.|\]\.ports", Weight.INDIRECT)
    yield fields(resource, owner, r"\.limits\.", Weight.INDIRECT, -1)
    yield from missing(["services"], key_of(pod).namespace, text if exits else "")
    yield from _api_access(view, pod, text)


def _slow_start(view: ClusterView, pod: Obj, answer: Answer) -> Iterator[Fields]:
    resource, owner = source_of(view, pod)
    proofs = {each.evidence.what for each in answer.clauses} & {slow_start.LIMIT, slow_start.REQUEST}
    for path in sorted(proofs):
        yield fields(resource, owner, re.escape(path), direction=-1)
        yield fields(resource, owner, r"\.(liveness|startup)Probe\.")
    if slow_start.LIMIT in proofs:
        yield Fields("limitranges", key_of(pod).namespace, bool, r"\.default\.cpu", Weight.INDIRECT, is_obstacle=True)


def _api_access(view: ClusterView, pod: Obj, text: str) -> Iterator[Fields]:
    """A client such as `curl --fail` prints only the status code."""
    namespace, account = key_of(pod).namespace, pod["spec"].get("serviceAccountName", "default")
    uses_token = "kubernetes.io/serviceaccount" in configuration_text(view, pod)
    if uses_token or "Unauthorized" in text:
        yield from missing(["serviceaccounts"], namespace, account)
    if "forbidden" in text.lower() or (uses_token and is_quoted(403, text)):
        yield from of_permissions(view, pod, Weight.USED)
    elif account != "default":  # it probably calls the API, even if only its probe shows that it cannot
        yield from of_permissions(view, pod, Weight.INDIRECT)


def of_permissions(view: ClusterView, pod: Obj, weight: Weight) -> Iterator[Fields]:
    """Yield the bindings of a Pod's ServiceAccount, and their roles."""
    namespace, account = key_of(pod).namespace, pod["spec"].get("serviceAccountName", "default")
    groups = (AUTHENTICATED, SERVICE_ACCOUNTS, f"{SERVICE_ACCOUNTS}:{namespace}")
    names = (account, f"system:serviceaccount:{namespace}:{account}", *groups)

    def binds(binding: Obj) -> bool:
        subjects = binding.get("subjects") or ()
        return any(each.get("namespace", namespace) == namespace and each.get("name") in names for each in subjects)

    for resource in (BINDINGS, CLUSTER_BINDINGS):
        yield Fields(resource, ANY_NAMESPACE, binds, PERMISSIONS, weight, actions=NO_CREATION)
        for binding in filter(binds, view.objects.all(resource)):
            roles, home, name = role_key(binding["roleRef"], key_of(binding).namespace)
            yield Fields(roles, home, named(name), PERMISSIONS, weight, actions=NO_CREATION)


def _configuration(pod: Obj) -> Iterator[Fields]:
    for reference in used_by(pod):
        resource, _, name = reference.removesuffix("?").partition("/")
        yield Fields(resource, key_of(pod).namespace, named(name), DATA, actions=NO_CREATION)


def _descriptions(pod: Obj) -> Fields:
    images = (container.get("image", "") for container in containers_of(pod["spec"]))
    names = (PREFIX + re.split("[:@]", each.rpartition("/")[2])[0] for each in images)
    return Fields("configmaps", key_of(pod).namespace, named(*names), DATA, actions=NO_CREATION)


def _definition(view: ClusterView, pod: Obj, container: Obj) -> str:
    """Return the commands of a container and its probes, and the description of its image."""
    description = description_for(container.get("image", ""), key_of(pod).namespace, view.objects.get)
    probes = (value.get("exec") or {} for name, value in container.items() if name.endswith("Probe") and value)
    commands = (word for each in (container, *probes) for word in each.get("command") or ())
    return " ".join([description, *commands, *(container.get("args") or ())])


def configuration_text(view: ClusterView, pod: Obj) -> str:
    """Return the commands, variables, ConfigMaps and image descriptions of a Pod, in which to look for a name."""
    texts = [f"{_definition(view, pod, each)} {each.get('env')}" for each in containers_of(pod["spec"])]
    for reference in used_by(pod):
        resource, _, name = reference.removesuffix("?").partition("/")
        if resource == "configmaps" and (found := view.objects.get(resource, key_of(pod).namespace, name)):
            texts += (found.get("data") or {}).values()
    return " ".join(texts)
