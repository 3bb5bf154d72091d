"""`kubeadm certs check-expiration` and `renew`, and the certificates and kubeconfigs that `kubeadm init` issues."""

from collections.abc import Sequence
from datetime import UTC, datetime
from functools import partial

from core.lib.kube.times import DAY
from core.lib.kubeadm import certificates, customization, paths, pki
from core.lib.kubeadm.certificates import AUTHORITIES, LEAVES, Leaf
from core.linux.kernel.calls import System
from core.linux.programs.kubeadm import configuration, node
from core.linux.programs.kubeadm.api import Api
from core.linux.programs.kubeadm.node import KubeadmError
from core.linux.programs.options import Options
from core.linux.programs.times import MONTHS

NAME_FLAGS = ("apiserver-advertise-address", "apiserver-cert-extra-sans")
RESTART = (
    "Done renewing certificates. You must restart the kube-apiserver, kube-controller-manager, kube-scheduler and etcd, "
    "so that they can use the new certificates."
)


def check_expiration(system: System, options: Options) -> None:
    """Print a table of the certificates, and one of their authorities."""
    _read_validity(system, options, "check-expiration")
    now = system.time()

    def row(name: str, leaf: Leaf, *authority: str) -> list[str]:
        system.work(node.CERTIFICATE_UNITS)
        try:
            found = certificates.read_certificate(leaf, partial(node.read, system))
        except ValueError as error:
            raise KubeadmError(f"failed to load existing certificate {name}: {error}") from None
        if found is None:
            return [f"!MISSING! {name}", *[""] * (3 + len(authority))]
        is_external = not system.kind_of(f"{paths.PKI}/{leaf.authority}.key")
        end = datetime.fromtimestamp(found.not_after, UTC)
        expires = f"{MONTHS[end.month - 1][:3]} {end:%d, %Y %H:%M} UTC"
        return [name, expires, short_duration(found.not_after - now), *authority, "yes" if is_external else "no"]

    leaves = [row(name, leaf, leaf.authority.replace("/", "-")) for name, leaf in LEAVES.items()]
    authorities = [row(file.replace("/", "-"), Leaf(file, file, "")) for file in AUTHORITIES]
    node.say(
        system,
        *node.table(
            [["CERTIFICATE", "EXPIRES", "RESIDUAL TIME", "CERTIFICATE AUTHORITY", "EXTERNALLY MANAGED"], *leaves]
        ),
        "",
        *node.table([["CERTIFICATE AUTHORITY", "EXPIRES", "RESIDUAL TIME", "EXTERNALLY MANAGED"], *authorities]),
    )


def renew(system: System, options: Options) -> None:
    """Issue certificates again, with the subjects and names that they have."""
    chosen = choose(options, "certs renew", {name: name for name in LEAVES})
    validity = _read_validity(system, options, "renew")
    for name in chosen:
        purpose = LEAVES[name].purpose
        node.say(system, f"{purpose} renewed" if renew_certificate(system, name, validity) else f"MISSING! {purpose}")
    if len(chosen) > 1:
        node.say(system, "", RESTART)


def renew_certificate(system: System, name: str, validity: float) -> bool:
    """Renew one of the LEAVES. Return whether it exists."""
    now = system.time()
    system.work(node.CERTIFICATE_UNITS)
    try:
        files = certificates.renewed_files(LEAVES[name], partial(node.read, system), now, validity)
    except ValueError as error:
        raise KubeadmError(f"failed to renew certificate {name}: {error}") from None
    node.write(system, files)
    return bool(files)


def given_names(options: Options) -> list[str]:
    """Return the names that flags add to the API server's certificate."""
    given = [name for flag in NAME_FLAGS for value in options.all(flag) for name in value.split(",") if name]
    try:
        customization.check_names(given)
    except ValueError as error:
        raise KubeadmError(str(error)) from None
    return given


def generate_kubeconfigs(system: System, options: Options) -> None:
    """Write the kubeconfigs that are missing."""
    offered = {name.removesuffix(".conf"): name for name, leaf in LEAVES.items() if leaf.is_embedded}
    issue_missing(system, choose(options, "init phase kubeconfig", offered), pki.YEAR)


def issue_missing(system: System, names: list[str], validity: float, extra_names: Sequence[str] = ()) -> None:
    """Issue those of the LEAVES whose files do not exist, with the authorities on this node."""
    now, machine = system.time(), node.machine(system)
    for name in names:
        leaf = LEAVES[name]
        extra = extra_names if name == "apiserver" else ()
        if system.kind_of(leaf.path):
            _check_names(system, leaf, extra)
            kept = f'[kubeconfig] Using existing kubeconfig file: "{leaf.path}"'
            node.say(system, kept if leaf.is_embedded else f"[certs] Using existing {name} certificate and key on disk")
            continue
        authority = (f"{paths.PKI}/{leaf.authority}.{suffix}" for suffix in ("crt", "key"))
        shared = {path: node.read(system, path) or "" for path in authority}
        system.work(node.CERTIFICATE_UNITS)
        try:
            node.write(system, certificates.leaf_files(name, shared, machine, now, validity, extra))
        except pki.PkiError as error:
            raise KubeadmError(f"couldn't load CA certificate {leaf.authority}: {error}") from None
        written = f'[kubeconfig] Writing "{name}" kubeconfig file'
        node.say(system, written if leaf.is_embedded else f'[certs] Generating "{leaf.file}" certificate and key')


def _check_names(system: System, leaf: Leaf, names: Sequence[str]) -> None:
    """kubeadm never replaces a certificate, so it fails if the existing one lacks a name."""
    if not names:
        return
    try:
        hosts = pki.parse(node.read(system, leaf.path) or "").profile.hosts
    except pki.PkiError as error:
        raise KubeadmError(f"failure loading {leaf.file} certificate: {error}") from None
    if missing := next((name for name in names if name not in hosts), ""):
        problem = f"x509: certificate is valid for {', '.join(hosts)}, not {missing}"
        raise KubeadmError(f"certificate {leaf.file} is invalid: {problem}")


def short_duration(seconds: float) -> str:
    """Return a duration in its largest whole unit, as `364d`, or `<invalid>` if it is over."""
    if seconds < -1:
        return "<invalid>"
    units = (("y", pki.YEAR), ("d", DAY), ("h", 3600), ("m", 60))
    unit, size = next(((unit, size) for unit, size in units if seconds > size), ("s", 1))
    return f"{max(int(seconds // size), 0)}{unit}"


def choose(options: Options, command: str, offered: dict[str, str]) -> list[str]:
    """Return the values of `offered` that the operand stands for."""
    word = "".join(options.operands)
    if word == "all":
        return list(offered.values())
    if word not in offered:
        problem = f'unknown command "{word}" for "kubeadm {command}"' if word else "subcommand is required"
        raise KubeadmError(f"{problem}\nAvailable commands: {', '.join(('all', *offered))}")
    return [offered[word]]


def _read_validity(system: System, options: Options, prefix: str) -> float:
    """Return how long new certificates are valid. The commands must also work while the API is down."""
    if "config" in options:
        return configuration.from_options(system, options).validity
    validity: float = pki.YEAR
    if system.kind_of(paths.ADMIN_CONF):
        node.say(system, f"[{prefix}] {configuration.READING}")
        try:
            validity = configuration.from_cluster(Api.load(system, paths.ADMIN_CONF)).validity
        except KubeadmError:
            fallback = "Error reading configuration from the Cluster. Falling back to default configuration"
            node.say(system, f"[{prefix}] {fallback}")
        node.say(system, "")
    return validity
