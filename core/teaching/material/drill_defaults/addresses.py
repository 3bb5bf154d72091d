"""The addresses that a drill can test: those of Services, Ingresses and Gateways, with any path."""

import shlex
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.references.proxied_paths import proxied_paths
from core.lib.kube.gateways import GATEWAYS
from core.lib.kube.gateways.specs import addresses_of
from core.lib.kube.ingresses import INGRESSES
from core.lib.kube.objects import Key, Obj, annotations_of, key_of
from core.lib.kube.page_addresses import PageAddress
from core.lib.kube.users import GROUP, USERS, users_of
from core.lib.language import tr
from core.web.dashboard.browser.entry_points import Kind, entry_points, is_system
from core.web.dashboard.browser.names import destination_of

OFFERED_MAX = 8
RATE = 5  # requests per second, as for an imported application
STABLE_KINDS = (Kind.INGRESS, Kind.GATEWAY, Kind.CLUSTER_IP)  # a node port differs between runs
CLIENT = "kubectl run client --rm -i --restart=Never --image=curlimages/curl:8.11.1 --"


@dataclass(frozen=True, slots=True)
class Address:
    """A URL, and how to reach it. A draft stores these fields.

    resolve     the value of curl's `--resolve`; empty for a Service, which only a Pod can reach
    entry       the object that can have users for it, as in `ingress/web -n shop`, if there is one
    group       those users, as in the annotation
    declared    the annotation that the object has in the manifests
    has_users   whether that annotation already sends users to it
    """

    url: str
    resolve: str = ""
    entry: str = ""
    group: str = ""
    declared: str = ""
    has_users: bool = False

    def curl(self, flags: str) -> str:
        """Return a command that requests it from the terminal."""
        insecure = ["-k"] if self.url.startswith("https:") else []
        resolve = ["--resolve", self.resolve] if self.resolve else []
        command = shlex.join(["curl", flags, *insecure, "-m", "5", *resolve, self.url])
        return command if self.resolve else f"{CLIENT} {command}"

    @property
    def condition(self) -> dict[str, Any]:
        """The field of the goal that tests it."""
        return {"run": self.curl("-fsS")} if self.resolve else {"request": self.url}

    def goal(self) -> dict[str, str]:
        """Return the goal that it answers, in the current language."""
        name = tr("{url} answers", url=f"`{self.url}`")
        say = tr("Requests to {url} fail.", url=f"`{self.url}`")
        return {"name": name, **self.condition, "say": say}

    def is_tested_by(self, goal: Any) -> bool:
        """Return whether an entry of `wants` is its goal."""
        return isinstance(goal, dict) and self.condition.items() <= goal.items()


def likely_pages(view: ClusterView) -> Iterator[PageAddress]:
    """Yield the addresses of the applications, the most public first, and the paths that an nginx passes on."""
    for entry in entry_points(view.objects):
        if entry.kind not in STABLE_KINDS or is_system(entry):
            continue
        yield entry.address
        if entry.address.target == "/":
            for path in _proxied_paths_in(view, entry.key.namespace):
                yield entry.address._replace(target=path)


def address_of(page: PageAddress, view: ClusterView) -> Address | None:
    """Return None unless the host belongs to a Service, an Ingress or a Gateway."""
    destination = destination_of(page, view.objects)
    if destination is None:
        return None
    if destination.is_internal:
        return _of_service(page, Key.parse(destination.address), destination.port, view)
    entry = _proxy_of(page, destination.address, view)
    if entry is None:
        return None
    resolve = f"{page.host}:{page.port}:{_outer_address(entry, destination.address)}"
    return _with_users(Address(page.url, resolve), entry, page.host, page.target)


def _proxied_paths_in(view: ClusterView, namespace: str) -> Iterator[str]:
    for configmap in view.objects.all("configmaps", namespace):
        for text in (configmap.get("data") or {}).values():
            yield from proxied_paths(text)


def _of_service(page: PageAddress, key: Key, port: int, view: ClusterView) -> Address:
    """The users of a Service call its first port, with plain HTTP."""
    url = page._replace(host=f"{key.name}.{key.namespace}", given_port=port).url
    service = view.objects.get("services", *key)
    assert service is not None, "it is the destination"
    ports = [each["port"] for each in service["spec"].get("ports") or ()]
    if page.scheme != "http" or ports[:1] != [port]:
        return Address(url)
    return _with_users(Address(url), {"kind": "Service", **service}, "", page.target)


def _proxy_of(page: PageAddress, published: str, view: ClusterView) -> Obj | None:
    """Return the Gateway that has the address, or else the Ingress that has the host."""
    for gateway in view.objects.all(GATEWAYS):
        if published in addresses_of(gateway):
            return {"kind": "Gateway", **gateway}
    for entry in entry_points(view.objects):
        if entry.kind == Kind.INGRESS and entry.address.host == page.host:
            return {"kind": "Ingress", **(view.objects.get(INGRESSES, *entry.key) or {})}
    return None


def _outer_address(proxy: Obj, published: str) -> str:
    """The Browser pane names an installed controller by its Service, but curl needs an IP address."""
    balancers = proxy.get("status", {}).get("loadBalancer", {}).get("ingress") or [{}]
    return str(balancers[0].get("ip", published)) if "/" in published else published


def _with_users(address: Address, obj: Obj, host: str, path: str) -> Address:
    """The set-up has the annotation in single quotes, and a semicolon separates its groups."""
    group = f"{RATE} {host}{path}".replace("'", "%27").replace(";", "%3B")
    if not GROUP.fullmatch(group) or "'" in annotations_of(obj).get(USERS, ""):
        return address
    namespace, name = key_of(obj)
    declared = users_of(obj)
    return Address(
        address.url,
        address.resolve,
        entry=f"{obj['kind'].lower()}/{name} -n {namespace}",
        group=group,
        declared=annotations_of(obj)[USERS] if declared else "",
        has_users=any(each.path == path and each.host in ("", host) for each in declared),
    )
