"""Reports a failed connection in Helm's words. The real Helm would get only a response with status 503."""

from functools import partial

from core.kubernetes.apiserver.admission.webhooks.review import STATUS_ERRORS
from core.kubernetes.apiserver.availability import REFUSED
from core.lib.kube.controlplane import API_ENDPOINT
from core.lib.kube.errors import ApiError, NotConnected
from core.terminal.kubectl.cli.arguments import Command
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.process import Process
from core.terminal.kubectl.threads import in_thread

NEED_SERVER = ("install", "upgrade", "rollback", "list", "status", "history", "get", "test", "uninstall")
UNABLE = "Unable to connect to the server: "


async def check_connection(process: Process, command: Command) -> None:
    """Raise Failed if the command needs the API server, and cannot connect to it."""
    is_local = command.verb not in NEED_SERVER or command.has("help") or command.value("dry-run") == "client"
    if is_local or not process.cluster.is_kubeadm:
        return
    try:
        await in_thread(partial(Client.of, process.cluster, process.login))
    except ApiError as error:
        if isinstance(error, NotConnected):
            prefix = "INSTALLATION FAILED: " if command.verb == "install" else ""
            raise Failed(f"Error: {prefix}Kubernetes cluster unreachable: {_cause(error.symptom)}") from None


def _cause(symptom: str) -> str:
    request = f'Get "https://{API_ENDPOINT}/version": '
    if symptom == REFUSED:
        return f"{request}dial tcp {API_ENDPOINT}: connect: connection refused"
    if symptom.startswith(UNABLE):
        return request + symptom.removeprefix(UNABLE)
    return STATUS_ERRORS[401]
