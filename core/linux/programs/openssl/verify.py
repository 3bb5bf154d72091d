"""`openssl verify`: checks that certificates lead to a trusted root, and are valid now."""

from core.lib.kubeadm import pki
from core.lib.kubeadm.pki import Certificate
from core.linux.kernel.encoding import from_text
from core.linux.programs.openssl import certificate_text as text
from core.linux.programs.openssl.invocation import PARSE_UNITS, Invocation, OpensslError
from core.linux.programs.openssl.signing import load_certificate


def verify(call: Invocation) -> int:
    """Return 2 if a certificate is rejected."""
    system, status = call.system, 0
    trusted, untrusted = _bundle(call, "CAfile"), _bundle(call, "untrusted")
    for path in call.options.operands or [""]:
        system.work(PARSE_UNITS * len(trusted + untrusted) ** 2)
        try:
            chain = _chain(load_certificate(call, path, "certificate file"), trusted + untrusted)
            now = None if "no_check_time" in call.options else system.time()
            if problems := _problems(chain, trusted, now):
                raise OpensslError(from_text("\n".join(problems)) + f"\nerror {path or 'stdin'}: verification failed")
            system.print(f"{path or 'stdin'}: OK")
        except OpensslError as error:
            system.print(str(error), 2)
            status = 2
    return status


def _bundle(call: Invocation, option: str) -> list[Certificate]:
    try:
        return pki.parse_all(call.read(call.options.get(option))) if option in call.options else []
    except OpensslError, pki.PkiError:
        raise OpensslError(f"Error loading file {call.options.get(option)}") from None


def _chain(certificate: Certificate, issuers: list[Certificate]) -> list[Certificate]:
    chain = [certificate]
    while (issuer := pki.issuer_of(chain[-1], issuers)) is not None and issuer not in chain:
        chain.append(issuer)
    return chain


def _problems(chain: list[Certificate], trusted: list[Certificate], now: float | None) -> list[str]:
    def problem(code: int, depth: int, message: str) -> str:
        return f"{text.name(chain[depth].x509.subject)}\nerror {code} at {depth} depth lookup: {message}"

    last, root = len(chain) - 1, chain[-1]
    if root.x509.issuer != root.x509.subject:
        if last and root in trusted:
            return [problem(2, last, "unable to get issuer certificate")]
        return [problem(20, last, "unable to get local issuer certificate")]
    if root not in trusted and last:
        return [problem(19, last, "self-signed certificate in certificate chain")]
    if root not in trusted:
        return [problem(18, 0, "self-signed certificate")]
    if now is None:
        return []
    found = []
    for depth in range(last, -1, -1):
        if now < chain[depth].not_before:
            found.append(problem(9, depth, "certificate is not yet valid"))
        if now > chain[depth].not_after:
            found.append(problem(10, depth, "certificate has expired"))
    return found
