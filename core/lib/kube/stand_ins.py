"""The settings of stand-ins, and the ConfigMap that stores them outside the user's manifests. Pure.

The ConfigMap has one key for each workload, such as `Deployment.default.api`, whose JSON has the settings of each
container. The key `images` lists the local or private images that the cluster assumes to exist, one on each line.
An invalid entry has no effect on the others, and `problems_in` describes it.
"""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any, NamedTuple

from core.lib.kube import aliases
from core.lib.kube.addresses import PORT_MAX, WEB_PORTS, Address, address_in, port_in
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.remembering import remembered
from core.lib.language import noted

NAMESPACE, CONFIGMAP, IMAGES_KEY = aliases.NAMESPACE, "images.stand-ins", "images"
SERVER_KINDS = ("Deployment", "StatefulSet", "DaemonSet", "ReplicaSet", "ReplicationController", "Pod")
KEY_MAX, ENTRY_MAX, URL_MAX = 253, 64 << 10, 400  # characters
PORTS_MAX, CALLS_MAX, START_SECONDS_MAX, MEMORY_MAX = 16, 16, 3600, 1 << 20
FIELDS = ("ports", "calls", "start_seconds", "memory")

VARIABLE = r"\$[A-Za-z_][\w.-]*"
CALL = re.compile(
    rf"(?P<scheme>http|tcp)://(?P<host>{VARIABLE}|[a-z0-9][a-z0-9.-]*)(?::(?P<port>{VARIABLE}|[0-9]+))?(?P<path>/[\w./-]*)?",
    re.ASCII,
)

BAD_PORTS = noted("Enter up to {most} ports from 1 to 65535, such as 8080.")
BAD_CALL = noted('"{verbatim}" is not a call. Write it like http://api:8080, tcp://db:5432 or tcp://$DB_HOST:5432.')
TOO_MANY_CALLS = noted("A stand-in can make up to {most} calls.")
BAD_START = noted("Enter a start-up time from 0 to {most} seconds.")
BAD_MEMORY = noted("Enter an amount of memory from 1 to {most} MiB.")
BAD_ENTRY = f"it must be a JSON object that has, for each container, an object with any of: {', '.join(FIELDS)}"
BAD_KEY = f"the key must be {IMAGES_KEY} or KIND.NAMESPACE.NAME, where KIND is one of: {', '.join(SERVER_KINDS)}"


class Evidence(StrEnum):
    """Why a stand-in is assumed to make a call, from the strongest reason to the weakest."""

    USER = "user"
    VARIABLE = "variable"
    ARGUMENT = "argument"
    FILE = "file"
    INIT_CONTAINER = "init-container"
    SHARED_CONFIGURATION = "shared-configuration"
    NETWORK_POLICY = "network-policy"
    UNCALLED = "uncalled"  # nothing else calls the Service


@dataclass(frozen=True, slots=True)
class Call:
    """What a stand-in does for each request: `http://…` sends a request, and `tcp://…` only connects.

    The host and the port of `url` can be variables, as in `tcp://$DB_HOST:5432`. The host's variable can hold any
    value that `address_in` reads. `source` names the variable, file, container or object that `evidence` refers to.
    """

    url: str
    evidence: Evidence = Evidence.USER
    source: str = ""

    @property
    def variables(self) -> list[str]:
        """The names of the variables that the URL uses."""
        return [each[1:] for each in re.findall(VARIABLE, self.url)]

    def address(self, env: Mapping[str, str]) -> Address | None:
        """Return where the call leads with these variables, or None if its host's variable holds no address."""
        parts = self._parts()
        found = address_in(_value_of(parts["host"], env))
        if found is None:
            return None
        port = found.port or port_in(_value_of(parts["port"] or "", env)) or found.usual_port
        return Address(found.host, port or WEB_PORTS.get(parts["scheme"], 0), parts["scheme"])

    @property
    def path(self) -> str:
        """The path of an HTTP request, or nothing."""
        return self._parts()["path"] or ""

    def _parts(self) -> re.Match[str]:
        parts = CALL.fullmatch(self.url)
        assert parts is not None  # `checked` refuses any other URL
        return parts


