"""Upgrades the static Pods of a control plane node one at a time, and rolls all back if one does not come up."""

from datetime import UTC, datetime

from core.lib.kube.objects import Obj, annotations_of, condition
from core.lib.kube.wellknown import MIRROR
from core.lib.kubeadm import documents, manifests, paths
from core.linux.kernel.calls import System
from core.linux.programs.kubeadm import certs, node
from core.linux.programs.kubeadm.api import SYSTEM, Api
from core.linux.programs.kubeadm.node import KubeadmError

TIMEOUT = 300
CERTIFICATES = {
    manifests.ETCD: ("etcd-server", "etcd-peer", "etcd-healthcheck-client"),
    manifests.API_SERVER: ("apiserver", "apiserver-kubelet-client", "front-proxy-client", "apiserver-etcd-client"),
    manifests.CONTROLLER_MANAGER: ("controller-manager.conf",),
    manifests.SCHEDULER: ("scheduler.conf",),
}
PREFIX = "[upgrade/staticpods]"


def upgrade(api: Api, pods: dict[str, Obj], validity: float | None, *, with_etcd: bool) -> None:
    """Write new manifests, which drops any edits, and renew the certificates unless `validity` is None.

    The version of etcd is the same in every release.
    """
    system = api.system
    now = datetime.fromtimestamp(system.time(), UTC)
    backup = f"{paths.KUBERNETES}/tmp/kubeadm-backup-manifests-{now:%Y-%m-%d-%H-%M-%S}"
    replaced: dict[str, str] = {}
    try:
        for component, names in CERTIFICATES.items():
            if component == manifests.ETCD and not with_etcd:
                continue
            path = paths.manifest(component)
            node.say(system, f'{PREFIX} Preparing for "{component}" upgrade')
            if (old := node.read(system, path)) is None:
                raise KubeadmError(f"open {path}: no such file or directory")
            _renew(system, names, validity)
            if component not in pods or (new := documents.dump(pods[component])) == old:
                node.say(system, f"{PREFIX} Current and new manifests of {component} are equal, skipping upgrade")
                continue
            copy = f"{backup}/{component}.yaml"
            node.say(system, f'{PREFIX} Moving new manifest to "{path}" and backing up old manifest to "{copy}"')
            replaced[path] = old
            node.write(system, {copy: old})
            _replace(api, component, new, is_changed=_parsed(old) != pods[component])
    except KubeadmError as error:
        node.write(system, replaced)
        raise KubeadmError(
            "couldn't upgrade control plane. kubeadm has tried to recover everything into the earlier state. "
            f"Errors faced: {error}"
        ) from None
    _renew(system, ("admin.conf", "super-admin.conf"), validity)


def _renew(system: System, names: tuple[str, ...], validity: float | None) -> None:
    for name in names:
        if validity is not None and certs.renew_certificate(system, name, validity):
            node.say(system, f"{PREFIX} Renewing {name} certificate")


def _replace(api: Api, component: str, manifest: str, *, is_changed: bool) -> None:
    """The kubelet has restarted the component when its mirror Pod has another hash and is ready."""
    system, name = api.system, f"{component}-{node.machine(api.system).name}"
    before = annotations_of(api.find("pods", SYSTEM, name) or {"metadata": {}}).get(MIRROR)
    node.write(system, {paths.manifest(component): manifest})
    node.say(system, f"{PREFIX} Waiting for the kubelet to restart the component", f"{PREFIX} This can take up to 5m0s")

    def check() -> None:
        pod = api.send("get", "pods", SYSTEM, name)
        if is_changed and annotations_of(pod).get(MIRROR) == before:
            raise KubeadmError(f"static Pod hash for component {component} did not change")
        if (condition(pod, "Ready") or {}).get("status") != "True":
            raise KubeadmError(f"the Pod {name} is not ready")

    node.retry(system, check, TIMEOUT)
    node.say(system, f'{PREFIX} Component "{component}" upgraded successfully!')


def _parsed(manifest: str) -> Obj | None:
    try:
        return documents.load(manifest)
    except ValueError:
        return None
