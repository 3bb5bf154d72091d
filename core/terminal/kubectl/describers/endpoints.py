"""The describers of Endpoints and EndpointSlices."""

from core.kubernetes.apiserver.tables.columns import NONE, UNSET, at, joined
from core.lib.apimachinery.templates.govalues import go_text
from core.lib.kube.objects import Obj
from core.terminal.kubectl.describers.common import Context, Lines, heading, identity, metadata


def describe_endpoints(context: Context, obj: Obj) -> Lines:
    """Describe an Endpoints object."""
    yield from identity(obj)
    yield from metadata(obj)
    yield "Subsets:"
    for subset in obj.get("subsets") or ():
        for title, field in (("Addresses", "addresses"), ("NotReadyAddresses", "notReadyAddresses")):
            yield f"  {title}:\t{joined(each['ip'] for each in subset.get(field, ()))}"
        yield from ports(subset["ports"], "  ") if subset.get("ports") else ()
        yield ""
    yield from context.events(obj)


def describe_endpoint_slice(context: Context, obj: Obj) -> Lines:
    """Describe an EndpointSlice."""
    yield from identity(obj)
    yield from metadata(obj)
    yield f"AddressType:\t{obj['addressType']}"
    yield from ports(obj["ports"]) if obj.get("ports") else [f"Ports: {UNSET}"]
    yield "Endpoints:" if obj.get("endpoints") else f"Endpoints: {NONE}"
    for endpoint in obj.get("endpoints") or ():
        yield f"  - Addresses:\t{', '.join(endpoint['addresses'])}"
        yield f"    Conditions:\n      Ready:\t{go_text(at(endpoint, 'conditions', 'ready', default=UNSET))}"
        yield f"    Hostname:\t{endpoint.get('hostname', UNSET)}"
        if reference := endpoint.get("targetRef"):
            yield f"    TargetRef:\t{reference.get('kind', '')}/{reference.get('name', '')}"
        yield f"    NodeName:\t{endpoint.get('nodeName', UNSET)}"
        yield f"    Zone:\t{endpoint.get('zone', UNSET)}"
    yield from context.events(obj)


def ports(listed: list[Obj], indent: str = "") -> Lines:
    """Yield the table of ports."""
    yield f"{indent}Ports:"
    yield from heading(f"{indent}  ", "Name", "Port", "Protocol")
    for port in listed:
        yield f"{indent}  {port.get('name') or UNSET}\t{port.get('port', UNSET)}\t{port.get('protocol', '')}"
