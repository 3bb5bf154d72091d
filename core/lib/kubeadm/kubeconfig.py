"""Write the kubeconfigs of a node, and load one as client-go does."""

import base64
import posixpath
from collections.abc import Callable
from typing import Any, NamedTuple

from core.lib.kubeadm import documents
from core.lib.kubeadm.pki import Pair

CLUSTER = "kubernetes"
NO_CONFIGURATION = (
    "invalid configuration: no configuration has been provided, try setting KUBERNETES_MASTER environment variable"
)

Read = Callable[[str], str | None]
"""Returns the text of the file at an absolute path, or None if there is none."""


class KubeconfigError(ValueError):
    """A kubeconfig cannot be used. The message is client-go's."""


class Kubeconfig(NamedTuple):
    """The current context of a kubeconfig. Certificates and the key are PEM; what is not set is empty."""

    server: str
    authority: str
    user: str
    certificate: str
    key: str
    token: str


def with_certificate(server: str, authority: str, user: str, pair: Pair) -> str:
    """Return a kubeconfig with an embedded client certificate."""
    credentials = {"client-certificate-data": _encode(pair.certificate), "client-key-data": _encode(pair.key)}
    return build(server, authority, user, credentials)


def build(server: str, authority: str, user: str, credentials: dict[str, str]) -> str:
    """Return a kubeconfig with one cluster, one user and one context."""
    context = f"{user}@{CLUSTER}"
    return documents.dump(
        {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": CLUSTER, "cluster": _cluster(server, authority)}],
            "contexts": [{"name": context, "context": {"cluster": CLUSTER, "user": user}}],
            "current-context": context,
            "users": [{"name": user, "user": credentials}],
        }
    )


def for_discovery(server: str, authority: str) -> str:
    """Return the kubeconfig of the ConfigMap `cluster-info`, which has no user."""
    clusters = [{"name": "", "cluster": _cluster(server, authority)}]
    unset = {"contexts": None, "current-context": "", "users": None}
    return documents.dump({"apiVersion": "v1", "kind": "Config", "clusters": clusters, **unset})


def discovered(text: str) -> tuple[str, str]:
    """Return the server and the authority in the kubeconfig of `cluster-info`. Raises ValueError."""
    cluster = _named(documents.load(text), "cluster", "")
    authority = base64.b64decode(str(cluster.get("certificate-authority-data", "")))
    return str(cluster.get("server", "")), authority.decode(errors="replace")


def load(path: str, read: Read) -> Kubeconfig:
    """Return the current context of the kubeconfig at `path`, with the files it names. Raises KubeconfigError."""
    text = read(path)
    if text is None:
        raise KubeconfigError(f"stat {path}: no such file or directory")
    try:
        document = documents.load(text)
    except ValueError as error:
        raise KubeconfigError(f'error loading config file "{path}": {error}') from None
    current = document.get("current-context") or ""
    context = _named(document, "context", current)
    if current and not context:
        raise KubeconfigError(f"invalid configuration: context was not found for specified context: {current}")
    cluster = _named(document, "cluster", context.get("cluster", ""))
    if not cluster.get("server"):
        raise KubeconfigError(NO_CONFIGURATION)
    name = str(context.get("user", ""))
    user = _named(document, "user", name)

    def pem(section: dict[str, Any], field: str, owner: str) -> str:
        if data := section.get(f"{field}-data"):
            try:
                return base64.b64decode(str(data), validate=True).decode(errors="replace")
            except ValueError:
                raise KubeconfigError(f'error loading config file "{path}": illegal base64 data') from None
        if not section.get(field):
            return ""
        file = posixpath.join(posixpath.dirname(path), str(section[field]))
        if (content := read(file)) is None:
            raise KubeconfigError(
                f"invalid configuration: unable to read {field.replace('client-certificate', 'client-cert')} {file} "
                f"for {owner} due to open {file}: no such file or directory"
            )
        return content

    return Kubeconfig(
        str(cluster["server"]),
        pem(cluster, "certificate-authority", context.get("cluster", "")),
        name,
        pem(user, "client-certificate", name),
        pem(user, "client-key", name),
        str(user.get("token") or ""),
    )


def replace_certificate(text: str, user: str, pair: Pair) -> str:
    """Return a kubeconfig that `load` accepted, with another client certificate for `user`."""
    document = documents.load(text)
    credentials = _named(document, "user", user)
    credentials.pop("client-certificate", None)
    credentials.pop("client-key", None)
    credentials |= {"client-certificate-data": _encode(pair.certificate), "client-key-data": _encode(pair.key)}
    return documents.dump(document)


def _named(document: dict[str, Any], kind: str, name: object) -> dict[str, Any]:
    entries = document.get(f"{kind}s")
    for entry in entries if isinstance(entries, list) else ():
        if isinstance(entry, dict) and entry.get("name") == name and isinstance(found := entry.get(kind), dict):
            return found
    return {}


def _cluster(server: str, authority: str) -> dict[str, str]:
    return {"server": server, "certificate-authority-data": _encode(authority)}


def _encode(pem: str) -> str:
    return base64.b64encode(pem.encode()).decode()
