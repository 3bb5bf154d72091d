"""curl's `--cert` and `--key`.

Simulated TLS has no handshake in which a client could prove that it has a key. So curl sends both files in a header,
only to the API server, which checks that they match.
"""

from urllib.parse import quote

from core.lib.kubeadm import pki
from core.linux.kernel.calls import System
from core.linux.programs.clients.urls import read_input
from core.linux.programs.options import Options

HEADER = "simulated-client-certificate"


def certificate_header(system: System, options: Options, fd: int) -> tuple[str, str]:
    """Return the header for a TLS connection. Raises ValueError with curl's message."""
    path = options.get("E")
    key_path = options.get("key", path)
    certificate, key = ((read_input(system, each) or "")[: pki.PEM_MAX] for each in (path, key_path))
    if not (blocks := pki.CERTIFICATE_BLOCK.findall(certificate)):
        raise ValueError(f"could not load PEM client certificate from {path}")
    try:
        pki.check_pair(certificate, key)
    except pki.PkiError:
        raise ValueError(f"unable to set private key file: '{key_path}' type PEM") from None
    server = system.handshake(fd)
    if server is None or "kubernetes.default.svc" not in server.names:
        system.not_simulated("a client certificate for a server other than the API server")
    return HEADER, f"{quote(blocks[0])} {quote(key)}"
