"""Gives each claim and volume a simulated counterpart: a disk in one zone, or a share that every node can mount."""

from collections.abc import Iterator

from core.analysis.resilience.baseline.misspellings import may_supply, named
from core.analysis.resilience.baseline.plan import Plan, Template, spec_of
from core.analysis.resilience.manifests.model import Document
from core.kubernetes.apiserver.access.bootstrap.objects import STORAGE_CLASSES
from core.kubernetes.kubelet.pod.mounts import NOT_SOURCES
from core.lib.kube.hostpaths import DIRECTORIES, LOCAL_CLASSES, LOCAL_PATH
from core.lib.kube.objects import Obj, annotations_of
from core.lib.kube.storage import (
    BETA_CLASS,
    DISK_DRIVER,
    MANY_NODES,
    NO_PROVISIONER,
    WAITS_FOR_CONSUMER,
    class_of,
    names_no_class,
)
from core.lib.kube.wellknown import IS_DEFAULT_CLASS
from core.lib.language import noted
from core.terminal.kubectl.cli.kustomize.items import maps_at

CLAIM = "PersistentVolumeClaim"
BUILT_IN = [name for name, _, _ in STORAGE_CLASSES]
SHARED_CLASS = "assumed-share"
SIMULATED = frozenset(
    {"emptyDir", "hostPath", "local", "nfs", "configMap", "secret", "projected", "downwardAPI"}
    | {"persistentVolumeClaim", "ephemeral"}
)
DISKS = ("awsElasticBlockStore", "azureDisk", "gcePersistentDisk", "cinder", "rbd", "iscsi", "fc", "vsphereVolume")
BINDING_FIELDS = ("volumeName", "selector", "dataSource", "dataSourceRef", "volumeAttributesClassName")

NO_CLAIM = noted("PersistentVolumeClaim {name} is not in the input. The simulator creates it, with {mode} access.")
ZONAL_CLASS = noted("The simulator assumes that StorageClass {name} provides disks that stay in one zone.")
LOCAL_CLASS = noted("The simulator assumes that StorageClass {name} provides volumes that stay on one node.")
DEFAULT_CLASS = noted("The simulator assumes that the default StorageClass provides disks that stay in one zone.")
NEW_VOLUME = noted("The volume that {object} asks for is not in the input. It gets a new, empty one.")
SHARE = noted("{object} gets a network share that every node can mount and that never fails.")
DISK = noted("{object} gets a simulated disk in place of its {source} volume.")
EMPTY = noted("{object} gets an empty directory in place of its {source} volume.")
HOST_PATH = noted("The simulator assumes that every node has {path}. Data in it does not move with a Pod.")


def provide_storage(plan: Plan) -> None:
    """Replace what the simulator has no driver for, and add missing claims, classes and volumes."""
    for template in plan.templates():
        replaced = [each.get("name") for each in maps_at(template.document.obj, "spec.volumeClaimTemplates.metadata")]
        for index, volume in enumerate(template.spec.get("volumes") or ()):
            if volume.get("name") not in replaced:
                _adapt_pod_volume(plan, template, volume, f"{template.path}.volumes[{index}]")
    volumes = plan.of_kind("PersistentVolume")
    for document in volumes:
        _adapt_persistent_volume(plan, document)
    for document, claim, path in list(_claims(plan)):
        has_volume = not claim.get("spec") or any(_is_meant_for(claim, volume) for volume in volumes)
        if not has_volume and not _has_wrong_name(plan, document, claim, path):
            _provision(plan, document, claim, path)


def _foreign_source(volume: Obj) -> str:
    return next((name for name in volume if name not in SIMULATED and name not in NOT_SOURCES), "")


def _adapt_host_path(plan: Plan, document: Document, volume: Obj, path: str) -> None:
    if host_path := volume.get("hostPath"):
        is_directory = (host_path.get("type") or "Directory").startswith("Directory")
        if host_path.get("type"):
            host_path["type"] = "DirectoryOrCreate" if is_directory else ""
        plan.assume(document, path, HOST_PATH, path=host_path.get("path", ""))
        plan.placeholders.add(document.key)


def _adapt_pod_volume(plan: Plan, template: Template, volume: Obj, path: str) -> None:
    document = template.document
    _adapt_host_path(plan, document, volume, path)
    source = _foreign_source(volume)
    name = (volume.get("persistentVolumeClaim") or {}).get("claimName")
    mode = (
        "ReadWriteMany" if spec_of(document).get("replicas", 1) > 1 or document.kind == "DaemonSet" else "ReadWriteOnce"
    )
    if source in DISKS:
        name = f"{document.name}-{volume.get('name')}"
        volume["persistentVolumeClaim"] = {"claimName": name}
        cause = plan.assume(document, path, DISK, source=source)
    elif source:
        volume["emptyDir"] = {}
        cause = plan.assume(document, path, EMPTY, source=source)
    elif name and _lacks_claim(plan, document, name, path):
        cause = plan.assume(document, path, NO_CLAIM, name=name, mode=mode)
    else:
        return
    volume.pop(source, None)
    plan.placeholders.add(document.key)
    if name:
        spec = {"accessModes": [mode], "resources": {"requests": {"storage": "1Gi"}}}
        plan.add(cause, "v1", CLAIM, {"name": name, "namespace": document.namespace}, spec=spec)


def _lacks_claim(plan: Plan, document: Document, name: str, path: str) -> bool:
    if plan.find(CLAIM, name, document.namespace):
        return False
    used = {
        named(CLAIM, source.get("claimName", ""), each.document.namespace).key
        for each in plan.templates()
        for source in maps_at(each.spec, "volumes.persistentVolumeClaim")
    }
    return may_supply(plan, document, path, named(CLAIM, name, document.namespace), used)


