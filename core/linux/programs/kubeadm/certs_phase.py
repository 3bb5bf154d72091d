"""The phase `certs` of `kubeadm init`. It keeps the files that exist, so you can provide your own certificate authority.

Upstream: `cmd/kubeadm/app/cmd/phases/init/certs.go`.
"""

from collections.abc import Mapping, Sequence

from core.lib.kubeadm import certificates, paths
from core.lib.kubeadm.certificates import LEAVES
from core.linux.kernel.calls import System
from core.linux.programs.kubeadm import certs, configuration, node
from core.linux.programs.options import Options

AUTHORITY_FILES = {file.replace("/", "-"): file for file in certificates.AUTHORITIES}
ACCOUNT_KEYS = "sa"
PHASES = (
    *("ca", "apiserver", "apiserver-kubelet-client"),
    *("front-proxy-ca", "front-proxy-client"),
    *("etcd-ca", "etcd-server", "etcd-peer", "etcd-healthcheck-client", "apiserver-etcd-client"),
    ACCOUNT_KEYS,
)
"""In kubeadm's order: each authority comes before the certificates that it signs."""


def generate(system: System, options: Options) -> None:
    """Run one of the PHASES, or all of them."""
    chosen = certs.choose(options, "init phase certs", {name: name for name in PHASES})
    configuration.refuse_mixing(options, certs.NAME_FLAGS)
    config = configuration.from_options(system, options)
    extra_names = certs.given_names(options) or config.extra_names
    if len(chosen) > 1:
        write_all(system, config.validity, extra_names)
    elif chosen[0] in LEAVES:
        certs.issue_missing(system, chosen, config.validity, extra_names)
    else:
        _write_shared(system, chosen[0], _new_shared_files(system))


def write_all(system: System, validity: float, extra_names: Sequence[str]) -> None:
    """Write the missing files of all PHASES. `extra_names` are for the API server's certificate."""
    node.say(system, f'[certs] Using certificateDir folder "{paths.PKI}"')
    new = _new_shared_files(system)
    for name in PHASES:
        if name in LEAVES:
            certs.issue_missing(system, [name], validity, extra_names)
        else:
            _write_shared(system, name, new)


def _new_shared_files(system: System) -> Mapping[str, str]:
    system.work(node.CERTIFICATE_UNITS * len(AUTHORITY_FILES))
    return certificates.new_shared_files(system.random().randbytes(16).hex(), system.time())


def _write_shared(system: System, name: str, new: Mapping[str, str]) -> None:
    """Write an authority or the service account keys, unless one file of the pair exists."""
    if name == ACCOUNT_KEYS:
        files = "sa.key", "sa.pub"
        generated, kept = 'Generating "sa" key and public key', 'Using the existing "sa" key'
    else:
        file = AUTHORITY_FILES[name]
        files = f"{file}.crt", f"{file}.key"
        generated, kept = f'Generating "{file}" certificate and key', f"Using existing {file} certificate authority"
    pair = [f"{paths.PKI}/{each}" for each in files]
    exists = any(system.kind_of(path) for path in pair)
    if not exists:
        node.write(system, {path: new[path] for path in pair})
    node.say(system, f"[certs] {kept if exists else generated}")
