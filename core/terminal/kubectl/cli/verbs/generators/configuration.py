"""The generators of ConfigMaps and Secrets."""

import json
from base64 import b64encode

from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import REGISTRY_SECRET, TLS_SECRET
from core.lib.kubeadm import pki
from core.terminal.kubectl.cli.invocation import Failed, Invocation
from core.terminal.kubectl.cli.verbs.generators.common import new_object, non_empty, parse_pairs

TWICE = {
    "ConfigMap": 'error: cannot add key "{key}", another key by that name already exists in Data for ConfigMap "{name}"',
    "Secret": "error: cannot add key {key}, another key by that name already exists",
}
NO_PAIR = "error: key and cert must be specified"
NO_LOGIN = "error: --docker-username and --docker-password are required"
DEFAULT_REGISTRY = "https://index.docker.io/v1/"


def configmap(name: str, call: Invocation) -> Obj:
    """A file that is not UTF-8 goes into `binaryData`."""
    text, binary = {}, {}
    for key, value in entries(name, call, "ConfigMap").items():
        try:
            text[key] = value.decode()
        except UnicodeDecodeError:
            binary[key] = encoded(value)
    return new_object("configmaps", name, **non_empty(data=text, binaryData=binary))


def generic_secret(name: str, call: Invocation) -> Obj:
    """A Secret from literals and files."""
    return secret(name, entries(name, call, "Secret"), call.command.value("type"))


def tls_secret(name: str, call: Invocation) -> Obj:
    """A Secret from a certificate and its key."""
    data = dict(call.command.data)
    if len(data) != 2:
        raise Failed(NO_PAIR)
    try:
        pki.check_pair(data["tls.crt"].decode(errors="replace"), data["tls.key"].decode(errors="replace"))
    except pki.PkiError as error:
        raise Failed(f"error: {error}") from None
    return secret(name, data, TLS_SECRET)


def registry_secret(name: str, call: Invocation) -> Obj:
    """A Secret with the login for an image registry."""
    user, password, email = (call.command.value(f"docker-{part}") for part in ("username", "password", "email"))
    if not user or not password:
        raise Failed(NO_LOGIN)
    login = non_empty(username=user, password=password, email=email, auth=encoded(f"{user}:{password}".encode()))
    server = call.command.value("docker-server", DEFAULT_REGISTRY)
    config = json.dumps({"auths": {server: login}}, separators=(",", ":"))
    return secret(name, {".dockerconfigjson": config.encode()}, REGISTRY_SECRET)


def secret(name: str, data: dict[str, bytes], kind: str) -> Obj:
    """Return a Secret of a type."""
    encoded_data = {key: encoded(value) for key, value in data.items()}
    return new_object("secrets", name, **non_empty(data=encoded_data, type=kind))


def entries(name: str, call: Invocation, kind: str) -> dict[str, bytes]:
    """Return the contents of the files and the literals. Raises Failed for a duplicate key."""
    literals = parse_pairs(call.command.flags.get("from-literal", ()), "literal source")
    found: dict[str, bytes] = {}
    for key, value in (*call.command.data, *((key, text.encode(errors="replace")) for key, text in literals)):
        if key in found:
            raise Failed(TWICE[kind].format(key=key, name=name))
        found[key] = value
    return found


def encoded(value: bytes) -> str:
    """Return base64 text."""
    return b64encode(value).decode()
