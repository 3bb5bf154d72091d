"""Runs a real kube-apiserver with a single etcd member on loopback ports."""

import os
import secrets
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator, Sequence
from contextlib import ExitStack, contextmanager
from pathlib import Path

import orjson
from cryptography.hazmat.primitives.asymmetric import rsa
from cryptography.hazmat.primitives.serialization import Encoding, NoEncryption, PrivateFormat

from bench.connection import HttpError, Kubeconfig
from tests.support.machine import ROOT, eventually
from tests.support.ports import free_port

PROGRAMS = ("etcd", "kube-apiserver")
PACKAGES = ("etcd", "kubernetes-server", "kubernetes-client")  # of conda-forge
TOOLS = ROOT / ".venv" / "bench-tools"


def find_programs(names: Sequence[str] = PROGRAMS) -> list[str]:
    """Return the paths of programs in PACKAGES. Install them into TOOLS unless they are there or on the PATH."""
    path = os.pathsep.join([os.environ["PATH"], str(TOOLS)])
    if not all(shutil.which(name, path=path) for name in names):
        _install(names)
    return [str(shutil.which(name, path=path)) for name in names]


def _install(names: Sequence[str]) -> None:
    if not shutil.which("micromamba"):
        sys.exit(f"Put {', '.join(names)} on the PATH, or micromamba, which installs them.")
    print(f"installing {', '.join(names)} from conda-forge", flush=True)
    TOOLS.mkdir(exist_ok=True)
    with tempfile.TemporaryDirectory(dir=TOOLS) as staging:
        folders = ["--root-prefix", f"{staging}/root", "--prefix", f"{staging}/env"]
        options = ["--quiet", "--yes", "--always-copy", "--override-channels", "--channel", "conda-forge"]
        subprocess.run(["micromamba", "create", *folders, *options, *PACKAGES], check=True, stdout=subprocess.DEVNULL)
        for name in names:
            Path(staging, "env", "bin", name).replace(TOOLS / name)


@contextmanager
def real_api_server() -> Iterator[Kubeconfig]:
    """Yield an administrator's kubeconfig. No controller runs, so the server does nothing but answer the benchmark."""
    etcd, api_server = find_programs()
    clients, peers = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
    port, token = free_port(), secrets.token_hex()
    etcd_flags = {
        "data-dir": "etcd",
        "listen-client-urls": clients,
        "advertise-client-urls": clients,
        "listen-peer-urls": peers,
        "initial-advertise-peer-urls": peers,
        "initial-cluster": f"default={peers}",
    }
    api_server_flags = {
        "etcd-servers": clients,
        "bind-address": "127.0.0.1",
        "advertise-address": "127.0.0.1",
        "endpoint-reconciler-type": "none",  # Endpoints cannot hold a loopback address
        "secure-port": str(port),
        "cert-dir": "pki",
        "token-auth-file": "tokens.csv",
        "authorization-mode": "Node,RBAC",
        "service-account-issuer": "https://kubernetes.default.svc",
        "service-account-key-file": "sa.key",
        "service-account-signing-key-file": "sa.key",
        "service-cluster-ip-range": "10.96.0.0/16",
    }
    with tempfile.TemporaryDirectory(prefix="cluster-viz-peer-") as name, ExitStack() as stack:
        folder = Path(name)
        key = rsa.generate_private_key(65537, 2048)
        (folder / "sa.key").write_bytes(key.private_bytes(Encoding.PEM, PrivateFormat.PKCS8, NoEncryption()))
        (folder / "tokens.csv").write_text(f"{token},bench,bench,system:masters\n")
        log, servers = stack.enter_context((folder / "log").open("wb")), []
        for program, flags in ((etcd, etcd_flags), (api_server, api_server_flags)):
            command = [program, *(f"--{flag}={value}" for flag, value in flags.items())]
            servers.append(stack.enter_context(subprocess.Popen(command, cwd=folder, stdout=log, stderr=log)))
            stack.callback(servers[-1].kill)
        kubeconfig = _kubeconfig(port, token)

        def is_ready() -> bool:
            assert all(server.poll() is None for server in servers), (folder / "log").read_text()[-3000:]
            try:
                return kubeconfig.connect().request("GET", "/readyz").status == 200
            except OSError, HttpError:
                return False

        eventually(is_ready, 120, 0.5)
        yield kubeconfig


def _kubeconfig(port: int, token: str) -> Kubeconfig:
    cluster = {"server": f"https://127.0.0.1:{port}", "insecure-skip-tls-verify": True}
    sections = {"cluster": cluster, "user": {"token": token}, "context": {"cluster": "peer", "user": "peer"}}
    config = {f"{section}s": [{"name": "peer", section: value}] for section, value in sections.items()}
    return Kubeconfig(orjson.dumps(config | {"current-context": "peer"}).decode())
