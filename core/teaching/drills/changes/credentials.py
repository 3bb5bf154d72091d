"""Describes a node's certificates and kubeconfigs by what they permit, so that a renewal is not a change. Pure."""

from collections.abc import Iterator

from core.kubernetes.runtime.node_files import FileTree
from core.lib.kube.objects import Obj
from core.lib.kube.times import DAY
from core.lib.kubeadm import certificates, kubeconfig, paths, pki

SOON = 28 * DAY
READABLE_BY_OTHERS = 0o004
UNUSABLE = {"error": True}
SERVER_USAGES = {"apiserver": {"server"}, "etcd-peer": {"server", "client"}, "etcd-server": {"server", "client"}}


def certificates_in(files: FileTree, now: float) -> Iterator[tuple[str, Obj]]:
    """Yield the name and the fields of each key pair in kubeadm's PKI directory."""

    def read(name: str) -> str:
        return files.read(f"{paths.PKI}/{name}") or ""

    for name in certificates.AUTHORITIES:
        if key := files.stat(f"{paths.PKI}/{name}.key"):
            pair = pki.Pair(read(f"{name}.crt"), read(f"{name}.key"))
            fields = {"publicKeys": public_keys(pair.certificate), "keyMode": key.mode & READABLE_BY_OTHERS}
            yield name.replace("/", "-"), fields | _pair_fields(pair, pair.certificate, set(), now)
    for name, leaf in certificates.LEAVES.items():
        if not leaf.is_embedded and files.stat(leaf.path):
            pair = pki.Pair(read(f"{leaf.file}.crt"), read(f"{leaf.file}.key"))
            yield name, _pair_fields(pair, read(f"{leaf.authority}.crt"), SERVER_USAGES.get(name, {"client"}), now)
    if read("sa.key"):
        yield "sa", {"key": read("sa.key"), "publicKeys": read("sa.pub")}


def kubeconfigs_in(files: FileTree, now: float) -> Iterator[tuple[str, Obj]]:
    """Yield the name and the fields of each administrator's kubeconfig on a control plane node."""
    named = {name: certificates.LEAVES[f"{name}.conf"].path for name in ("admin", "super-admin")}
    for name, path in (named | {"root": paths.ROOT_KUBECONFIG}).items():
        if files.stat(path):
            yield name, kubeconfig_fields(files, path, now)


def kubeconfig_fields(files: FileTree, path: str, now: float) -> Obj:
    """Return where a kubeconfig connects, whom it trusts, and as whom it authenticates."""
    try:
        config = kubeconfig.load(path, files.read)
    except kubeconfig.KubeconfigError:
        return UNUSABLE
    user = _pair_fields(pki.Pair(config.certificate, config.key), config.authority, {"client"}, now)
    return {"server": config.server, "authority": public_keys(config.authority), "user": config.token or user}


def public_keys(pem: str) -> list[str]:
    """Return what identifies the authorities in a file."""
    try:
        return sorted(set(map(pki.public_key_hash, pki.parse_all(pem))))
    except pki.PkiError:
        return ["invalid"]


def _pair_fields(pair: pki.Pair, authorities: str, usages: set[str], now: float) -> Obj:
    try:
        certificate = pki.check_pair(*pair)
        issuer = pki.issuer_of(certificate, pki.parse_all(authorities))
    except pki.PkiError:
        return UNUSABLE
    profile = certificate.profile
    return {
        "subject": [profile.common_name, *sorted(profile.organizations)],
        "subjectAltName": dict.fromkeys(profile.hosts, True),
        "extendedKeyUsage": usages.issubset(profile.usages or usages),
        "basicConstraints": certificate.is_ca,
        "issuer": issuer is not None,
        "validity": certificate.not_after > now + SOON,
    }
