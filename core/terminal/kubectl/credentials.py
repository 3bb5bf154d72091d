"""Decides whom a kubeconfig's credentials stand for in the terminal's cluster. No other server is ever contacted."""

from dataclasses import replace
from typing import NamedTuple

from core.lib.kube.controlplane import node_name
from core.lib.kube.errors import NotConnected, Unauthorized
from core.lib.kube.requests import User
from core.lib.kubeadm import paths, pki
from core.simulator.engine.clock import WallClock
from core.simulator.engine.nodes.client_certificates import NOT_LOGGED_IN, certificate_user, instance_authority
from core.simulator.engine.nodes.volume_contents import stored_node_files
from core.terminal.kubectl.client import Client

OWN_TOKEN = "simulated-terminal-login"
"""Stands for the person at the terminal. It is not a secret, and the API server does not know it."""
UNTRUSTED = f"Unable to connect to the server: tls: failed to verify certificate: {pki.UNKNOWN_AUTHORITY}"


class Credentials(NamedTuple):
    """What a command connects with. Certificates and the key are PEM, and what is not set is empty."""

    server: str
    authority: str
    user: str
    certificate: str
    key: str
    token: str
    is_insecure: bool

    @property
    def is_own(self) -> bool:
        """Whether they stand for the person at the terminal."""
        return self.token == OWN_TOKEN and not self.certificate

    def trusts(self, authority: str) -> bool:
        """Return whether the client accepts a server whose certificate is from `authority`."""
        return self.is_insecure or (bool(authority.strip()) and authority.strip() in self.authority)


def authenticate(client: Client, credentials: Credentials) -> User:
    """Return the user of credentials. `client` is that of the person at the terminal. Raises ApiError."""
    cluster, wall = client.entry.cluster, WallClock().wall()
    node_authority = stored_node_files(cluster.pk, node_name(1)).read(paths.CA) or "" if cluster.is_kubeadm else ""
    if not any(map(credentials.trusts, (instance_authority(), node_authority))):
        raise NotConnected(UNTRUSTED, UNTRUSTED)
    if credentials.is_own:
        return client.user
    try:
        if credentials.certificate:
            user = certificate_user(
                cluster.pk, credentials.certificate, node_authority, client.clock.cluster_time, wall
            )
        else:
            user = client.entry.server.authenticate({"Authorization": f"Bearer {credentials.token}"}, wall)
    except Unauthorized:
        client.entry.server.record_typed(client.entry.server.request_journal.failed_login())
        raise NotConnected(NOT_LOGGED_IN, NOT_LOGGED_IN) from None
    return replace(user, is_instructor=client.user.is_instructor)
