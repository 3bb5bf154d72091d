"""`kubectl api-resources`, `api-versions`, `version` and `cluster-info`."""

from collections.abc import Callable

from core.kubernetes.apiserver.http import discovery
from core.kubernetes.apiserver.http.endpoints import VERSION, version_of
from core.kubernetes.apiserver.store import aggregation
from core.lib.apimachinery.templates.govalues import go_json
from core.lib.kube.apiservices import discovery_error
from core.lib.kube.resources import Resource, resource
from core.lib.kube.wellknown import DISPLAY_NAME
from core.lib.kubeadm.versions import NOTICE
from core.terminal.kubectl.cli.invocation import Failed, Invocation, Notice, Output
from core.terminal.kubectl.cli.kubeconfig import server_url
from core.terminal.kubectl.cli.tables import Printer
from core.terminal.kubectl.printers.formats import print_yaml

CLIENT = {"major": "1", "minor": "32", "gitVersion": "v1.32.0-builtin"}
"""The release of kubectl whose output the built-in kubectl reproduces."""
HEADER = ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND", "VERBS", "CATEGORIES"]
ORDERS: dict[str, Callable[[Resource], tuple[str, str]]] = {
    "": lambda row: (row.group, row.plural),
    "name": lambda row: (row.plural, row.group),
    "kind": lambda row: (row.kind, row.plural),
}
BAD_OUTPUT = "error: --output {output} is not available"
BAD_ORDER = "error: --sort-by accepts only name or kind"
BAD_VERSION_OUTPUT = "error: --output must be 'yaml' or 'json'"
DIAGNOSE = "\nTo further debug and diagnose cluster problems, use 'kubectl cluster-info dump'.\n"


def api_resources(call: Invocation) -> Output:
    """List each resource in the preferred version of its group."""
    command = call.command
    output, order = command.value("output"), command.value("sort-by")
    if output not in ("", "wide", "name"):
        raise Failed(BAD_OUTPUT.format(output=output))
    if order not in ORDERS:
        raise Failed(BAD_ORDER)
    served = [row for pair in group_versions(call) for row in discovery.rows_of(*pair, call.client.registry)]
    rows = [
        row
        for row in sorted({row.title: row for row in reversed(served)}.values(), key=ORDERS[order])
        if command.value("api-group", row.group) == row.group
        and ("namespaced" not in command.flags or command.has("namespaced") == row.namespaced)
        and set(call.values("verbs")) <= set(row.verbs)
        and set(call.values("categories")) <= set(row.categories)
    ]
    if output == "name":
        yield "".join(f"{row.title}\n" for row in rows)
    else:
        lines = [HEADER] * (not command.has("no-headers")) + [cells_of(row) for row in rows]
        yield Printer().lines(line if output == "wide" else line[:5] for line in lines)
    if stale := aggregation.stale(call.client.entry.server.cache):
        raise Failed(f"error: {discovery_error(stale)}")


def group_versions(call: Invocation) -> list[tuple[str, str]]:
    """Return the group versions that discovery finds."""
    entry = call.client.entry
    without = aggregation.missing_addons(entry.cluster, entry.server.cache)
    stale = aggregation.stale(entry.server.cache)
    return [each for each in discovery.group_versions(without, call.client.registry) if each not in stale]


def cells_of(row: Resource) -> list[str]:
    """Return the cells of HEADER."""
    names, verbs, categories = map(",".join, (row.short_names, row.verbs, row.categories))
    return [row.plural, names, row.api_version, str(row.namespaced).lower(), row.kind, verbs, categories]


def api_versions(call: Invocation) -> Output:
    """List the served versions as `group/version`."""
    yield "".join(sorted(f"{group}/{version}\n".removeprefix("/") for group, version in group_versions(call)))


def version(call: Invocation) -> Output:
    """Print the versions of the client and the server."""
    output = call.command.value("output")
    versions = {"clientVersion": CLIENT}
    if not call.command.has("client"):
        versions["serverVersion"] = version_of(call.client.entry.cluster)
    if output not in ("", "json", "yaml"):
        raise Failed(BAD_VERSION_OUTPUT)
    if output:
        yield f"{print_yaml(versions) if output == 'yaml' else go_json(versions, 2)}\n"
    else:
        yield "".join(f"{name[:6].title()} Version: {each['gitVersion']}\n" for name, each in versions.items())
    if versions.get("serverVersion", VERSION) != VERSION:
        yield Notice(f"cluster-viz: {NOTICE}\n")


def cluster_info(call: Invocation) -> Output:
    """Print the addresses of the control plane and of the Services that are labeled as cluster services."""
    server = server_url(call.client.entry.cluster)
    namespace = call.command.value("namespace", "kube-system")
    options = {"labelSelector": "kubernetes.io/cluster-service=true"}
    services = call.client.ask("list", resource("services").name, namespace, options=options)["items"]
    yield f"Kubernetes control plane is running at {server}\n"
    for service in services:
        name, labels = service["metadata"]["name"], service["metadata"]["labels"]
        port = next((f":{each['name']}" for each in service["spec"].get("ports", ())[:1] if each.get("name")), "")
        url = f"{server}/api/v1/namespaces/{namespace}/services/{name}{port}/proxy"
        yield f"{labels.get(DISPLAY_NAME, name)} is running at {url}\n"
    yield DIAGNOSE
