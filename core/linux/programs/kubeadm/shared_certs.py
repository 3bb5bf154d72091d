"""Passes the certificate authorities to a new control plane node through the encrypted Secret `kubeadm-certs`."""

import base64
import hashlib
import re

from core.lib.kubeadm import certificates, keys, paths
from core.linux.kernel.calls import System
from core.linux.programs.kubeadm import node, tokens
from core.linux.programs.kubeadm.api import RBAC, SYSTEM, Api
from core.linux.programs.kubeadm.node import KubeadmError
from core.linux.programs.options import Options

SECRET, ROLE = "kubeadm-certs", "kubeadm:kubeadm-certs"
LIFETIME = 2 * 3600
NONCE_BYTES = 12
PATHS = {path.removeprefix(f"{paths.PKI}/").replace("/", "-"): path for path in certificates.SHARED}
"""By their keys in the Secret."""


def print_key(system: System, options: Options) -> None:
    """Print a new key for AES-256."""
    node.say(system, _random_key(system))


def upload(system: System, options: Options) -> None:
    """Run the phase `upload-certs`."""
    upload_if_asked(system, options)


def upload_if_asked(system: System, options: Options) -> str:
    """Store the shared files in the Secret, and return its key. It is deleted when the token that owns it expires."""
    if "upload-certs" not in options:
        node.say(system, "[upload-certs] Skipping phase. Please see --upload-certs")
        return ""
    key = options.get("certificate-key") or _random_key(system)
    cipher, api, data = _cipher(key), Api.load(system, paths.ADMIN_CONF), {}
    node.say(system, f'[upload-certs] Storing the certificates in Secret "{SECRET}" in the "{SYSTEM}" Namespace')
    for name, path in PATHS.items():
        if (text := node.read(system, path)) is None:
            raise KubeadmError(f"error uploading certs: open {path}: no such file or directory")
        nonce = hashlib.sha256(f"{key} {text}".encode()).digest()[:NONCE_BYTES]
        data[name] = base64.b64encode(nonce + cipher.encrypt(nonce, text.encode(), None)).decode()
    about = "Proxy for managing TTL for the kubeadm-certs secret"
    token = tokens.create_secret(api, tokens.random_token(system), LIFETIME, about, {})["metadata"]
    owner = {"apiVersion": "v1", "kind": "Secret", "name": token["name"], "uid": token["uid"], "controller": True}
    metadata = {"name": SECRET, "namespace": SYSTEM, "ownerReferences": [owner]}
    api.put("secrets", {"apiVersion": "v1", "kind": "Secret", "metadata": metadata, "data": data})
    head = {"apiVersion": f"{RBAC}/v1", "metadata": {"name": ROLE, "namespace": SYSTEM}}
    rule = {"apiGroups": [""], "resources": ["secrets"], "resourceNames": [SECRET], "verbs": ["get"]}
    api.put(f"roles.{RBAC}", head | {"kind": "Role", "rules": [rule]})
    binding = {
        "kind": "RoleBinding",
        "roleRef": {"apiGroup": RBAC, "kind": "Role", "name": ROLE},
        "subjects": [{"apiGroup": RBAC, "kind": "Group", "name": tokens.NODE_GROUP}],
    }
    api.put(f"rolebindings.{RBAC}", head | binding)
    node.say(system, "[upload-certs] Using certificate key:", key)
    return key


def download(api: Api, key: str) -> None:
    """Decrypt the shared files, and write them to this node."""
    system, cipher, files = api.system, _cipher(key), {}
    node.say(system, f'[download-certs] Downloading the certificates in Secret "{SECRET}" in the "{SYSTEM}" Namespace')
    secret = api.find("secrets", SYSTEM, SECRET)
    if secret is None:
        raise KubeadmError(
            f'error downloading the secret: Secret "{SECRET}" was not found in the "{SYSTEM}" Namespace. '
            "This Secret might have expired. Please, run `kubeadm init phase upload-certs --upload-certs` "
            "on a control plane to generate a new one"
        )
    for name, path in PATHS.items():
        sealed = base64.b64decode((secret.get("data") or {}).get(name, ""))
        try:
            files[path] = cipher.decrypt(sealed[:NONCE_BYTES], sealed[NONCE_BYTES:], None).decode()
        except keys.MALFORMED:
            raise KubeadmError(
                "error decoding secret data with provided key: cipher: message authentication failed"
            ) from None
    node.say(system, f'[download-certs] Saving the certificates to the folder: "{paths.PKI}"')
    node.write(system, files)


def check_key(key: str) -> None:
    """Raise KubeadmError unless the text has the form of a certificate key."""
    if not re.fullmatch(r"[0-9a-fA-F]{64}", key):
        raise KubeadmError("certificateKey: Invalid value: the certificate key must be 32 bytes in hexadecimal")


def _random_key(system: System) -> str:
    return system.random().randbytes(32).hex()


def _cipher(key: str) -> keys.Cipher:
    check_key(key)
    return keys.Cipher(bytes.fromhex(key))