def _adapt_persistent_volume(plan: Plan, document: Document) -> None:
    spec = spec_of(document)
    _adapt_host_path(plan, document, spec, "spec.hostPath")
    if not (source := _foreign_source(spec)):
        return
    del spec[source]
    if MANY_NODES.intersection(spec.get("accessModes", ())):
        spec["nfs"] = _share(document.name)
        plan.assume(document, f"spec.{source}", SHARE)
    else:
        spec["csi"] = {"driver": DISK_DRIVER, "volumeHandle": document.name}
        plan.assume(document, f"spec.{source}", DISK, source=source)


def _claims(plan: Plan) -> Iterator[tuple[Document, Obj, str]]:
    for document in plan.of_kind(CLAIM):
        yield document, document.obj, "spec"
    for document, pod, path in plan.templates():
        for index, claim in enumerate(spec_of(document).get("volumeClaimTemplates") or ()):
            claim.setdefault("metadata", {})
            yield document, claim, f"spec.volumeClaimTemplates[{index}].spec"
        for claim in maps_at(pod, "spec.volumes.ephemeral.volumeClaimTemplate"):
            claim.setdefault("metadata", {})
            yield document, claim, f"{path}.volumes"


def _is_meant_for(claim: Obj, volume: Document) -> bool:
    """A claim that names a volume but no class gets the class of that volume."""
    spec = claim["spec"]
    if not spec_of(volume) or spec.get("volumeName", volume.name) != volume.name:
        return False
    if names_no_class(claim) and spec.get("volumeName"):
        spec["storageClassName"] = class_of(volume.obj)
    return not names_no_class(claim) and class_of(claim) == class_of(volume.obj)


def _has_wrong_name(plan: Plan, document: Document, claim: Obj, path: str) -> bool:
    """Return whether a claim misspells its volume or its class. A class can also exist only as a name on volumes."""
    specs = [each.get("spec") or {} for _, each, _ in _claims(plan)]
    volume = claim["spec"].get("volumeName")
    if volume and not plan.find("PersistentVolume", volume):
        used = {named("PersistentVolume", spec.get("volumeName", "")).key for spec in specs}
        if not may_supply(plan, document, f"{path}.volumeName", named("PersistentVolume", volume), used):
            return True
    name = class_of(claim)
    if not name or name in BUILT_IN or plan.find("StorageClass", name):
        return False
    used = {named("StorageClass", spec.get("storageClassName", "")).key for spec in specs}
    known = [*BUILT_IN, *(class_of(each.obj) for each in plan.of_kind("PersistentVolume") if spec_of(each))]
    return not may_supply(plan, document, f"{path}.storageClassName", named("StorageClass", name), used, known)


def _provision(plan: Plan, document: Document, claim: Obj, path: str) -> None:
    spec = claim["spec"]
    name = class_of(claim)
    removed = [spec.pop(field, None) for field in BINDING_FIELDS]
    if any(removed) or spec.get("storageClassName") == "":
        plan.assume(document, path, NEW_VOLUME)
    annotations_of(claim).pop(BETA_CLASS, None)
    if MANY_NODES.intersection(spec.get("accessModes", ())):
        _add_shares(plan, document, spec, f"{path}.accessModes")
    elif name := name or _default_class(plan):
        spec["storageClassName"] = name
        _provide_class(plan, document, name, f"{path}.storageClassName")
    else:
        spec["storageClassName"] = BUILT_IN[0]
        plan.assume(document, path, DEFAULT_CLASS)


def _provide_class(plan: Plan, document: Document, name: str, path: str) -> None:
    defined = plan.find("StorageClass", name)
    provisioner = defined.obj.get("provisioner", "") if defined else LOCAL_CLASSES.get(name, (name,))[0]
    is_local = provisioner in (*DIRECTORIES, NO_PROVISIONER) or "local" in provisioner
    cause = plan.assume(document, path, LOCAL_CLASS if is_local else ZONAL_CLASS, name=name)
    if name in BUILT_IN and not defined:
        return
    defined = defined or plan.add(cause, "storage.k8s.io/v1", "StorageClass", {"name": name})
    defined.obj.update(provisioner=LOCAL_PATH if is_local else DISK_DRIVER, volumeBindingMode=WAITS_FOR_CONSUMER)
    defined.obj.pop("allowedTopologies", None)


def _add_shares(plan: Plan, document: Document, spec: Obj, path: str) -> None:
    cause = plan.assume(document, path, SHARE)
    spec["storageClassName"] = f"{SHARED_CLASS}-{len(plan.documents)}"
    size = next(maps_at(spec, "resources.requests"), {}).get("storage", "1Gi")
    common = {"accessModes": spec["accessModes"], "storageClassName": spec["storageClassName"]}
    for number in range(spec_of(document).get("replicas", 1)):
        name = f"{spec['storageClassName']}-{number}"
        volume = {**common, "capacity": {"storage": size}, "nfs": _share(name)}
        plan.add(cause, "v1", "PersistentVolume", {"name": name}, spec=volume)


def _share(name: str) -> Obj:
    return {"server": "storage.example", "path": f"/{name}"}


def _default_class(plan: Plan) -> str:
    classes = plan.of_kind("StorageClass")
    return next((each.name for each in classes if annotations_of(each.obj).get(IS_DEFAULT_CLASS) == "true"), "")
