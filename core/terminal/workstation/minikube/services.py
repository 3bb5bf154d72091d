"""`minikube service`: prints the URLs of a Service's node ports."""

from collections.abc import Sequence

from core.lib.kube.objects import Obj, key_of
from core.lib.language import marked, tr
from core.linux.network.addresses import MINIKUBE_ADDRESS
from core.terminal.kubectl.cli.invocation import Failed
from core.terminal.kubectl.client import Client
from core.terminal.kubectl.threads import in_thread
from core.terminal.workstation.minikube.arguments import parse, table
from core.terminal.workstation.process import ClientProcess

HEADER = ("NAMESPACE", "NAME", "TARGET PORT", "URL")
NO_NAME = "X Exiting due to MK_USAGE: You must specify service name(s) or --all"
NOT_FOUND = "X Exiting due to SVC_NOT_FOUND: Service '{name}' was not found in '{namespace}' namespace."
USAGE_STATUS, NOT_FOUND_STATUS = 14, 113
NO_BROWSER = marked("the workstation has no browser. To request the page, use: curl {url}")


async def service(process: ClientProcess, args: Sequence[str]) -> int:
    """Print a table, or with `--url` only the URLs."""
    command = parse("service", args)
    if not command.names and not command.has("all"):
        raise Failed(NO_NAME, USAGE_STATUS)
    is_list = command.names == ("list",)
    namespace = command.value("namespace", "" if is_list else "default")
    listed = await in_thread(lambda: Client.of(process.cluster, process.login).ask("list", "services", namespace))
    services = listed["items"]
    if command.names and not is_list:
        services = [_named(services, namespace, name) for name in command.names]
    scheme = "https" if command.has("https") else "http"
    rows = [row for each in services for row in _rows(each, scheme)]
    urls = [url for *_, url in rows if url]
    await process.write(("".join(f"{url}\n" for url in urls) if command.has("url") else table(HEADER, rows)).encode())
    if is_list:
        return 0
    for namespace, name, _, url in rows:
        if not url:
            await process.write_error(f"* service {namespace}/{name} has no node port\n".encode())
    if urls and not command.has("url"):
        await process.write_error(f"cluster-viz: {tr(NO_BROWSER, url=urls[0])}\n".encode())
    return 0


def _named(services: list[Obj], namespace: str, name: str) -> Obj:
    for each in services:
        if key_of(each).name == name:
            return each
    raise Failed(NOT_FOUND.format(name=name, namespace=namespace), NOT_FOUND_STATUS)


def _rows(service: Obj, scheme: str) -> list[tuple[str, str, str, str]]:
    namespace, name = key_of(service)
    rows = []
    for port in service["spec"].get("ports", ()):
        if port.get("nodePort"):
            target = f"{port.get('name', '')}/{port['port']}".lstrip("/")
            rows.append((namespace, name, target, f"{scheme}://{MINIKUBE_ADDRESS}:{port['nodePort']}"))
    return rows or [(namespace, name, "No node port", "")]
