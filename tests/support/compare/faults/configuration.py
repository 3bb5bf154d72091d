"""The certificates, kubeconfigs and flags of the real control plane. Every address is on loopback."""

import secrets
import time
from pathlib import Path

import orjson

from core.lib.kubeadm import pki
from tests.support.ports import free_port

MEMBERS = ("etcd-0", "etcd-1", "etcd-2")
LEASE_HOLDERS = ("controller-manager", "scheduler")
USERS = {
    "admin": ("admin", ("system:masters",)),
    "scheduler.conf": ("system:kube-scheduler", ()),
    "controller-manager.conf": ("system:kube-controller-manager", ()),
}
CERTIFICATES = ("apiserver", "apiserver-etcd-client", "etcd", "etcd-peer", *USERS)
QUOTA = 16 << 20

Flags = dict[str, object]


class Configuration:
    """Writes the files into `folder`. `flags` are those of each process, with paths relative to it."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder
        self.urls = {name: f"https://127.0.0.1:{free_port()}" for name in (*MEMBERS, "apiserver")}
        self.peer_urls = {name: f"https://127.0.0.1:{free_port()}" for name in MEMBERS}
        self._authority = pki.new_authority("ca", secrets.token_hex(), time.time())
        (folder / "ca.crt").write_text(self._authority.certificate)
        for name in CERTIFICATES:
            self.issue(name, pki.YEAR)
        for name in USERS:
            self._write_kubeconfig(name)
        self.flags = {name: self._member(name) for name in MEMBERS} | {"apiserver": self._api_server()}
        for name in LEASE_HOLDERS:
            self.flags[name] = {"kubeconfig": f"{name}.conf", "secure-port": 0}
        self.flags["controller-manager"] |= {"controllers": "serviceaccount", "use-service-account-credentials": True}

    def issue(self, name: str, seconds: float) -> None:
        profile = pki.Profile(*USERS.get(name, (name, ())), ("server", "client"), ("127.0.0.1",))
        pair = pki.issue(self._authority, profile, time.time(), seconds)
        (self.folder / f"{name}.crt").write_text(pair.certificate)
        (self.folder / f"{name}.key").write_text(pair.key)

    def _write_kubeconfig(self, name: str) -> None:
        sections = {
            "cluster": {"server": self.urls["apiserver"], "certificate-authority": "ca.crt"},
            "user": {"client-certificate": f"{name}.crt", "client-key": f"{name}.key"},
            "context": {"cluster": "real", "user": "real"},
        }
        config = {f"{section}s": [{"name": "real", section: value}] for section, value in sections.items()}
        (self.folder / name).write_bytes(orjson.dumps(config | {"current-context": "real"}))

    def _member(self, name: str) -> Flags:
        peer = "etcd-peer" if name == MEMBERS[0] else "etcd"
        return {
            "name": name,
            "data-dir": name,
            "listen-client-urls": self.urls[name],
            "advertise-client-urls": self.urls[name],
            "listen-peer-urls": self.peer_urls[name],
            "initial-advertise-peer-urls": self.peer_urls[name],
            "initial-cluster": ",".join(map("=".join, self.peer_urls.items())),
            "pre-vote": True,  # the default since etcd 3.5
            "quota-backend-bytes": QUOTA,
            "cert-file": "etcd.crt",
            "key-file": "etcd.key",
            "client-cert-auth": True,
            "trusted-ca-file": "ca.crt",
            "peer-cert-file": f"{peer}.crt",
            "peer-key-file": f"{peer}.key",
            "peer-client-cert-auth": True,
            "peer-trusted-ca-file": "ca.crt",
        }

    def _api_server(self) -> Flags:
        return {
            "etcd-servers": self.urls[MEMBERS[0]],
            "etcd-cafile": "ca.crt",
            "etcd-certfile": "apiserver-etcd-client.crt",
            "etcd-keyfile": "apiserver-etcd-client.key",
            "bind-address": "127.0.0.1",
            "advertise-address": "127.0.0.1",
            "endpoint-reconciler-type": "none",  # Endpoints cannot hold a loopback address
            "secure-port": self.urls["apiserver"].rpartition(":")[2],
            "tls-cert-file": "apiserver.crt",
            "tls-private-key-file": "apiserver.key",
            "client-ca-file": "ca.crt",
            "authorization-mode": "Node,RBAC",
            "service-account-issuer": "https://kubernetes.default.svc",
            "service-account-key-file": "admin.key",
            "service-account-signing-key-file": "admin.key",
            "service-cluster-ip-range": "10.96.0.0/16",
        }
