"""Generates the files of a Pod's service account volume when a process reads them.

Every Pod has this volume and few read it, so the kubelet requests no token for it and nothing is stored. The token is a
function of the Pod and the time: it changes when the kubelet would have renewed it.
"""

import random
from typing import NamedTuple

import orjson

from core.kubernetes.apiserver.access import tokens
from core.kubernetes.apiserver.access.authentication import AUDIENCES
from core.kubernetes.kubelet.pod.projected import RENEWED, TOKEN, atomic_layout, files_of, sources_of
from core.kubernetes.runtime.records import Container
from core.lib.kube.objects import Obj
from core.lib.kube.resources import home_of
from core.lib.kube.times import parse_timestamp
from core.linux.kernel.inodes import Tree
from core.models import ClusterObject
from core.models.store import store

CACHED_MAX = 512  # volumes


class Generated(NamedTuple):
    """A volume's files, and the time during which it has them."""

    files: Tree
    since: float
    until: float


class AccountFiles:
    """Implements `core.kubernetes.runtime.volumes.AccountFiles` for one cluster."""

    def __init__(self, cluster_id: int) -> None:
        self.cluster_id = cluster_id
        self._cache: dict[tuple[str, str], Generated] = {}

    def __call__(self, container: Container, volume: str, now: float) -> Tree:
        """Return the volume's files. It is empty if the Pod or its ServiceAccount was deleted before the first read."""
        key = container.pod_uid, volume
        known = self._cache.get(key)
        if known is None or not known.since <= now < known.until:
            known = self._generate(container, volume, now) or Generated(known.files if known else {}, now, now + 1)
            if len(self._cache) >= CACHED_MAX:
                del self._cache[next(iter(self._cache))]
            self._cache[key] = known
        return known.files

    def _generate(self, container: Container, name: str, now: float) -> Generated | None:
        namespace, _, pod_name = container.pod.partition("/")

        def find(resource: str, wanted: str) -> Obj | None:
            return stored_object(self.cluster_id, resource, home_of(resource, namespace), wanted)

        pod = find("pods", pod_name)
        if pod is None or pod["metadata"]["uid"] != container.pod_uid:
            return None
        volume: Obj = next((each for each in pod["spec"].get("volumes") or () if each["name"] == name), {})
        asked = next((source.asked for source in sources_of(volume) if source.kind == TOKEN), None)
        account = find("serviceaccounts", pod["spec"].get("serviceAccountName") or "default")
        if account is None or asked is None:
            return None
        created, period = parse_timestamp(pod["metadata"]["creationTimestamp"]), asked["expirationSeconds"] * RENEWED
        since = created + max(now - created, 0) // period * period
        bound = {"pod": {"name": pod_name, "uid": container.pod_uid}}
        if (node := find("nodes", pod["spec"].get("nodeName", ""))) is not None:
            bound["node"] = {"name": node["metadata"]["name"], "uid": node["metadata"]["uid"]}
        token = tokens.issue(
            store.cluster(self.cluster_id),
            account,
            audiences=[asked["audience"]] if asked.get("audience") else AUDIENCES,
            seconds=asked["expirationSeconds"],
            now=since,
            draw=random.Random(f"{container.pod_uid}:{since}"),
            bound=bound,
        )
        files = files_of(pod, volume, find, {f"{name}/{asked['path']}": token})
        if files is None:
            return None
        return Generated(atomic_layout(files, pod, since, in_memory=True), since, since + period)


def stored_object(cluster_id: int, resource: str, namespace: str, name: str) -> Obj | None:
    """Return an object as it is stored, without a request to the API server."""
    rows = ClusterObject.objects.filter(cluster_id=cluster_id, resource=resource, namespace=namespace, name=name)
    text = rows.values_list("value", flat=True).first()
    return None if text is None else orjson.loads(text)
