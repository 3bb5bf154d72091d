"""The kubelet's API calls for volumes: it reports volumes in use, completes expansions, and requests tokens.

The kubelet adds a volume to its Node's `volumesInUse` before the mount, and removes it when no Pod needs it, so that
the attach/detach controller can detach it. File systems are expanded while the Pod runs.

Upstream: `GetVolumesInUse` in `pkg/kubelet/volumemanager`, and `NodeExpandVolume`. Ours has no loop of its own: the Pod
workers call it.
"""

from collections.abc import Callable, Container, Iterable, Mapping
from posixpath import normpath
from typing import Any

from core.kubernetes.client import Client, Informers, Recorder
from core.kubernetes.kubelet.pod.context import Find
from core.kubernetes.kubelet.pod.projected import TOKEN, files_in, key_in, projected_volumes, renewed_at, sources_of
from core.kubernetes.kubelet.pod.rules.attachment import volumes_needed
from core.kubernetes.kubelet.pod.rules.volumes import FAILED_MOUNT
from core.kubernetes.runtime.volumes import Content
from core.lib.kube.errors import ApiError
from core.lib.kube.objects import Obj, is_deleting, is_true
from core.lib.kube.quantities import whole
from core.lib.kube.resources import home_of
from core.lib.kube.storage import CLAIMS, RESIZE_PENDING, VOLUMES, claims_of, mounted_on, unique_name
from core.linux.kernel.encoding import from_text

NO_TOKEN = "failed to fetch token: {why}"
HAS_GROWN = 'MountVolume.NodeExpandVolume succeeded for volume "{volume}" {node}'


class VolumeManager:
    """Makes one kubelet's API calls for volumes. All its state is in the Node and the claims."""

    def __init__(self, node: str, client: Client, events: Recorder, informers: Informers) -> None:
        self.node = node
        self.client = client
        self.events = events
        self.informers = informers

    def finder(self, pod: Obj) -> Find:
        """Return a function that looks up a cached object by resource and name, in the Pod's namespace or cluster-wide."""
        namespace = pod["metadata"]["namespace"]
        return lambda resource, name: self.informers(resource).get(home_of(resource, namespace), name)

    def needed_by(self, pods: Iterable[Obj]) -> set[str]:
        """Return the unique names of the volumes that have to be attached for the Pods."""
        return {unique_name(volume) for pod in pods for volume in volumes_needed(pod, self.finder(pod))}

    async def report(self, pods: Iterable[Obj], admitted: Container[str]) -> None:
        """Set the Node's `volumesInUse` to the volumes of the Pods whose UID is in `admitted`. Raises ApiError."""
        node = self.informers("nodes").get("", self.node)
        here = [pod for pod in pods if pod["metadata"]["uid"] in admitted]
        needed = self.needed_by(here)
        if node is not None and sorted(needed) != mounted_on(node):
            patch = {"status": {"volumesInUse": sorted(needed) or None}}
            await self.client.patch("nodes", "", self.node, patch, subresource="status")

    async def grow(self, pod: Obj, resize: Callable[[str, int], None]) -> None:
        """Enlarge the file systems of a Pod's volumes whose disks have grown, with `resize(key, bytes)`. Raises ApiError."""
        find = self.finder(pod)
        for name in claims_of(pod).values():
            claim = find(CLAIMS, name)
            volume = find(VOLUMES, claim["spec"].get("volumeName", "")) if claim is not None else None
            if claim is None or volume is None or not is_true(claim, RESIZE_PENDING):
                continue
            status = {part: claim["status"][part] for part in ("phase", "accessModes")}
            await self.client.update_status(
                CLAIMS, {**claim, "status": {**status, "capacity": volume["spec"]["capacity"]}}
            )
            if "csi" in volume["spec"]:
                resize(volume["spec"]["csi"]["volumeHandle"], whole(volume["spec"]["capacity"]["storage"]))
            text = HAS_GROWN.format(volume=volume["metadata"]["name"], node=self.node)
            for obj in (pod, claim):
                self.events.normal(obj, "FileSystemResizeSuccessful", text)

    async def tokens(self, pod: Obj, content: Callable[[str], Content], now: float) -> dict[str, str]:
        """Return the ServiceAccount tokens for a Pod's volumes by `volume/path`, and renew any that are due. Raises
        ApiError.
        """
        found = {}
        for volume in projected_volumes(pod) if not is_deleting(pod) else ():
            for source in sources_of(volume):
                if source.kind != TOKEN:
                    continue
                path = source.asked["path"]
                has = (files_in(content(key_in(pod["metadata"]["uid"], volume)).files) or {}).get(
                    from_text(normpath(path))
                )
                old = has.data if has is not None else ""
                if not old or now >= renewed_at(old):
                    old = await self._new_token(pod, volume["name"], source.asked, old)
                found[f"{volume['name']}/{path}"] = old
        return found

    async def _new_token(self, pod: Obj, volume: str, asked: Mapping[str, Any], old: str) -> str:
        """Request a ServiceAccount token that is bound to the Pod. On failure, return `old` if there is one, or else
        raise.
        """
        meta = pod["metadata"]
        spec = {
            "audiences": [asked["audience"]] if asked.get("audience") else [],
            "expirationSeconds": asked["expirationSeconds"],
            "boundObjectRef": {"apiVersion": "v1", "kind": "Pod", "name": meta["name"], "uid": meta["uid"]},
        }
        request: Obj = {"apiVersion": "authentication.k8s.io/v1", "kind": "TokenRequest"}
        request |= {"metadata": {"namespace": meta["namespace"]}, "spec": spec}
        account = pod["spec"].get("serviceAccountName") or "default"
        try:
            response = await self.client.create("serviceaccounts", request, name=account, subresource="token")
        except ApiError as error:
            if old:
                return old
            why = FAILED_MOUNT.format(volume=volume, why=NO_TOKEN.format(why=error.message))
            self.events.warning(pod, "FailedMount", why)
            raise
        token: str = response["status"]["token"]
        return token
