"""Reads the certificates, keys and kubeconfigs that flags name, from the files of the container."""

from collections.abc import Callable, Iterable

from core.lib.kubeadm import kubeconfig, pki
from core.linux.kernel.calls import System
from core.linux.kernel.encoding import from_text, to_text
from core.linux.kernel.errors import SystemCallError
from core.linux.programs.control_plane.component import StartError
from core.linux.programs.control_plane.flags import Flags

CHECK_UNITS = 10  # of work, for parsing a file or verifying a signature
FILE_MAX = 1 << 16


def checked[T](system: System, action: Callable[[], T]) -> T:
    """Run `action` once, and record only its result, not the files that it reads. Raises StartError."""

    def run() -> tuple[T | None, str]:
        try:
            return action(), ""
        except (StartError, pki.PkiError, kubeconfig.KubeconfigError) as error:
            return None, from_text(str(error))

    result, error = system.once(run, "check")
    if error:
        raise StartError(error)
    return result  # type: ignore[return-value]


def read(system: System, path: str) -> str:
    """Return the text of a file. Raises StartError."""
    system.work(CHECK_UNITS)
    try:
        return to_text(system.read_file(path)[:FILE_MAX])
    except SystemCallError as error:
        raise StartError(f"open {to_text(path)}: {str(error).lower()}") from None


def require_files(system: System, flags: Flags, names: Iterable[str], prefix: str = "") -> None:
    """Raise StartError if one of these flags names a file that cannot be read."""
    for path in (path for name in names for path in flags.items_of(name)):
        try:
            read(system, path)
        except StartError as error:
            raise StartError(f"{prefix}{error}") from None


def read_pair(system: System, flags: Flags, certificate: str, key: str) -> str:
    """Return the certificate that a flag names, after checking its key; nothing without the flag. Raises PkiError."""
    if not flags.get(certificate):
        return ""
    pem = _read_pem(system, flags[certificate])
    pki.check_pair(pem, read(system, flags.get(key, "")))
    return pem


def read_authority(system: System, flags: Flags, name: str) -> str:
    """Return the CA certificates that a flag names; nothing without the flag. Raises StartError."""
    if not flags.get(name):
        return ""
    pem = _read_pem(system, flags[name])
    try:
        pki.parse(pem)
    except pki.PkiError:
        raise StartError("data does not contain any valid RSA or ECDSA certificates") from None
    return pem


def read_kubeconfig(system: System, path: str) -> kubeconfig.Kubeconfig:
    """Return the current context of a kubeconfig. Raises KubeconfigError, PkiError or StartError."""

    def read_or_none(file: str) -> str | None:
        if system.kind_of(from_text(file)) == "":
            return None
        text = read(system, from_text(file))
        system.work(len(text) // 256)
        return text

    loaded = kubeconfig.load(to_text(path), read_or_none)
    if loaded.certificate:
        pki.check_pair(loaded.certificate, loaded.key)
    return loaded


def rejection(pem: str, authority: str, now: float, usage: pki.Usage, host: str = "") -> str:
    """Return why a peer that trusts `authority` rejects a certificate, or nothing if it accepts it."""
    if not authority:
        return "x509: certificate signed by unknown authority"
    try:
        pki.verify(pem, authority, now, usage, host)
    except pki.PkiError as error:
        return from_text(str(error))
    return ""


def first_expiry(*pems: str) -> float | None:
    """Return when the first of these certificates expires. Empty ones are skipped."""
    return min((pki.parse(pem).not_after for pem in pems if pem), default=None)


def next_expiry(now: float, *pems: str) -> float | None:
    """Return when the next of these certificates expires that is still valid."""
    return min((time for time in map(first_expiry, pems) if time and time >= now), default=None)


def _read_pem(system: System, path: str) -> str:
    """Keep only the part that `pki` looks at, in ASCII, because the text is stored and sent."""
    return read(system, path)[: pki.PEM_MAX].encode("ascii", "replace").decode()
