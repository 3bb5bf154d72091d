"""The section *Stand-in* in the panel of a workload or a Pod, and the incidents that offer *Run as a stand-in*."""

from dataclasses import dataclass
from typing import NamedTuple
from zlib import crc32

from core.analysis.incidents.problem import Problem
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.inference.application import runs_stand_in
from core.analysis.references.inference.images import needs_assumption
from core.analysis.why.subjects import UnknownSubject, subject_at
from core.kubernetes.runtime.descriptions.configmaps import refuses_unknown_images
from core.kubernetes.runtime.images import resolve
from core.lib.kube import stand_ins
from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.kube.pods import containers_of, template_of, workload_of
from core.lib.kube.resources import REGISTRY, WORKLOADS
from core.lib.kube.stand_ins import Call, Evidence, StandIn
from core.lib.language import marked, tr
from core.simulator.engine.nodes.image_store import ImageStore

SECTION = "stand-in"
RESOURCE_OF = {REGISTRY[resource].kind: resource for resource in ("pods", *WORKLOADS)}
PULL_ERRORS = ("ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull")
REASONS = {
    Evidence.VARIABLE: marked("The variable {source} names it."),
    Evidence.ARGUMENT: marked("The container's arguments name it."),
    Evidence.FILE: marked("The file {source} names it."),
    Evidence.INIT_CONTAINER: marked("Assumed, because the init container {source} waits for it."),
    Evidence.SHARED_CONFIGURATION: marked("Assumed, because both get variables from {source}."),
    Evidence.NETWORK_POLICY: marked("Assumed, because the NetworkPolicy {source} allows it."),
    Evidence.UNCALLED: marked("Assumed, because nothing else calls this Service."),
}


class ContainerForm(NamedTuple):
    """The settings of one container. `reasons` explains each inferred call."""

    name: str
    image: str
    settings: StandIn
    reasons: list[tuple[str, str]]

    @property
    def calls(self) -> str:
        """The text of the field for calls."""
        return "\n".join(call.url for call in self.settings.calls)

    @property
    def version(self) -> str:
        """Changes with the settings. Until then, a refresh of the panel keeps what you have typed."""
        return f"{crc32(stand_ins.to_text(self.settings).encode()):x}"


@dataclass(frozen=True, slots=True)
class Section:
    """`workload` is `Kind/namespace/name`. `missing_images` start only if the cluster assumes that they exist."""

    workload: str
    forms: list[ContainerForm]
    missing_images: list[str]
    problem: str

    @property
    def is_editable(self) -> bool:
        """Whether it has anything to show."""
        return bool(self.forms or self.missing_images)


def allows_changes(view: ClusterView) -> bool:
    """Return whether the dashboard offers the settings. In an exercise, they could pass a goal without a repair."""
    return not (view.is_past or view.hidden or hasattr(view.cluster, "run"))


def section_about(view: ClusterView, address: str) -> Section | None:
    """Return the section for a panel's address, or None if its subject has no stand-in."""
    if not allows_changes(view) or not address.startswith(("pod/", "object/")):
        return None
    try:
        subject = subject_at(view, address)
    except UnknownSubject:
        return None
    if subject.kind == "pods":
        section = section_of(view, workload_of(subject.obj))
    elif subject.kind in WORKLOADS and (controller_of(subject.obj) or {}).get("kind") != "Deployment":
        section = section_of(view, f"{REGISTRY[subject.kind].kind}/{key_of(subject.obj)}")
    else:
        return None
    return section if section and section.is_editable else None


def section_of(view: ClusterView, workload: str) -> Section | None:
    """Return the section of a workload, or None if it does not exist."""
    kind = workload.partition("/")[0]
    obj = find_workload(view, workload)
    if obj is None:
        return None
    spec, namespace = template_of(obj)["spec"], key_of(obj).namespace
    configmap, registry = settings_configmap(view), ImageStore(view.cluster.id)

    def is_stand_in(container: Obj) -> bool:
        return runs_stand_in(container, namespace, view.objects.get) and not registry.is_own(container["image"])

    def is_missing(container: Obj) -> bool:
        is_new = container["image"] not in stand_ins.images_in(configmap) and needs_assumption(container)
        return is_new and not resolve(container["image"]).known and is_stand_in(container)

    has_settings = kind in stand_ins.SERVER_KINDS
    forms = [_form(configmap, workload, each) for each in spec["containers"] if has_settings and is_stand_in(each)]
    is_refused = refuses_unknown_images(lambda resource, name: view.objects.get(resource, stand_ins.NAMESPACE, name))
    missing = [] if is_refused else [each["image"] for each in containers_of(spec) if is_missing(each)]
    problem = dict(stand_ins.problems_in(configmap)).get(stand_ins.key_for(workload), "")
    return Section(workload, forms, list(dict.fromkeys(missing)), problem)


def unpulled_workload(view: ClusterView, problem: Problem) -> str:
    """Return the workload whose Pods fail to pull an image that a stand-in can replace, or nothing."""
    for address in (problem.subject, *problem.affected) if allows_changes(view) else ():
        word, _, key = address.partition("/")
        pod = view.objects.get("pods", *key.split("/", 1)) if word == "pod" else None
        if pod and _fails_to_pull(pod):
            section = section_about(view, address)
            return section.workload if section and section.missing_images else ""
    return ""


def find_workload(view: ClusterView, workload: str) -> Obj | None:
    """Return the object that `Kind/namespace/name` names, if it exists."""
    kind, *key = workload.split("/")
    return view.objects.get(RESOURCE_OF[kind], *key) if kind in RESOURCE_OF and len(key) == 2 else None


def settings_configmap(view: ClusterView) -> Obj | None:
    """Return the cluster's ConfigMap of stand-in settings."""
    return view.objects.get("configmaps", stand_ins.NAMESPACE, stand_ins.CONFIGMAP)


def _form(configmap: Obj | None, workload: str, container: Obj) -> ContainerForm:
    settings = stand_ins.stand_in_of(configmap, workload, container["name"]) or stand_ins.DEFAULT
    reasons = [(call.url, _reason(call)) for call in settings.calls if call.evidence in REASONS]
    return ContainerForm(container["name"], container["image"], settings, reasons)


def _reason(call: Call) -> str:
    return tr(REASONS[call.evidence], source=call.source)


def _fails_to_pull(pod: Obj) -> bool:
    status = pod.get("status") or {}
    statuses = (*(status.get("initContainerStatuses") or ()), *(status.get("containerStatuses") or ()))
    return any(((each.get("state") or {}).get("waiting") or {}).get("reason") in PULL_ERRORS for each in statuses)
