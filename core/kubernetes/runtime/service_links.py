"""The environment variables of Services, such as `REDIS_SERVICE_HOST`. Reference: kubelet `envvars/envvars.go`.

A Service gives a container seven or more variables, so the container's record stores the Services instead, as one string.
"""

from collections.abc import Iterable, Mapping
from functools import lru_cache

from core.lib.kube.objects import Obj


def links_of(services: Iterable[Obj]) -> str:
    """Return `name address port/protocol/name …` for each Service with a cluster IP, separated by semicolons."""
    rows = []
    for service in services:
        spec = service["spec"]
        if spec.get("clusterIP") not in (None, "", "None"):
            ports = (f"{p['port']}/{p.get('protocol', 'TCP')}/{p.get('name', '')}" for p in spec.get("ports") or ())
            rows.append(" ".join((service["metadata"]["name"], spec["clusterIP"], *ports)))
    return ";".join(rows)


@lru_cache(maxsize=16)
def service_variables(links: str) -> Mapping[str, str]:
    """Return the variables for a result of `links_of`."""
    result: dict[str, str] = {}
    for row in filter(None, links.split(";")):
        name, address, *ports = row.split(" ")
        name = _upper(name)
        result[f"{name}_SERVICE_HOST"] = address
        for number, protocol, port_name in (each.split("/") for each in ports):
            result.setdefault(f"{name}_SERVICE_PORT", number)
            if port_name:
                result[f"{name}_SERVICE_PORT_{_upper(port_name)}"] = number
            prefix, url = f"{name}_PORT_{number}_{protocol}", f"{protocol.lower()}://{address}:{number}"
            result.setdefault(f"{name}_PORT", url)
            result |= {prefix: url, f"{prefix}_PROTO": protocol.lower()}
            result |= {f"{prefix}_PORT": number, f"{prefix}_ADDR": address}
    return result


def _upper(name: str) -> str:
    return name.upper().replace("-", "_")
