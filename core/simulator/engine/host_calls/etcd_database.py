"""The host call that gives etcdutl the keys of a member's `db` file, which only names the member."""

from core.kubernetes.etcd import Transaction
from core.kubernetes.etcd.metadata import Metadata
from core.kubernetes.etcd.status import applied_revision
from core.lib.kube.controlplane import ETCD, is_control_plane, target_on
from core.linux.kernel.errors import HostCallError
from core.models import Revision
from core.simulator.engine.host_calls.call import Call
from core.simulator.engine.host_calls.etcd_keys import encode_snapshot
from core.simulator.engine.host_calls.etcd_operations import Response, Serving, open_transaction

NOT_HERE = "the db file of a member can be read only by root on a control plane node, or in the Pod of etcd"
GONE = "the simulator no longer has the keys of this db file; use a file from etcdctl snapshot save"


def read(call: Call, *, member: str = "", generation: int | None = None, copied: float | None = None) -> Response:
    """Return the `data` and `revision` that a member had when the file was `copied`, or has now. Raises HostCallError.

    Anyone can write a file that names a member, so the caller must be able to read a data directory anyway.
    """
    server = call.engine.control_plane.server(call.node, ETCD) if is_control_plane(call.node) else None
    is_etcd = server is not None and server.container == call.task.id
    if not is_etcd and not (call.is_privileged and is_control_plane(call.node)):
        raise HostCallError(NOT_HERE)
    with open_transaction(call) as transaction:
        revision = _last_revision(transaction, call.node, member, generation)
        if copied is not None:
            earlier = Revision.objects.filter(cluster=transaction.cluster, revision__lte=revision, time__lte=copied)
            revision = earlier.order_by("-revision").values_list("revision", flat=True).first() or -1
        if revision < transaction.cluster.forgotten:
            raise HostCallError(GONE)
        serving = Serving(transaction, transaction.members[0], call.node, "")
        return encode_snapshot(serving, revision) | {"revision": revision}


def _last_revision(transaction: Transaction, node: str, id: str, generation: int | None) -> int:
    """Return -1 for an unknown member. A file of an earlier release has no ID, and stands for the node's member."""
    metadata = Metadata.parse(transaction.cluster.etcd)
    if generation not in (None, metadata.generation):
        return next((each.revision for each in metadata.earlier if each.number == generation), -1)
    by_id = {metadata.identity(each).id: each for each in transaction.members}
    member = by_id.get(id) if id else transaction.member(target_on(ETCD, node))
    if member is None or member.hard_state.blank:
        return -1
    return applied_revision(transaction.cluster, member, transaction.members)
