"""`kubeadm kubeconfig user`: prints a kubeconfig with a new client certificate."""

from core.lib.kube.go.duration import parse_duration
from core.lib.kube.requests import NODE
from core.lib.kubeadm import kubeconfig, paths, pki
from core.lib.kubeadm.config import ENDPOINT
from core.linux.kernel.calls import System
from core.linux.programs.kubeadm import configuration, node
from core.linux.programs.kubeadm.node import KubeadmError
from core.linux.programs.options import Options

NAME_MAX = 64  # characters that pki keeps of a name
NO_ROTATION = f"a simulated kubelet does not recreate {paths.KUBELET_CLIENT}, so keep the certificate in its kubeconfig"


def print_kubeconfig(system: System, options: Options) -> None:
    """Sign the certificate with the cluster's CA on this node."""
    if not (name := options.get("client-name")):
        raise KubeadmError('required flag(s) "client-name" not set')
    validity = configuration.from_options(system, options).validity
    if "validity-period" in options:
        validity = parse_duration(options.get("validity-period"))
    groups = tuple(group for value in options.all("org") for group in value.split(",") if group)
    if any(len(each) > NAME_MAX for each in (name, *groups)):
        system.not_simulated(f"a name of more than {NAME_MAX} characters in a certificate")
    authority = pki.Pair(_read_authority(system, "crt"), _read_authority(system, "key"))
    now = system.time()
    system.work(node.CERTIFICATE_UNITS)
    try:
        pair = pki.issue(authority, pki.Profile(name, groups, ("client",)), now, validity)
    except ValueError as error:
        raise KubeadmError(f"failure while creating {name} client certificate: {error}") from None
    node.say(system, kubeconfig.with_certificate(f"https://{ENDPOINT}", authority.certificate, name, pair))
    if name.startswith(NODE):
        node.notice(system, NO_ROTATION)


def _read_authority(system: System, suffix: str) -> str:
    path = f"{paths.PKI}/ca.{suffix}"
    if (text := node.read(system, path)) is None:
        raise KubeadmError(f"the CA files couldn't be loaded: open {path}: no such file or directory")
    return text