@dataclass(frozen=True, slots=True)
class StandIn:
    """The settings of one container. Without `ports`, it listens on those that it declares. `memory` is in MiB."""

    ports: tuple[int, ...] = ()
    calls: tuple[Call, ...] = ()
    start_seconds: float = 0
    memory: int | None = None


Settings = dict[str, dict[str, StandIn]]
"""By workload (`Kind/namespace/name`, as `workload_of` returns it), and then by container."""
DEFAULT = StandIn()


class StandIns(NamedTuple):
    """What a cluster's ConfigMap holds. `images` are spelled as in the manifests."""

    settings: Settings
    images: frozenset[str]


class InvalidSetting(ValueError):
    """A value that a stand-in cannot use. `field` is one of `FIELDS`, or empty for a whole entry."""

    def __init__(self, message: str, field: str = "") -> None:
        super().__init__(message)
        self.field = field


def configmaps_of(settings: Mapping[str, Mapping[str, StandIn]], images: Iterable[str]) -> list[Obj]:
    """Return the ConfigMap, if it has any content."""
    data = {key_for(workload): entry_for(containers) for workload, containers in settings.items() if containers}
    if listed := image_list(images):
        data[IMAGES_KEY] = listed
    metadata = {"name": CONFIGMAP, "namespace": NAMESPACE}
    return [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": metadata, "data": data}] if data else []


def image_list(images: Iterable[str]) -> str:
    """Return the ConfigMap's value for `IMAGES_KEY`."""
    return "".join(f"{image}\n" for image in sorted(set(images)))


def is_settings(configmap: Obj) -> bool:
    """Return whether a ConfigMap is the one that holds the settings. A manifest can have only `generateName`."""
    return "name" in configmap["metadata"] and key_of(configmap) == (NAMESPACE, CONFIGMAP)


def stand_ins_in(configmap: Obj | None) -> StandIns:
    """Return the valid entries of the ConfigMap `CONFIGMAP` in `NAMESPACE`."""
    entries = {key: _valid_entry(text) for key, text in _data(configmap).items() if _is_workload_key(key)}
    settings = {key.replace(".", "/", 2): dict(entry) for key, entry in entries.items() if entry}
    return StandIns(settings, images_in(configmap))


def stand_in_of(configmap: Obj | None, workload: str, container: str) -> StandIn | None:
    """Return the settings of one container, or None if it has no valid ones."""
    key = key_for(workload)
    text = _data(configmap).get(key)
    return _valid_entry(text).get(container) if text and _is_workload_key(key) else None


def images_in(configmap: Obj | None) -> frozenset[str]:
    """Return the images that the cluster assumes to exist."""
    return frozenset(_data(configmap).get(IMAGES_KEY, "").split())


def problems_in(configmap: Obj | None) -> Iterator[tuple[str, str]]:
    """Yield the key of each invalid entry, with the reason."""
    for key, text in _data(configmap).items():
        if _is_workload_key(key):
            try:
                _entry(text)
            except InvalidSetting as error:
                yield key, str(error)
        elif key != IMAGES_KEY:
            yield key, BAD_KEY


def key_for(workload: str) -> str:
    """Return the ConfigMap's key for `Kind/namespace/name`."""
    return workload.replace("/", ".")[:KEY_MAX]


def entry_for(containers: Mapping[str, StandIn]) -> str:
    """Return the ConfigMap's value for a workload."""
    return json.dumps({name: _fields_of(each) for name, each in containers.items()}, indent=2) + "\n"


def to_text(stand_in: StandIn) -> str:
    """Return the form in which a container's record keeps its settings. The defaults are the empty string."""
    return "" if stand_in == DEFAULT else json.dumps(_fields_of(stand_in))


@remembered(256, ENTRY_MAX)
def from_text(text: str) -> StandIn:
    """Return the settings that `to_text` wrote. Raises InvalidSetting."""
    return _stand_in(_json_object(text)) if text else DEFAULT


def is_valid_text(text: str) -> bool:
    """Return whether `from_text` can read a text."""
    try:
        from_text(text)
    except InvalidSetting:
        return False
    return True


def checked(stand_in: StandIn) -> StandIn:
    """Return the same settings. Raises InvalidSetting."""
    are_ports = all(type(port) is int and 0 < port <= PORT_MAX for port in stand_in.ports)
    if not are_ports or len(set(stand_in.ports)) != len(stand_in.ports) or len(stand_in.ports) > PORTS_MAX:
        raise InvalidSetting(BAD_PORTS.format(most=PORTS_MAX), "ports")
    if len(stand_in.calls) > CALLS_MAX:
        raise InvalidSetting(TOO_MANY_CALLS.format(most=CALLS_MAX), "calls")
    for call in stand_in.calls:
        if not is_call(call.url):
            raise InvalidSetting(BAD_CALL.format(verbatim=call.url[:URL_MAX]), "calls")
    if type(stand_in.start_seconds) not in (int, float) or not 0 <= stand_in.start_seconds <= START_SECONDS_MAX:
        raise InvalidSetting(BAD_START.format(most=START_SECONDS_MAX), "start_seconds")
    if stand_in.memory is not None and not (type(stand_in.memory) is int and 0 < stand_in.memory <= MEMORY_MAX):
        raise InvalidSetting(BAD_MEMORY.format(most=MEMORY_MAX), "memory")
    return stand_in


def is_call(url: str) -> bool:
    """Return whether a stand-in can make this call. A connection has no path, and needs a port or a variable."""
    parts = CALL.fullmatch(url) if len(url) <= URL_MAX else None
    if parts is None:
        return False
    port = parts["port"] or ""
    if port.isdecimal() and not port_in(port):
        return False
    has_port = bool(port) or parts["host"].startswith("$")
    return parts["scheme"] == "http" or (has_port and not parts["path"])


def _value_of(part: str, env: Mapping[str, str]) -> str:
    return env.get(part[1:], "") if part.startswith("$") else part


def _data(configmap: Obj | None) -> dict[str, str]:
    return (configmap or {}).get("data") or {}


def _is_workload_key(key: str) -> bool:
    return key.partition(".")[0] in SERVER_KINDS and key.count(".") >= 2


@remembered(256, ENTRY_MAX)
def _valid_entry(text: str) -> Mapping[str, StandIn]:
    try:
        return _entry(text)
    except InvalidSetting:
        return {}


def _entry(text: str) -> dict[str, StandIn]:
    return {name: _stand_in(fields) for name, fields in _json_object(text).items()}


def _json_object(text: str) -> dict[str, Any]:
    try:
        value = json.loads(text) if len(text) <= ENTRY_MAX else None
    except ValueError, RecursionError:
        value = None
    if not isinstance(value, dict):
        raise InvalidSetting(BAD_ENTRY)
    return value


def _stand_in(fields: object) -> StandIn:
    if not isinstance(fields, dict) or fields.keys() - set(FIELDS):
        raise InvalidSetting(BAD_ENTRY)
    ports, calls = fields.get("ports", []), fields.get("calls", [])
    if not (isinstance(ports, list) and isinstance(calls, list)):
        raise InvalidSetting("ports and calls must be lists")
    return checked(
        StandIn(tuple(ports), tuple(map(_call, calls)), fields.get("start_seconds", 0), fields.get("memory"))
    )


def _call(value: object) -> Call:
    match value:
        case str():
            return Call(value)
        case {"url": str(url), "evidence": str(evidence), "source": str(source)} if evidence in Evidence:
            return Call(url, Evidence(evidence), source)
    raise InvalidSetting(BAD_CALL.format(verbatim=json.dumps(value)[:URL_MAX]), "calls")


def _fields_of(stand_in: StandIn) -> dict[str, Any]:
    calls = [
        call.url
        if call.evidence is Evidence.USER
        else {"url": call.url, "evidence": call.evidence, "source": call.source}
        for call in stand_in.calls
    ]
    values = list(stand_in.ports), calls, stand_in.start_seconds, stand_in.memory
    return {name: value for name, value in zip(FIELDS, values, strict=True) if value}
