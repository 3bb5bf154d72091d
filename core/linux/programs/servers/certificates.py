"""The certificates that a server has loaded, and presents to its clients."""

from core.lib.kubeadm import pki
from core.linux.kernel.calls import System
from core.linux.kernel.tls import STATE_KEY
from core.linux.programs.control_plane import credentials
from core.linux.programs.control_plane.component import StartError
from core.linux.programs.servers.lifecycle import publish


def load_key_pair(system: System, certificate_path: str, key_path: str) -> str:
    """Present a certificate on every port of this process. Return the error of `tls.LoadX509KeyPair`, if any."""

    def load() -> str:
        pem = credentials.read(system, certificate_path)
        pki.check_pair(pem, credentials.read(system, key_path))
        return chain_in(pem)

    try:
        publish(system, **{STATE_KEY: {"": credentials.checked(system, load)}})
    except StartError as error:
        return str(error)
    return ""


def chain_in(text: str) -> str:
    """Return the certificates of a file, without a private key that it may also hold."""
    return "\n".join(pki.CERTIFICATE_BLOCK.findall(text[: pki.PEM_MAX]))
