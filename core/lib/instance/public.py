"""How other machines reach the instance: its public URL, further host names, trusted proxies and embedding sites.

`up` records these settings in the data folder, and every process reads them from there unless its environment overrides
them. Otherwise a restart without the variables would turn a hosted instance into one that refuses its proxy.
"""

import json
import re
from collections.abc import Mapping
from dataclasses import dataclass
from ipaddress import IPv4Network, IPv6Address, IPv6Network, ip_network
from pathlib import Path
from urllib.parse import urlsplit

from core.lib.instance.environment import port, refuse
from core.lib.kube.origins import DEFAULT_PORTS, Origin

FILE = "public.json"
URL, HOSTS = "CLUSTER_VIZ_PUBLIC_URL", "CLUSTER_VIZ_HOSTS"
API_PORT, PROXIES = "CLUSTER_VIZ_PUBLIC_API_PORT", "CLUSTER_VIZ_PROXIES"
EMBED_ORIGINS = "CLUSTER_VIZ_EMBED_ORIGINS"
VARIABLES = (URL, HOSTS, API_PORT, PROXIES, EMBED_ORIGINS)
NONE = "none"
"""Clears the recorded value of a variable. As the public URL, it clears all of them."""

HOST_NAME = re.compile(r"[a-z0-9-]{1,63}(\.[a-z0-9-]{1,63})*")


@dataclass(frozen=True, slots=True)
class Public:
    """The parsed settings. `variables` is what `up` records."""

    variables: Mapping[str, str]
    origin: Origin | None
    hosts: list[str]
    api_port: int | None
    proxies: tuple[IPv4Network | IPv6Network, ...]
    embed_origins: tuple[Origin, ...]


def parse_origin(url: str) -> Origin:
    """The origin that a URL without a path names. Raises ValueError."""
    parts = urlsplit(url.strip())
    if parts.scheme not in DEFAULT_PORTS or not parts.hostname:
        raise ValueError("give a URL such as https://k8s.example.edu or https://k8s.example.edu:8443")
    if parts.path not in ("", "/"):
        raise ValueError(f"cluster-viz cannot be served below a path ({parts.path}); give it its own host name or port")
    if parts.query or parts.fragment or "@" in parts.netloc:
        raise ValueError("the URL must not have a user name, a query or a fragment")
    if parts.port == 0:
        raise ValueError("the port must be a number from 1 to 65535")
    return Origin(parts.scheme, _host(parts.hostname), parts.port or DEFAULT_PORTS[parts.scheme])


def _host(name: str) -> str:
    if ":" in name:
        return f"[{IPv6Address(name)}]"
    host = name.removesuffix(".").encode("idna").decode()
    if not HOST_NAME.fullmatch(host) or host == "0.0.0.0":
        raise ValueError(f"{name!r} is not a host name that a browser can open")
    return host


def _embed_origin(url: str) -> Origin:
    """An origin that `frame-ancestors` can name; that directive has no syntax for IPv6 addresses. Raises ValueError."""
    try:
        origin = parse_origin(url)
    except ValueError:
        raise ValueError(f"{url!r} is not an origin; write https://HOST[:PORT], without a path or wildcard") from None
    if origin.host.startswith("["):
        raise ValueError(f"browsers do not accept an IPv6 address here ({url}); use a host name")
    return origin


def load(folder: Path, environment: Mapping[str, str]) -> Public:
    """The settings of the environment, completed by those recorded in `folder`. Exits if one is invalid."""
    given = {name: environment[name] for name in VARIABLES if environment.get(name)}
    merged = given if given.get(URL) == NONE else _recorded(folder) | given
    variables = {name: value for name, value in merged.items() if value != NONE}
    name = URL
    try:
        origin = parse_origin(variables[URL]) if URL in variables else None
        name = API_PORT
        api_port = port(variables[API_PORT]) if API_PORT in variables else None
        name = PROXIES
        proxies = tuple(ip_network(each, strict=False) for each in _items(variables.get(PROXIES, "")))
        name = EMBED_ORIGINS
        embed_origins = tuple(_embed_origin(each) for each in _items(variables.get(EMBED_ORIGINS, "")))
    except ValueError as error:
        raise refuse(f"{name}{' (--public-url)' if name == URL else ''}: {error}") from None
    if origin is None and (orphans := variables.keys() & {API_PORT, PROXIES}):
        raise refuse(f"{min(orphans)} needs a public URL; add --public-url or {URL}")
    return Public(variables, origin, _items(variables.get(HOSTS, "")), api_port, proxies, embed_origins)


def record(folder: Path, public: Public) -> None:
    """Keep the settings for later starts and for commands in other shells. Raises OSError."""
    path = folder / FILE
    if not public.variables:
        path.unlink(missing_ok=True)
    elif public.variables != _recorded(folder):
        draft = path.with_suffix(".new")
        draft.write_text(json.dumps(public.variables, indent=2))
        draft.replace(path)


def _recorded(folder: Path) -> dict[str, str]:
    """An unreadable file ends the process: ignoring it would end the sharing."""
    path = folder / FILE
    try:
        return {name: str(value) for name, value in json.loads(path.read_text()).items() if name in VARIABLES}
    except FileNotFoundError:
        return {}
    except (OSError, ValueError, AttributeError) as error:
        raise refuse(f"cannot read {path} ({error}); delete it and start again with --public-url") from None


def _items(text: str) -> list[str]:
    return [item.strip() for item in text.split(",") if item.strip()]
