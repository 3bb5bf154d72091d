"""How a machine that knows only an address, a token and a hash comes to trust the cluster's certificate authority."""

import re

from core.lib.kube.bootstraptokens import SIGNATURE, TOKEN, Token, signature
from core.lib.kubeadm import kubeconfig, pki
from core.lib.kubeadm.kubeconfig import Kubeconfig
from core.linux.kernel.calls import System
from core.linux.programs.kubeadm import node
from core.linux.programs.kubeadm.api import Api, RequestError
from core.linux.programs.kubeadm.node import KubeadmError
from core.linux.programs.options import Options

TIMEOUT = 300
HASH, UNSAFE = "discovery-token-ca-cert-hash", "discovery-token-unsafe-skip-ca-verification"


def validate(options: Options) -> None:
    """Raise KubeadmError if the arguments of `kubeadm join` are incomplete or malformed."""
    token, endpoint = options.get("token"), "".join(options.operands)
    if not token:
        raise KubeadmError('discovery: Invalid value: "": bootstrapToken or file must be set')
    field = "discovery.bootstrapToken"
    if not re.fullmatch(r"[a-z0-9.-]{1,253}:[0-9]{1,5}", endpoint):
        raise KubeadmError(f'{field}.apiServerEndpoint: Invalid value: "{endpoint}": missing port in address')
    if not TOKEN.fullmatch(token):
        raise KubeadmError(f'{field}.token: Invalid value: "{token}": the bootstrap token is invalid')
    if HASH not in options and UNSAFE not in options:
        raise KubeadmError(
            f'{field}.caCertHashes: Invalid value: "": using token-based discovery without caCertHashes can be unsafe. '
            f"Set unsafeSkipCAVerification as true in your kubeadm config file or pass --{UNSAFE} flag to continue"
        )
    for pin in _pins(options):
        if not re.fullmatch(r"sha256:[0-9a-f]{64}", pin):
            raise KubeadmError(
                f'invalid discovery token CA certificate hash: expected "sha256:" and 64 digits, not "{pin}"'
            )


def discover(system: System, options: Options) -> Api:
    """Return a client that verifies the API server, and authenticates with the token."""
    token = options.get("token")
    anonymous = Api(system, Kubeconfig(f"https://{options.operands[0]}", "", "", "", "", ""), insecure=True)
    try:
        server, authority = kubeconfig.discovered(
            node.retry(system, lambda: _signed_kubeconfig(anonymous, token), TIMEOUT)
        )
        pin = pki.public_key_hash(pki.parse(authority))
        if HASH in options and pin not in _pins(options):
            raise KubeadmError(
                f'cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "{pin}" are pinned'
            )
        verified = Api(system, anonymous.config._replace(authority=authority))
        node.retry(system, lambda: _signed_kubeconfig(verified, token), TIMEOUT)
    except (KubeadmError, ValueError) as error:
        raise KubeadmError(f"couldn't validate the identity of the API Server: {error}") from None
    return Api(system, Kubeconfig(server, authority, "", "", "", token))


def _signed_kubeconfig(api: Api, token: str) -> str:
    try:
        data = api.send("get", "configmaps", "kube-public", "cluster-info").get("data") or {}
    except RequestError as error:
        raise KubeadmError(f"failed to request the cluster-info ConfigMap: {error}") from None
    id, _, secret = token.partition(".")
    if SIGNATURE + id not in data:
        raise KubeadmError(f'could not find a JWS signature in the cluster-info ConfigMap for token ID "{id}"')
    text = str(data.get("kubeconfig", ""))
    if data[SIGNATURE + id] != signature(text, Token(id, secret, None, True, True, ())):
        raise KubeadmError(
            "failed to verify JWS signature of received cluster info object, can't trust this API Server"
        )
    return text


def _pins(options: Options) -> list[str]:
    return [pin.lower() for value in options.all(HASH) for pin in value.split(",")]
