"""The host call behind etcdctl: finds the member at an address, checks the certificates, and runs the request.

Any process may make it. As with real etcd, a client certificate from the CA that the member trusts grants every request.
"""

from collections.abc import Callable
from typing import Any

from core.kubernetes.etcd.membership import TIMED_OUT, UNHEALTHY, Refused
from core.kubernetes.etcd.mvcc import COMPACTED
from core.kubernetes.etcd.space import FUTURE
from core.lib.kube import controlplane
from core.lib.kubeadm import pki
from core.linux.programs.servers.web import split_url
from core.simulator.engine.host_calls import etcd_keys, etcd_operations
from core.simulator.engine.host_calls.call import Call
from core.simulator.engine.host_calls.etcd_operations import Response, Serving, WaitForQuorum, open_transaction

METHODS: dict[str, Callable[..., Response]] = {
    "alarm disarm": etcd_operations.disarm,
    "alarm list": etcd_operations.list_alarms,
    "compaction": etcd_operations.compact,
    "defrag": etcd_operations.defragment,
    "get": etcd_keys.get,
    "member add": etcd_operations.add_member,
    "member list": etcd_operations.list_members,
    "member promote": etcd_operations.promote_member,
    "member remove": etcd_operations.remove_member,
    "move-leader": etcd_operations.move_leader,
    "snapshot": etcd_keys.snapshot,
    "status": etcd_operations.status,
    "watch": etcd_keys.watch,
}
FOR_LEARNER = "etcdserver: rpc not supported for learner"
CODES = {
    COMPACTED: "OutOfRange",
    FUTURE: "OutOfRange",
    UNHEALTHY: "Unavailable",
    FOR_LEARNER: "Unavailable",
    etcd_operations.NOT_FOUND: "NotFound",
}
"""The gRPC status of each error that is not `FailedPrecondition`."""

PREFACE, HANDSHAKE = "error reading server preface", "transport: authentication handshake failed"


def request(
    call: Call, *, address: str, port: int, tls: dict[str, Any] | None, method: str, parameters: dict[str, Any]
) -> Response:
    """Return the response, `error` with its `code`, or `retry` with the error of the connection, if it has one."""
    node = _node_at(call, address)
    server = call.engine.control_plane.server(node, controlplane.ETCD) if node else None
    urls = [split_url(url) for url in server.settings.get("client_urls", ())] if server else []
    schemes = {is_tls for _, listening, _, is_tls in urls if listening == port}
    if server is None or not schemes or (tls is None and all(schemes)):
        return {"retry": f"{PREFACE}: EOF"}
    if tls is not None and not any(schemes):
        return {"retry": f"{HANDSHAKE}: EOF"}
    if tls is not None and (problem := _handshake(server.settings, tls, call.now)):
        return {"retry": problem}
    version = str(call.engine.tasks.kernel.tasks[server.container].spec.application.get("version"))
    try:
        with open_transaction(call) as transaction:
            member = transaction.member(controlplane.target_on(controlplane.ETCD, node))
            if member is None or not member.runs:
                return {"retry": ""}
            serving = Serving(transaction, member, call.node, version)
            if serving.is_learner and method != "status" and not (method == "get" and parameters["serializable"]):
                raise Refused(FOR_LEARNER)
            try:
                return METHODS[method](serving, **parameters)
            except WaitForQuorum:
                return {"retry": ""}
    except Refused as error:
        message = str(error)
        return (
            {"retry": ""}
            if message == TIMED_OUT
            else {"error": message, "code": CODES.get(message, "FailedPrecondition")}
        )


def _node_at(call: Call, address: str) -> str:
    if address.startswith("127."):
        is_on_host = call.container is None or call.container.config.host_network
        return call.node if is_on_host and controlplane.is_control_plane(call.node) else ""
    node = controlplane.node_at(address)
    return node if node in call.engine.tasks.disks else ""


def _handshake(settings: dict[str, Any], tls: dict[str, Any], now: float) -> str:
    """Return why one side rejects the other's certificate, or nothing."""
    try:
        if not tls["skip_verify"]:
            if not pki.CERTIFICATE_BLOCK.search(tls["cacert"]):
                raise pki.PkiError("x509: certificate signed by unknown authority")
            pki.verify(settings["cert"], tls["cacert"], now, "server", tls["host"])
    except pki.PkiError as error:
        return f"{HANDSHAKE}: tls: failed to verify certificate: {error}"
    if not settings["client_cert_auth"]:
        return ""
    if not tls["cert"]:
        return f"{PREFACE}: remote error: tls: certificate required"
    try:
        pki.check_pair(tls["cert"], tls["key"])
        pki.verify(tls["cert"], settings["trusted_ca"], now, "client")
    except pki.PkiError as error:
        alerts = {"unknown authority": "unknown certificate authority", "has expired": "expired certificate"}
        alert = next((alert for cause, alert in alerts.items() if cause in str(error)), "bad certificate")
        return f"{PREFACE}: remote error: tls: {alert}"
    return ""
