"""Selects a command's namespace, server and credentials from its kubeconfig and its flags."""

from base64 import b64decode
from dataclasses import replace

from core.lib.kube.controlplane import API_ADDRESS, address_of, node_name
from core.lib.kube.objects import Obj
from core.lib.kube.wellknown import API_SERVER_ADDRESS, API_SERVER_PORT
from core.lib.kubeadm import pki
from core.lib.language import marked, tr
from core.models import Cluster
from core.simulator.engine.lifecycle.addresses import api_url, public_api_url
from core.simulator.engine.nodes.client_certificates import instance_authority
from core.terminal.kubectl.cli.allowlist import CLUSTER_FLAGS, ONE_CLUSTER, USER_FLAGS
from core.terminal.kubectl.cli.arguments import Command, suggesting_dashes
from core.terminal.kubectl.cli.files import Files
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.cli.kubeconfig import Kubeconfig, load_kubeconfig
from core.terminal.kubectl.cli.line import Refused
from core.terminal.kubectl.credentials import Credentials

PEM_FIELDS = ("certificate-authority", "client-certificate", "client-key")
FIELDS = {*CLUSTER_FLAGS, *USER_FLAGS, *(f"{field}-data" for field in PEM_FIELDS), "tokenFile", "extensions"}
CONTROL_PLANE = [node_name(number) for number in range(1, 10)]
HOSTS = {API_SERVER_ADDRESS, API_ADDRESS, *CONTROL_PLANE, *map(address_of, CONTROL_PLANE)}
COURSE_CLUSTERS = ("kubernetes", "minikube", "kind-kind", "docker-desktop")
"""What installers name the cluster. In a context, each stands for this cluster unless the kubeconfig defines it."""

REFUSED = "The connection to the server {address} was refused - did you specify the right host or port?"
NO_ENTRY = 'error: {kind} "{name}" does not exist'
UNREADABLE = "error: unable to read {field} {path} for {owner} due to {why}"
BAD_DATA = "error: error loading config file: illegal base64 data in {field}-data"
NO_KEY = (
    "error: client-key-data or client-key must be specified for {user} to use the clientCert authentication method."
)
NO_FIELD = marked("the kubeconfig field {field} is not supported in this terminal; use a token or a client certificate")
NO_CREDENTIALS = marked('the user "{user}" has no credentials; add them with kubectl config set-credentials')


async def with_context(files: Files, command: Command, flag: str) -> Command:
    """Return a workstation's command with its namespace and credentials. Raises Failed, Refused.

    `flag` is the name of the flag that selects a context.
    """
    process = files.process
    may_lack_dashes = "server" in command.flags and not command.rest
    command, found = await select(files, await load_kubeconfig(files, command.value("kubeconfig")), command, flag)
    with suggesting_dashes(command.verb, applies=may_lack_dashes):
        _check_server(process.cluster, found.server)
    if not found.token and not found.certificate:
        raise Refused(tr(NO_CREDENTIALS, user=found.user))
    return command if found.is_own and found.trusts(instance_authority()) else replace(command, credentials=found)


async def select(
    files: Files, config: Kubeconfig, command: Command, flag: str = "context"
) -> tuple[Command, Credentials]:
    """Return the command without its connection flags, and what they and the context select. Raises Failed, Refused."""
    needs_context = config.current or command.value(flag) or "server" not in command.flags
    context = config.context(command.value(flag)) if needs_context else {}
    is_subject = command.verb in ("create", "set") and not {"rolebinding", "clusterrolebinding", "subject"}.isdisjoint(
        command.names[:1]
    )
    selectors = ("cluster",) if is_subject else ("cluster", "user")
    names = {kind: str(context.get(kind) or "") for kind in ("cluster", "user")}
    if names["cluster"] in COURSE_CLUSTERS and names["cluster"] not in config.sections["clusters"]:
        names["cluster"] = files.process.cluster.name
    for kind in (each for each in selectors if each in command.flags):
        names[kind] = command.value(kind)
        if names[kind] not in config.sections[f"{kind}s"]:
            raise Failed(NO_ENTRY.format(kind=kind.replace("user", "auth info"), name=names[kind]))
    cluster = _entry(config, "clusters", names["cluster"], command, CLUSTER_FLAGS)
    user = _entry(config, "users", names["user"], command, USER_FLAGS)
    credentials = Credentials(
        server=str(cluster.get("server") or ""),
        authority=await _content(files, cluster, "certificate-authority", names["cluster"]),
        user=names["user"],
        certificate=await _content(files, user, "client-certificate", names["user"]),
        key=await _content(files, user, "client-key", names["user"]),
        token=str(user.get("token") or await _content(files, user, "tokenFile", names["user"])).strip(),
        is_insecure=cluster.get("insecure-skip-tls-verify") in (True, "true"),
    )
    _check(credentials)
    used = ("kubeconfig", flag, *selectors, *CLUSTER_FLAGS, *USER_FLAGS)
    namespace = str(context.get("namespace") or "default")
    command = command.with_flags(dict.fromkeys(used, ()))
    return replace(command, default_namespace=namespace, is_insecure=credentials.is_insecure), credentials


def _entry(config: Kubeconfig, section: str, name: str, command: Command, flags: tuple[str, ...]) -> Obj:
    """Return a cluster or a user, with the flags in place of its fields."""
    entry = dict(config.sections[section].get(name, {}))
    for field, value in entry.items():
        if value and field not in FIELDS:
            raise Refused(tr(NO_FIELD, field=field))
        if value and field in (*PEM_FIELDS, "tokenFile"):
            entry[field] = config.resolve_path(section, name, str(value))
    for flag in filter(command.value, flags):
        entry |= {flag: command.value(flag), f"{flag}-data": ""}
    return entry


async def _content(files: Files, entry: Obj, field: str, owner: str) -> str:
    if data := entry.get(f"{field}-data"):
        try:
            return b64decode(str(data).replace("\n", ""), validate=True).decode(errors="replace")
        except ValueError:
            raise Failed(BAD_DATA.format(field=field)) from None
    if not entry.get(field):
        return ""
    try:
        return (await files.read_text(files.absolute(entry[field])))[: pki.PEM_MAX]
    except Failed as error:
        shown, why = field.replace("client-certificate", "client-cert"), str(error).removeprefix("error: ")
        raise Failed(UNREADABLE.format(field=shown, path=entry[field], owner=owner, why=why)) from None


def _check(credentials: Credentials) -> None:
    if not credentials.server:
        raise Failed(REFUSED.format(address="localhost:8080"))
    if not credentials.certificate:
        return
    if not credentials.key:
        raise Failed(NO_KEY.format(user=credentials.user))
    try:
        pki.check_pair(credentials.certificate, credentials.key)
    except pki.PkiError as error:
        raise Failed(f"error: {error}") from None


def _check_server(cluster: Cluster, server: str) -> None:
    if server.rstrip("/") in (f"{url}/clusters/{cluster.name}" for url in (api_url(), public_api_url())):
        return
    address = server.removeprefix("https://").rstrip("/")
    host, _, port = address.partition(":")
    if host not in HOSTS:
        raise Refused(f"{server}: {tr(ONE_CLUSTER)}")
    if port != str(API_SERVER_PORT):
        raise Failed(REFUSED.format(address=address))
