"""Checks the kubelet's kubeconfig: whether the kubelet starts with it, and whether the API server then accepts it.

Simplified: the kubelet does this once, when it starts. Its certificate counts as rotated in time while it runs.
"""

from collections.abc import Callable, Sequence
from typing import NamedTuple
from urllib.parse import urlsplit

from core.kubernetes.kubelet.startup.options import OptionError
from core.kubernetes.runtime.node_files import FileTree
from core.lib.kube.requests import ANONYMOUS, MASTERS, NODE, NODES
from core.lib.kube.times import timestamp
from core.lib.kubeadm import kubeconfig, pki
from core.lib.kubeadm.certificates import CLUSTER_ADMINS
from core.lib.kubeadm.kubeconfig import Kubeconfig, KubeconfigError

UNKNOWN_AUTHORITY = f"tls: failed to verify certificate: {pki.UNKNOWN_AUTHORITY}"
ADMINISTRATORS = frozenset((MASTERS, CLUSTER_ADMINS))
NO_BOOTSTRAP = "cluster-viz: TLS bootstrapping is not simulated; use kubeadm join"


class ApiServer(NamedTuple):
    """The API server's addresses and credentials, against which a kubelet's kubeconfig is checked.

    addresses     each `host:port` at which the API is served
    authorities   returns the PEM files of the cluster's CA, as the control plane has them
    token         that the API server accepts from a node; empty if it takes only certificates
    """

    addresses: Sequence[str]
    authorities: Callable[[], Sequence[str]]
    token: str = ""


class BadKubeconfig(OptionError):
    """The kubelet cannot start because its kubeconfig is unusable. `cause` is an underlying error to log first."""

    def __init__(self, message: str, cause: str = "") -> None:
        super().__init__(message)
        self.cause = cause


def load_kubeconfig(files: FileTree, path: str, bootstrap: str, now: float) -> Kubeconfig:
    """Return the kubeconfig. Without a valid one, a kubelet turns to its `bootstrap` file. Raises BadKubeconfig."""
    try:
        config = kubeconfig.load(path, files.read)
        if config.authority:
            pki.parse(config.authority)
        certificate = pki.check_pair(config.certificate, config.key) if config.certificate else None
    except (KubeconfigError, pki.PkiError) as error:
        if not bootstrap:
            raise BadKubeconfig(f"invalid kubeconfig: {error}") from None
        cause = f"unable to read existing bootstrap client config from {path}: {error}" if files.stat(path) else ""
    else:
        if certificate is None or now <= certificate.not_after or not bootstrap:
            return config
        expired = timestamp(certificate.not_after).replace("T", " ").replace("Z", " +0000 UTC")
        cause = f"part of the existing bootstrap client certificate in {path} is expired: {expired}"
    why = NO_BOOTSTRAP if files.stat(bootstrap) else f"stat {bootstrap}: no such file or directory"
    raise BadKubeconfig(f"unable to load bootstrap kubeconfig: {why}", cause)


def api_error(config: Kubeconfig, node: str, server: ApiServer, now: float) -> str:
    """Return the error that each of the kubelet's requests gets, or nothing if the API server serves them."""
    if why := _dial_error(config.server, server.addresses) or _tls_error(config, server):
        return f'Get "{config.server}/api/v1/nodes/{node}": {why}'
    if server.token and config.token == server.token:
        return ""
    if not config.certificate:
        return "Unauthorized" if config.token else _forbidden(node, ANONYMOUS.name)
    try:
        profile = pki.verify(config.certificate, config.authority, now, "client").profile
    except pki.PkiError:
        return "Unauthorized"
    is_node = profile.common_name == NODE + node and NODES in profile.organizations
    return (
        "" if is_node or ADMINISTRATORS.intersection(profile.organizations) else _forbidden(node, profile.common_name)
    )


def _dial_error(url: str, addresses: Sequence[str]) -> str:
    try:
        parts = urlsplit(url if "://" in url else f"https://{url}")
        host, port = parts.hostname or "", parts.port or 443
    except ValueError:
        return "invalid URL"
    if f"{host}:{port}" in addresses:
        return "" if parts.scheme == "https" else "Client sent an HTTP request to an HTTPS server."
    if host in ("localhost", "127.0.0.1") or any(each.startswith(f"{host}:") for each in addresses):
        return f"dial tcp {host}:{port}: connect: connection refused"
    if pki.is_address(host):
        return f"dial tcp {host}:{port}: connect: no route to host"
    return f"dial tcp: lookup {host}: no such host"


def _tls_error(config: Kubeconfig, server: ApiServer) -> str:
    """Return the TLS error if the kubeconfig does not trust the cluster's CA, or else an empty string.

    If the control plane has lost its CA file, any CA passes.
    """
    if not config.authority:
        return UNKNOWN_AUTHORITY
    real = [key for pem in server.authorities() for key in _keys(pem)]
    return UNKNOWN_AUTHORITY if real and not set(real).intersection(_keys(config.authority)) else ""


def _keys(pem: str) -> list[str]:
    try:
        return [pki.public_key_hash(each) for each in pki.parse_all(pem)]
    except pki.PkiError:
        return []


def _forbidden(node: str, user: str) -> str:
    return (
        f'nodes "{node}" is forbidden: User "{user}" cannot get resource "nodes" in API group "" at the cluster scope'
    )
