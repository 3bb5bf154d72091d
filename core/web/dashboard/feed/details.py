"""The fields that `snapshot.json` has for scripts and that the page does not load (`?compact`)."""

from collections import Counter

from core.analysis.readmodel.hidden_components import etcd_shown
from core.journal.events import RoleChanged
from core.kubernetes.apiserver.server import ApiServer
from core.lib.kube.objects import condition
from core.models import Cluster, Revision
from core.web.dashboard.feed.reading import BEHIND_MAX
from core.web.dashboard.feed.snapshot import HISTORY, Picture

MEMBER_DETAILS = ("vote", "applied", "log", "match", "next", "sending", "client_url")


def with_details(snapshot: Picture, server: ApiServer) -> Picture:
    """Add the details to a snapshot of the present, in place."""
    members = {member["name"]: member for member in etcd_shown(Cluster.read(server.cluster_id))["members"]}
    for member in snapshot["status"]["etcd"]["members"]:
        member |= {name: members.get(member["name"], {}).get(name) for name in MEMBER_DETAILS}
    if nodes := snapshot["objects"]["nodes"]["key"]:
        snapshot["objects"]["nodes"]["ready"] = [_ready_status(server, name) for name in nodes]
    for event in snapshot["journal"]:
        if event["k"] == RoleChanged.kind:
            event.setdefault("leader", None)
    snapshot["counts"] = _changes_per_second(server.cluster_id, snapshot["at"][0], snapshot["now"])
    return snapshot


def _ready_status(server: ApiServer, name: str) -> str:
    ready = condition(server.cache.get("nodes", "", name) or {}, "Ready")
    return str((ready or {}).get("status", "Unknown"))


def _changes_per_second(cluster_id: int, revision: int, now: float) -> list[tuple[int, int]]:
    recent = Revision.objects.filter(cluster_id=cluster_id, revision__gt=revision - BEHIND_MAX, time__gte=now - HISTORY)
    return sorted(Counter(map(int, recent.values_list("time", flat=True))).items())
